import { expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { highlightServers } from '#core/scenario/step.ts'
import { Viewer } from '#narrator/testing/story/viewer.ts'
import { toSubject } from '../../common/subject.ts'
import { listRestingPictures } from '../../testing/resting-pictures.ts'
import { stepThrough } from '../testing/ring-runs.ts'
import { buildRingScene } from './ring-scene.ts'
import type { RingScene } from './shapes.ts'

const PANE = { width: 900, height: 700 }

/** Returns each card's server and last words. */
const readCards = ({ decisions }: RingScene) =>
  decisions.map(({ server, label }) => {
    const part = label.rows.flat().at(-1)
    return `S${server}: ${part !== undefined && 'text' in part ? part.text : ''}`
  })

const timeOut = (...servers: number[]) =>
  servers.map((id) => ({ at: millis(1), skip: 0, act: { kind: 'TimeOut', server: serverId(id) } }) as const)

test.for([false, true])('every forced timeout says so (PreVote: %s)', (preVote) => {
  const settings = { ...DEFAULT_SCENARIO.settings, preVote }
  const [, moment] = stepThrough({ ...DEFAULT_SCENARIO, settings, script: timeOut(2, 4) }, 2)
  const cards = readCards(buildRingScene(moment ?? expect.unreachable(), PANE))
  expect(cards.toSorted()).toEqual(['S2: forced to time out', 'S4: forced to time out'])
})

test('a step’s evidence of a refusal is not shown beside a later term’s vote', () => {
  const { steps = [] } = COURSE_LESSONS.find(({ id }) => id === 'raft-in-ten-minutes') ?? {}
  const { subject } =
    listRestingPictures(steps).find(({ name }) => name === 'step 11, answered') ?? expect.unreachable()
  const terms = new Set<number>()
  const cardTerms = new Set<number>()
  for (const moment of stepThrough({ ...DEFAULT_SCENARIO, servers: 3, script: timeOut(1, 2, 3) }, 22)) {
    const getTerm = (server: number) => moment.frame.servers[server - 1]?.currentTerm ?? 0
    terms.add(Math.min(...[1, 2, 3].map(getTerm)))
    for (const card of readCards(buildRingScene(moment, { ...PANE, subject, isAtRest: true })))
      if (card.endsWith('I voted for myself')) cardTerms.add(getTerm(Number(card[1])))
  }
  expect([...terms]).toContain(2)
  expect([...cardTerms]).toEqual([1])
})

test('of several like votes, the card goes to the subject', () => {
  const voted = [...stepThrough({ ...DEFAULT_SCENARIO, script: timeOut(1) }, 20)].find(({ frame }) =>
    frame.servers.every(({ votedFor }) => votedFor === 1),
  )
  for (const server of [2, 3, 4, 5]) {
    const subject = { ...toSubject(highlightServers(server)), isChosenByLesson: true }
    const scene = buildRingScene(voted ?? expect.unreachable(), { ...PANE, subject })
    expect(readCards(scene)).toEqual([`S${server}: can vote for S1`])
  }
})

test.for([
  ['raft-in-ten-minutes', 'step 19, answered', /^S3: S2’s log is behind$/],
  ['which-can-win', 'step 2, answered', /^S[123]: votes anyway$/],
] as const)('%s, %s, rests on the vote that its text is about', ([id, name, card]) => {
  const { steps = [] } = COURSE_LESSONS.find((lesson) => lesson.id === id) ?? {}
  const { moment, subject } =
    listRestingPictures(steps).find((other) => other.name === name) ?? expect.unreachable()
  const cards = readCards(buildRingScene(moment, { ...PANE, subject, isAtRest: true }))
  expect(cards).toEqual([expect.stringMatching(card)])
})

test('votes that get no caption while a click waits get no card', async () => {
  const viewer = await Viewer.open(5)
  await viewer.watch(14_000)
  await viewer.press({ kind: 'crashLeader' })
  await viewer.press({ kind: 'send' })
  const cards: string[] = []
  while (viewer.isClickWaiting) {
    cards.push(...readCards(buildRingScene(viewer.moment, PANE)))
    await viewer.watch(100)
  }
  expect(cards).toEqual([])
})
