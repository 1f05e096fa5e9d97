// @module-tag long/stepping

import { isDeepStrictEqual } from 'node:util'
import { describe, expect, test } from 'vitest'
import { type Micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { SafetyChecker } from '#core/check/safety-checker.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { SimulationHistory, type SimulationHistoryMemoryLimits } from '#core/simulation/history/history.ts'
import { advanceWorldTo, type RunPosition } from '#core/simulation/history/position.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { RunRecordsCache } from '../client/playback/record-cache.ts'
import type { Frame } from '../protocol/protocol.ts'
import { SimulationWorkerSession } from './session.ts'
import { pickRandomIntervention, SeededTestRandom } from './testing/random-interventions.ts'

const STEPS = 12

/** The scenario and position before and after an edit. */
interface Edit {
  readonly before: readonly [Scenario, RunPosition]
  readonly after: readonly [Scenario, RunPosition]
}

/** A minimal UI that seeks, caches records, edits the script and undoes edits. */
class FakeUi {
  readonly session: SimulationWorkerSession
  readonly records = new RunRecordsCache()
  scenario: Scenario
  frame: Frame
  private readonly retainsAllRecords: boolean
  private epoch = 0
  private readonly past: Edit[] = []
  private future: Edit[] = []

  /** With a memory budget, only records near the current position are guaranteed to be retained. */
  constructor(scenario: Scenario, budget?: SimulationHistoryMemoryLimits) {
    this.session = new SimulationWorkerSession(undefined, budget)
    this.retainsAllRecords = budget === undefined
    this.scenario = scenario
    this.load(scenario)
    this.frame = this.show({ kind: 'time', at: millis(0) })
  }

  /** Repeats the frame request until it is complete. */
  show(position: RunPosition): Frame {
    for (;;) {
      const frame = this.pull(position)
      this.frame = frame
      if (frame.isSeekDone && !frame.recordDelta.unfinished) return frame
    }
  }

  /** Requests a frame and applies only its records, as for a superseded seek. */
  pull(position: RunPosition): Frame {
    const lastDelta = this.records.lastDeltaNumber()
    const frame = structuredClone(
      this.session.frame({ position, window: { first: 'head', columns: 10 }, lastDelta }),
    )
    this.records.applyDelta(frame.recordDelta)
    return frame
  }

  hash(position: RunPosition): number {
    for (;;) {
      const { hash } = this.session.hash({ position })
      if (typeof hash === 'number') return hash
    }
  }

  load(scenario: Scenario): void {
    this.scenario = scenario
    this.session.load({ scenario, epoch: ++this.epoch })
  }

  /** The displayed position. */
  here(): RunPosition & { kind: 'time' } {
    const { time, lastEventAt, eventCountAtTime } = this.frame
    return { kind: 'time', at: time, eventCountAtTime: lastEventAt === time ? eventCountAtTime : 0 }
  }

  intervene(act: Intervention): void {
    const { scenario, frame } = this
    const here = this.here()
    const item = { at: here.at, skip: here.eventCountAtTime ?? 0, act }
    const next = { ...scenario, script: [...scenario.script.slice(0, frame.interventionCount), item] }
    const after = { kind: 'events', eventCount: frame.eventCount + 1 } as const
    this.past.push({ before: [scenario, here], after: [next, after] })
    this.future = []
    this.load(next)
    expect(this.show(after).lastEvent?.trigger).toEqual({ kind: 'Act', item })
  }

  rename(): void {
    this.load({ ...this.scenario, name: `${this.scenario.name}'` })
    this.show(this.here())
  }

  undo(): void {
    const edit = this.past.pop()
    if (edit === undefined) return
    this.future.push(edit)
    this.load(edit.before[0])
    this.show(edit.before[1])
  }

  redo(): void {
    const edit = this.future.pop()
    if (edit === undefined) return
    this.past.push(edit)
    this.load(edit.after[0])
    this.show(edit.after[1])
  }

  /** Asserts that the frame and the records match a simulation from scratch. */
  check(): void {
    const { frame, scenario } = this
    const records = this.records.withLookAhead
    const known: SimulationHistory<SafetyViolation> | null = this.session['history']
    if (known === null) throw new Error('nothing is loaded')
    const reference = new SimulationHistory(scenario, (world) => new SafetyChecker(world))
    expect(reference.seek(frame.eventCount)).toBe(frame.eventCount)
    expect(this.hash({ kind: 'events', eventCount: frame.eventCount })).toBe(hashWorldState(reference.world))
    expect(frame.lastEvent).toEqual(reference.lastEvent)
    expect(frame.nextEventAt).toBe(reference.nextEventTime())
    reference.seek(known.simulatedCount)
    if (this.retainsAllRecords) {
      for (const column of ['messages', 'statusChanges', 'facts'] as const)
        expect([column, firstDifference(records[column], reference.recording[column])]).toEqual([
          column,
          null,
        ])
    } else {
      const isNear = ({ event }: { readonly event: number }) => Math.abs(event - frame.eventCount) < 10
      expect(records.facts.filter(isNear)).toEqual(reference.recording.facts.filter(isNear))
      const sent = ({ serial }: MessageRecord) => serial
      expect(records.messages.filter(isNear).map(sent)).toEqual(
        reference.recording.messages.filter(isNear).map(sent),
      )
    }
    expect(known.simulatedTo).toBe(reference.simulatedTo)
    expect(known.interventionEvents).toEqual(reference.interventionEvents)
    expect(known.end).toEqual(reference.end)
    if (frame.end === null) this.checkPosition()
  }

  /** Asserts that the displayed time and offset identify the displayed event. */
  private checkPosition(): void {
    const { time, lastEventAt, eventCountAtTime, eventCount } = this.frame
    const world = new World(this.scenario)
    advanceWorldTo(world, time, lastEventAt === time ? eventCountAtTime : undefined)
    expect(world.eventCount).toBe(eventCount)
  }
}

function firstDifference(mine: readonly unknown[], reference: readonly unknown[]): object | null {
  for (let i = 0; i < Math.max(mine.length, reference.length); i++)
    if (!isDeepStrictEqual(mine[i], reference[i])) return { at: i, mine: mine[i], reference: reference[i] }
  return null
}

/** Performs random user actions, checking consistency after each. */
function runRandomActions(seed: number, budget?: SimulationHistoryMemoryLimits): void {
  const random = new SeededTestRandom(seed)
  const chance = () => random.below(2) * 50_000
  const settings = { ...BASIC_CLUSTER_SETTINGS, clientRate: 20, loss: chance(), duplicate: chance() }
  const servers = 2 + random.below(4)
  const ui = new FakeUi(
    { ...DEFAULT_SCENARIO, seed, servers, settings: { ...settings, reorder: chance() } },
    budget,
  )
  for (let step = 0; step < STEPS; step++) {
    random.pick(ACTIONS)(ui, random)
    ui.check()
  }
}

const randomPosition = (ui: FakeUi, random: SeededTestRandom): RunPosition => {
  const { time } = ui.frame
  const when = random.below(2) === 0 ? random.below(3_000_000) : time + random.below(200_000)
  return {
    kind: 'time',
    at: when as Micros,
    eventCountAtTime: random.pick([undefined, undefined, random.below(3)]),
  }
}

const act = (ui: FakeUi, random: SeededTestRandom): void => {
  // A run that has ended accepts no interventions.
  if (ui.frame.end !== null) ui.show(ui.here())
  else ui.intervene(pickRandomIntervention(random, ui.frame))
}

/** Repeated entries are picked more often. */
const EDITS: readonly ((ui: FakeUi, random: SeededTestRandom) => void)[] = [
  act,
  act,
  act,
  (ui) => ui.undo(),
  (ui) => ui.undo(),
  (ui) => ui.redo(),
  (ui) => ui.rename(),
]

const ACTIONS: readonly ((ui: FakeUi, random: SeededTestRandom) => void)[] = [
  (ui, random) => ui.show(randomPosition(ui, random)),
  (ui, random) => ui.show(randomPosition(ui, random)),
  (ui, random) =>
    ui.show({ kind: 'events', eventCount: Math.max(0, ui.frame.eventCount + random.below(5) - 2) }),
  (ui, random) => {
    const direction = random.pick([1, -1] as const)
    const target =
      direction === 1 ? 'notable' : random.pick(['notable', 'election', 'commit', 'act'] as const)
    const { eventCount } = ui.session.find({ target, from: ui.frame.eventCount, direction })
    // Sometimes ignore the result. Either branch syncs the records.
    if (typeof eventCount === 'number' && random.below(2) === 0) ui.show({ kind: 'events', eventCount })
    else ui.show(ui.here())
  },
  (ui, random) => {
    // Edit while the worker has simulated further than the UI has seen.
    ui.hash(randomPosition(ui, random))
    if (random.below(2) === 0) ui.pull(randomPosition(ui, random))
    random.pick(EDITS)(ui, random)
    ui.show(ui.here())
  },
  ...EDITS,
]

test.for([
  ['all records', undefined],
  ['a small memory budget', { keyframes: 100_000, records: 200 }],
] as const)(
  'with %s, seeking, editing the past and undoing match a simulation from scratch',
  ([, budget]) => {
    const settings = { ...BASIC_CLUSTER_SETTINGS, clientRate: 20 }
    const ui = new FakeUi({ ...DEFAULT_SCENARIO, servers: 3, settings }, budget)
    const seekTo = (ms: number) => () => ui.show({ kind: 'time', at: millis(ms) })
    const crash = () => ui.intervene({ kind: 'Crash', server: serverId(1) })
    for (const action of [
      seekTo(900),
      seekTo(400),
      crash,
      seekTo(800),
      () => ui.undo(),
      () => ui.redo(),
      () => ui.rename(),
    ]) {
      action()
      ui.check()
    }
  },
)

describe('random seeks and edits match a simulation from scratch', () => {
  test.each(Array.from({ length: byTestSize({ full: 20, long: 60 }) }, (_, i) => i + 1))(
    'seed %i',
    { tags: 'slow' },
    (seed) => runRandomActions(seed),
  )
  // A small budget forces the evictions of a long run.
  test.each([61, 62, 63, 64, 65, 66, 67, 68])(
    'seed %i, with a small memory budget',
    { tags: 'slow' },
    (seed) => runRandomActions(seed, { keyframes: 100_000, records: 200 }),
  )
})

describe('rare sequences of requests', { tags: 'slow' }, () => {
  const S2 = serverId(2)
  const steady = { ...DEFAULT_SCENARIO, settings: { ...BASIC_CLUSTER_SETTINGS, clientRate: 20 } }

  /** Seeks to a time at which a deliverable message to S2 is in flight. */
  function withMessageToS2(): { ui: FakeUi; message: InFlightMessage } {
    const ui = new FakeUi(steady)
    for (let ms = 1000; ms < 1100; ms++) {
      const { inFlightMessages } = ui.show({ kind: 'time', at: millis(ms) })
      const message = inFlightMessages.find(({ id, lossReason }) => id.to === S2 && lossReason === null)
      if (message !== undefined) return { ui, message }
    }
    throw new Error('nobody writes to S2')
  }

  test('an edit preserves record changes that have not been sent yet', () => {
    const { ui, message } = withMessageToS2()
    // The message must arrive beyond the look ahead.
    ui.intervene({ kind: 'Delay', message: message.id, by: millis(15_000) })
    ui.intervene({ kind: 'Crash', server: S2 })
    expect(ui.records.messages[message.serial]?.lossReason).toBeNull()
    ui.hash({ kind: 'time', at: millis(40_000) })
    ui.rename()
    expect(ui.records.messages[message.serial]?.lossReason).toBe('ServerDown')
    ui.check()
  })

  test('a message delivered early to a paused server keeps its record after an edit', () => {
    const { ui, message } = withMessageToS2()
    ui.intervene({ kind: 'Pause', server: S2 })
    const { time } = ui.frame
    ui.intervene({ kind: 'Deliver', message: message.id })
    ui.show({ kind: 'time', at: millis(6000) })
    expect(ui.records.messages[message.serial]?.endsAt).toBe(time)
    ui.rename()
    ui.check()
  })
})

test('a long seek responds quickly at first, then uses longer time slices', () => {
  let now = 0
  // Each clock read advances time by 1 ms.
  const session = new SimulationWorkerSession(() => now++)
  session.load({ scenario: DEFAULT_SCENARIO, epoch: 1 })
  const window = { first: 'head', columns: 10 } as const
  session.frame({ position: { kind: 'events', eventCount: 0 }, window, lastDelta: 0 })
  const far = { kind: 'time', at: millis(1e9) } as const
  const takes = [1, 2, 3].map(() => {
    const before = now
    expect(session.frame({ position: far, window, lastDelta: 0 })).toMatchObject({ isSeekDone: false })
    return now - before
  })
  expect(takes[0]).toBeLessThan(20)
  expect(takes[1]).toBeGreaterThan(50)
  expect(takes[2]).toBeLessThan(70)
})

test('the first frame gets a long time slice, because the page has nothing to show yet', () => {
  let now = 0
  const session = new SimulationWorkerSession(() => now++)
  session.load({ scenario: DEFAULT_SCENARIO, epoch: 1 })
  const position = { kind: 'time', at: millis(1e9) } as const
  session.frame({ position, window: { first: 'head', columns: 10 }, lastDelta: 0 })
  expect(now).toBeGreaterThan(50)
})

test('a leader has no time of the last reply for a follower that has never replied', () => {
  const script = [
    scriptItemAt(1, { kind: 'Crash', server: 3 }),
    scriptItemAt(2, { kind: 'TimeOut', server: 1 }),
  ]
  const ui = new FakeUi({ ...FRESH_SCENARIO, servers: 3, script })
  const [leader] = ui.show({ kind: 'time', at: millis(100) }).servers
  expect(leader?.role).toBe('leader')
  expect(leader?.peers.map(({ heardAt }) => heardAt)).toEqual([expect.any(Number), null])
})
