import type { Micros } from '../base/ids.ts'
import type { EventTrigger, SimulationObserver } from './event-context.ts'
import type { Fact } from './facts.ts'
import type { Host } from './host.ts'
import { KEYFRAME_BUDGET_BYTES, type Keyframe, KeyframeStore } from './keyframes.ts'
import type { InFlightMessage } from './network.ts'
import {
  copyLatestEvents,
  type ExecutedEvent,
  factImportance,
  INITIAL_LATEST_EVENTS,
  type SeekableEventKind,
  toFactRecords,
} from './notable-events.ts'
import { hasPassedPosition, hasReachedPosition, type RunPosition } from './position.ts'
import { RunRecorder } from './recorder.ts'
import { MIN_RETAINED_RECORDS } from './records.ts'
import type { ScriptItem, SimulationConfig } from './script.ts'
import { World } from './world.ts'

/** Memory limits for a `SimulationHistory`. */
export interface HistoryMemoryLimits {
  /** Approximate total size of the keyframes, in bytes. */
  readonly keyframes: number
  /** Minimum number of message records, and of fact records, to retain. */
  readonly records: number
}

/** The longest forward seek, in simulated time, that still records the messages and facts along the way. */
const MAX_RECORDED_SEEK_MICROS = 60_000_000
const never = () => false

/** The base type of non-fatal findings that a checker attaches to an event. */
export interface CheckerFindingBase {
  readonly event: number
}

/**
 * Checks the world after each newly simulated event. A non-null verdict from `afterEvent` ends the run.
 * `checkpoint` and `restore` save and restore the checker's state when the script is edited.
 */
export interface HistoryChecker<Verdict, Note extends CheckerFindingBase = CheckerFindingBase> {
  /** A violation in the initial state, or `null` if there is none. */
  readonly initialViolation: Verdict | null
  /** Non-fatal findings about the last checked event. */
  readonly notes?: readonly Note[]
  afterEvent(world: World): Verdict | null
  checkpoint(): unknown
  restore(checkpoint: unknown, world: World): void
}

/**
 * The final event of a run: the simulation halted (`fact`), the checker found a violation (`verdict`), or
 * both.
 */
export interface HistoryEnd<Verdict> {
  readonly event: number
  readonly at: Micros
  readonly fact: Fact | null
  readonly verdict: Verdict | null
}

/**
 * A seekable simulation of one scenario. To bound memory, it stores keyframes and replays from the nearest
 * one, and keeps detailed records only for a window of events.
 */
export class SimulationHistory<Verdict, Note extends CheckerFindingBase = CheckerFindingBase>
  implements SimulationObserver
{
  /** The world at the cursor, which is the current seek position. */
  world: World
  /** The number of events simulated so far. `knownTo` is the time of the last one. */
  count = 0
  knownTo: Micros
  end: HistoryEnd<Verdict> | null = null
  /** The checker's non-fatal findings, in event order. */
  notes: readonly Note[] = []
  /** The event index of each executed script item. */
  readonly interventionEvents: number[] = []
  recording: RunRecorder
  private latestEvents = copyLatestEvents(INITIAL_LATEST_EVENTS)
  private readonly keyframes: KeyframeStore
  private readonly budget: HistoryMemoryLimits
  private readonly checker: HistoryChecker<Verdict, Note>
  private facts: Fact[] = []
  private isRecording = true
  /** Whether a long seek is in progress, during which messages and facts are not recorded. */
  private isFastForwarding = false

  constructor(
    setup: SimulationConfig,
    checker: (world: World) => HistoryChecker<Verdict, Note>,
    budget: HistoryMemoryLimits = { keyframes: KEYFRAME_BUDGET_BYTES, records: MIN_RETAINED_RECORDS },
  ) {
    this.budget = budget
    this.keyframes = new KeyframeStore(budget.keyframes)
    this.world = new World(setup)
    this.world.observer = this
    this.knownTo = this.world.now
    this.checker = checker(this.world)
    this.recording = new RunRecorder(this.world, [], budget.records)
    const { initialViolation } = this.checker
    if (initialViolation !== null)
      this.end = { event: -1, at: this.world.now, fact: null, verdict: initialViolation }
    this.keyframes.add(this.keyframe(true))
  }

  /** The last event before the cursor, or `null` at the start of the run. */
  get lastEvent(): ExecutedEvent | null {
    return this.latestEvents.lastEvent
  }

  /** Returns the time of the next event after the cursor, or Infinity if there is none. */
  until(): Micros {
    return this.isOver() ? (Infinity as Micros) : this.world.nextAt()
  }

  /**
   * Moves the cursor to a position, simulating new events as needed. Returns true on reaching it or the end
   * of the run. Returns false if `shouldYield` interrupted the seek; call again to continue.
   */
  goTo(position: RunPosition, shouldYield = never): boolean {
    const keyframe = this.keyframes.lastUpTo(position)
    if (hasPassedPosition(this.world, position) || keyframe.state.events > this.world.events)
      this.restore(keyframe)
    this.isFastForwarding = this.isFar(position)
    return this.run(() => hasReachedPosition(this.world, position), shouldYield)
  }

  /** Moves the cursor to just after the first `events` events. Returns the event count actually reached. */
  seek(events: number): number {
    this.goTo({ kind: 'events', events })
    return this.world.events
  }

  /**
   * Returns the index of the last event of `kind` among the first `events - 1` events, or -1. Changes the
   * seek position.
   */
  lastBefore(kind: SeekableEventKind, events: number): number {
    this.seek(Math.max(0, events - 1))
    return this.latestEvents.last[kind]
  }

  /**
   * Returns the index of the next event of `kind` after the first `events` events, or -1 if the run ends or
   * `shouldYield` interrupts first. Changes the seek position.
   */
  next(kind: SeekableEventKind, events: number, shouldYield: () => boolean): number {
    // Skip to the last keyframe that precedes any such landmark.
    const { state } = this.keyframes.lastFirstPass(({ latestEvents }) => latestEvents.last[kind] < events)
    this.seek(Math.max(events, state.events))
    this.run(() => this.latestEvents.last[kind] >= events, shouldYield)
    const found = this.latestEvents.last[kind]
    return found < events ? -1 : found
  }

  /**
   * Given that `predicate` holds after `events` events, returns the index of the event that made it true, or
   * -1 if it held from the start. Moves the cursor.
   */
  since(events: number, predicate: (hosts: readonly Host[]) => boolean): number {
    const before = this.keyframes.last(({ state }) => state.events <= events && !predicate(state.hosts))
    if (before === null) return -1
    this.seek(before.state.events)
    this.run(() => this.world.events >= events || predicate(this.world.hosts), never)
    return this.world.event
  }

  /**
   * Whether messages and facts have been recorded for enough events before and after position `eventCount`.
   */
  isRecordedAround(eventCount: number): boolean {
    return this.isNearRecord(eventCount) && this.isRecordedThrough(eventCount, this.budget.records / 10)
  }

  /**
   * Replays the events around position `eventCount` to record their messages and facts. Returns false if
   * `shouldYield` interrupted the replay. Changes the seek position.
   */
  record(eventCount: number, shouldYield = never): boolean {
    if (this.isRecordedAround(eventCount)) return true
    if (this.world.events === eventCount) this.keyframes.bookmark('displayed', this.keyframe(false))
    const isDone = this.recordAround(eventCount, shouldYield)
    if (!isDone) this.keyframes.bookmark('recorder', this.keyframe(false))
    return isDone
  }

  private recordAround(eventCount: number, shouldYield: () => boolean): boolean {
    const { records } = this.budget
    if (!this.isNearRecord(eventCount)) {
      const start = Math.max(0, Math.floor(eventCount - records / 2))
      if (!this.goTo({ kind: 'events', events: start }, shouldYield)) return false
      this.startRecording()
    }
    this.seek(this.recording.end)
    this.isFastForwarding = false
    // Record further ahead than required, so that playback does not need more right away.
    return this.run(() => this.isRecordedThrough(eventCount, records / 5), shouldYield)
  }

  /**
   * Switches to an edited script. History up to the last unaffected keyframe is kept, and the rest is
   * discarded.
   */
  rebase(setup: SimulationConfig): void {
    const keyframe = this.lastCommonKeyframe(setup.script)
    const { state, checker } = keyframe
    this.world = new World(setup)
    this.world.observer = this
    this.restore(keyframe)
    this.checker.restore(checker?.checkpoint, this.world)
    this.keyframes.discardAfter(keyframe)
    this.count = state.events
    this.knownTo = state.now
    this.interventionEvents.length = state.scriptDone
    this.notes = this.notes.filter(({ event }) => event < state.events)
    if (this.end !== null && this.end.event >= state.events) this.end = null
    if (this.recording.end <= state.events) return
    if (this.recording.complete <= state.events) this.recording.backTo(this.world)
    else this.startRecording()
  }

  // SimulationObserver callbacks

  event(event: number, at: Micros, cause: number, what: EventTrigger): void {
    this.facts = []
    this.latestEvents.lastEvent = { event, at, cause, what, facts: this.facts }
    this.isRecording = event === this.recording.end && !this.isFastForwarding
    if (what.kind !== 'Act') return
    this.markLandmarks('notable', 'act')
    if (event === this.count) this.interventionEvents.push(event)
  }

  fact(fact: Fact): void {
    this.facts.push(fact)
    const importance = factImportance(fact)
    const { lastEvent } = this.latestEvents
    if (importance === 'quiet' || lastEvent === null) return
    if (importance === 'notable') this.markLandmarks('notable')
    if (fact.kind === 'BecameLeader') this.markLandmarks('election')
    if (fact.kind === 'Committed') this.markLandmarks('commit')
    const { event, at, cause } = lastEvent
    if (this.isRecording) this.recording.facts.push({ event, at, cause, fact })
  }

  sent(flight: InFlightMessage): void {
    if (this.isRecording) this.recording.sent(flight)
  }

  ended(flight: InFlightMessage, outcome: 'arrived' | 'lost'): void {
    if (this.isRecording) this.recording.ended(flight, outcome, this.world)
  }

  redirected(): void {
    if (this.isRecording) this.recording.redirected(this.world)
  }

  /** Executes events until `isDone` holds or the run ends. Returns false if `shouldYield` interrupted it. */
  private run(isDone: () => boolean, shouldYield: () => boolean): boolean {
    while (!isDone() && this.advance()) if (shouldYield()) return isDone()
    return true
  }

  /** Whether a position is so far ahead that the events in between are not worth recording. */
  private isFar(position: RunPosition): boolean {
    const { now, events } = this.world
    return position.kind === 'time'
      ? position.at - now > MAX_RECORDED_SEEK_MICROS
      : position.events - events > this.budget.records
  }

  /**
   * Whether position `eventCount` is close enough to the recorded events to extend the recording instead of
   * restarting it.
   */
  private isNearRecord(eventCount: number): boolean {
    const { records } = this.budget
    const { complete, end } = this.recording
    return eventCount <= end + records / 2 && (complete === 0 || eventCount >= complete + records / 80)
  }

  private isRecordedThrough(eventCount: number, after: number): boolean {
    const { end, isFull } = this.recording
    return end >= Math.min(this.count, eventCount + after) || (isFull && end > eventCount)
  }

  private markLandmarks(...kinds: readonly SeekableEventKind[]): void {
    const { latestEvents } = this
    for (const kind of kinds) latestEvents.last[kind] = this.world.event
    latestEvents.notable = latestEvents.lastEvent
  }

  /** Whether the cursor is at the end of the run. */
  isOver(): boolean {
    return this.end !== null && this.world.events > this.end.event
  }

  private advance(): boolean {
    const { world, recording } = this
    if (this.isOver() || !world.advance()) return false
    if (this.isRecording) recording.after(world)
    const isNew = world.events > this.count
    if (isNew) {
      this.count = world.events
      this.knownTo = world.now
      this.checkLastEvent()
    }
    if (this.keyframes.isDue(world, isNew)) this.keyframes.add(this.keyframe(isNew))
    return true
  }

  private checkLastEvent(): void {
    const verdict = this.checker.afterEvent(this.world)
    const { notes = [] } = this.checker
    const { halted, now: at, event } = this.world
    if (notes.length > 0) this.notes = [...this.notes, ...notes]
    if (halted !== null || verdict !== null) this.end = { event, at, fact: halted?.fact ?? null, verdict }
  }

  private keyframe(isNew: boolean): Keyframe {
    const checker = isNew ? { checkpoint: this.checker.checkpoint() } : null
    return { state: this.world.snapshot(), latestEvents: copyLatestEvents(this.latestEvents), checker }
  }

  private restore({ state, latestEvents }: Keyframe): void {
    this.world.restore(state)
    this.latestEvents = copyLatestEvents(latestEvents)
  }

  /** Starts a new recording at the cursor, seeded with the facts of the last notable event. */
  private startRecording(): void {
    const { notable } = this.latestEvents
    this.recording = new RunRecorder(
      this.world,
      notable === null ? [] : toFactRecords(notable),
      this.budget.records,
    )
  }

  /** Returns the last keyframe that is unaffected by switching to `script`. */
  private lastCommonKeyframe(script: readonly ScriptItem[]): Keyframe {
    const old = this.world.setup.script
    let same = 0
    while (same < old.length && same < script.length && isSameScriptItem(old[same], script[same])) same++
    const next = script[same]
    const divergence = next === undefined ? null : ({ kind: 'time', at: next.at, skip: next.skip } as const)
    return this.keyframes.lastFirstPass(
      ({ state }) =>
        state.scriptDone <= same && (divergence === null || !hasPassedPosition(state, divergence)),
    )
  }
}

function isSameScriptItem(a: ScriptItem | undefined, b: ScriptItem | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b)
}
