import { beforeEach, describe, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '../../content/library/library.ts'
import { millis } from '../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/fresh.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { presentScenario, settledScenario } from '../../engine/client/run/current-view.ts'
import { Run } from '../../engine/client/run/run.ts'
import { holdFrames, tick } from '../../engine/client/run/testing/test-frames.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { SlowPort } from '../../engine/worker/testing/test-port.ts'
import { rename } from './edit.ts'
import {
  goToEnd,
  goToEvents,
  goToStart,
  goToTime,
  jump,
  pause,
  play,
  stepEvent,
  stepTime,
  stopSimulating,
} from './navigate.ts'

let run: Run

let port: SlowPort
holdFrames()

const frame = (): Frame => {
  const { frame } = run.state.getState()
  if (frame === null) throw new Error('nothing is shown')
  return frame
}

/** Lets what waits for nothing but its turn go on. */
const breathe = () => new Promise((resolve) => setTimeout(resolve, 0))

/** Answers all, and all that is asked because of it. */
async function answerAll(): Promise<void> {
  await breathe()
  await port.answerAll()
}

/** Lets the page play until it asks for a frame. */
function playUntilAsked(): void {
  play(run)
  for (let i = 0; port.asked.length === 0 && i < 1000; i++) tick()
  expect(port.asked.map(({ question }) => question.kind)).toEqual(['frame'])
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
    port = new SlowPort()
    return port
  })
  void run.open(DEFAULT_SCENARIO)
  run.state.setState({ slowdown: 1 })
  await answerAll()
})

test('a pause stays at what is on the screen, though play has asked for more', async () => {
  goToTime(run, millis(300))
  await answerAll()
  playUntilAsked()
  pause(run)
  const { now } = run.player
  const { events } = frame()
  await answerAll()
  tick(5)
  expect([run.player.now, frame().events]).toEqual([now, events])
  stepEvent(run, 1)
  await answerAll()
  expect(frame().events).toBe(events + 1)
})

describe('a moment to share', () => {
  test('is the one on the screen, even if a frame was on its way when it was asked for', async () => {
    goToTime(run, millis(300))
    await answerAll()
    playUntilAsked()
    pause(run)
    const shared = settledScenario(run)
    await answerAll()
    const { view } = await shared
    expect(view.at).toBe(Math.floor(run.player.now))
    expect(view).toEqual(presentScenario(run).view)
    tick(5)
    expect(view.at).toBe(Math.floor(run.player.now))
  })

  test('is the one that the viewer has just gone to', async () => {
    goToTime(run, millis(300))
    const shared = settledScenario(run)
    await answerAll()
    expect((await shared).view.at).toBe(300_000)
  })

  test('is known without waiting where nothing is on its way, and where nothing will ever come', async () => {
    expect((await settledScenario(run)).view.at).toBe(0)
    goToTime(run, millis(300))
    port.onerror?.({ message: 'a planted fault' })
    expect((await settledScenario(run)).view.at).toBe(300_000)
  })

  test('of a scenario that is still being opened is where it opens', () => {
    void run.open(far)
    expect(presentScenario(run)).toEqual({ ...far, view: { ...far.view, skip: null, slowdown: 10 } })
  })
})

describe('a far moment', () => {
  test('is left at once for what the viewer wants instead', async () => {
    const shown = run.open(far)
    await port.answer()
    await port.answer()
    expect(frame().time).toBeLessThan(far.view.at)
    goToStart(run)
    await answerAll()
    await shown
    tick(5)
    await answerAll()
    expect([run.player.now, frame().events]).toEqual([0, 0])
  })

  test('that is cancelled ignores the reply in flight', async () => {
    void run.open(far)
    await port.answer()
    await port.answer()
    const shown = [run.player.now, frame().events]
    expect(port.asked).toHaveLength(1)
    stopSimulating(run)
    await port.answer()
    expect([run.player.now, frame().events]).toEqual(shown)
    await answerAll()
    expect([run.player.now, frame().events]).toEqual(shown)
  })

  test('that is given up leaves a moment like any other, with what led to it', async () => {
    void run.open(far)
    await port.answer()
    await port.answer()
    stopSimulating(run)
    await answerAll()
    expect(frame().time).toBeLessThan(far.view.at)
    expect(frame().reached).toBe(true)
    expect(run.records.lacksFactsUpTo(frame().events)).toBe(false)
  })

  test('is reached although the logs get another size meanwhile, and the scenario another name', async () => {
    void run.open(far)
    await port.answer()
    await port.answer()
    run.player.setWindow({ first: 'head', columns: 23 })
    rename(run, 'Mine')
    await answerAll()
    expect([run.player.now, run.state.getState().scenario.name]).toEqual([120_000_000, 'Mine'])
    run.player.setWindow({ first: 'head', columns: 10 })
    await answerAll()
    expect(run.player.now).toBe(120_000_000)
  })

  test('can be played on from at once, while the records still come', async () => {
    void run.open(far)
    while (run.player.goal !== null) await port.answer()
    expect(frame().more.unfinished).toBe(true)
    run.state.setState({ slowdown: 1 })
    play(run)
    const before = run.player.now
    for (let i = 0; i < 10; i++) {
      tick()
      await port.answer()
    }
    expect(run.player.now - before).toBeGreaterThan(70_000)
    pause(run)
    await answerAll()
    expect(frame().more.unfinished).toBe(false)
    expect(run.records.facts.at(-1)?.at).toBeGreaterThan(119_000_000)
  })

  test('stays where it is while the logs get another size', async () => {
    goToTime(run, 1234)
    run.player.setWindow({ first: 'head', columns: 23 })
    await answerAll()
    expect(run.player.now).toBe(1234)
    run.player.setWindow({ first: 'head', columns: 10 })
    goToTime(run, 5678)
    await answerAll()
    expect(run.player.now).toBe(5678)
  })
})

describe('steps faster than frames', () => {
  test('are counted from where the last one leads', async () => {
    goToEvents(run, 40)
    await answerAll()
    goToStart(run)
    for (let i = 0; i < 3; i++) stepEvent(run, 1)
    await answerAll()
    expect(frame().events).toBe(3)
    for (let i = 0; i < 2; i++) stepEvent(run, -1)
    await answerAll()
    expect(frame().events).toBe(1)
  })

  test('to the start and on to the next event worth a stop', async () => {
    goToStart(run)
    void jump(run, 'beat', 1)
    await answerAll()
    const first = frame().events
    void jump(run, 'beat', 1)
    void jump(run, 'beat', 1)
    await answerAll()
    const third = frame().events
    expect(third).toBeGreaterThan(first)
    goToEvents(run, 200)
    await answerAll()
    goToStart(run)
    for (let i = 0; i < 3; i++) void jump(run, 'beat', 1)
    await answerAll()
    expect(frame().events).toBe(third)
    void jump(run, 'beat', -1)
    void jump(run, 'beat', -1)
    await answerAll()
    expect(frame().events).toBe(first)
  })

  test('from a time are counted from there', async () => {
    goToTime(run, millis(300))
    await answerAll()
    const { events } = frame()
    goToStart(run)
    goToTime(run, millis(300))
    stepEvent(run, 1)
    await answerAll()
    expect(frame().events).toBe(events + 1)
    goToTime(run, millis(300))
    for (let i = 0; i < 3; i++) stepTime(run, millis(100))
    stepTime(run, -millis(50))
    await answerAll()
    expect(run.player.now).toBe(550_000)
  })

  test('are void once the viewer goes elsewhere', async () => {
    goToEvents(run, 40)
    await answerAll()
    void jump(run, 'election', -1)
    stepEvent(run, 1)
    await breathe()
    goToStart(run)
    await answerAll()
    expect(frame().events).toBe(0)
    stepEvent(run, 1)
    goToEnd(run, run.records.knownTo)
    await answerAll()
    expect(run.player.now).toBe(run.records.knownTo)
  })

  test('while time runs begin where it stops', async () => {
    goToTime(run, millis(300))
    await answerAll()
    playUntilAsked()
    stepEvent(run, 1)
    expect(run.state.getState().playing).toBe(false)
    await port.answer()
    const { events } = frame()
    await answerAll()
    expect(frame().events).toBe(events + 1)
  })

  test('go on after the worker failed in the middle of one', async () => {
    void jump(run, 'beat', 1)
    await breathe()
    port.onerror?.({ message: 'a planted fault' })
    run.restart()
    await answerAll()
    stepEvent(run, 1)
    await answerAll()
    expect(frame().events).toBe(1)
  })
})

describe('a promise that is broken while the page plays', () => {
  const playOn = async (most: number) => {
    for (let i = 0; i < most && run.state.getState().playing; i++) {
      tick()
      await answerAll()
    }
  }

  test('stops play at that event also if a slow worker comes no further in one answer', async () => {
    void run.open(stale)
    await answerAll()
    port.lookMs = 20
    play(run)
    await playOn(2000)
    const { violation, events } = frame()
    expect(violation).toMatchObject({ kind: 'Linearizability', event: events - 1 })
    expect([run.player.now, run.player.goal]).toEqual([violation?.at, null])
  })

  test('stops play at that event, and play can go on from there', async () => {
    void run.open(stale)
    await answerAll()
    play(run)
    await playOn(2000)
    expect(run.state.getState().playing).toBe(false)
    const { violation, events, end, safety } = frame()
    expect(end).toBeNull()
    expect(violation).toMatchObject({ kind: 'Linearizability', event: events - 1 })
    expect(run.player.now).toBe(violation?.at)
    expect(safety).toMatchObject({ held: 5, broken: ['Linearizability'] })
    play(run)
    await playOn(10)
    expect(run.state.getState().playing).toBe(true)
    expect(frame().events).toBeGreaterThan(events)
    expect(frame().violation).toBeNull()
    expect(frame().safety.broken).toEqual(['Linearizability'])
    goToEvents(run, events - 1)
    await answerAll()
    expect(frame().safety.broken).toEqual([])
  })

  test('which it is not without sessions, where a command is applied twice', async () => {
    void run.open(twice)
    await answerAll()
    play(run)
    while (run.player.now < millis(700)) {
      tick()
      await answerAll()
    }
    expect(run.state.getState().playing).toBe(true)
    const { notes, broken, stops } = frame().safety
    expect(notes).toMatchObject([{ kind: 'ExactlyOnce', promised: false }])
    expect([broken, stops]).toEqual([[], []])
    goToEvents(run, (notes[0]?.event ?? 0) + 1)
    await answerAll()
    expect(frame().violation).toMatchObject({ kind: 'ExactlyOnce' })
  })
})
