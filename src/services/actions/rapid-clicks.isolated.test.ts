import { afterEach, expect, test, vi } from 'vitest'
import { RepairTracker } from '#analysis/story/repair-tracker.ts'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationHistoryMemoryLimits } from '#core/simulation/history/history.ts'
import { World } from '#core/simulation/world.ts'
import { Run } from '#engine/client/run/run.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'
import { seekToTime, setConstantSpeed } from './playback.ts'
import { requestQuickAction } from './quick-actions.ts'
import { listEpisodes } from './replay.ts'

afterEach(() => void vi.restoreAllMocks())

/** Plays nine servers with a lossy network at real time. The worker answers only when the test says so. */
async function playAtRealTime(memoryLimits?: SimulationHistoryMemoryLimits) {
  const settings = { ...FRESH_SCENARIO.settings, loss: 100_000 }
  const view = { ...FRESH_SCENARIO.view, at: millis(900) }
  const run = new Run({ ...FRESH_SCENARIO, seed: 3, servers: 9, settings, view })
  const unanswered: (() => void)[] = []
  run.start(() => {
    const port = createDirectPort(memoryLimits)
    const { postMessage } = port
    port.postMessage = (request) => void unanswered.push(() => postMessage(request))
    return port
  })
  setConstantSpeed(run, 1)
  const answer = async () => {
    for (const respond of unanswered.splice(0)) respond()
    await new Promise((resolve) => setImmediate(resolve))
  }
  const settle = async () => {
    do await answer()
    while (unanswered.length > 0)
  }
  await settle()
  return {
    run,
    answer,
    settle,
    countCommands: () =>
      run.state.getState().scenario.script.filter(({ act }) => act.kind === 'Command').length,
  }
}

test('a click takes the same work however many came before', async () => {
  // With little memory, the keyframes are as far apart as in a long run.
  const { run, settle } = await playAtRealTime({ keyframes: 100_000, records: 20_000 })
  const click = async () => {
    requestQuickAction(run, 'send')
    await settle()
    run.player.tick(100)
    await settle()
    run.player.tick(100)
    await settle()
  }
  const measure = async () => {
    const simulated = vi.spyOn(World.prototype, 'advance')
    const read = vi.spyOn(RepairTracker.prototype, 'readEvent')
    const loads = vi.spyOn(SimulationWorkerSession.prototype, 'load')
    for (let i = 0; i < 6; i++) await click()
    const work = {
      simulatedEvents: simulated.mock.calls.length,
      readEvents: read.mock.calls.length,
      sentBytes: JSON.stringify(loads.mock.calls).length,
    }
    vi.restoreAllMocks()
    return work
  }
  for (let i = 0; i < 4; i++) await click()
  const early = await measure()
  for (let i = 0; i < 6; i++) await click()
  seekToTime(run, millis(30_000))
  await settle()
  for (let i = 0; i < 2; i++) await click()
  const late = await measure()
  expect(late.simulatedEvents / early.simulatedEvents).toBeLessThan(1.2)
  expect(late.readEvents / early.readEvents).toBeLessThan(1.2)
  expect(late.sentBytes / early.sentBytes).toBeLessThan(1.2)
})

test('in a long run, a click does not make the seek bar find all episodes again', async () => {
  const { run, settle } = await playAtRealTime()
  seekToTime(run, millis(10_000))
  await settle()
  const episodes = listEpisodes(run, true)
  requestQuickAction(run, 'send')
  await settle()
  expect(listEpisodes(run, true)).toBe(episodes)
  seekToTime(run, millis(10_500))
  await settle()
  expect(listEpisodes(run, true).filter(({ kind }) => kind === 'command')).toHaveLength(1)
})

test('time goes on while the user clicks faster than the worker answers', async () => {
  const { run, answer, settle, countCommands } = await playAtRealTime()
  const startedAt = run.player.now
  for (let i = 0; i < 20; i++) {
    requestQuickAction(run, 'send')
    run.player.tick(40)
    run.player.tick(40)
    requestQuickAction(run, 'send')
    await answer()
  }
  expect(run.player.now - startedAt).toBeGreaterThan(millis(500))
  // Pausing does not strand the clicks that waited for time to move on.
  run.player.pause()
  await settle()
  expect(countCommands()).toBe(40)
})
