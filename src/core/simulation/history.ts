import type { Micros } from '../base/ids.ts'
import type { Fact } from './facts.ts'
import type { Flight } from './flight.ts'
import type { Host } from './host.ts'
import { KEYFRAMES, type Keyframe, Keyframes } from './keyframes.ts'
import { weightOf } from './notable.ts'
import { copyPast, factsOf, type Happened, type Landmark, NOTHING_YET } from './past.ts'
import { isAt, isBeyond, type Position } from './position.ts'
import { Recording } from './recording.ts'
import { RECORDS } from './records.ts'
import type { ScriptItem, Setup } from './script.ts'
import type { Happening, Trace } from './trace.ts'
import { World } from './world.ts'

/** How much of a history is kept. */
export interface Budget {
  /** The bytes of all keyframes, roughly. */
  readonly keyframes: number
  /** How many messages and how many facts are on record at least, as long as there are so many. */
  readonly records: number
}

/** What comes more than this before a position, in µs, is out of sight there. */
const FAR = 60_000_000
const never = () => false

/** Something to be said of an event. */
export interface Noted {
  readonly event: number
}

/** Somebody who looks at the world after every new event and may find fault with it. */
export interface Judge<Verdict, Note extends Noted = Noted> {
  /** What was wrong before anything happened. */
  readonly atStart: Verdict | null
  /** What else is to be said of the last event, which ends nothing. */
  readonly noted?: readonly Note[]
  after(world: World): Verdict | null
  mark(): unknown
  backTo(mark: unknown, world: World): void
}

/** Where the history ends for good: the run met the impossible, or the judge found fault with it. */
export interface End<Verdict> {
  readonly event: number
  readonly at: Micros
  readonly fact: Fact | null
  readonly verdict: Verdict | null
}

/**
 * One scenario's history: how far it has been simulated, and a cursor that can stand behind any event of it. What is kept
 * has bounds, however long it is: keyframes from which the rest is executed again, and what happened around one place.
 */
export class History<Verdict, Note extends Noted = Noted> implements Trace {
  /** The cursor. */
  world: World
  /** How many events are known, and when the last of them was. */
  count = 0
  knownTo: Micros
  end: End<Verdict> | null = null
  /** What the judge noted, in the order of events. */
  notes: readonly Note[] = []
  /** Which event each line of the script was. */
  readonly acts: number[] = []
  recording: Recording
  private past = copyPast(NOTHING_YET)
  private readonly keyframes: Keyframes
  private readonly budget: Budget
  private readonly judge: Judge<Verdict, Note>
  private facts: Fact[] = []
  private isRecording = true
  /** The cursor has a long way to go: what it passes is not put on record. */
  private isPassing = false

  constructor(
    setup: Setup,
    judge: (world: World) => Judge<Verdict, Note>,
    budget: Budget = { keyframes: KEYFRAMES, records: RECORDS },
  ) {
    this.budget = budget
    this.keyframes = new Keyframes(budget.keyframes)
    this.world = new World(setup)
    this.world.trace = this
    this.knownTo = this.world.now
    this.judge = judge(this.world)
    this.recording = new Recording(this.world, [], budget.records)
    const { atStart } = this.judge
    if (atStart !== null) this.end = { event: -1, at: this.world.now, fact: null, verdict: atStart }
    this.keyframes.add(this.keyframe(true))
  }

  /** The event that the cursor stands behind. */
  get happened(): Happened | null {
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
  goTo(position: Position, isLate = never): boolean {
    const keyframe = this.keyframes.lastUpTo(position)
    if (isBeyond(this.world, position) || keyframe.state.events > this.world.events) this.restore(keyframe)
    this.isPassing = this.isFar(position)
    return this.run(() => isAt(this.world, position), isLate)
  }

  /** Puts the cursor behind so many events. Returns where it then stands. */
  seek(events: number): number {
    this.goTo({ kind: 'events', events })
    return this.world.events
  }

  /** The last landmark before the event that `events` events end with; −1 if there is none. */
  lastBefore(what: Landmark, events: number): number {
    this.seek(Math.max(0, events - 1))
    return this.past.last[what]
  }

  /** The first landmark after `events` events; −1 if there is none until it is late, or until the run ends. */
  next(what: Landmark, events: number, isLate: () => boolean): number {
    // Up to there, nothing of the kind is known.
    const { state } = this.keyframes.lastMade(({ past }) => past.last[what] < events)
    this.seek(Math.max(events, state.events))
    this.run(() => this.past.last[what] >= events, isLate)
    const found = this.past.last[what]
    return found < events ? -1 : found
  }

  /** The event since which something is so that holds behind `events` events; −1 if it was so from the start. */
  since(events: number, isSo: (hosts: readonly Host[]) => boolean): number {
    const before = this.keyframes.last(({ state }) => state.events <= events && !isSo(state.hosts))
    if (before === null) return -1
    this.seek(before.state.events)
    this.run(() => this.world.events >= events || isSo(this.world.hosts), never)
    return this.world.event
  }

  /** Whether what is around a place is on record. */
  hasOnRecord(place: number): boolean {
    return this.isNearRecord(place) && this.isOnRecord(place, this.budget.records / 10)
  }

  /** Puts on record what is around a place. False if it was late before that was done. It leaves the cursor anywhere. */
  record(place: number, isLate = never): boolean {
    if (this.hasOnRecord(place)) return true
    if (this.world.events === place) this.keyframes.bookmark('shown', this.keyframe(false))
    const isDone = this.recordAround(place, isLate)
    if (!isDone) this.keyframes.bookmark('work', this.keyframe(false))
    return isDone
  }

  private recordAround(place: number, isLate: () => boolean): boolean {
    const { records } = this.budget
    if (!this.isNearRecord(place)) {
      const start = Math.max(0, Math.floor(place - records / 2))
      if (!this.goTo({ kind: 'events', events: start }, isLate)) return false
      this.startRecording()
    }
    this.seek(this.recording.end)
    this.isPassing = false
    // It goes on further than it must, so that the next moments need nothing.
    return this.run(() => this.isOnRecord(place, records / 5), isLate)
  }

  /** Goes on with another script: what both scripts have in common stays; the rest is to be simulated anew. */
  rebase(setup: Setup): void {
    const keyframe = this.lastInCommon(setup.script)
    const { state, judge } = keyframe
    this.world = new World(setup)
    this.world.trace = this
    this.restore(keyframe)
    this.judge.backTo(judge?.mark, this.world)
    this.keyframes.forgetAfter(keyframe)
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

  event(event: number, at: Micros, cause: number, what: Happening): void {
    this.facts = []
    this.past.happened = { event, at, cause, what, facts: this.facts }
    this.isRecording = event === this.recording.end && !this.isPassing
    if (what.kind !== 'Act') return
    this.mark('beat', 'act')
    if (event === this.count) this.acts.push(event)
  }

  fact(fact: Fact): void {
    this.facts.push(fact)
    const weight = weightOf(fact)
    const { happened } = this.past
    if (weight === 'quiet' || happened === null) return
    if (weight === 'beat') this.mark('beat')
    if (fact.kind === 'BecameLeader') this.mark('election')
    if (fact.kind === 'Committed') this.mark('commit')
    const { event, at, cause } = happened
    if (this.isRecording) this.recording.facts.push({ event, at, cause, fact })
  }

  sent(flight: Flight): void {
    if (this.isRecording) this.recording.sent(flight)
  }

  ended(flight: Flight, how: 'arrived' | 'lost'): void {
    if (this.isRecording) this.recording.ended(flight, how, this.world)
  }

  redirected(): void {
    if (this.isRecording) this.recording.redirected(this.world)
  }

  /** Executes events until something is so, or the run ends. False if it was late before. */
  private run(isDone: () => boolean, isLate: () => boolean): boolean {
    while (!isDone() && this.advance()) if (isLate()) return isDone()
    return true
  }

  /** Whether a position is so far ahead that nobody will see there, or read, what comes on the way. */
  private isFar(position: Position): boolean {
    const { now, events } = this.world
    return position.kind === 'time' ? position.at - now > FAR : position.events - events > this.budget.records
  }

  /** Whether the record need only go on to have what is around a place. */
  private isNearRecord(place: number): boolean {
    const { records } = this.budget
    const { complete, end } = this.recording
    return place <= end + records / 2 && (complete === 0 || place >= complete + records / 80)
  }

  private isOnRecord(place: number, after: number): boolean {
    const { end, isFull } = this.recording
    return end >= Math.min(this.count, place + after) || (isFull && end > place)
  }

  private mark(...kinds: readonly Landmark[]): void {
    const { past } = this
    for (const kind of kinds) past.last[kind] = this.world.event
    past.told = past.happened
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
      this.passJudgement()
    }
    if (this.keyframes.isDue(world, isNew)) this.keyframes.add(this.keyframe(isNew))
    return true
  }

  private passJudgement(): void {
    const verdict = this.judge.after(this.world)
    const { noted = [] } = this.judge
    const { halted, now: at, event } = this.world
    if (noted.length > 0) this.notes = [...this.notes, ...noted]
    if (halted !== null || verdict !== null) this.end = { event, at, fact: halted?.fact ?? null, verdict }
  }

  private keyframe(isNew: boolean): Keyframe {
    const judge = isNew ? { mark: this.judge.mark() } : null
    return { state: this.world.snapshot(), past: copyPast(this.past), judge }
  }

  private restore({ state, past }: Keyframe): void {
    this.world.restore(state)
    this.past = copyPast(past)
  }

  /** From where the cursor is. What was told last is told again, however long ago it was. */
  private startRecording(): void {
    const { told } = this.past
    this.recording = new Recording(this.world, told === null ? [] : factsOf(told), this.budget.records)
  }

  /** The last keyframe before anything differs from a history with another script. */
  private lastInCommon(script: readonly ScriptItem[]): Keyframe {
    const old = this.world.setup.script
    let same = 0
    while (same < old.length && same < script.length && isSame(old[same], script[same])) same++
    const next = script[same]
    const turn = next === undefined ? null : ({ kind: 'time', at: next.at, skip: next.skip } as const)
    return this.keyframes.lastMade(
      ({ state }) => state.scriptDone <= same && (turn === null || !isBeyond(state, turn)),
    )
  }
}

function isSame(a: ScriptItem | undefined, b: ScriptItem | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b)
}
