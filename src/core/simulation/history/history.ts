// Makes a simulation seekable and editable, for the seek bar and for actions that the user inserts into the past.
//
// A run is deterministic, so going back means restoring a keyframe and replaying from there. The first pass over an
// event checks it for safety, and replays do not. Near the seek position, the run's messages and facts are recorded for
// display.
//
// Events are indexed from 0. After three, `world.eventCount` is 3, and `world.event`, the last one's index, is 2.

import type { Micros, ServerId } from '../../base/ids.ts'
import type { ServerInput } from '../../raft/handle-input.ts'
import {
  type RuleEvaluation,
  type RuleId,
  type RuleReporter,
  toRuleEvaluation,
} from '../../raft/model/rules.ts'
import type { SimulationEventTrigger, SimulationObserver } from '../cluster/event-context.ts'
import type { Host } from '../cluster/host.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import { DEFAULT_RUN_LIMITS } from '../cluster/world-state.ts'
import { NO_EVENT } from '../model/event-index.ts'
import type { MessageLossReason } from '../model/facts.ts'
import { type Fact, isNewCommit } from '../model/facts.ts'
import type { ScriptItem, SimulationConfig } from '../model/script.ts'
import { type RaftImplementation, World } from '../world.ts'
import { KEYFRAME_BUDGET_BYTES, type Keyframe, KeyframeStore } from './keyframes.ts'
import {
  copyLastEventsByKind,
  EMPTY_LAST_EVENTS_BY_KIND,
  type ExecutedEvent,
  factImportance,
  type HandledInput,
  type LastEventsByKind,
  listRecordedFacts,
  type SeekableEventKind,
} from './notable-events.ts'
import { hasRunAllEventsBefore, hasRunAnyEventAfter, type RunPosition, toRunPosition } from './position.ts'
import { RunRecorder } from './recorder.ts'
import { MIN_RETAINED_RUN_RECORDS } from './records.ts'
import {
  copyVariablesBeforeEvent,
  listVariableChanges,
  type ServerVariables,
  type VariableChange,
} from './variables.ts'

/** Memory limits for a `SimulationHistory`. */
export interface SimulationHistoryMemoryLimits {
  /** The approximate memory limit, in bytes, for the keyframes. */
  readonly keyframes: number
  /** Minimum number of message records, and of fact records, to retain. */
  readonly records: number
}

/** The longest forward seek, in simulated time, that still records the messages and facts along the way. */
const MAX_RECORDED_SEEK_MICROS = 60_000_000
/** How many events a forward search simulates past its start, or past the last intervention if that is later. */
export const SEARCH_AHEAD_EVENTS = 20_000

/** How far the recording extends around a position. All distances are in events. */
interface RecordingMargins {
  /** A recording that reaches less far past the position must be extended. */
  readonly minAfter: number
  /** How far past the position it is then extended, so that playback does not need more right away. */
  readonly targetAfter: number
  /** A recording that begins less far before the position must start over, unless it begins with the run. */
  readonly minBefore: number
  /** How far before the position it then starts. A recording that ends even earlier also starts over. */
  readonly targetBefore: number
}

const getRecordingMargins = ({ records }: SimulationHistoryMemoryLimits): RecordingMargins => ({
  minAfter: records / 10,
  targetAfter: records / 5,
  minBefore: records / 80,
  targetBefore: records / 2,
})

const neverYield = () => false

/** The minimum shape of a safety checker's non-fatal finding, such as a double vote. */
export interface NonFatalFindingBase {
  readonly event: number
}

/**
 * A safety checker that inspects the world after each new event and ends the run by returning a violation.
 * Its state is saved in keyframes, so that checking can resume from there after the script is edited.
 */
export interface SimulationChecker<Violation, Finding extends NonFatalFindingBase = NonFatalFindingBase> {
  /** A violation in the initial state, or `null` if there is none. */
  readonly initialViolation: Violation | null
  /** The safety checker's non-fatal findings about the last event. */
  readonly findings?: readonly Finding[]
  /** Set to end the run after the last event, for a reason other than a violation. */
  readonly endsRun?: boolean
  /** Checks the event that has just run. Returns the violation, or `null` if there is none. */
  afterEvent(world: World): Violation | null
  /** Returns the checker's state, in a form that only `restore` needs to understand. */
  checkpoint(): unknown
  restore(checkpoint: unknown, world: World): void
}

/** A safety checker that does nothing, for replaying a run that needs no checking. */
export const NULL_CHECKER = {
  initialViolation: null,
  afterEvent: () => null,
  checkpoint: () => null,
  restore: () => {},
}

/** When and why a run ended. `fact` is set if the simulation halted, and `verdict` if a safety check failed. */
export interface SimulationEndInfo<Violation> {
  /** The index of the last event, or `NO_EVENT` if the initial state was already unsafe. */
  readonly event: number
  readonly at: Micros
  readonly fact: Fact | null
  readonly verdict: Violation | null
}

/**
 * A simulation that can seek to any point in its run, by replaying from the nearest earlier keyframe.
 * To limit memory use, it keeps the messages and facts of only part of the run.
 */
export class SimulationHistory<Violation, Finding extends NonFatalFindingBase = NonFatalFindingBase>
  implements SimulationObserver, RuleReporter
{
  /** The simulated cluster, as of the position last sought. */
  world: World
  /** The number of events simulated so far. Seeking back does not lower it. */
  simulatedCount = 0
  /** The time of the latest event simulated so far. */
  simulatedTo: Micros
  /** How the run ends, or `null` if the events simulated so far have not ended it. */
  end: SimulationEndInfo<Violation> | null = null
  /** The safety checker's non-fatal findings so far, such as double votes, in event order. */
  findings: readonly Finding[] = []
  /** The event index of each executed item of the script. */
  readonly interventionEvents: number[] = []
  /** The messages and facts of a stretch of the run. */
  recording: RunRecorder
  /** As of the seek position: the last event, the last notable one, and in `last`, the last index of each kind. */
  private latestEvents = copyLastEventsByKind(EMPTY_LAST_EVENTS_BY_KIND)
  private readonly keyframes: KeyframeStore
  private readonly budget: SimulationHistoryMemoryLimits
  private readonly margins: RecordingMargins
  private readonly checker: SimulationChecker<Violation, Finding>
  /** What the servers run in place of the built-in Raft, if anything. */
  readonly raft: RaftImplementation | undefined
  /** The facts of the current event. */
  private facts: Fact[] = []
  /** The inputs that servers have handled in the current event. */
  private inputs: HandledInput[] = []
  /** The Raft rules that have been evaluated for the current input. */
  private evaluations: RuleEvaluation[] = []
  /** Whether the current event is being added to `recording`. */
  private isRecording = true
  /** Whether a long seek is in progress, during which messages and facts are not recorded. */
  private isFastForwarding = false

  constructor(
    setup: SimulationConfig,
    checker: (world: World) => SimulationChecker<Violation, Finding>,
    budget: SimulationHistoryMemoryLimits = {
      keyframes: KEYFRAME_BUDGET_BYTES,
      records: MIN_RETAINED_RUN_RECORDS,
    },
    raft?: RaftImplementation,
  ) {
    this.raft = raft
    this.budget = budget
    this.margins = getRecordingMargins(budget)
    this.keyframes = new KeyframeStore(budget.keyframes)
    this.world = new World(setup, DEFAULT_RUN_LIMITS, raft)
    this.world.observer = this
    this.simulatedTo = this.world.now
    this.checker = checker(this.world)
    this.recording = new RunRecorder(this.world, [], budget.records)
    const { initialViolation } = this.checker
    if (initialViolation !== null)
      this.end = { event: NO_EVENT, at: this.world.now, fact: null, verdict: initialViolation }
    this.keyframes.add(this.createCheckedKeyframe())
  }

  /** The last event before the seek position, or `null` at the start of the run. */
  get lastEvent(): ExecutedEvent | null {
    return this.latestEvents.lastEvent
  }

  /** Lists the variables and store values that the last event before the seek position changed. */
  listLastChanges(): VariableChange[] {
    return listVariableChanges(this.latestEvents.variablesBefore, this.world.hosts)
  }

  /** The variables of the servers that the last event could change, as they were before it. */
  get variablesBeforeLastEvent(): readonly ServerVariables[] {
    return this.latestEvents.variablesBefore
  }

  /** Returns the time of the next event after the seek position, or Infinity if there is none. */
  nextEventTime(): Micros {
    return this.hasEnded() ? (Infinity as Micros) : this.world.nextAt()
  }

  /**
   * Seeks to a position, or to the end of the run if that comes first, simulating new events as needed.
   * Returns false if `shouldYield` interrupted the seek; call again to continue.
   */
  goTo(position: RunPosition, shouldYield = neverYield): boolean {
    const keyframe = this.keyframes.beginReplayTo(position)
    const isPastTarget = hasRunAnyEventAfter(this.world, position)
    const isKeyframeCloser = keyframe.state.eventCount > this.world.eventCount
    if (isPastTarget || isKeyframeCloser) this.restore(keyframe)
    this.isFastForwarding = this.isLongSeek(position)
    return this.run(() => hasRunAllEventsBefore(this.world, position), shouldYield)
  }

  /** Seeks to the point where the given number of events have run. Returns the number actually reached. */
  seek(eventCount: number): number {
    this.goTo({ kind: 'events', eventCount })
    return this.world.eventCount
  }

  /**
   * Returns the index of the last event of the given kind before a position, or `NO_EVENT` if there is none. The search
   * starts one event back, so that repeating it from a match finds an earlier match. Changes the seek position.
   */
  findPreviousEvent(kind: SeekableEventKind | RuleId, eventCount: number): number {
    this.seek(Math.max(0, eventCount - 1))
    return this.latestEvents.last[kind] ?? NO_EVENT
  }

  /**
   * Searches forward from an event count for an event of the given kind. The search gives up only after it has covered
   * the history simulated so far, the whole script and `SEARCH_AHEAD_EVENTS` more events. Changes the seek position.
   * Returns the event's index, `NO_EVENT` if it found none, or `'later'` if `shouldYield` interrupted it; call again to
   * continue.
   */
  findNextEvent(
    kind: SeekableEventKind | RuleId,
    eventCount: number,
    shouldYield = neverYield,
  ): number | 'later' {
    const lastMatchIn = ({ last }: LastEventsByKind) => last[kind] ?? NO_EVENT
    const isFound = () => lastMatchIn(this.latestEvents) >= eventCount
    // No match comes before this keyframe, so the search can start there.
    const keyframeBeforeMatch = this.keyframes.bisectFirstPass(
      ({ latestEvents }) => lastMatchIn(latestEvents) < eventCount,
    )
    let searchFrom = Math.max(eventCount, keyframeBeforeMatch.state.eventCount)
    // If no match comes before the seek position either, skip ahead to it. This resumes an interrupted search.
    if (!isFound()) searchFrom = Math.max(searchFrom, this.world.eventCount)
    this.seek(searchFrom)
    const isExhausted = () => {
      const { world, simulatedCount, interventionEvents } = this
      const hasInterventionsLeft = world.interventionCount < world.setup.script.length
      if (hasInterventionsLeft) return false
      // No intervention can follow the end of the script.
      if (kind === 'act') return true
      const start = Math.max(eventCount, interventionEvents.at(-1) ?? 0)
      return world.eventCount >= Math.max(simulatedCount, start + SEARCH_AHEAD_EVENTS)
    }
    if (!this.run(() => isFound() || isExhausted(), shouldYield)) return 'later'
    return isFound() ? lastMatchIn(this.latestEvents) : NO_EVENT
  }

  /**
   * Seeks back to the first event since the event count `from` in which one of `rules` took effect or was
   * broken, and returns that rule. Returns `null`, and stays in place, if there is no such event.
   */
  rewindToFirstRuleEffect(rules: readonly RuleId[], from: number): RuleId | null {
    const findHit = () => rules.find((rule) => (this.latestEvents.last[rule] ?? NO_EVENT) >= from) ?? null
    if (findHit() === null) return null
    // If only one event has run since `from`, that event is the first, and there is no need to go back.
    if (this.world.eventCount > from + 1) this.seek(from)
    this.run(() => findHit() !== null, neverYield)
    return findHit()
  }

  /**
   * Finds the event that made a condition true, searching backward from a position at which it holds. Returns
   * the event's index, or `NO_EVENT` if the condition held from the start. Changes the seek position.
   */
  findEventThatMadeTrue(eventCount: number, predicate: (hosts: readonly Host[]) => boolean): number {
    const before = this.keyframes.findLastInFirstPass(
      ({ state }) => state.eventCount <= eventCount && !predicate(state.hosts),
    )
    if (before === null) return NO_EVENT
    // The condition can change several times before the next keyframe, and the last change counts.
    const end = Math.min(eventCount, this.keyframes.firstAfter(before)?.state.eventCount ?? eventCount)
    let lastFalse = this.seek(before.state.eventCount)
    while (this.world.eventCount < end && this.advance())
      if (!predicate(this.world.hosts)) lastFalse = this.world.eventCount
    this.seek(Math.min(lastFalse + 1, eventCount))
    return this.world.event
  }

  /** Whether the messages and facts shortly before and after the given event count are already recorded. */
  isRecordedAround(eventCount: number): boolean {
    return this.canExtendRecordingTo(eventCount) && this.isRecordedThrough(eventCount, this.margins.minAfter)
  }

  /**
   * Replays the events around position `eventCount` to record their messages and facts. Returns false if
   * `shouldYield` interrupted the replay. Changes the seek position.
   */
  record(eventCount: number, shouldYield = neverYield): boolean {
    if (this.isRecordedAround(eventCount)) return true
    // Save the states that will be needed again: the displayed one, and the one at which an interrupted replay resumes.
    if (this.world.eventCount === eventCount) this.keyframes.pin('displayed', this.createKeyframe())
    const isDone = this.recordAround(eventCount, shouldYield)
    if (!isDone) this.keyframes.pin('recorder', this.createKeyframe())
    return isDone
  }

  /**
   * Simulates and records up to an event count, and returns to the seek position. Returns true if the run has no
   * events after those that are recorded.
   */
  recordAhead(end: number, shouldYield = neverYield): boolean {
    const { eventCount } = this.world
    this.keyframes.pin('displayed', this.createKeyframe())
    this.seek(this.recording.end)
    this.isFastForwarding = false
    this.run(() => this.recording.end >= end, shouldYield)
    const isExhausted = this.nextEventTime() === Infinity
    this.keyframes.pin('recorder', this.createKeyframe())
    this.seek(eventCount)
    return isExhausted
  }

  /** Extends the recording past `eventCount`, or starts a new one if it is too far away. False if interrupted. */
  private recordAround(eventCount: number, shouldYield: () => boolean): boolean {
    if (!this.canExtendRecordingTo(eventCount)) {
      const start = Math.max(0, Math.floor(eventCount - this.margins.targetBefore))
      if (!this.goTo({ kind: 'events', eventCount: start }, shouldYield)) return false
      this.startRecording()
    }
    this.seek(this.recording.end)
    this.isFastForwarding = false
    return this.run(() => this.isRecordedThrough(eventCount, this.margins.targetAfter), shouldYield)
  }

  /**
   * Replaces the script with an edited one. Keeps the simulated history that the edit cannot affect, and
   * discards the rest.
   */
  replaceScript(setup: SimulationConfig): void {
    const keyframe = this.lastCommonKeyframe(setup.script)
    const { state, checker } = keyframe
    this.world = new World(setup, DEFAULT_RUN_LIMITS, this.raft)
    this.world.observer = this
    this.restore(keyframe)
    this.checker.restore(checker?.checkpoint, this.world)
    this.keyframes.discardAfter(keyframe)
    this.simulatedCount = state.eventCount
    this.simulatedTo = state.now
    this.interventionEvents.length = state.interventionCount
    this.findings = this.findings.filter(({ event }) => event < state.eventCount)
    if (this.end !== null && this.end.event >= state.eventCount) this.end = null
    this.discardRecordsAfterSeekPosition()
  }

  private discardRecordsAfterSeekPosition(): void {
    const { recording, world } = this
    if (recording.end <= world.eventCount) return
    if (recording.completeFromEvent <= world.eventCount) recording.rewindTo(world)
    else this.startRecording()
  }

  // SimulationObserver callbacks

  /** An event is beginning. `cause` is the index of the event that led to it. */
  event(event: number, at: Micros, cause: number, trigger: SimulationEventTrigger): void {
    this.facts = []
    this.inputs = []
    this.latestEvents.lastEvent = { event, at, cause, trigger, facts: this.facts, inputs: this.inputs }
    this.latestEvents.variablesBefore = copyVariablesBeforeEvent(this.world.hosts, trigger)
    // A recording has no gaps, so only the event right after its end can be added.
    this.isRecording = event === this.recording.end && !this.isFastForwarding
    if (trigger.kind !== 'Act') return
    // The event is an intervention.
    this.markCurrentEventAs('notable', 'act')
    const isNew = event === this.simulatedCount
    if (isNew) this.interventionEvents.push(event)
  }

  fact(fact: Fact): void {
    this.facts.push(fact)
    const { lastEvent } = this.latestEvents
    if (lastEvent === null) return
    if (factImportance(fact) === 'notable') this.markCurrentEventAs('notable')
    if (fact.kind === 'BecameLeader') this.markCurrentEventAs('election')
    if (isNewCommit(fact)) this.markCurrentEventAs('commit')
    if (this.isRecording) this.recording.recordFact(fact, lastEvent, this.world)
  }

  /** A server is about to handle an input. It will pass the rules that it evaluates to `report`. */
  input(server: ServerId, input: ServerInput): RuleReporter {
    this.evaluations = []
    this.inputs.push({ server, input, evaluations: this.evaluations })
    return this
  }

  report(...report: Parameters<RuleReporter['report']>): void {
    const evaluation = toRuleEvaluation(...report)
    this.evaluations.push(evaluation)
    const tookEffectOrWasBroken = evaluation.outcome !== 'none'
    if (tookEffectOrWasBroken) this.latestEvents.last[evaluation.rule] = this.world.event
  }

  sent(flight: InFlightMessage): void {
    if (this.isRecording) this.recording.recordSentMessage(flight, this.world)
  }

  /** A message has been lost, or delivered if `lost` is `null`. */
  ended(flight: InFlightMessage, lost: MessageLossReason | null): void {
    if (lost === null) (this.latestEvents.lastEvent as ExecutedEvent).delivered = flight
    if (this.isRecording) this.recording.recordMessageOutcome(flight, lost, this.world)
  }

  /** An intervention may have edited a message in flight, or changed when or whether messages arrive. */
  redirected(): void {
    if (this.isRecording) this.recording.refreshUndeliveredMessages(this.world)
  }

  /** Executes events until `isDone` holds or the run ends. Returns false if `shouldYield` interrupted it. */
  private run(isDone: () => boolean, shouldYield: () => boolean): boolean {
    while (!isDone() && this.advance()) if (shouldYield()) return isDone()
    return true
  }

  /** Whether a seek target is far enough ahead to skip recording the messages and facts on the way there. */
  private isLongSeek(position: RunPosition): boolean {
    const { now, eventCount } = this.world
    return position.kind === 'time'
      ? position.at - now > MAX_RECORDED_SEEK_MICROS
      : position.eventCount - eventCount > this.budget.records
  }

  /**
   * Whether the given event count is close enough to the recorded range of events to extend it instead of
   * starting over.
   */
  private canExtendRecordingTo(eventCount: number): boolean {
    const { completeFromEvent, end } = this.recording
    const endsCloseEnough = eventCount <= end + this.margins.targetBefore
    const beginsEarlyEnough =
      completeFromEvent === 0 || eventCount >= completeFromEvent + this.margins.minBefore
    return endsCloseEnough && beginsEarlyEnough
  }

  /**
   * Whether the recording reaches `lookahead` events past `eventCount`, or the last event simulated so far. A nearly
   * full recording only has to pass `eventCount`, because recording more would evict its oldest records.
   */
  private isRecordedThrough(eventCount: number, lookahead: number): boolean {
    const { end, isFull } = this.recording
    return end >= Math.min(this.simulatedCount, eventCount + lookahead) || (isFull && end > eventCount)
  }

  /**
   * Remembers the current event as the latest of each given kind, so that playback can jump to it. An event of any of
   * these kinds is also kept whole as `notable`, so that `startRecording` can carry over its facts.
   */
  private markCurrentEventAs(...kinds: readonly SeekableEventKind[]): void {
    const { latestEvents } = this
    for (const kind of kinds) latestEvents.last[kind] = this.world.event
    latestEvents.notable = latestEvents.lastEvent
  }

  /** Whether the run has ended at the current seek position. */
  hasEnded(): boolean {
    return this.end !== null && this.world.eventCount > this.end.event
  }

  /** Executes one event, checks it if it is new, and saves a keyframe if one is due. False if no event is left. */
  private advance(): boolean {
    const { world, recording } = this
    if (this.hasEnded() || !world.advance()) return false
    if (this.isRecording) recording.finishEvent(world, this.latestEvents.lastEvent?.delivered)
    const isNew = world.eventCount > this.simulatedCount
    if (isNew) {
      this.simulatedCount = world.eventCount
      this.simulatedTo = world.now
      this.checkLastEvent()
    }
    // The user's next action replays from the latest keyframe, so save one at the end of the script.
    const endsScript = this.interventionEvents[world.setup.script.length - 1] === world.event
    if (this.keyframes.isDue(world, isNew && !endsScript))
      this.keyframes.add(isNew ? this.createCheckedKeyframe() : this.createKeyframe())
    return true
  }

  private checkLastEvent(): void {
    const verdict = this.checker.afterEvent(this.world)
    const { findings = [], endsRun } = this.checker
    const { halted, now: at, event } = this.world
    if (findings.length > 0) this.findings = [...this.findings, ...findings]
    if (halted !== null || verdict !== null || endsRun)
      this.end = { event, at, fact: halted?.fact ?? null, verdict }
  }

  /** Saves the current state along with the safety checker's. Use it only at the latest event simulated so far. */
  private createCheckedKeyframe(): Keyframe {
    return this.createKeyframe({ checkpoint: this.checker.checkpoint() })
  }

  private createKeyframe(checker: Keyframe['checker'] = null): Keyframe {
    return { state: this.world.snapshot(), latestEvents: copyLastEventsByKind(this.latestEvents), checker }
  }

  private restore({ state, latestEvents }: Keyframe): void {
    this.world.restore(state)
    this.latestEvents = copyLastEventsByKind(latestEvents)
  }

  /**
   * Discards the recorded messages and facts, except those of the last notable event, and records from the
   * seek position on.
   */
  private startRecording(): void {
    const { notable } = this.latestEvents
    this.recording = new RunRecorder(
      this.world,
      notable === null ? [] : listRecordedFacts(notable),
      this.budget.records,
    )
  }

  /** Returns the last keyframe that stays valid if the script is replaced with `script`. */
  private lastCommonKeyframe(script: readonly ScriptItem[]): Keyframe {
    const old = this.world.setup.script
    const maxShared = Math.min(old.length, script.length)
    let sharedCount = 0
    while (sharedCount < maxShared && isSameScriptItem(old[sharedCount], script[sharedCount])) sharedCount++
    // A valid keyframe has executed only shared items, and has not passed the new script's first differing item.
    const next = script[sharedCount]
    const divergence = next === undefined ? null : toRunPosition(next)
    return this.keyframes.bisectFirstPass(
      ({ state }) =>
        state.interventionCount <= sharedCount &&
        (divergence === null || !hasRunAnyEventAfter(state, divergence)),
    )
  }
}

function isSameScriptItem(a: ScriptItem | undefined, b: ScriptItem | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b)
}
