import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { loadReportedRun, type REPORTED_LINKS } from '#narrator/testing/reported-runs.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { buildLogsScene } from './logs/scene/logs-scene.ts'
import { buildRingScene } from './ring/scene/ring-scene.ts'

stubAnimationFrames()

/** Builds the pictures at the first rest after a time. */
async function drawNextRest(name: keyof typeof REPORTED_LINKS, ms: number) {
  const view = { ...FRESH_SCENARIO.view, at: millis(ms) }
  const stepper = await Stepper.open({ ...(await loadReportedRun(name)), view })
  const [{ moment, subject } = expect.unreachable()] = await stepper.press(1, 1)
  const options = { width: 745, height: 420, subject, isAtRest: true }
  return { ring: buildRingScene(moment, options), logs: buildLogsScene(moment, options) }
}

test('while a command is sent again, the ring marks just the losses that the caption names', async () => {
  const { ring } = await drawNextRest('lossy', 880)
  expect(ring.losses.map(({ record: { from, to } }) => `${from}→${to}`)).toEqual(['1→3', '2→3', '3→5'])
})

test('the tally stays while a follower catches up on the entry that it counts', async () => {
  const { logs } = await drawNextRest('lossy', 905)
  expect(logs.tallies).toMatchObject([{ status: 'waiting', tallies: [{ granted: 2 }] }])
})

test.for([
  [390, [1, 1, 0, 1, 1]],
  [620, [0, 0, 0, 0, 0]],
  [645, [0, 0, 0, 0, 0]],
] as const)('a write reaches the state machines, but its duplicate does not (%i ms)', async ([ms, lit]) => {
  const { logs } = await drawNextRest('skipped-duplicate', ms)
  expect(logs.rows.map(({ machine }) => machine?.highlight)).toEqual(lit)
})
