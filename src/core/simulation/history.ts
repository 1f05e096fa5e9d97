import type { Micros } from '../base/ids.ts'
import type { Fact } from './facts.ts'
import type { InFlightMessage } from './flight.ts'
import type { Host } from './host.ts'
import { KEYFRAME_BUDGET_BYTES, type Keyframe, KeyframeStore } from './keyframes.ts'
import { factImportance } from './notable.ts'
import {
  copyLatestEvents,
  type ExecutedEvent,
  INITIAL_LATEST_EVENTS,
  type LandmarkKind,
  toFactRecords,
} from './past.ts'
import { hasReachedPosition, isPastPosition, type RunPosition } from './position.ts'
import { RunRecorder } from './recording.ts'
import { MIN_RETAINED_RECORDS } from './records.ts'
import type { ScriptItem, SimulationConfig } from './script.ts'
import type { EventTrigger, SimulationObserver } from './trace.ts'
import { World } from './world.ts'

/** How much of a history is kept. */
export interface HistoryBudget {
  /** The bytes of all keyframes, roughly. */
  readonly keyframes: number
  /** How many messages and how many facts are on record at least, as long as there are so many. */
  readonly records: number
}

/** What comes more than this before a position, in µs, is out of sight there. */
const MAX_RECORDED_SEEK_MICROS = 60_000_000
const never = () => false

/** Something to be said of an event. */
export interface EventNote {
  readonly event: number
}

/** Somebody who looks at the world after every new event and may find fault with it. */
export interface HistoryChecker<Verdict, Note extends EventNote = EventNote> {
  /** What was wrong before anything happened. */
  readonly atStart: Verdict | null
  /** What else is to be said of the last event, which ends nothing. */
  readonly noted?: readonly Note[]
  after(world: World): Verdict | null
  mark(): unknown
  backTo(mark: unknown, world: World): void
}

/** Where the history ends for good: the run met the impossible, or the judge found fault with it. */
export interface HistoryEnd<Verdict> {
  readonly event: number
  readonly at: Micros
  readonly fact: Fact | null
  readonly verdict: Verdict | null
}

/**
 * One scenario's history: how far it has been simulated, and a cursor that can stand behind any event of it. What is kept
 * has bounds, however long it is: keyframes from which the rest is executed again, and what happened around one place.
 */
export class SimulationHistory<Verdict, Note extends EventNote = EventNote> implements SimulationObserver {
  /** The cursor. */
  world: World
  /** How many events are known, and when the last of them was. */
  count = 0
  knownTo: Micros
  end: HistoryEnd<Verdict> | null = null
  /** What the judge noted, in the order of events. */
  notes: readonly Note[] = []
  /** Which event each line of the script was. */
  readonly acts: number[] = []
  recording: RunRecorder
  private past = copyLatestEvents(INITIAL_LATEST_EVENTS)
  private readonly keyframes: KeyframeStore
  private readonly budget: HistoryBudget
  private readonly checker: HistoryChecker<Verdict, Note>
  private facts: Fact[] = []
  private isRecording = true
  /** The cursor has a long way to go: what it passes is not put on record. */
  private isFastForwarding = false

  constructor(
    setup: SimulationConfig,
    checker: (world: World) => HistoryChecker<Verdict, Note>,
    budget: HistoryBudget = { keyframes: KEYFRAME_BUDGET_BYTES, records: MIN_RETAINED_RECORDS },
  ) {
    this.budget = budget
    this.keyframes = new KeyframeStore(budget.keyframes)
    this.world = new World(setup)
    this.world.observer = this
    this.knownTo = this.world.now
    this.checker = checker(this.world)
    this.recording = new RunRecorder(this.world, [], budget.records)
    const { atStart } = this.checker
    if (atStart !== null) this.end = { event: -1, at: this.world.now, fact: null, verdict: atStart }
    this.keyframes.add(this.keyframe(true))
  }

  /** The event that the cursor stands behind. */
  get happened(): ExecutedEvent | null {
    return this.past.happened
  }

  /** When the event after the cursor is; Infinity if there is none. */
  until(): Micros {
    return this.isOver() ? (Infinity as Micros) : this.world.nextAt()
  }

  /**
   * Brings the cursor to a position, simulating what is not known yet. True once it is there, or where the run ends;
   * false if it was late before: then it has come nearer.
   */
  goTo(position: RunPosition, shouldYield = never): boolean {
    const keyframe = this.keyframes.lastUpTo(position)
    if (isPastPosition(this.world, position) || keyframe.state.events > this.world.events)
      this.restore(keyframe)
    this.isFastForwarding = this.isFar(position)
    return this.run(() => hasReachedPosition(this.world, position), shouldYield)
  }

  /** Puts the cursor behind so many events. Returns where it then stands. */
  seek(events: number): number {
    this.goTo({ kind: 'events', events })
    return this.world.events
  }

  /** The last landmark before the event that `events` events end with; −1 if there is none. */
  lastBefore(what: LandmarkKind, events: number): number {
    this.seek(Math.max(0, events - 1))
    return this.past.last[what]
  }

  /** The first landmark after `events` events; −1 if there is none until it is late, or until the run ends. */
  next(what: LandmarkKind, events: number, shouldYield: () => boolean): number {
    // Up to there, nothing of the kind is known.
    const { state } = this.keyframes.lastMade(({ past }) => past.last[what] < events)
    this.seek(Math.max(events, state.events))
    this.run(() => this.past.last[what] >= events, shouldYield)
    const found = this.past.last[what]
    return found < events ? -1 : found
  }

  /** The event since which something is so that holds behind `events` events; −1 if it was so from the start. */
  since(events: number, predicate: (hosts: readonly Host[]) => boolean): number {
    const before = this.keyframes.last(({ state }) => state.events <= events && !predicate(state.hosts))
    if (before === null) return -1
    this.seek(before.state.events)
    this.run(() => this.world.events >= events || predicate(this.world.hosts), never)
    return this.world.event
  }

  /** Whether what is around a place is on record. */
  hasOnRecord(eventCount: number): boolean {
    return this.isNearRecord(eventCount) && this.isOnRecord(eventCount, this.budget.records / 10)
  }

  /** Puts on record what is around a place. False if it was late before that was done. It leaves the cursor anywhere. */
  record(eventCount: number, shouldYield = never): boolean {
    if (this.hasOnRecord(eventCount)) return true
    if (this.world.events === eventCount) this.keyframes.bookmark('shown', this.keyframe(false))
    const isDone = this.recordAround(eventCount, shouldYield)
    if (!isDone) this.keyframes.bookmark('work', this.keyframe(false))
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
    // It goes on further than it must, so that the next moments need nothing.
    return this.run(() => this.isOnRecord(eventCount, records / 5), shouldYield)
  }

  /** Goes on with another script: what both scripts have in common stays; the rest is to be simulated anew. */
  rebase(setup: SimulationConfig): void {
    const keyframe = this.lastCommonKeyframe(setup.script)
    const { state, checker } = keyframe
    this.world = new World(setup)
    this.world.observer = this
    this.restore(keyframe)
    this.checker.backTo(checker?.mark, this.world)
    this.keyframes.discardAfter(keyframe)
    this.count = state.events
    this.knownTo = state.now
    this.acts.length = state.scriptDone
    this.notes = this.notes.filter(({ event }) => event < state.events)
    if (this.end !== null && this.end.event >= state.events) this.end = null
    if (this.recording.end <= state.events) return
    if (this.recording.complete <= state.events) this.recording.backTo(this.world)
    else this.startRecording()
  }

  // ── Trace: what the world tells while it runs ──

  event(event: number, at: Micros, cause: number, what: EventTrigger): void {
    this.facts = []
    this.past.happened = { event, at, cause, what, facts: this.facts }
    this.isRecording = event === this.recording.end && !this.isFastForwarding
    if (what.kind !== 'Act') return
    this.mark('beat', 'act')
    if (event === this.count) this.acts.push(event)
  }

  fact(fact: Fact): void {
    this.facts.push(fact)
    const weight = factImportance(fact)
    const { happened } = this.past
    if (weight === 'quiet' || happened === null) return
    if (weight === 'beat') this.mark('beat')
    if (fact.kind === 'BecameLeader') this.mark('election')
    if (fact.kind === 'Committed') this.mark('commit')
    const { event, at, cause } = happened
    if (this.isRecording) this.recording.facts.push({ event, at, cause, fact })
  }

  sent(flight: InFlightMessage): void {
    if (this.isRecording) this.recording.sent(flight)
  }

  ended(flight: InFlightMessage, how: 'arrived' | 'lost'): void {
    if (this.isRecording) this.recording.ended(flight, how, this.world)
  }

  redirected(): void {
    if (this.isRecording) this.recording.redirected(this.world)
  }

  /** Executes events until something is so, or the run ends. False if it was late before. */
  private run(isDone: () => boolean, shouldYield: () => boolean): boolean {
    while (!isDone() && this.advance()) if (shouldYield()) return isDone()
    return true
  }

  /** Whether a position is so far ahead that nobody will see there, or read, what comes on the way. */
  private isFar(position: RunPosition): boolean {
    const { now, events } = this.world
    return position.kind === 'time'
      ? position.at - now > MAX_RECORDED_SEEK_MICROS
      : position.events - events > this.budget.records
  }

  /** Whether the record need only go on to have what is around a place. */
  private isNearRecord(eventCount: number): boolean {
    const { records } = this.budget
    const { complete, end } = this.recording
    return eventCount <= end + records / 2 && (complete === 0 || eventCount >= complete + records / 80)
  }

  private isOnRecord(eventCount: number, after: number): boolean {
    const { end, isFull } = this.recording
    return end >= Math.min(this.count, eventCount + after) || (isFull && end > eventCount)
  }

  private mark(...kinds: readonly LandmarkKind[]): void {
    const { past } = this
    for (const kind of kinds) past.last[kind] = this.world.event
    past.notable = past.happened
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
    const verdict = this.checker.after(this.world)
    const { noted = [] } = this.checker
    const { halted, now: at, event } = this.world
    if (noted.length > 0) this.notes = [...this.notes, ...noted]
    if (halted !== null || verdict !== null) this.end = { event, at, fact: halted?.fact ?? null, verdict }
  }

  private keyframe(isNew: boolean): Keyframe {
    const checker = isNew ? { mark: this.checker.mark() } : null
    return { state: this.world.snapshot(), past: copyLatestEvents(this.past), checker }
  }

  private restore({ state, past }: Keyframe): void {
    this.world.restore(state)
    this.past = copyLatestEvents(past)
  }

  /** From where the cursor is. What was told last is told again, however long ago it was. */
  private startRecording(): void {
    const { notable } = this.past
    this.recording = new RunRecorder(
      this.world,
      notable === null ? [] : toFactRecords(notable),
      this.budget.records,
    )
  }

  /** The last keyframe before anything differs from a history with another script. */
  private lastCommonKeyframe(script: readonly ScriptItem[]): Keyframe {
    const old = this.world.setup.script
    let same = 0
    while (same < old.length && same < script.length && isSameScriptItem(old[same], script[same])) same++
    const next = script[same]
    const turn = next === undefined ? null : ({ kind: 'time', at: next.at, skip: next.skip } as const)
    return this.keyframes.lastMade(
      ({ state }) => state.scriptDone <= same && (turn === null || !isPastPosition(state, turn)),
    )
  }
}

function isSameScriptItem(a: ScriptItem | undefined, b: ScriptItem | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b)
}
