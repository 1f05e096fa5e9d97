import { answerClusterQuestion } from '#analysis/ask/ask.ts'
import { forecastElections } from '#analysis/ask/elections.ts'
import { SimulationForkPoint } from '#analysis/ask/forked-simulation.ts'
import { ElectionDiagnoser } from '#analysis/causes/election-obstacles.ts'
import { findCheckedEventCauses, findQuorumCauses } from '#analysis/causes/event-causes.ts'
import { findRunDifferences } from '#analysis/compare/run-diff.ts'
import {
  createSafetyCheckedHistory,
  type SafetyCheckedSimulationHistory,
} from '#core/check/checked-history.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { hashWorldStateIncrementally } from '#core/simulation/cluster/state-hash.ts'
import type { SimulationHistoryMemoryLimits } from '#core/simulation/history/history.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import { previewForcedConfiguration } from '#core/simulation/interventions/forced-configuration.ts'
import { getInitialSettingsChanges } from '#core/simulation/model/script.ts'
import type {
  Frame,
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

/**
 * Handles the simulation worker's requests. It owns the history of the loaded scenario, and time-slices long
 * computations to stay responsive.
 */
export class SimulationWorkerSession implements SimulationWorkerApi {
  private scenario: Scenario | null = null
  private history: SafetyCheckedSimulationHistory | null = null
  private diagnoser: ElectionDiagnoser | null = null
  private epoch = 0
  private readonly recordSync = new RunRecordsBatcher()
  /** Whether the page is still waiting for a position: the last frame fell short of it, or none has been sent. */
  private isSeeking = true
  /** The position of the last frame sent, as a number of processed events. */
  private lastEventCount = 0
  /** Hash computations in progress, keyed by position. */
  private readonly hashes = new Map<string, Generator<void, number>>()
  /** Returns the real time in ms. It affects how much work a request does, never the results. */
  private readonly clock: () => number
  private readonly budget: SimulationHistoryMemoryLimits | undefined

  constructor(clock = () => performance.now(), budget?: SimulationHistoryMemoryLimits) {
    this.budget = budget
    this.clock = clock
  }

  load({ scenario, epoch }: WorkerRequestParams['load']): WorkerResponseMap['load'] {
    if (this.history !== null && this.scenario !== null && hasSameStart(this.scenario, scenario)) {
      this.history.replaceScript(scenario)
      this.recordSync.invalidateFrom(this.history.count)
    } else {
      this.history = this.createHistory(scenario)
    }
    // A diagnosis replays events, and assumes that the servers follow Raft.
    this.diagnoser = this.history.raft === undefined ? new ElectionDiagnoser(this.history) : null
    this.hashes.clear()
    this.scenario = scenario
    this.epoch = epoch
    return { epoch }
  }

  protected createHistory(scenario: Scenario): SafetyCheckedSimulationHistory {
    return createSafetyCheckedHistory(scenario, this.budget)
  }

  private requireHistory(): SafetyCheckedSimulationHistory {
    if (this.history === null) throw new Error('no scenario has been loaded')
    return this.history
  }

  frame({ position, window, lastDelta, breakpoints }: WorkerRequestParams['frame']): Frame {
    const history = this.requireHistory()
    const isOutOfTime = this.timer(this.isSeeking ? SEEK_TIME_SLICE_MS : TIME_SLICE_MS)
    const hasArrived = history.goTo(position, isOutOfTime)
    const breakpoint = breakpoints
      ? history.rewindToFirstRuleEffect(breakpoints.rules, breakpoints.from)
      : null
    const reached = hasArrived || breakpoint !== null
    const eventCount = history.world.eventCount
    this.isSeeking = !reached
    // Answer a jump immediately. Rebuild the surrounding records only if the user stays nearby.
    const isNearby = Math.abs(eventCount - this.lastEventCount) < MAX_NEARBY_EVENTS
    const isRecorded =
      !reached ||
      history.isRecordedAround(eventCount) ||
      (isNearby && history.record(eventCount, isOutOfTime))
    this.lastEventCount = eventCount
    if (history.world.eventCount !== eventCount) history.seek(eventCount)
    const diagnosis = reached ? (this.diagnoser?.diagnose() ?? null) : null
    const batch = this.recordSync.next(history.recording, lastDelta)
    const { end, changed } = history.recording
    const unfinished = !isRecorded || batch.upTo < end || changed.size > 0
    const recordDelta = { ...batch, knownTo: history.knownTo, unfinished }
    const isAtTime = hasArrived && breakpoint === null && position.kind === 'time' && !history.hasEnded()
    const time = isAtTime ? position.at : history.world.now
    return { ...buildFrame(history, this.epoch, time, reached, window, recordDelta), breakpoint, diagnosis }
  }

  /** Returns a function that reports whether the given time has elapsed. */
  private timer(milliseconds: number): () => boolean {
    const deadline = this.clock() + milliseconds
    return () => this.clock() >= deadline
  }

  hash({ position }: WorkerRequestParams['hash']): WorkerResponseMap['hash'] {
    const key = JSON.stringify(position)
    const steps = this.hashes.get(key) ?? this.beginHash(position)
    if (steps === null) return { hash: 'later' }
    this.hashes.set(key, steps)
    const isOutOfTime = this.timer(TIME_SLICE_MS)
    do {
      const step = steps.next()
      if (!step.done) continue
      this.hashes.delete(key)
      return { hash: step.value }
    } while (!isOutOfTime())
    return { hash: 'later' }
  }

  origin({ eventCount, server, index }: WorkerRequestParams['origin']): WorkerResponseMap['origin'] {
    return { event: findEventThatAddedLogEntry(this.requireHistory(), eventCount, server, index) }
  }

  event({ event }: WorkerRequestParams['event']): WorkerResponseMap['event'] {
    const history = this.requireHistory()
    return { executed: history.seek(event + 1) === event + 1 ? history.lastEvent : null }
  }

  causes({ event, of = 'violation' }: WorkerRequestParams['causes']): WorkerResponseMap['causes'] {
    const find = { event: findCheckedEventCauses, quorum: findQuorumCauses, violation: findViolationCauses }[
      of
    ]
    return { links: find(this.requireHistory(), event) }
  }

  winners({ position }: WorkerRequestParams['winners']): WorkerResponseMap['winners'] {
    const { setup, state } = this.snapshotAt(position)
    return { electionForecasts: forecastElections(setup, state) }
  }

  futures({ position, asked }: WorkerRequestParams['futures']): WorkerResponseMap['futures'] {
    const { setup, state } = this.snapshotAt(position)
    return answerClusterQuestion(
      new SimulationForkPoint(setup, state, position.kind === 'time' ? position.at : state.now),
      asked,
    )
  }

  previewForce({
    position,
    survivors,
  }: WorkerRequestParams['previewForce']): WorkerResponseMap['previewForce'] {
    return previewForcedConfiguration(this.snapshotAt(position).state, survivors)
  }

  differences({ from, until }: WorkerRequestParams['differences']): WorkerResponseMap['differences'] {
    return findRunDifferences(from, this.requireHistory().world.setup, until)
  }

  private snapshotAt(position: RunPosition) {
    const history = this.requireHistory()
    history.goTo(position)
    return { setup: history.world.setup, state: history.world.snapshot() }
  }

  private beginHash(position: RunPosition): Generator<void, number> | null {
    const history = this.requireHistory()
    return history.goTo(position, this.timer(TIME_SLICE_MS))
      ? hashWorldStateIncrementally(history.world.snapshot())
      : null
  }

  find({ what, from, direction }: WorkerRequestParams['find']): WorkerResponseMap['find'] {
    const history = this.requireHistory()
    const event =
      direction === -1
        ? history.findPreviousEvent(what, from)
        : history.findNextEvent(what, from, this.timer(SEEK_TIME_SLICE_MS))
    const searchedTo = history.knownTo
    if (event === 'later') return { eventCount: event, searchedTo }
    return { eventCount: event === -1 ? null : event + 1, searchedTo }
  }
}

/** Whether two scenarios have the same initial state, so that their common history can be reused. */
function hasSameStart(a: Scenario, b: Scenario): boolean {
  const start = ({ seed, servers, settings, initial, script }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial, getInitialSettingsChanges(script)])
  return start(a) === start(b)
}
