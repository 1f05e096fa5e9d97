import { beforeEach, describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { SafetyChecker } from '#core/check/safety-checker.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { TRACE } from '#engine/client/run/capabilities.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { fakeRunState } from '#engine/client/run/testing/fake-state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { uiStore } from '../ui-state/ui-store.ts'
import { crashOrRestartServer, toggleServerIsolation } from './cluster.ts'
import { addIntervention, redoEdit, renameScenario, undoEdit } from './edit.ts'
import { cancelSeekAndPause, pausePlayback, resumePlayback, seekToEvent, seekToTime } from './playback.ts'

let run: Run

let port: InProcessSimulationWorker
stubAnimationFrames()

/** Plays until a frame is requested. */
function playUntilRequest(): void {
  resumePlayback(run)
  for (let i = 0; port.requests.length === 0 && i < 1000; i++) runStubbedAnimationFrames()
  expect(port.requests.map(({ request }) => request.kind)).toEqual(['frame'])
}

async function show(ms: number): Promise<void> {
  seekToTime(run, millis(ms))
  await port.respondToAll()
}

async function perform(intervention: Intervention): Promise<void> {
  addIntervention(run, intervention)
  await port.respondToAll()
}

const crash = (server: number): Intervention => ({ kind: 'Crash', server: serverId(server) })
const restart = (server: number): Intervention => ({ kind: 'Restart', server: serverId(server) })
const other: Scenario = {
  ...DEFAULT_SCENARIO,
  seed: 99,
  name: 'Other',
  view: { ...DEFAULT_SCENARIO.view, at: millis(250) },
}

const script = () => run.state.getState().scenario.script
const frame = (): Frame => {
  const { frame } = run.state.getState()
  if (frame === null) throw new Error('nothing is shown')
  return frame
}
/** The displayed state, without fields that depend on earlier requests. */
const shown = () => ({ ...frame(), epoch: null, recordDelta: null, now: run.player.now })

/** Asserts that the cached records match a simulation from scratch. */
function expectTrueRecords(): void {
  const history = new SimulationHistory(run.state.getState().scenario, (world) => new SafetyChecker(world))
  const { endEvent, withLookAhead } = run.records
  history.seek(withLookAhead.endEvent)
  for (const list of ['messages', 'facts', 'statusChanges'] as const) {
    expect(withLookAhead[list]).toEqual(history.recording[list])
    expect(run.records[list]).toEqual(history.recording[list].filter(({ event }) => event < endEvent))
  }
}

beforeEach(async () => {
  run = new Run()
  run.player.pause()
  run.player.start()
  run.start(() => {
    port = new InProcessSimulationWorker()
    return port
  })
  void run.open(DEFAULT_SCENARIO)
  run.state.setState({ autoRate: 64 })
  await port.respondToAll()
})

describe('editing with a frame request in flight', () => {
  test('undo seeks to the position of the undone edit', async () => {
    await show(1000)
    await perform(crash(3))
    await show(5000)
    playUntilRequest()
    undoEdit(run)
    // The seek waits for the frame request that is already in flight.
    expect(port.requests.map(({ request }) => request.kind)).toEqual(['frame', 'load'])
    await port.respond()
    runStubbedAnimationFrames(8)
    await port.respondToAll()
    expect(run.player.now).toBe(1_000_000)
    expect(frame()).toMatchObject({ time: 1_000_000, interventionCount: 0 })
    expect(script()).toEqual([])
    expectTrueRecords()
  })

  test('another scenario opens at its own position', async () => {
    await show(9000)
    playUntilRequest()
    void run.open(other)
    await port.respond()
    runStubbedAnimationFrames(8)
    await port.respondToAll()
    expect(run.state.getState().scenario.name).toBe('Other')
    expect(run.player.now).toBe(250_000)
    expect(frame().time).toBe(250_000)
    expectTrueRecords()
  })

  test('message updates in the outdated frame are kept', { tags: 'slow' }, async () => {
    await show(1000)
    await perform(crash(2))
    const isDoomed = () =>
      frame().inFlightMessages.some(({ id, lossReason }) => id.to === 2 && lossReason === null)
    for (let ms = 1000; !isDoomed(); ms += 5) await show(ms)
    seekToTime(run, 9_000_000)
    renameScenario(run, 'Mine')
    await port.respondToAll()
    expect(run.records.simulatedTo).toBeGreaterThan(8_000_000)
    expectTrueRecords()
  })

  test('playback continues from the edit', async () => {
    await show(1000)
    await perform(crash(3))
    await show(2000)
    playUntilRequest()
    undoEdit(run)
    await port.respondToAll()
    run.state.setState({ autoRate: 4 })
    for (let i = 0; i < 30; i++) {
      runStubbedAnimationFrames()
      await port.respondToAll()
    }
    expect(run.player.now).toBeGreaterThan(1_200_000)
    expect(run.player.now).toBeLessThan(1_500_000)
    pausePlayback(run)
    expectTrueRecords()
  })
})

describe('interventions made faster than frames arrive', () => {
  test('are applied in order at the same time', async () => {
    await show(1000)
    for (const server of [1, 2, 3]) addIntervention(run, crash(server))
    await port.respondToAll()
    expect(script()).toEqual([1, 2, 3].map((server, i) => ({ at: 1_000_000, skip: i, act: crash(server) })))
    expect(frame()).toMatchObject({ lastEventAt: 1_000_000, eventCountAtTime: 3, interventionCount: 3 })
    expectTrueRecords()
    for (const left of [2, 1, 0]) {
      undoEdit(run)
      await port.respondToAll()
      expect(script()).toHaveLength(left)
    }
  })

  test('keep a rename made between them', async () => {
    await show(1000)
    addIntervention(run, crash(1))
    renameScenario(run, 'Mine')
    addIntervention(run, crash(2))
    await port.respondToAll()
    expect(run.state.getState().scenario).toMatchObject({ name: 'Mine', script: [{ skip: 0 }, { skip: 1 }] })
  })

  test('place a following rename after the intervention', async () => {
    seekToEvent(run, 10)
    await port.respondToAll()
    addIntervention(run, crash(1))
    renameScenario(run, 'Mine')
    await port.respondToAll()
    expect(frame()).toMatchObject({ eventCount: 11, interventionCount: 1 })
    undoEdit(run)
    await port.respondToAll()
    expect(frame()).toMatchObject({ eventCount: 11, interventionCount: 1 })
    expect(run.state.getState().scenario).toMatchObject({
      name: DEFAULT_SCENARIO.name,
      script: [{ act: crash(1) }],
    })
  })

  test('are dropped if another scenario is opened first', async () => {
    await show(1000)
    addIntervention(run, crash(1))
    addIntervention(run, crash(2))
    void run.open(other)
    await port.respondToAll()
    runStubbedAnimationFrames(3)
    await port.respondToAll()
    expect(run.state.getState()).toMatchObject({
      scenario: other,
      isEdited: false,
      undoable: [],
      redoable: [],
    })
    expect(frame()).toMatchObject({ time: 250_000, interventionCount: 0 })
  })
})

describe('a slow worker, which simulates its way there from an earlier moment', { tags: 'slow' }, () => {
  /** Runs an action, and returns the times in ms that are displayed until it has finished. */
  async function listDisplayedTimes(action: () => unknown): Promise<number[]> {
    const times = new Set<number>()
    const progress = new Set<number>()
    const unsubscribe = run.state.subscribe(({ seekProgress }) => {
      times.add(frame().time / 1000).add(run.player.now / 1000)
      if (seekProgress !== null) progress.add(seekProgress.time)
    })
    port.clockStepMs = 50
    action()
    await port.respondToAll()
    unsubscribe()
    expect(progress.size).toBeGreaterThan(0)
    expect(run.state.getState().seekProgress).toBeNull()
    return [...times]
  }

  beforeEach(() => show(5000))

  test('shows no earlier state after an edit or its undo', async () => {
    expect(await listDisplayedTimes(() => addIntervention(run, crash(1)))).toEqual([5000])
    expect(await listDisplayedTimes(() => undoEdit(run))).toEqual([5000])
  })

  test('leaves the displayed moment whole while it replaces the records', async () => {
    const moment = run.player.getMoment()
    const facts = moment?.facts.slice()
    expect(facts?.length).toBeGreaterThan(0)
    port.clockStepMs = 50
    void run.open({ ...other, view: { ...other.view, at: millis(9000) } })
    while (run.state.getState().seekProgress === null) await port.respond()
    expect(run.player.getMoment()).toBe(moment)
    await port.respondToAll()
    expect(moment?.facts).toEqual(facts)
  })

  test('goes straight to the moment at which a scenario opens', async () => {
    const late = { ...other, view: { ...other.view, at: millis(9000) } }
    expect(await listDisplayedTimes(() => run.open(late))).toEqual([5000, 9000])
  })
})

describe('edits made during a slow seek', () => {
  const acts = () => script().map(({ at, act }) => [at / 1000, act.kind])

  /** Makes the worker so slow that it reports its progress, and stops at the first such report. */
  async function respondUntilPartialFrame(): Promise<void> {
    port.clockStepMs = 50
    do await port.respond()
    while (run.state.getState().seekProgress === null)
    expect(run.state.getState().seekProgress?.time).toBeLessThan(5_000_000)
    port.clockStepMs = 0.05
  }

  beforeEach(() => show(5000))

  test.each([
    ['Crash', 'Restart', () => crashOrRestartServer(run, 4)],
    ['Isolate', 'Heal', () => toggleServerIsolation(run, 4)],
  ])('a toggle after %s is %s, at the same time', async (first, second, toggle) => {
    toggle()
    await respondUntilPartialFrame()
    toggle()
    await port.respondToAll()
    expect(acts()).toEqual([
      [5000, first],
      [5000, second],
    ])
  })

  test('an intervention lands at the target of a seek', async () => {
    void run.open(DEFAULT_SCENARIO)
    await port.respondToAll()
    seekToTime(run, millis(5000))
    await respondUntilPartialFrame()
    addIntervention(run, crash(1))
    await port.respondToAll()
    expect(acts()).toEqual([[5000, 'Crash']])
  })

  test.each([
    ['the seek is cancelled', () => cancelSeekAndPause(run)],
    ['the worker is restarted', () => run.restart()],
  ])('a waiting intervention is dropped, and the script kept, if %s', async (_, interrupt) => {
    addIntervention(run, crash(1))
    await respondUntilPartialFrame()
    addIntervention(run, crash(2))
    interrupt()
    await port.respondToAll()
    expect(script()).toMatchObject([{ at: 5_000_000, act: crash(1) }])
  })

  test('an intervention lands where a seek was cancelled', async () => {
    addIntervention(run, crash(1))
    await respondUntilPartialFrame()
    cancelSeekAndPause(run)
    await port.respondToAll()
    const cancelledAtMs = run.player.now / 1000
    await perform(crash(2))
    expect(cancelledAtMs).toBeLessThan(5000)
    expect(acts()).toEqual([[cancelledAtMs, 'Crash']])
  })

  test('a later seek does not move a waiting intervention', async () => {
    addIntervention(run, crash(1))
    addIntervention(run, restart(1))
    void run.player.seek({ kind: 'events', eventCount: 0 })
    await port.respondToAll()
    expect(acts()).toEqual([
      [5000, 'Crash'],
      [5000, 'Restart'],
    ])
    expect(frame().eventCount).toBe(0)
  })

  test('undo takes back the waiting intervention, not the one before it', async () => {
    addIntervention(run, crash(1))
    addIntervention(run, crash(2))
    undoEdit(run)
    await port.respondToAll()
    expect(script().map(({ act }) => act)).toEqual([crash(1)])
  })
})

describe('undo and redo', () => {
  /** Adds four interventions, and returns the displayed state before and after each. */
  async function addFourInterventions() {
    const before: object[] = []
    const after: object[] = []
    for (const [ms, intervention] of [
      [700, crash(3)],
      [700, crash(1)],
      [900, restart(3)],
      [1500, { kind: 'Isolate', server: serverId(2) }],
    ] as const) {
      if (frame().time < millis(ms)) await show(ms)
      before.push(shown())
      await perform(intervention)
      after.push(shown())
    }
    return { before, after }
  }

  test('reproduce every frame in both directions', { tags: 'slow' }, async () => {
    const { before, after } = await addFourInterventions()
    const { scenario } = run.state.getState()
    for (let round = 0; round < 2; round++) {
      for (const seen of before.toReversed()) {
        undoEdit(run)
        await port.respondToAll()
        expect(shown()).toEqual(seen)
      }
      expect(run.state.getState()).toMatchObject({ undoable: [], scenario: DEFAULT_SCENARIO })
      expect(run.state.getState().redoable).not.toEqual([])
      for (const seen of after) {
        redoEdit(run)
        await port.respondToAll()
        expect(shown()).toEqual(seen)
      }
      expect(run.state.getState()).toMatchObject({ redoable: [], scenario })
    }
    expectTrueRecords()
  })

  test('reach the same frames without waiting for responses', async () => {
    const { before, after } = await addFourInterventions()
    for (const _ of before) undoEdit(run)
    await port.respondToAll()
    expect(shown()).toEqual(before[0])
    for (const _ of after) redoEdit(run)
    await port.respondToAll()
    expect(shown()).toEqual(after.at(-1))
    expectTrueRecords()
  })

  test('resend only the affected records', async () => {
    await show(9000)
    for (const server of [1, 2, 3]) await perform(crash(server))
    const had = run.records.messages.length
    // Only the first undo requests a frame immediately.
    for (let i = 0; i < 3; i++) undoEdit(run)
    const resent: number[] = []
    while (port.requests.length > 0) {
      await port.respond()
      const { recordDelta } = port.lastResponse as Partial<Frame>
      if (recordDelta !== undefined) resent.push(recordDelta.messages.length)
    }
    expect(resent.length).toBeGreaterThan(0)
    // Only messages since the last keyframe before the edit, rather than thousands.
    expect(Math.max(...resent)).toBeLessThan(400)
    expect(had).toBeGreaterThan(1000)
    expectTrueRecords()
  })

  test('an intervention in the past replaces later ones, and undo restores them', async () => {
    await addFourInterventions()
    const old = script()
    await show(800)
    await perform(crash(2))
    expect(script()).toEqual([...old.slice(0, 2), { at: 800_000, skip: 0, act: crash(2) }])
    await show(2000)
    expect(frame().servers.map(({ state }) => state)).toEqual(['down', 'down', 'down', 'up', 'up'])
    expectTrueRecords()
    undoEdit(run)
    await port.respondToAll()
    expect(script()).toEqual(old)
    expect(frame()).toMatchObject({ time: 800_000, interventionCount: 2 })
    await show(2000)
    expect(frame().servers.map(({ state }) => state)).toEqual(['down', 'up', 'up', 'up', 'up'])
    expectTrueRecords()
  })
})

test.for([
  ['an undo', () => undoEdit(run)],
  ['another edit', () => addIntervention(run, crash(3))],
] as const)('the offer to undo a replacement ends with %s', async ([, edit]) => {
  await show(300)
  await perform(crash(1))
  await show(200)
  await perform(crash(2))
  expect(uiStore.getState().toast?.action?.label).toBe('Undo')
  edit()
  await port.respondToAll()
  expect(uiStore.getState().toast).toBeNull()
})

test('a recorded run ignores edits', () => {
  const recorded = new Run(DEFAULT_SCENARIO, TRACE)
  fakeRunState(recorded, { frame: { ...frame(), epoch: 0 } })
  expect(recorded.isCurrentFrame({ ...frame(), epoch: 0 })).toBe(true)
  addIntervention(recorded, crash(1))
  renameScenario(recorded, 'Renamed')
  expect(recorded.state.getState().scenario).toBe(DEFAULT_SCENARIO)
})
