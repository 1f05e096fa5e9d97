import { beforeEach, describe, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '../../content/library/library.ts'
import { millis } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'
import { getCurrentScenario, getScenarioAfterSeek } from '../../engine/client/run/current-view.ts'
import { Run } from '../../engine/client/run/run.ts'
import { runAnimationFrames, stubAnimationFrames } from '../../engine/client/run/testing/test-frames.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { ManualWorkerPort } from '../../engine/worker/testing/test-port.ts'
import { renameScenario } from './edit.ts'
import {
  cancelSeekAndPause,
  pausePlayback,
  seekToEnd,
  seekToEvent,
  seekToLandmark,
  seekToStart,
  seekToTime,
  startPlayback,
  stepByEvent,
  stepByTime,
} from './navigate.ts'

let run: Run

let port: ManualWorkerPort
stubAnimationFrames()

const frame = (): Frame => {
  const { frame } = run.state.getState()
  if (frame === null) throw new Error('nothing is shown')
  return frame
}

/** Lets what waits for nothing but its turn go on. */
const flushTasks = () => new Promise((resolve) => setTimeout(resolve, 0))

/** Answers all, and all that is asked because of it. */
async function respondToAll(): Promise<void> {
  await flushTasks()
  await port.respondToAll()
}

/** Lets the page play until it asks for a frame. */
function playUntilAsked(): void {
  startPlayback(run)
  for (let i = 0; port.requests.length === 0 && i < 1000; i++) runAnimationFrames()
  expect(port.requests.map(({ question }) => question.kind)).toEqual(['frame'])
}

/** Two minutes in, with a client: more than one answer can simulate, and more records than one can hold. */
const far: Scenario = {
  ...DEFAULT_SCENARIO,
  settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 },
  view: { ...DEFAULT_SCENARIO.view, at: millis(120_000) },
}

/** A leader that is cut off answers a get from its own store, after another has taken over. */
const stale = fromLibrary('stale-read', 600)
/** An answer is lost, so that the command is sent again, at 500 ms, and applied again. */
const twice = fromLibrary('lost-reply', 500)

function fromLibrary(name: string, ms: number): Scenario {
  const found = SCENARIO_LIBRARY.find(({ id }) => id === name)
  if (found === undefined) throw new Error('the library has lost it')
  return { ...found.scenario, view: { ...found.scenario.view, at: millis(ms), slowdown: 1 } }
}

beforeEach(async () => {
  run = new Run()
  run.state.setState({ playing: false })
  run.player.start()
  run.start(() => {
    port = new ManualWorkerPort()
    return port
  })
  void run.open(DEFAULT_SCENARIO)
  run.state.setState({ slowdown: 1 })
  await respondToAll()
})

test('a pause stays at what is on the screen, though play has asked for more', async () => {
  seekToTime(run, millis(300))
  await respondToAll()
  playUntilAsked()
  pausePlayback(run)
  const { now } = run.player
  const { events } = frame()
  await respondToAll()
  runAnimationFrames(5)
  expect([run.player.now, frame().events]).toEqual([now, events])
  stepByEvent(run, 1)
  await respondToAll()
  expect(frame().events).toBe(events + 1)
})

describe('a moment to share', () => {
  test('is the one on the screen, even if a frame was on its way when it was asked for', async () => {
    seekToTime(run, millis(300))
    await respondToAll()
    playUntilAsked()
    pausePlayback(run)
    const shared = getScenarioAfterSeek(run)
    await respondToAll()
    const { view } = await shared
    expect(view.at).toBe(Math.floor(run.player.now))
    expect(view).toEqual(getCurrentScenario(run).view)
    runAnimationFrames(5)
    expect(view.at).toBe(Math.floor(run.player.now))
  })

  test('is the one that the viewer has just gone to', async () => {
    seekToTime(run, millis(300))
    const shared = getScenarioAfterSeek(run)
    await respondToAll()
    expect((await shared).view.at).toBe(300_000)
  })

  test('is known without waiting where nothing is on its way, and where nothing will ever come', async () => {
    expect((await getScenarioAfterSeek(run)).view.at).toBe(0)
    seekToTime(run, millis(300))
    port.onerror?.({ message: 'a planted fault' })
    expect((await getScenarioAfterSeek(run)).view.at).toBe(300_000)
  })

  test('of a scenario that is still being opened is where it opens', () => {
    void run.open(far)
    expect(getCurrentScenario(run)).toEqual({ ...far, view: { ...far.view, skip: null, slowdown: 10 } })
  })
})

describe('a far moment', () => {
  test('is left at once for what the viewer wants instead', async () => {
    const shown = run.open(far)
    await port.respond()
    await port.respond()
    expect(frame().time).toBeLessThan(far.view.at)
    seekToStart(run)
    await respondToAll()
    await shown
    runAnimationFrames(5)
    await respondToAll()
    expect([run.player.now, frame().events]).toEqual([0, 0])
  })

  test('that is cancelled ignores the reply in flight', async () => {
    void run.open(far)
    await port.respond()
    await port.respond()
    const shown = [run.player.now, frame().events]
    expect(port.requests).toHaveLength(1)
    cancelSeekAndPause(run)
    await port.respond()
    expect([run.player.now, frame().events]).toEqual(shown)
    await respondToAll()
    expect([run.player.now, frame().events]).toEqual(shown)
  })

  test('that is given up leaves a moment like any other, with what led to it', async () => {
    void run.open(far)
    await port.respond()
    await port.respond()
    cancelSeekAndPause(run)
    await respondToAll()
    expect(frame().time).toBeLessThan(far.view.at)
    expect(frame().reached).toBe(true)
    expect(run.records.lacksFactsUpTo(frame().events)).toBe(false)
  })

  test('is reached although the logs get another size meanwhile, and the scenario another name', async () => {
    void run.open(far)
    await port.respond()
    await port.respond()
    run.player.setLogWindow({ first: 'head', columns: 23 })
    renameScenario(run, 'Mine')
    await respondToAll()
    expect([run.player.now, run.state.getState().scenario.name]).toEqual([120_000_000, 'Mine'])
    run.player.setLogWindow({ first: 'head', columns: 10 })
    await respondToAll()
    expect(run.player.now).toBe(120_000_000)
  })

  test('can be played on from at once, while the records still come', async () => {
    void run.open(far)
    while (run.player.seekTarget !== null) await port.respond()
    expect(frame().recordDelta.unfinished).toBe(true)
    run.state.setState({ slowdown: 1 })
    startPlayback(run)
    const before = run.player.now
    for (let i = 0; i < 10; i++) {
      runAnimationFrames()
      await port.respond()
    }
    expect(run.player.now - before).toBeGreaterThan(70_000)
    pausePlayback(run)
    await respondToAll()
    expect(frame().recordDelta.unfinished).toBe(false)
    expect(run.records.facts.at(-1)?.at).toBeGreaterThan(119_000_000)
  })

  test('stays where it is while the logs get another size', async () => {
    seekToTime(run, 1234)
    run.player.setLogWindow({ first: 'head', columns: 23 })
    await respondToAll()
    expect(run.player.now).toBe(1234)
    run.player.setLogWindow({ first: 'head', columns: 10 })
    seekToTime(run, 5678)
    await respondToAll()
    expect(run.player.now).toBe(5678)
  })
})

describe('steps faster than frames', () => {
  test('are counted from where the last one leads', async () => {
    seekToEvent(run, 40)
    await respondToAll()
    seekToStart(run)
    for (let i = 0; i < 3; i++) stepByEvent(run, 1)
    await respondToAll()
    expect(frame().events).toBe(3)
    for (let i = 0; i < 2; i++) stepByEvent(run, -1)
    await respondToAll()
    expect(frame().events).toBe(1)
  })

  test('to the start and on to the next event worth a stop', async () => {
    seekToStart(run)
    void seekToLandmark(run, 'beat', 1)
    await respondToAll()
    const first = frame().events
    void seekToLandmark(run, 'beat', 1)
    void seekToLandmark(run, 'beat', 1)
    await respondToAll()
    const third = frame().events
    expect(third).toBeGreaterThan(first)
    seekToEvent(run, 200)
    await respondToAll()
    seekToStart(run)
    for (let i = 0; i < 3; i++) void seekToLandmark(run, 'beat', 1)
    await respondToAll()
    expect(frame().events).toBe(third)
    void seekToLandmark(run, 'beat', -1)
    void seekToLandmark(run, 'beat', -1)
    await respondToAll()
    expect(frame().events).toBe(first)
  })

  test('from a time are counted from there', async () => {
    seekToTime(run, millis(300))
    await respondToAll()
    const { events } = frame()
    seekToStart(run)
    seekToTime(run, millis(300))
    stepByEvent(run, 1)
    await respondToAll()
    expect(frame().events).toBe(events + 1)
    seekToTime(run, millis(300))
    for (let i = 0; i < 3; i++) stepByTime(run, millis(100))
    stepByTime(run, -millis(50))
    await respondToAll()
    expect(run.player.now).toBe(550_000)
  })

  test('are void once the viewer goes elsewhere', async () => {
    seekToEvent(run, 40)
    await respondToAll()
    void seekToLandmark(run, 'election', -1)
    stepByEvent(run, 1)
    await flushTasks()
    seekToStart(run)
    await respondToAll()
    expect(frame().events).toBe(0)
    stepByEvent(run, 1)
    seekToEnd(run, run.records.knownTo)
    await respondToAll()
    expect(run.player.now).toBe(run.records.knownTo)
  })

  test('while time runs begin where it stops', async () => {
    seekToTime(run, millis(300))
    await respondToAll()
    playUntilAsked()
    stepByEvent(run, 1)
    expect(run.state.getState().playing).toBe(false)
    await port.respond()
    const { events } = frame()
    await respondToAll()
    expect(frame().events).toBe(events + 1)
  })

  test('go on after the worker failed in the middle of one', async () => {
    void seekToLandmark(run, 'beat', 1)
    await flushTasks()
    port.onerror?.({ message: 'a planted fault' })
    run.restart()
    await respondToAll()
    stepByEvent(run, 1)
    await respondToAll()
    expect(frame().events).toBe(1)
  })
})

describe('a promise that is broken while the page plays', () => {
  const playOn = async (maxFrames: number) => {
    for (let i = 0; i < maxFrames && run.state.getState().playing; i++) {
      runAnimationFrames()
      await respondToAll()
    }
  }

  test('stops play at that event also if a slow worker comes no further in one answer', async () => {
    void run.open(stale)
    await respondToAll()
    port.clockStepMs = 20
    startPlayback(run)
    await playOn(2000)
    const { violation, events } = frame()
    expect(violation).toMatchObject({ kind: 'Linearizability', event: events - 1 })
    expect([run.player.now, run.player.seekTarget]).toEqual([violation?.at, null])
  })

  test('stops play at that event, and play can go on from there', async () => {
    void run.open(stale)
    await respondToAll()
    startPlayback(run)
    await playOn(2000)
    expect(run.state.getState().playing).toBe(false)
    const { violation, events, end, safety } = frame()
    expect(end).toBeNull()
    expect(violation).toMatchObject({ kind: 'Linearizability', event: events - 1 })
    expect(run.player.now).toBe(violation?.at)
    expect(safety).toMatchObject({ held: 5, broken: ['Linearizability'] })
    startPlayback(run)
    await playOn(10)
    expect(run.state.getState().playing).toBe(true)
    expect(frame().events).toBeGreaterThan(events)
    expect(frame().violation).toBeNull()
    expect(frame().safety.broken).toEqual(['Linearizability'])
    seekToEvent(run, events - 1)
    await respondToAll()
    expect(frame().safety.broken).toEqual([])
  })

  test('which it is not without sessions, where a command is applied twice', async () => {
    void run.open(twice)
    await respondToAll()
    startPlayback(run)
    while (run.player.now < millis(700)) {
      runAnimationFrames()
      await respondToAll()
    }
    expect(run.state.getState().playing).toBe(true)
    const { notes, broken, stops } = frame().safety
    expect(notes).toMatchObject([{ kind: 'ExactlyOnce', promised: false }])
    expect([broken, stops]).toEqual([[], []])
    seekToEvent(run, (notes[0]?.event ?? 0) + 1)
    await respondToAll()
    expect(frame().violation).toMatchObject({ kind: 'ExactlyOnce' })
  })
})
