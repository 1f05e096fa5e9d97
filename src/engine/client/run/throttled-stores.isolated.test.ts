import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { Run } from './run.ts'
import { fakeRunState } from './testing/fake-state.ts'
import { getThrottledRunStores } from './throttled-stores.ts'

let run: Run

beforeEach(() => {
  vi.useFakeTimers()
  run = new Run()
  // The stores are created on first use, and must see every frame.
  getThrottledRunStores(run)
  fakeRunState(run, { frame: frameOf(0) })
  vi.advanceTimersByTime(1000)
})
afterEach(() => {
  vi.runAllTimers().useRealTimers()
})

const frameOf = (eventCount: number) => ({ eventCount }) as Frame
const shown = () => getThrottledRunStores(run).throttled.getState().frame?.eventCount

test('passes on about ten frames a second, including the last', () => {
  let changes = 0
  const unsubscribe = getThrottledRunStores(run).throttled.subscribe(() => changes++)
  for (let i = 1; i <= 60; i++) {
    fakeRunState(run, { frame: frameOf(i), status: { kind: 'ready' } })
    vi.advanceTimersByTime(1000 / 60)
  }
  vi.advanceTimersByTime(200)
  unsubscribe()
  expect(changes).toBeGreaterThanOrEqual(9)
  expect(changes).toBeLessThanOrEqual(12)
  expect(shown()).toBe(60)
})

test('slows to two updates a second when facts come too fast to read', () => {
  const times: number[] = []
  const unsubscribe = getThrottledRunStores(run).throttled.subscribe(() => times.push(performance.now()))
  for (let i = 1; i <= 180; i++) {
    run.records.facts.push({ event: i } as FactRecord)
    fakeRunState(run, { frame: frameOf(i + 1), status: { kind: 'ready' } })
    vi.advanceTimersByTime(1000 / 60)
  }
  unsubscribe()
  const gaps = times.slice(3).map((time, i) => time - (times[i + 2] ?? 0))
  expect(Math.min(...gaps)).toBeGreaterThan(400)
  expect(Math.max(...gaps)).toBeLessThan(550)
})

test.each([
  { inFlightCount: 100, playing: true, min: 60, max: 60 },
  { inFlightCount: 200, playing: false, min: 60, max: 60 },
  { inFlightCount: 200, playing: true, min: 7, max: 12 },
])(
  'the live store passes on at most $max of 60 frames with $inFlightCount messages (playing: $playing)',
  (testCase) => {
    const { inFlightCount, playing, min, max } = testCase
    const { live } = getThrottledRunStores(run)
    fakeRunState(run, { playing })
    let changes = 0
    const unsubscribe = live.subscribe(() => changes++)
    for (let i = 1; i <= 60; i++) {
      fakeRunState(run, { frame: { ...frameOf(i), inFlightCount } })
      vi.advanceTimersByTime(1000 / 60)
    }
    unsubscribe()
    expect(changes).toBeGreaterThanOrEqual(min)
    expect(changes).toBeLessThanOrEqual(max)
    fakeRunState(run, { playing: false })
    expect(live.getState().frame?.eventCount).toBe(60)
  },
)

test('lag stays bounded with several runs', () => {
  const runs = Array.from({ length: 4 }, () => new Run())
  let lag = 0
  for (let i = 1; i <= 120; i++) {
    for (const eachRun of runs) {
      fakeRunState(eachRun, { frame: { ...frameOf(i), inFlightCount: 200 } })
      lag = Math.max(lag, i - (getThrottledRunStores(eachRun).live.getState().frame?.eventCount ?? 0))
    }
    vi.advanceTimersByTime(1000 / 60)
  }
  expect(lag).toBeLessThanOrEqual(11)
})

test('a long seek passes on few frames, and its final frame immediately', () => {
  const { live, throttled } = getThrottledRunStores(run)
  fakeRunState(run, { playing: false })
  let changes = 0
  const unsubscribe = throttled.subscribe(() => changes++)
  for (let i = 1; i <= 300; i++) {
    fakeRunState(run, { frame: { ...frameOf(i), isSeekDone: false } })
    vi.advanceTimersByTime(1000 / 60)
  }
  unsubscribe()
  expect(changes).toBeGreaterThanOrEqual(2)
  expect(changes).toBeLessThanOrEqual(3)
  fakeRunState(run, { frame: { ...frameOf(301), isSeekDone: true } })
  expect([live, throttled].map((store) => store.getState().frame?.eventCount)).toEqual([301, 301])
})

test('a single step is not delayed', () => {
  fakeRunState(run, { frame: frameOf(7) })
  expect(shown()).toBe(7)
})

test('user actions bypass the throttle', () => {
  fakeRunState(run, { frame: frameOf(1) })
  fakeRunState(run, { frame: frameOf(2) })
  expect(shown()).toBe(1)
  run.state.setState({ tool: 'crash' })
  expect([getThrottledRunStores(run).throttled.getState().tool, shown()]).toEqual(['crash', 2])
})

test('keeps updating after an exception', () => {
  fakeRunState(run, { frame: frameOf(1) })
  fakeRunState(run, { frame: frameOf(2) })
  vi.spyOn(run.records, 'factsUpTo').mockImplementationOnce(() => {
    throw new Error('injected error')
  })
  expect(() => vi.advanceTimersByTime(200)).toThrow('injected error')
  fakeRunState(run, { frame: frameOf(3) })
  vi.advanceTimersByTime(200)
  expect(shown()).toBe(3)
})
