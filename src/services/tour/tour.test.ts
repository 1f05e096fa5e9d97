import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '../../content/library/library.ts'
import { millis, serverId } from '../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/fresh.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import type { TourStep } from '../../core/scenario/stops.ts'
import { Run } from '../../engine/client/run/run.ts'
import { holdFrames, tick } from '../../engine/client/run/testing/test-frames.ts'
import { SlowPort } from '../../engine/worker/testing/test-port.ts'
import { act, redo, rename, undo } from '../actions/edit.ts'
import { page, setNotice, startPresenting, stopPresenting } from '../ui-state/page.ts'
import { forward } from './questions.ts'
import {
  actIn,
  comeBack,
  explain,
  go,
  isAtStop,
  isAway,
  jumpTo,
  leaveTour,
  placeIn,
  startTour,
  tourOf,
} from './tour.ts'

holdFrames()

const stopAt = (ms: number, more: Partial<TourStep> = {}): TourStep => ({
  at: millis(ms),
  skip: null,
  text: `At ${ms}.`,
  targets: [],
  shows: [],
  question: null,
  notes: '',
  ...more,
})
const story: Scenario = {
  ...DEFAULT_SCENARIO,
  name: 'A story',
  view: { ...DEFAULT_SCENARIO.view, at: millis(100) },
  stops: [stopAt(100), stopAt(160), stopAt(400)],
}

let run: Run
let port: SlowPort

/** Lets the page and its worker do all that is due. */
async function settle(): Promise<void> {
  for (let i = 0; i < 400; i++) {
    tick()
    await Promise.resolve()
    if (port.asked.length > 0) await port.answerAll()
  }
}

const place = () => {
  const tour = tourOf(run).getState()
  return { index: placeIn(run, tour), isAtStop: isAtStop(run, tour), now: run.player.now / 1000 }
}

beforeEach(async () => {
  run = new Run()
  port = new SlowPort()
  run.state.setState({ playing: false })
  run.player.start()
  run.start(() => port)
  tourOf(run)
  void run.open(story)
  await settle()
})

describe('a scenario with stops', () => {
  test('begins at its first one, at rest, with its name', () => {
    expect(tourOf(run).getState()).toMatchObject({ index: 0, isTravelling: false })
    expect(actIn(tourOf(run).getState()).title).toBe('A story')
    expect(place()).toEqual({ index: 0, isAtStop: true, now: 100 })
  })

  test('plays the way to the next, and rests there', async () => {
    expect(forward(run)).toBe(true)
    expect(run.state.getState().playing).toBe(true)
    expect(place()).toMatchObject({ index: 1, isAtStop: false })
    await settle()
    expect(run.state.getState().playing).toBe(false)
    expect(place()).toEqual({ index: 1, isAtStop: true, now: 160 })
  })

  test('is awaited until its moment is on the screen, so that its words come with its picture', async () => {
    const isAwaited = () => tourOf(run).getState().isAwaited
    void jumpTo(run, 2)
    expect([isAwaited(), place().now]).toEqual([true, 100])
    await settle()
    expect([isAwaited(), place().now]).toEqual([false, 400])
    void jumpTo(run, 2)
    expect(isAwaited()).toBe(false)
    void jumpTo(run, 0)
    void jumpTo(run, 1)
    await settle()
    expect([isAwaited(), place().now]).toEqual([false, 160])
  })

  test('goes on from the stop that was asked for, though it is not on the screen yet', async () => {
    void jumpTo(run, 1)
    expect(place()).toMatchObject({ index: 1, isAtStop: false })
    forward(run)
    await settle()
    expect(place()).toEqual({ index: 2, isAtStop: true, now: 400 })
  })

  test('is gone on with from wherever the viewer is', async () => {
    void run.player.show({ kind: 'time', at: millis(300), skip: null })
    await settle()
    expect(place()).toEqual({ index: 1, isAtStop: false, now: 300 })
    go(run, -1)
    await settle()
    expect(place()).toEqual({ index: 1, isAtStop: true, now: 160 })
    void run.player.show({ kind: 'time', at: millis(50), skip: null })
    await settle()
    expect([place().index, go(run, -1)]).toEqual([-1, false])
    go(run, 1)
    await settle()
    expect(place()).toEqual({ index: 0, isAtStop: true, now: 100 })
  })

  test('leads nowhere after its last one', async () => {
    await Promise.all([jumpTo(run, 2), settle()])
    expect(place()).toMatchObject({ index: 2, isAtStop: true })
    expect(forward(run)).toBe(false)
  })

  test('that is opened at a later moment has come to the stop before', async () => {
    void run.open({ ...story, view: { ...story.view, at: millis(170) } })
    await settle()
    expect(place()).toEqual({ index: 1, isAtStop: false, now: 170 })
  })

  test('keeps its story under another name, up to where it is edited, and has all of it back with undo', async () => {
    rename(run, 'Mine')
    await settle()
    expect(tourOf(run).getState().index).toBe(0)
    expect(actIn(tourOf(run).getState()).title).toBe('Mine')
    expect(place().isAtStop).toBe(true)
    act(run, { kind: 'Crash', server: serverId(1) })
    await settle()
    expect(
      tourOf(run)
        .getState()
        .legs.map(({ stop }) => stop.text),
    ).toEqual(['At 100.'])
    expect(place().isAtStop).toBe(false)
    undo(run)
    await settle()
    expect(tourOf(run).getState().legs).toHaveLength(3)
  })

  test('ends when it is closed, and when another scenario is opened', async () => {
    leaveTour(run)
    expect(tourOf(run).getState().index).toBe(-1)
    void run.open(story)
    expect(tourOf(run).getState().index).toBe(0)
    void run.open(DEFAULT_SCENARIO)
    expect(tourOf(run).getState().index).toBe(-1)
    await settle()
  })
})

describe('what a lecturer tries before an audience', () => {
  const crash = { kind: 'Crash', server: serverId(1) } as const
  const isTrying = () => isAway(run, tourOf(run).getState())
  const isDown = () => run.state.getState().frame?.servers[0]?.state === 'down'

  beforeEach(async () => {
    startPresenting()
    setNotice(null)
    await Promise.all([jumpTo(run, 1), settle()])
  })
  afterEach(() => stopPresenting())

  test('plays on, so that all can see what it leads to, while the story waits', async () => {
    act(run, crash)
    await settle()
    expect(run.state.getState().playing).toBe(true)
    expect(isDown()).toBe(true)
    expect(run.player.now).toBeGreaterThan(400_000)
    expect(place().index).toBe(1)
    expect([isTrying(), tourOf(run).getState().legs.length, place().isAtStop]).toEqual([true, 3, false])
    expect(page.getState().notice).toBeNull()
  })

  test('is gone on with by main events, and left with one key, however much it was', async () => {
    act(run, crash)
    await settle()
    const leader = run.state.getState().frame?.servers.find(({ role }) => role === 'leader')
    act(run, { kind: 'Crash', server: leader?.id ?? serverId(2) })
    run.state.setState({ playing: false })
    await settle()
    const before = run.player.now
    expect(go(run, 1)).toBe(true)
    await settle()
    expect(run.player.now).toBeGreaterThan(before)
    expect(isTrying()).toBe(true)
    expect(go(run, -1)).toBe(true)
    await settle()
    expect(place()).toEqual({ index: 1, isAtStop: true, now: 160 })
    expect([isTrying(), isDown()]).toEqual([false, false])
  })

  test('changes nothing of an answer that was given, and can be done again', async () => {
    tourOf(run).setState({ isAnswered: true, chosen: [2] })
    act(run, crash)
    await settle()
    await Promise.all([comeBack(run), settle()])
    expect(tourOf(run).getState()).toMatchObject({ isAnswered: true, chosen: [2] })
    redo(run)
    await settle()
    expect([isTrying(), isDown()]).toEqual([true, true])
  })

  test('on the way to a stop leads back to the one before: nobody has seen the rest of the way', async () => {
    go(run, 1)
    for (let i = 0; i < 4; i++) tick()
    act(run, crash)
    await settle()
    go(run, -1)
    await settle()
    expect(place()).toEqual({ index: 1, isAtStop: true, now: 160 })
  })

  test('gives way to any stop that is asked for', async () => {
    act(run, crash)
    await settle()
    await Promise.all([jumpTo(run, 2), settle()])
    expect(place()).toEqual({ index: 2, isAtStop: true, now: 400 })
    expect(isDown()).toBe(false)
  })

  test('in a later scene leads back into that scene', async () => {
    const other = { ...story, script: [{ at: millis(300), skip: 0, act: crash }], stops: [stopAt(500)] }
    void startTour(run, [{ title: 'Both', notes: '', address: null, scenes: [story, other] }], 3)
    await settle()
    expect(isDown()).toBe(true)
    act(run, { kind: 'Restart', server: serverId(1) })
    await settle()
    expect(isDown()).toBe(false)
    go(run, -1)
    await settle()
    expect(place()).toEqual({ index: 3, isAtStop: true, now: 500 })
    expect(isDown()).toBe(true)
  })

  test('is no longer only tried once another scenario is opened', async () => {
    act(run, crash)
    await settle()
    void run.open(DEFAULT_SCENARIO)
    await settle()
    expect([isTrying(), tourOf(run).getState().legs]).toEqual([false, []])
  })
})

test('several scenes are one tour: the next goes on from where it is still the same', async () => {
  const crash = { at: millis(300), skip: 0, act: { kind: 'Crash', server: serverId(1) } } as const
  const other = { ...story, script: [crash], stops: [stopAt(500)] }
  void startTour(run, [{ title: 'Both', notes: '', address: null, scenes: [story, other] }], 2)
  await settle()
  expect(place()).toEqual({ index: 2, isAtStop: true, now: 400 })
  go(run, 1)
  await settle()
  expect(place()).toEqual({ index: 3, isAtStop: true, now: 500 })
  expect(run.state.getState().frame?.servers[0]?.state).toBe('down')
  go(run, -1)
  await settle()
  expect(run.state.getState().frame?.servers[0]?.state).toBe('up')
})

test('how a broken promise came about is a tour through the same run', async () => {
  const found = SCENARIO_LIBRARY.find(({ id }) => id === 'lost-vote')?.scenario ?? DEFAULT_SCENARIO
  void run.open({ ...found, stops: [], view: { ...found.view, at: millis(300) } })
  await settle()
  const { frame, scenario } = run.state.getState()
  const event = frame?.end?.event ?? -1
  const told = explain(run, event)
  await settle()
  expect(await told).toBe(true)
  const { legs } = tourOf(run).getState()
  expect(actIn(tourOf(run).getState()).title).toBe('How it came about')
  expect(legs.length).toBeGreaterThan(1)
  expect(run.state.getState().scenario).toBe(scenario)
  expect(place()).toMatchObject({ index: 0, isAtStop: true })
  for (const _ of legs.slice(1)) {
    go(run, 1)
    await settle()
  }
  expect(place()).toMatchObject({ index: legs.length - 1, isAtStop: true })
  expect(run.state.getState().frame?.events).toBe(event + 1)
})
