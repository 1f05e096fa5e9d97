import type { Lesson } from '../../content/lessons/lesson.ts'
import type { Lecture } from '../../core/scenario/lecture.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { lectureTitle } from '../../services/lectures/lectures.ts'
import { parseRoute, type ScenarioSource, scenarioUrlFragment } from '../../services/routing/routes.ts'
import { loadRouteContent } from '../../services/sharing/route-content.ts'
import { count } from '../../ui/components/format.ts'

/** A summary of a link's content, written for people who are new to Raft. */
export interface Invitation {
  readonly title: string
  /** One or two introductory paragraphs. */
  readonly about: readonly string[]
  /** The thumbnail, in the notation of `ClusterThumbnail`. */
  readonly picture: string
  /** The linked step (1-based) and the step count, or `null` if there is no tour. */
  readonly step: { readonly at: number; readonly of: number } | null
  /** URL fragment of the first step, or `null` if unknown. */
  readonly start: string | null
}

const RAFT = 'Raft keeps the same list on several servers, even when some of them crash.'

/**
 * Loads and summarizes the content at a URL fragment. Resolves to a user-facing error message if the fragment
 * is invalid.
 */
export async function invitationTo(address: string): Promise<Invitation | string> {
  const route = parseRoute(address)
  if (route.kind === 'board') return TO_BOARD
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  if (content.kind === 'scenario') return toScenario(content.scenario, content.link.source)
  const { stop, stepCount, start } = content
  const summary =
    content.kind === 'lesson' ? describeLesson(content.lesson) : describeLecture(content.lecture)
  return { ...summary, step: { at: Math.min(stop, stepCount), of: stepCount }, start }
}

const TO_BOARD: Invitation = {
  title: 'Log board',
  about: [RAFT, 'Here are the lists of some servers. See what can happen to them next.'],
  picture: 'L2 f2 f1 f2 f1',
  step: null,
  start: null,
}

const describeLesson = ({ title, chapter, description, thumbnail }: Lesson) => ({
  title,
  about:
    chapter === null ? [description] : [RAFT, 'This lesson answers one question about it, step by step.'],
  picture: thumbnail,
})

const describeLecture = (lecture: Lecture) => ({
  title: lectureTitle(lecture),
  about: [lecture.about || RAFT, 'Follow the lecture here, and try everything yourself.'],
  picture: 'L1 f1 f1 f1 f1',
})

function toScenario({ name, servers, stops, view }: Scenario, source: ScenarioSource): Invitation {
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
    start: source.kind === 'library' ? scenarioUrlFragment(source.id) : null,
  }
}

/** Returns the first two sentences of a step's text, without bold markup or citations. */
const opening = (text: string): string =>
  text
    .replace(/\*\*| \([^)]*(§|D )\d[^)]*\)/g, '')
    .split(/(?<=[.?!])\s+/)
    .slice(0, 2)
    .join(' ')
