// Answers the page's requests inside the simulation worker. `SimulationWorkerApi` documents each of them.
//
// Seeking, searching forward and hashing stop after a time slice, so that the worker stays responsive. The
// response then says that it is incomplete (`reached: false` or `'later'`), and the page repeats the request.

import { answerClusterQuestion } from '#analysis/ask/ask.ts'
import { forecastElections } from '#analysis/ask/elections.ts'
import { SimulationForkPoint } from '#analysis/ask/forked-simulation.ts'
import { ElectionDiagnoser } from '#analysis/causes/election-obstacles.ts'
import { findCheckedEventCauses, findQuorumCauses } from '#analysis/causes/event-causes.ts'
import { findRunDifferences } from '#analysis/compare/run-diff.ts'
import { LOOK_AHEAD_EVENTS } from '#analysis/story/look-ahead.ts'
import type { Micros } from '#core/base/ids.ts'
import {
  createSafetyCheckedHistory,
  type SafetyCheckedSimulationHistory,
} from '#core/check/checked-history.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { hashWorldStateIncrementally } from '#core/simulation/cluster/state-hash.ts'
import type { SimulationHistoryMemoryLimits } from '#core/simulation/history/history.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import { previewForcedConfiguration } from '#core/simulation/interventions/forced-configuration.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import { getInitialSettingsChanges } from '#core/simulation/model/script.ts'
import type {
  Frame,
  RunRecordsDelta,
  SimulationWorkerApi,
  WorkerRequestParams,
  WorkerResponseMap,
} from '../protocol/protocol.ts'
import { buildFrame } from './frame.ts'
import { findEventThatAddedLogEntry, findViolationCauses } from './history-queries.ts'
import { RunRecordsBatcher } from './record-sync.ts'

/** The real time spent on a request before a partial result is returned. */
const TIME_SLICE_MS = 15
/** How long the worker simulates between progress updates during a long seek or search. */
const SEEK_TIME_SLICE_MS = 60
/** The distance, in events, from which a change of position counts as a jump rather than as playback. */
const MAX_NEARBY_EVENTS = 100

const CAUSE_FINDERS = {
  event: findCheckedEventCauses,
  quorum: findQuorumCauses,
  violation: findViolationCauses,
}

/** Owns the history of the loaded scenario, which simulates it on demand and can seek to any position. */
export class SimulationWorkerSession implements SimulationWorkerApi {
  private scenario: Scenario | null = null
  private history: SafetyCheckedSimulationHistory | null = null
  private diagnoser: ElectionDiagnoser | null = null
  /** The page's revision number for the loaded scenario. Every frame carries it. */
  private epoch = 0
  private readonly recordBatcher = new RunRecordsBatcher()
  /** Whether the page is still waiting for a position: the last frame fell short of it, or none has been sent. */
  private isSeeking = true
  /** The position of the last frame sent, as a number of processed events. */
  private lastEventCount = 0
  /** The furthest that a frame has been, except to look ahead: its number of events, and the time of the last one. */
  private reached = { eventCount: 0, at: 0 as Micros }
  /** The number of events in the whole run, or Infinity until the look ahead has found its end. */
  private totalEventCount = Infinity
  /** Hash computations in progress, keyed by position. */
  private readonly hashes = new Map<string, Generator<void, number>>()
  /** Returns the real time in ms. It affects how much work a request does, never the results. */
  private readonly clock: () => number
  private readonly memoryLimits: SimulationHistoryMemoryLimits | undefined

  constructor(clock = () => performance.now(), memoryLimits?: SimulationHistoryMemoryLimits) {
    this.memoryLimits = memoryLimits
    this.clock = clock
  }

  load({ scenario: sent, epoch, keptItemCount = 0 }: WorkerRequestParams['load']): WorkerResponseMap['load'] {
    const keptItems = this.scenario?.script.slice(0, keptItemCount) ?? []
    const scenario = { ...sent, script: [...keptItems, ...sent.script] }
    if (this.history !== null && this.scenario !== null && hasSameStart(this.scenario, scenario)) {
      this.history.replaceScript(scenario)
      const keptEventCount = this.history.simulatedCount
      this.recordBatcher.invalidateFrom(keptEventCount)
    } else {
      this.history = this.createHistory(scenario)
    }
    // The diagnoser explains elections by replaying events, and assumes that the servers follow Raft.
    const runsLearnerProgram = this.history.raft !== undefined
    this.diagnoser = runsLearnerProgram ? null : new ElectionDiagnoser(this.history)
    const { simulatedCount, simulatedTo } = this.history
    if (simulatedCount < this.reached.eventCount)
      this.reached = { eventCount: simulatedCount, at: simulatedTo }
    this.totalEventCount = Infinity
    this.hashes.clear()
    this.scenario = scenario
    this.epoch = epoch
    return { epoch }
  }

  protected createHistory(scenario: Scenario): SafetyCheckedSimulationHistory {
    return createSafetyCheckedHistory(scenario, this.memoryLimits)
  }

  private requireHistory(): SafetyCheckedSimulationHistory {
    if (this.history === null) throw new Error('no scenario has been loaded')
    return this.history
  }

  frame({
    position,
    window,
    lastDelta: acknowledgedBatch,
    breakpoints,
    isLookingAhead = false,
  }: WorkerRequestParams['frame']): Frame {
    const history = this.requireHistory()
    const isOutOfTime = this.startTimer(this.isSeeking ? SEEK_TIME_SLICE_MS : TIME_SLICE_MS)
    const { isSeekDone, breakpoint } = this.seek({ position, breakpoints }, isOutOfTime)
    this.isSeeking = !isSeekDone

    const { eventCount, now } = history.world
    if (!isLookingAhead && eventCount > this.reached.eventCount) this.reached = { eventCount, at: now }
    const isRecorded = isSeekDone && this.recordAround(eventCount, isOutOfTime)
    this.lastEventCount = eventCount
    // Recording replays events, which moves the history away from the position.
    if (history.world.eventCount !== eventCount) history.seek(eventCount)
    const areRecordsMissing = isSeekDone && !(isRecorded && this.lookAhead(eventCount, isOutOfTime))
    const diagnosis = isSeekDone ? (this.diagnoser?.diagnose() ?? null) : null
    const recordDelta = this.takeRecordBatch({ acknowledgedBatch, areRecordsMissing })

    // A frame shows the requested time if the run got there, and otherwise the time of its last event.
    const isAtRequestedPosition = isSeekDone && breakpoint === null && !history.hasEnded()
    const time = isAtRequestedPosition && position.kind === 'time' ? position.at : history.world.now
    return {
      ...buildFrame(history, this.epoch, time, isSeekDone, window, recordDelta),
      breakpoint,
      diagnosis,
    }
  }

  /**
   * Moves the history toward a position. If a breakpoint's rule took effect on the way, the history goes back to that
   * event, and this counts as having reached the position.
   */
  private seek(
    { position, breakpoints }: Pick<WorkerRequestParams['frame'], 'position' | 'breakpoints'>,
    isOutOfTime: () => boolean,
  ) {
    const history = this.requireHistory()
    const hasArrived = history.goTo(position, isOutOfTime)
    const breakpoint = breakpoints
      ? history.rewindToFirstRuleEffect(breakpoints.rules, breakpoints.from)
      : null
    return { isSeekDone: hasArrived || breakpoint !== null, breakpoint }
  }

  /** Returns the next records for the page. They are marked `unfinished` if the page should ask for more. */
  private takeRecordBatch(request: {
    acknowledgedBatch: number
    areRecordsMissing: boolean
  }): RunRecordsDelta {
    const { recording } = this.requireHistory()
    const batch = this.recordBatcher.next(recording, request.acknowledgedBatch)
    const hasUnsentEvents = batch.endEvent < recording.end
    const hasUnsentMessageUpdates = recording.changed.size > 0
    const unfinished = request.areRecordsMissing || hasUnsentEvents || hasUnsentMessageUpdates
    const { eventCount: reachedEventCount, at: simulatedTo } = this.reached
    return {
      ...batch,
      isLast: batch.endEvent >= this.totalEventCount,
      reachedEventCount,
      simulatedTo,
      unfinished,
    }
  }

  /** Records as far past a position as the story needs, and returns whether that is done. */
  private lookAhead(eventCount: number, isOutOfTime: () => boolean): boolean {
    // There is nothing to tell before the first event, so the first picture does not wait, or run a learner's handlers.
    if (eventCount === 0) return true
    const history = this.requireHistory()
    // With very little memory, a full look ahead would evict the records of the position itself.
    const distance = Math.min(LOOK_AHEAD_EVENTS, (this.memoryLimits?.records ?? Infinity) / 10)
    const end = eventCount + distance
    const isDone = () => history.recording.end >= Math.min(end, this.totalEventCount)
    // Go a little further, so that the next frames need not.
    if (!isDone() && history.recordAhead(end + distance / 8, isOutOfTime))
      this.totalEventCount = history.recording.end
    return isDone()
  }

  /**
   * Records can be missing, because a long seek does not record and old records are evicted. This replays the events
   * around a position to rebuild them, and returns whether they are complete. After a jump, it leaves the replay to
   * the next request, so that the jump is answered at once.
   */
  private recordAround(eventCount: number, isOutOfTime: () => boolean): boolean {
    const history = this.requireHistory()
    if (history.isRecordedAround(eventCount)) return true
    const isNearby = Math.abs(eventCount - this.lastEventCount) < MAX_NEARBY_EVENTS
    return isNearby && history.record(eventCount, isOutOfTime)
  }

  /** Returns a function that reports whether the given time has elapsed. */
  private startTimer(milliseconds: number): () => boolean {
    const deadline = this.clock() + milliseconds
    return () => this.clock() >= deadline
  }

  hash({ position }: WorkerRequestParams['hash']): WorkerResponseMap['hash'] {
    const key = JSON.stringify(position)
    const computation = this.hashes.get(key) ?? this.beginHash(position)
    if (computation === null) return { hash: 'later' }
    this.hashes.set(key, computation)
    const isOutOfTime = this.startTimer(TIME_SLICE_MS)
    do {
      const progress = computation.next()
      if (!progress.done) continue
      this.hashes.delete(key)
      return { hash: progress.value }
    } while (!isOutOfTime())
    return { hash: 'later' }
  }

  origin({ eventCount, server, index }: WorkerRequestParams['origin']): WorkerResponseMap['origin'] {
    return { event: findEventThatAddedLogEntry(this.requireHistory(), eventCount, server, index) }
  }

  event({ event }: WorkerRequestParams['event']): WorkerResponseMap['event'] {
    const history = this.requireHistory()
    const eventCount = event + 1
    const isRunLongEnough = history.seek(eventCount) === eventCount
    return { executed: isRunLongEnough ? history.lastEvent : null }
  }

  causes({ event, topic = 'violation' }: WorkerRequestParams['causes']): WorkerResponseMap['causes'] {
    return { links: CAUSE_FINDERS[topic](this.requireHistory(), event) }
  }

  winners({ position }: WorkerRequestParams['winners']): WorkerResponseMap['winners'] {
    const { setup, state, at } = this.snapshotAt(position)
    return { electionForecasts: forecastElections(setup, state, at) }
  }

  futures({ position, asked }: WorkerRequestParams['futures']): WorkerResponseMap['futures'] {
    const { setup, state, at } = this.snapshotAt(position)
    return answerClusterQuestion(new SimulationForkPoint(setup, state, at), asked)
  }

  previewForce({
    position,
    survivors,
  }: WorkerRequestParams['previewForce']): WorkerResponseMap['previewForce'] {
    return previewForcedConfiguration(this.snapshotAt(position).state, survivors)
  }

  differences({ other, until }: WorkerRequestParams['differences']): WorkerResponseMap['differences'] {
    return findRunDifferences(other, this.requireHistory().world.setup, until)
  }

  private snapshotAt(position: RunPosition) {
    const history = this.requireHistory()
    history.goTo(position)
    const { world } = history
    const at = position.kind === 'time' ? position.at : world.now
    return { setup: world.setup, state: world.snapshot(), at }
  }

  /** Starts to hash the state at a position. Returns `null` if the position was not reached within a time slice. */
  private beginHash(position: RunPosition): Generator<void, number> | null {
    const history = this.requireHistory()
    return history.goTo(position, this.startTimer(TIME_SLICE_MS))
      ? hashWorldStateIncrementally(history.world.snapshot())
      : null
  }

  find({ target, from, direction }: WorkerRequestParams['find']): WorkerResponseMap['find'] {
    const history = this.requireHistory()
    const event =
      direction === -1
        ? history.findPreviousEvent(target, from)
        : history.findNextEvent(target, from, this.startTimer(SEEK_TIME_SLICE_MS))
    const searchedTo = history.simulatedTo
    if (event === 'later') return { eventCount: 'later', searchedTo }
    return { eventCount: event === NO_EVENT ? null : event + 1, searchedTo }
  }
}

/** Whether two scenarios have the same initial state, so that their common history can be reused. */
function hasSameStart(a: Scenario, b: Scenario): boolean {
  const start = ({ seed, servers, settings, initial, script }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial, getInitialSettingsChanges(script)])
  return start(a) === start(b)
}
