import { answerClusterQuestion, Moment } from '../../analysis/ask/ask.ts'
import { forecastElections } from '../../analysis/ask/elections.ts'
import { compareRunsUntil } from '../../analysis/compare/run-diff.ts'
import { RunChecker } from '../../core/check/run-checker.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { type HistoryBudget, SimulationHistory } from '../../core/simulation/history.ts'
import type { RunPosition } from '../../core/simulation/position.ts'
import { hashWorldStateIncrementally } from '../../core/simulation/state-hash.ts'
import type { Frame, SimulationSource, WorkerRequestParams, WorkerResponseMap } from '../protocol/protocol.ts'
import { findViolationCauses } from './causes.ts'
import { buildFrame } from './frame.ts'
import { findEntryOriginEvent } from './origin.ts'
import type { CheckedHistory } from './safety-frame.ts'
import { RecordSync } from './telling.ts'

/** How long an answer is worked on, in real milliseconds, so that each comes soon: what an event costs varies. */
const TIME_SLICE_MS = 15
/** The same on a long way, where the viewer waits for its end: each answer has the page drawn anew. */
const SEEK_TIME_SLICE_MS = 60
/** Two moments less than so many events apart are taken for one place. */
const MAX_NEARBY_EVENTS = 100
/** How long the next landmark is searched for. */
const SEARCH_TIME_SLICE_MS = 50

/** What the worker knows: one scenario's history, and what the page has been told of it. */
export class SimulationSession implements SimulationSource {
  private scenario: Scenario | null = null
  private history: CheckedHistory | null = null
  private epoch = 0
  private readonly recordSync = new RecordSync()
  /** Whether the last frame was on the way to a moment that is not reached yet. */
  private isSeeking = false
  /** Where the last frame was. */
  private lastEvents = 0
  /** Hashes that are being worked out, by the moment. */
  private readonly hashes = new Map<string, Generator<void, number>>()
  /** Real time in milliseconds: it decides how much is told in one answer, never what. */
  private readonly clock: () => number
  private readonly budget: HistoryBudget | undefined

  constructor(clock = () => performance.now(), budget?: HistoryBudget) {
    this.budget = budget
    this.clock = clock
  }

  load({ scenario, epoch }: WorkerRequestParams['load']): WorkerResponseMap['load'] {
    if (this.history !== null && this.scenario !== null && hasSameStart(this.scenario, scenario)) {
      this.history.rebase(scenario)
      this.recordSync.invalidateFrom(this.history.count)
    } else {
      this.history = new SimulationHistory(scenario, (world) => new RunChecker(world), this.budget)
    }
    this.hashes.clear()
    this.scenario = scenario
    this.epoch = epoch
    return { epoch }
  }

  private requireHistory(): CheckedHistory {
    if (this.history === null) throw new Error('no scenario has been loaded')
    return this.history
  }

  frame({ position, window, have }: WorkerRequestParams['frame']): Frame {
    const history = this.requireHistory()
    const isLate = this.timer(this.isSeeking ? SEEK_TIME_SLICE_MS : TIME_SLICE_MS)
    const reached = history.goTo(position, isLate)
    const events = history.world.events
    this.isSeeking = !reached
    // Each moment is shown at once. What is around it is simulated once the viewer stays there, or plays on.
    const isNearby = Math.abs(events - this.lastEvents) < MAX_NEARBY_EVENTS
    const isRecorded = !reached || history.hasOnRecord(events) || (isNearby && history.record(events, isLate))
    this.lastEvents = events
    if (history.world.events !== events) history.seek(events)
    const batch = this.recordSync.next(history.recording, have)
    const { end, changed } = history.recording
    const unfinished = !isRecorded || batch.upTo < end || changed.size > 0
    const more = { ...batch, knownTo: history.knownTo, unfinished }
    const time = reached && position.kind === 'time' && !history.isOver() ? position.at : history.world.now
    return buildFrame(history, this.epoch, time, reached, window, more)
  }

  /** Tells when so much time is over. */
  private timer(milliseconds: number): () => boolean {
    const deadline = this.clock() + milliseconds
    return () => this.clock() >= deadline
  }

  hash({ position }: WorkerRequestParams['hash']): WorkerResponseMap['hash'] {
    const key = JSON.stringify(position)
    const steps = this.hashes.get(key) ?? this.beginHash(position)
    if (steps === null) return { hash: 'later' }
    this.hashes.set(key, steps)
    const isLate = this.timer(TIME_SLICE_MS)
    do {
      const step = steps.next()
      if (!step.done) continue
      this.hashes.delete(key)
      return { hash: step.value }
    } while (!isLate())
    return { hash: 'later' }
  }

  origin({ events, server, index }: WorkerRequestParams['origin']): WorkerResponseMap['origin'] {
    return { event: findEntryOriginEvent(this.requireHistory(), events, server, index) }
  }

  causes({ event }: WorkerRequestParams['causes']): WorkerResponseMap['causes'] {
    return findViolationCauses(this.requireHistory(), event)
  }

  winners({ position }: WorkerRequestParams['winners']): WorkerResponseMap['winners'] {
    const { setup, state } = this.snapshotAt(position)
    return { candidacies: forecastElections(setup, state) }
  }

  futures({ position, asked }: WorkerRequestParams['futures']): WorkerResponseMap['futures'] {
    const { setup, state } = this.snapshotAt(position)
    return answerClusterQuestion(
      new Moment(setup, state, position.kind === 'time' ? position.at : state.now),
      asked,
    )
  }

  differences({ from, until }: WorkerRequestParams['differences']): WorkerResponseMap['differences'] {
    return compareRunsUntil(from, this.requireHistory().world.setup, until)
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
        ? history.lastBefore(what, from)
        : history.next(what, from, this.timer(SEARCH_TIME_SLICE_MS))
    return { events: event === -1 ? null : event + 1, searchedTo: history.knownTo }
  }
}

/** Whether two scenarios differ in their scripts alone, so that what they have in common need not be simulated anew. */
function hasSameStart(a: Scenario, b: Scenario): boolean {
  const start = ({ seed, servers, settings, initial }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial])
  return start(a) === start(b)
}
