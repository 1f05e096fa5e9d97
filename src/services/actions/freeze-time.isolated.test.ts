import { describe, expect, onTestFinished, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { applyRingToolToServer, resetRingTool, selectServer, toggleRingTool } from '../selection/selection.ts'
import { freezeTime } from './freeze-time.ts'
import { pausePlayback, resumePlayback, stepPlayback } from './playback.ts'
import { requestQuickAction } from './quick-actions.ts'

stubAnimationFrames()

/** Opens a fresh cluster that is playing, and has no leader yet. */
async function open(): Promise<Run> {
  const run = new Run(FRESH_SCENARIO)
  onTestFinished(() => run.close())
  run.start(createDirectPort)
  await run.player.settled()
  return run
}

/** Runs animation frames of 100 ms each, and returns whether simulated time has passed. */
async function doesTimePass({ player }: Run, frameCount = 40): Promise<boolean> {
  await player.settled()
  const { now } = player
  for (let i = 0; i < frameCount; i++) {
    player.tick(100)
    await player.settled()
  }
  return player.now > now
}

test('time goes on only when the last freeze has ended, however often the others end', async () => {
  const run = await open()
  const [endFirst, endSecond] = [freezeTime(run), freezeTime(run)]
  endFirst()
  endFirst()
  expect(await doesTimePass(run)).toBe(false)
  endSecond()
  expect(await doesTimePass(run)).toBe(true)
})

describe('a tool', () => {
  test.for(['crash', 'timeout', 'partition', 'members'] as const)('%s stops time', async (tool) => {
    const run = await open()
    toggleRingTool(run, tool)
    expect(await doesTimePass(run)).toBe(false)
  })

  test.for<[string, (run: Run) => unknown]>([
    ['its first use', (run) => applyRingToolToServer(run, 1)],
    ['closing it', resetRingTool],
    ['changing to the command box', (run) => toggleRingTool(run, 'command')],
    ['Pause and Play', (run) => [pausePlayback(run), resumePlayback(run)]],
    ['a step forward', (run) => stepPlayback(run, 1)],
    ['opening a scenario', (run) => run.open({ ...FRESH_SCENARIO, seed: 5 })],
  ])('lets time go on after %s', async ([, act]) => {
    const run = await open()
    toggleRingTool(run, 'crash')
    await act(run)
    expect(await doesTimePass(run)).toBe(true)
  })

  test('leaves a paused run paused', async () => {
    const run = await open()
    pausePlayback(run)
    toggleRingTool(run, 'crash')
    applyRingToolToServer(run, 1)
    expect(await doesTimePass(run)).toBe(false)
  })

  test('stops nothing if it is applied to the selected server', async () => {
    const run = await open()
    selectServer(run, 1)
    toggleRingTool(run, 'timeout')
    expect(await doesTimePass(run)).toBe(true)
  })

  test('in a variant stops the original too, until the comparison ends', async () => {
    const original = await open()
    const variant = await open()
    const stopFollowing = variant.player.follow(original.player)
    toggleRingTool(variant, 'crash')
    expect(await doesTimePass(original)).toBe(false)
    stopFollowing()
    expect(await doesTimePass(original)).toBe(true)
  })
})

test.for<[string, (run: Run) => unknown]>([
  ['a pause', pausePlayback],
  ["a slide's step", (run) => void run.player.playTo(afterEventsAt(millis(20)))],
  ["a link's end", (run) => run.player.setLimit(afterEventsAt(millis(20)), { hurries: true })],
  ['a step forward', (run) => stepPlayback(run, 1)],
])('a click that waits for a leader is not held up by %s', async ([, prepare]) => {
  const run = await open()
  await prepare(run)
  requestQuickAction(run, 'crashLeader')
  await doesTimePass(run, 150)
  expect(run.state.getState().scenario.script).toMatchObject([{ act: { kind: 'Crash' } }])
})
