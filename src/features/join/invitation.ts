import type { Scenario } from '../../core/scenario/scenario.ts'
import { findLecture } from '../../services/lectures/find-lecture.ts'
import { lectureTitle } from '../../services/lectures/lectures.ts'
import { talkAddress } from '../../services/routing/lecture-routes.ts'
import { isLink, LIBRARY_ADDRESS } from '../../services/routing/opens-fresh.ts'
import { lessonAddress, placeIn } from '../../services/routing/routes.ts'
import { readAddress } from '../../services/sharing/library-address.ts'
import { count } from '../../ui/components/format.ts'

/** What an address leads to, in words for people who may never have heard of Raft. */
export interface Invitation {
  readonly title: string
  /** A paragraph or two: what this is at all, and what happens in it. */
  readonly about: readonly string[]
  /** A small picture of the cluster, as lessons have it. */
  readonly picture: string
  /** Where in it the address leads, counted from 1; `null` if it has no steps. */
  readonly step: { readonly at: number; readonly of: number } | null
  /** The address at which it begins; `null` where that is not known. */
  readonly start: string | null
}

const RAFT = 'Raft keeps the same list on several servers, even when some of them crash.'

/** What an address leads to, or a sentence about what is wrong with it. */
export async function invitationTo(address: string): Promise<Invitation | string> {
  const place = placeIn(address)
  if (place.kind === 'lesson') return toLesson(place.id, place.stop)
  if (place.kind === 'talk') return toLecture(place.of, place.stop)
  if (place.kind === 'board') return TO_BOARD
  if (!isLink(address)) return 'The address is not complete.'
  const read = await readAddress(address)
  return read.ok ? toScenario(read.scenario, address) : read.sentence
}

const TO_BOARD: Invitation = {
  title: 'Log board',
  about: [RAFT, 'Here are the lists of some servers. See what can happen to them next.'],
  picture: 'L2 f2 f1 f2 f1',
  step: null,
  start: null,
}

async function toLesson(id: string, stop: number): Promise<Invitation | string> {
  const { COURSE } = await import('../../content/lessons/course/course.ts')
  const lesson = COURSE.find((one) => one.id === id)
  if (lesson === undefined) return 'There is no lesson at this address.'
  const steps = lesson.scenes.reduce((sum, { scenario }) => sum + scenario.stops.length, 0)
  const isFirst = lesson.chapter === null
  return {
    title: lesson.title,
    about: isFirst ? [lesson.about] : [RAFT, 'This lesson answers one question about it, step by step.'],
    picture: lesson.picture,
    step: { at: Math.min(stop, steps), of: steps },
    start: lessonAddress(id),
  }
}

async function toLecture(of: string, stop: number): Promise<Invitation | string> {
  const lecture = await findLecture(of)
  if (typeof lecture === 'string') return lecture
  const { programmeOf, stopsIn } = await import('../../services/lectures/programme.ts')
  const steps = programmeOf(lecture).reduce((sum, act) => sum + stopsIn(act), 0)
  return {
    title: lectureTitle(lecture),
    about: [lecture.about || RAFT, 'Follow the lecture here, and try everything yourself.'],
    picture: 'L1 f1 f1 f1 f1',
    step: { at: Math.min(stop, steps), of: steps },
    start: talkAddress(of),
  }
}

function toScenario({ name, servers, stops, view }: Scenario, address: string): Invitation {
  const [first] = stops
  const told =
    first === undefined
      ? `Here is a simulated cluster of ${count(servers, 'server')}. You can watch it, and break things.`
      : opening(first.text)
  return {
    title: name || 'A Raft cluster',
    about: [RAFT, told],
    picture: ['L1', ...Array.from({ length: servers - 1 }, () => 'f1')].join(' '),
    step:
      first === undefined
        ? null
        : { at: Math.max(1, stops.findLastIndex(({ at }) => at <= view.at) + 1), of: stops.length },
    start: address.startsWith(LIBRARY_ADDRESS) ? address.replace(/\/\d+\W*$/, '') : null,
  }
}

/** The first two sentences of a stop's words, without their marks and the sections of the paper. */
const opening = (text: string): string =>
  text
    .replace(/\*\*| \([^)]*(§|D )\d[^)]*\)/g, '')
    .split(/(?<=[.?!])\s+/)
    .slice(0, 2)
    .join(' ')
