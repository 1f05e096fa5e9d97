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
