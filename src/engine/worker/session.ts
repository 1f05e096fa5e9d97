import { answerClusterQuestion, Moment } from '../../analysis/ask/ask.ts'
import { compareRunsUntil } from '../../analysis/compare/course.ts'
import { forecastElections } from '../../analysis/search/elections.ts'
import { RunChecker } from '../../core/check/judges.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { type HistoryBudget, SimulationHistory } from '../../core/simulation/history.ts'
import type { RunPosition } from '../../core/simulation/position.ts'
import { hashWorldStateIncrementally } from '../../core/simulation/state-hash.ts'
import type { Answers, Frame, RequestParams, SimulationSource } from '../protocol/protocol.ts'
import { causesOf } from './causes.ts'
import { frameOf } from './frame.ts'
import { originOf } from './origin.ts'
import type { Judged } from './safety-frame.ts'
import { Telling } from './telling.ts'

/** How long an answer is worked on, in real milliseconds, so that each comes soon: what an event costs varies. */
const LONGEST = 15
/** The same on a long way, where the viewer waits for its end: each answer has the page drawn anew. */
const LONGEST_ON_WAY = 60
/** Two moments less than so many events apart are taken for one place. */
const STAYS = 100
/** How long the next landmark is searched for. */
const LONGEST_SEARCH = 50

/** What the worker knows: one scenario's history, and what the page has been told of it. */
export class Session implements SimulationSource {
  private scenario: Scenario | null = null
  private history: Judged | null = null
  private epoch = 0
  private readonly telling = new Telling()
  /** Whether the last frame was on the way to a moment that is not reached yet. */
  private isOnWay = false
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

  load({ scenario, epoch }: RequestParams['load']): Answers['load'] {
    if (this.history !== null && this.scenario !== null && hasSameStart(this.scenario, scenario)) {
      this.history.rebase(scenario)
      this.telling.takeBack(this.history.count)
    } else {
      this.history = new SimulationHistory(scenario, (world) => new RunChecker(world), this.budget)
    }
    this.hashes.clear()
    this.scenario = scenario
    this.epoch = epoch
    return { epoch }
  }

  private present(): Judged {
    if (this.history === null) throw new Error('no scenario has been loaded')
    return this.history
  }

  frame({ position, window, have }: RequestParams['frame']): Frame {
    const history = this.present()
    const isLate = this.timer(this.isOnWay ? LONGEST_ON_WAY : LONGEST)
    const reached = history.goTo(position, isLate)
    const events = history.world.events
    this.isOnWay = !reached
    // Each moment is shown at once. What is around it is simulated once the viewer stays there, or plays on.
    const stays = Math.abs(events - this.lastEvents) < STAYS
    const isRecorded = !reached || history.hasOnRecord(events) || (stays && history.record(events, isLate))
    this.lastEvents = events
    if (history.world.events !== events) history.seek(events)
    const told = this.telling.next(history.recording, have)
    const { end, changed } = history.recording
    const unfinished = !isRecorded || told.upTo < end || changed.size > 0
    const more = { ...told, knownTo: history.knownTo, unfinished }
    const time = reached && position.kind === 'time' && !history.isOver() ? position.at : history.world.now
    return frameOf(history, this.epoch, time, reached, window, more)
  }

  /** Tells when so much time is over. */
  private timer(milliseconds: number): () => boolean {
    const deadline = this.clock() + milliseconds
    return () => this.clock() >= deadline
  }

  hash({ position }: RequestParams['hash']): Answers['hash'] {
    const moment = JSON.stringify(position)
    const steps = this.hashes.get(moment) ?? this.beginHash(position)
    if (steps === null) return { hash: 'later' }
    this.hashes.set(moment, steps)
    const isLate = this.timer(LONGEST)
    do {
      const step = steps.next()
      if (!step.done) continue
      this.hashes.delete(moment)
      return { hash: step.value }
    } while (!isLate())
    return { hash: 'later' }
  }

  origin({ events, server, index }: RequestParams['origin']): Answers['origin'] {
    return { event: originOf(this.present(), events, server, index) }
  }

  causes({ event }: RequestParams['causes']): Answers['causes'] {
    return causesOf(this.present(), event)
  }

  winners({ position }: RequestParams['winners']): Answers['winners'] {
    const { setup, state } = this.snapshotAt(position)
    return { candidacies: forecastElections(setup, state) }
  }

  futures({ position, asked }: RequestParams['futures']): Answers['futures'] {
    const { setup, state } = this.snapshotAt(position)
    return answerClusterQuestion(
      new Moment(setup, state, position.kind === 'time' ? position.at : state.now),
      asked,
    )
  }

  differences({ from, until }: RequestParams['differences']): Answers['differences'] {
    return compareRunsUntil(from, this.present().world.setup, until)
  }

  private snapshotAt(position: RunPosition) {
    const history = this.present()
    history.goTo(position)
    return { setup: history.world.setup, state: history.world.snapshot() }
  }

  private beginHash(position: RunPosition): Generator<void, number> | null {
    const history = this.present()
    return history.goTo(position, this.timer(LONGEST))
      ? hashWorldStateIncrementally(history.world.snapshot())
      : null
  }

  find({ what, from, direction }: RequestParams['find']): Answers['find'] {
    const history = this.present()
    const event =
      direction === -1 ? history.lastBefore(what, from) : history.next(what, from, this.timer(LONGEST_SEARCH))
    return { events: event === -1 ? null : event + 1, searchedTo: history.knownTo }
  }
}

/** Whether two scenarios differ in their scripts alone, so that what they have in common need not be simulated anew. */
function hasSameStart(a: Scenario, b: Scenario): boolean {
  const start = ({ seed, servers, settings, initial }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial])
  return start(a) === start(b)
}
