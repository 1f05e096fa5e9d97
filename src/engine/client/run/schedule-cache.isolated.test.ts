// @module-tag long/stages

import { isDeepStrictEqual } from 'node:util'
import { expect, test, vi } from 'vitest'
import { RepairTracker } from '#analysis/story/repair-tracker.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { addIntervention, undoEdit } from '#services/actions/edit.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { SeededTestRandom } from '../../worker/testing/random-interventions.ts'
import { PlaybackSchedule } from '../schedule/schedule.ts'
import { Run } from './run.ts'
import { createDirectPort } from './testing/direct-port.ts'

async function openLossyRun(seed: number) {
  const run = new Run({ ...FRESH_SCENARIO, seed, settings: { ...FRESH_SCENARIO.settings, loss: 100_000 } })
  run.player.pause()
  run.start(createDirectPort)
  const wait = (ms: number) => run.player.seek({ kind: 'time', at: millis(run.player.now / 1000 + ms) })
  const act = async (action: () => void) => {
    action()
    await run.player.settled()
    return [run.player.schedule, run.player.steppingSchedule] as const
  }
  await wait(3000)
  return { run, wait, act }
}

/** All that a schedule and its story say. */
const describeSchedule = (schedule: PlaybackSchedule, { records }: Run) => ({
  storyBeats: schedule.story.beats,
  beats: schedule.beats,
  times: records.withLookAhead.facts.map((record) => schedule.viewingTimeOfEvent(record)),
  repairs: records.withLookAhead.facts.map((record) => schedule.story.findRepairOf(record)?.first.event),
})

function expectSameAsFresh(schedule: PlaybackSchedule, run: Run): void {
  const fresh = new PlaybackSchedule(run.state.getState().scenario.settings, schedule.telling)
  fresh.extend(run.records.storySource)
  expect(isDeepStrictEqual(describeSchedule(schedule, run), describeSchedule(fresh, run))).toBe(true)
}

test('an edit leaves the schedule that is on screen as it is', async () => {
  const { run, wait, act } = await openLossyRun(1)
  const [before] = await act(() => requestQuickAction(run, 'send'))
  await wait(50)
  const beats = structuredClone(before.beats.map(({ position, endMs }) => ({ position, endMs })))
  const [after] = await act(() => requestQuickAction(run, 'crashLeader'))
  expect(after).not.toBe(before)
  expect(before.beats).toMatchObject(beats)
})

test('a change to a message that was sent before the checkpoint makes the story start over', async () => {
  const { run, wait, act } = await openLossyRun(1)
  await act(() => requestQuickAction(run, 'send'))
  const { id: message } = run.state.getState().frame?.inFlightMessages.at(-1) ?? expect.unreachable()
  await act(() => addIntervention(run, { kind: 'Delay', message, by: millis(60_000) }))
  await wait(6000)
  await act(() => requestQuickAction(run, 'send'))
  const readEvent = vi.spyOn(RepairTracker.prototype, 'readEvent')
  await act(() => addIntervention(run, { kind: 'Drop', message }))
  expect(readEvent.mock.calls.some(([facts]) => facts[0] === run.records.facts[0])).toBe(true)
  readEvent.mockRestore()
})

const SEEDS = Array.from({ length: byTestSize({ quick: 1, full: 6, long: 60 }) }, (_, i) => FUZZ_SEED + i)

test.each(SEEDS)(
  'after any edits, a schedule equals one made from the start, seed %i',
  { tags: 'sized' },
  async (seed) => {
    const { run, wait, act } = await openLossyRun(seed)
    const random = new SeededTestRandom(seed)
    const server = () => serverId(1 + random.below(5))
    const add = (intervention: Intervention) => addIntervention(run, intervention)
    const send = () =>
      add({ kind: 'Command', server: null, command: { kind: 'Put', key: 'x', value: `${random.below(99)}` } })
    const actions = [
      send,
      send,
      send,
      () => add({ kind: 'Crash', server: server() }),
      () => add({ kind: 'Restart', server: server() }),
      () => add({ kind: 'Restart', server: server() }),
      () => add({ kind: 'Isolate', server: server() }),
      () => add({ kind: 'TimeOut', server: server() }),
      () => add({ kind: 'Heal' }),
      () => undoEdit(run),
    ]
    for (let i = 0; i < 25; i++) {
      for (const schedule of await act(random.pick(actions))) expectSameAsFresh(schedule, run)
      await wait(random.pick([0, 10, 100, 1000, 2000]))
    }
  },
)
