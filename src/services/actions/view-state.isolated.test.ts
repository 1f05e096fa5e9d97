import { expect, test, vi } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { getScenarioViewStateAtTime, getViewStateToSave } from '#engine/client/run/view-state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { seekToTime } from './playback.ts'

const selection = { kind: 'server', server: serverId(3) } as const

const state = (frame: Pick<Frame, 'lastEventAt' | 'eventCountAtTime'> | null) => ({
  frame: frame as Frame | null,
  scenario: DEFAULT_SCENARIO,
  selection,
})
const frame = (lastEventAt: number, eventCountAtTime: number) =>
  ({ lastEventAt, eventCountAtTime }) as Pick<Frame, 'lastEventAt' | 'eventCountAtTime'>

test('a position between events has no event offset', () => {
  expect(getScenarioViewStateAtTime(1500.7, state(frame(1200, 2)))).toEqual({
    at: 1500,
    skip: null,
    selection,
  })
})

test('a position at the time of an event includes the event offset', () => {
  expect(getScenarioViewStateAtTime(1200.3, state(frame(1200, 2)))).toEqual({
    at: 1200,
    skip: 2,
    selection,
  })
})

test('uses the opening position before the first frame', () => {
  expect(getScenarioViewStateAtTime(0, state(null))).toEqual({
    ...DEFAULT_SCENARIO.view,
    selection,
  })
})

test('drops the selection of a server that no longer exists', () => {
  const six = { kind: 'server', server: serverId(6) } as const
  const at = { ...state(frame(1200, 2)), selection: six }
  expect(getScenarioViewStateAtTime(1200, at).selection).toBeNull()
  const act = { kind: 'ChangeMembers', add: [serverId(6)], remove: [] } as const
  const scenario = { ...DEFAULT_SCENARIO, script: [{ at: millis(1), skip: 0, act }] }
  expect(getScenarioViewStateAtTime(1200, { ...at, scenario }).selection).toEqual(six)
})

test('saves the opening position while loading, but never an unreached seek target', {
  tags: 'slow',
}, async () => {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  const view = { ...DEFAULT_SCENARIO.view, at: millis(60_000) }
  const [run, port] = [new Run({ ...DEFAULT_SCENARIO, view }), new InProcessSimulationWorker()]
  run.start(() => port)
  while (run.state.getState().seekProgress === null) await port.respond()
  expect(run.player.seekTarget).not.toBeNull()
  expect(getViewStateToSave(run).at).toBe(view.at)
  await port.respondToAll()
  seekToTime(run, millis(500_000))
  await port.respond()
  expect(getViewStateToSave(run).at).toBeLessThan(millis(500_000))
})
