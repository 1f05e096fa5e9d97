import { describe, expect, test, vi } from 'vitest'
import { splitByTestSize } from '../../base/testing/test-size.ts'
import { hashWorldState } from '../cluster/state-hash.ts'
import type { ScriptItem } from '../model/script.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '../testing/observed-run.ts'
import { World } from '../world.ts'
import { type SimulationChecker, SimulationHistory } from './history.ts'
import type { SeekableEventKind } from './notable-events.ts'

/** Small enough that a few thousand events trigger eviction. */
const BUDGET = { keyframes: 300_000, records: 400 }
const EVENTS = 12_000

const script: readonly ScriptItem[] = [
  ...ELECT_S1_SCRIPT,
  scriptItemAt(60, clientPutIntervention('1')),
  scriptItemAt(3000, { kind: 'Crash', server: 1 }),
  scriptItemAt(5000, { kind: 'Restart', server: 1 }),
  scriptItemAt(9000, { kind: 'Isolate', server: 2 }),
  scriptItemAt(11_000, { kind: 'Heal' }),
]
const setup = createTestSimulationConfig({
  script,
  settings: { clientRate: 20, loss: 20_000, duplicate: 20_000 },
})

/** A checker that reports a violation if an event is checked twice or skipped. */
function createChecker(): SimulationChecker<string> {
  let seen = 0
  return {
    initialViolation: null,
    afterEvent: (world: World) => (++seen === world.eventCount ? null : `${seen} of ${world.eventCount}`),
    checkpoint: () => seen,
    restore: (checkpoint: unknown) => {
      seen = checkpoint as number
    },
  }
}

const long = () => {
  const history = new SimulationHistory(setup, createChecker, BUDGET)
  for (let eventCount = 0; eventCount <= EVENTS; eventCount += 100) history.seek(eventCount)
  return history
}
/** The same run with the default budget, so that nothing is evicted. */
const whole = new SimulationHistory(setup, createChecker)
for (let eventCount = 0; eventCount <= EVENTS; eventCount += 100) whole.seek(eventCount)

const hashAfter = (eventCount: number): number => {
  const world = new World(setup)
  while (world.eventCount < eventCount) world.advance()
  return hashWorldState(world)
}

describe('a long history', () => {
  test('stays within its memory budget', { tags: 'slow' }, () => {
    const history = long()
    const { recording } = history
    const most = 2 * BUDGET.records
    for (const { length } of [recording.messages, recording.facts]) {
      expect(length).toBeGreaterThanOrEqual(BUDGET.records)
      expect(length).toBeLessThan(most + 10)
    }
    const { firstPass, replayed } = history['keyframes'] as unknown as Record<
      'firstPass' | 'replayed',
      unknown[]
    >
    expect(firstPass.length).toBeGreaterThan(10)
    expect(firstPass.length).toBeLessThan(EVENTS / 256 / 1.5)
    for (let eventCount = EVENTS; eventCount > 0; eventCount -= 50) history.seek(eventCount)
    expect(replayed.length).toBeLessThan(20)
  })

  test.each(splitByTestSize([0, 1, 700, 4321, 4320, 11_999, 8000, 12_000], 4))(
    'matches a straight run after seeking to event %i',
    { tags: 'sized' },
    (eventCount) => {
      const history = long()
      history.seek(5000)
      expect(history.seek(eventCount)).toBe(eventCount)
      expect(hashWorldState(history.world)).toBe(hashAfter(eventCount))
      whole.seek(eventCount)
      expect(history.lastEvent).toEqual(whole.lastEvent)
      expect(history.nextEventTime()).toBe(whole.nextEventTime())
    },
  )

  test.each(splitByTestSize([300, 2500, 6000, 6100, 5000, 11_900], 6))(
    'records the window around event %i',
    { tags: 'sized' },
    (position) => {
      const history = long()
      history.seek(position)
      expect(history.record(position)).toBe(true)
      const { recording } = history
      const isNear = ({ event }: { readonly event: number }) =>
        event >= position - 20 && event < position + 30
      expect(recording.messages.filter(isNear)).toEqual(
        whole.recording.messages
          .filter(isNear)
          .map((message) => recording.messages.find(({ serial }) => serial === message.serial)),
      )
      expect(recording.facts.filter(isNear)).toEqual(whole.recording.facts.filter(isNear))
      expect(recording.facts.filter(isNear).length).toBeGreaterThan(20)
      // Each server's status is available, however long ago it last changed.
      for (const server of [1, 2, 3]) {
        const last = (source: typeof whole) =>
          source.recording.statusChanges.findLast(
            (change) => change.server === server && change.event < position,
          )
        // These describe the event of the change, which a later recording has not seen.
        const unseen = { at: 0, event: 0, votedFor: null, resetsTimer: false }
        expect({ ...last(history), ...unseen }).toEqual({ ...last(whole), ...unseen })
      }
    },
  )

  test('has the same landmarks', { tags: 'slow' }, () => {
    const history = long()
    const isOver = () => whole.world.eventCount > EVENTS
    const events = (what: SeekableEventKind): number[] => {
      const found: number[] = []
      for (let from = 0; from <= EVENTS;) {
        const event = whole.findNextEvent(what, from, isOver)
        if (event === 'later' || event < 0) break
        found.push(event)
        from = event + 1
      }
      return found
    }
    expect(events('act')).toEqual(whole.interventionEvents)
    for (const what of ['notable', 'election', 'commit', 'act'] as const) {
      const all = events(what)
      for (const from of [EVENTS, 7777, 4000, 900, 1, 0]) {
        expect(history.findPreviousEvent(what, from)).toBe(all.findLast((event) => event < from - 1) ?? -1)
        const next = all.find((event) => event >= from)
        if (next !== undefined) expect(history.findNextEvent(what, from, () => false)).toBe(next)
      }
    }
  })

  test('matches a straight run after an early script edit', () => {
    const history = long()
    const edited = { ...setup, script: [...script.slice(0, 3), scriptItemAt(4000, { kind: 'Heal' })] }
    history.replaceScript(edited)
    const straight = new World(edited)
    while (straight.eventCount < 9000) straight.advance()
    history.seek(9000)
    expect(history.end).toBeNull()
    expect(hashWorldState(history.world)).toBe(hashWorldState(straight))
  })

  test('does not record the events passed by a long seek', () => {
    const history = new SimulationHistory(setup, createChecker, BUDGET)
    history.seek(EVENTS)
    expect(history.recording.end).toBe(0)
    history.record(EVENTS)
    expect(history.recording.end).toBe(EVENTS)
    expect(history.recording.completeFromEvent).toBeGreaterThan(EVENTS / 2)
  })

  test('returns to the displayed position without a replay after recording', () => {
    const history = new SimulationHistory(setup, createChecker, BUDGET)
    history.seek(EVENTS - 100)
    history.record(EVENTS - 100)
    let eventCount = 0
    expect(history.goTo({ kind: 'events', eventCount: EVENTS - 100 }, () => ++eventCount > 0)).toBe(true)
    expect(eventCount).toBe(0)
  })

  test.each([100, 1500])(
    'finishes recording in slices of %i events with a tiny keyframe budget',
    { tags: 'slow' },
    (turn) => {
      const history = new SimulationHistory(setup, createChecker, { ...BUDGET, keyframes: 40_000 })
      history.seek(EVENTS)
      const executed = vi.spyOn(history.world, 'advance')
      const isLate = () => executed.mock.calls.length % turn === 0
      // Seek back to the displayed position between slices.
      for (let i = 0; i < EVENTS / turn && !history.record(EVENTS, isLate); i++) history.seek(EVENTS)
      expect(history.isRecordedAround(EVENTS)).toBe(true)
      expect(executed.mock.calls.length).toBeLessThanOrEqual(EVENTS)
    },
  )

  test('makes progress when a seek yields after every event', () => {
    const history = new SimulationHistory(setup, createChecker, BUDGET)
    let steps = 1
    while (!history.goTo({ kind: 'events', eventCount: EVENTS }, () => true)) steps++
    expect(steps).toBe(EVENTS)
    expect(hashWorldState(history.world)).toBe(hashAfter(EVENTS))
  })
})
