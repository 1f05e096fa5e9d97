import type { State } from '../../../../analysis/trace/event.ts'
import { factsOf } from '../../../../analysis/trace/playing/facts.ts'
import type { Replay } from '../../../../analysis/trace/playing/replay.ts'
import type { Micros } from '../../../../core/base/ids.ts'
import { FIGURE_3, type Violation } from '../../../../core/check/properties.ts'
import { weightOf } from '../../../../core/simulation/notable.ts'
import type { Position } from '../../../../core/simulation/position.ts'
import { section5Defaults } from '../../../../core/simulation/settings.ts'
import type {
  Answers,
  Frame,
  Landmark,
  LogWindow,
  Question,
  SafetyFrame,
} from '../../../../engine/protocol/protocol.ts'
import { Telling } from '../../../../engine/worker/telling.ts'
import { asScenario } from './as-scenario.ts'
import { causesIn } from './causes.ts'
import { Flights } from './flights.ts'
import { firstIndexOf, recordedServer } from './frame.ts'
import { WrittenReplay } from './written.ts'

/** How long an answer is worked on, in real milliseconds, so that each comes soon. */
const LONGEST = 15
const MOST_FLIGHTS = 600

/** Answers the page's questions about a recorded run as `Session` does about a simulated one. */
export class ReplaySession {
  private readonly replay: Replay
  private readonly flights: Flights
  private readonly telling = new Telling()
  private readonly clock: () => number
  private written: WrittenReplay
  private epoch = 0
  /** The promises of Raft that the trace breaks, in the order of events: known once it is judged. */
  private broken: readonly Violation[] = []

  constructor(replay: Replay, clock = () => performance.now()) {
    this.replay = replay
    this.flights = new Flights(replay)
    this.written = new WrittenReplay(replay, 0)
    this.clock = clock
  }

  /** What the judges have found. */
  judged(broken: readonly Violation[]): void {
    this.broken = broken
  }

  answer(question: Exclude<Question, { kind: 'lines' }>): Answers[keyof Answers] {
    switch (question.kind) {
      case 'load':
        this.epoch = question.epoch
        return { epoch: this.epoch }
      case 'frame':
        return this.frame(question.position, question.window, question.have)
      case 'find':
        return this.find(question.what, question.from, question.direction)
      case 'origin':
        return { event: this.originOf(question.events, question.server - 1, question.index) }
      case 'causes':
        return { links: causesIn(this.replay, question.event), stops: [] }
      case 'scenario':
        return asScenario(this.replay)
      case 'hash':
        return { hash: null }
      default:
        throw new Error(`a recorded run cannot answer “${question.kind}”`)
    }
  }

  private frame(position: Position, window: LogWindow, have: number): Frame {
    const { replay } = this
    const { times } = replay.course
    const events = this.stepsAt(position)
    const end = replay.timeOf(times.length - 1)
    const at = events === 0 ? (0 as Micros) : replay.timeOf(events - 1)
    const time = position.kind === 'time' ? (Math.max(at, Math.min(position.at, end)) as Micros) : at
    if (!this.written.isNear(events)) this.written = new WrittenReplay(replay, events)
    const deadline = this.clock() + LONGEST
    const isWritten = this.written.goOn(events, () => this.clock() >= deadline)
    const told = this.telling.next(this.written, have)
    const { flights, until } = this.flights.at(events, time)
    const first = firstIndexOf(replay, events, window)
    const next = events < times.length ? replay.timeOf(events) : Number.POSITIVE_INFINITY
    const facts = events === 0 ? [] : factsOf(replay, events - 1)
    return {
      epoch: this.epoch,
      events,
      time,
      reached: true,
      until: Math.min(next, Math.ceil(until)) as Micros,
      eventsNow: events === 0 ? 0 : events - replay.stepsBy(at - 1),
      committed: replay.committedBy(events),
      at,
      scriptDone: 0,
      servers: replay.ids.map((_, node) => recordedServer(replay, node, events, first, window.columns)),
      flights: flights.slice(0, MOST_FLIGHTS),
      flightCount: flights.length,
      cuts: [],
      links: [],
      clients: [],
      settings: section5Defaults,
      firstLogIndex: first,
      happened:
        facts.length === 0
          ? null
          : {
              event: events - 1,
              at,
              cause: replay.course.senders[events - 1] ?? -1,
              what: { kind: 'Timer', server: replay.ids[0] ?? (1 as never) },
              facts,
            },
      upcoming: [],
      end: null,
      violation: this.broken.find(({ event }) => event === events - 1) ?? null,
      safety: this.safetyAt(events),
      more: { ...told, knownTo: end, unfinished: !isWritten || told.upTo < this.written.end },
    }
  }

  private stepsAt(position: Position): number {
    const { replay } = this
    if (position.kind === 'events') return Math.max(0, Math.min(replay.length, position.events))
    const { at, skip } = position
    return skip === null ? replay.stepsBy(at) : Math.min(replay.stepsBy(at), replay.stepsBy(at - 1) + skip)
  }

  private safetyAt(events: number): SafetyFrame {
    const notes = this.broken.filter(({ event }) => event < events)
    const broken = notes.map(({ kind }) => kind)
    const held = FIGURE_3.filter((id) => !broken.includes(id)).length
    return { held, notes, broken, stops: notes.map(({ event }) => event), faulty: [] }
  }

  private find(what: Landmark, from: number, direction: 1 | -1): Answers['find'] {
    const { replay } = this
    const searchedTo = replay.timeOf(replay.length - 1)
    for (let step = direction === 1 ? from : from - 2; step >= 0 && step < replay.length; step += direction)
      if (this.isLandmark(what, step)) return { events: step + 1, searchedTo }
    return { events: null, searchedTo }
  }

  private isLandmark(what: Landmark, step: number): boolean {
    const facts = factsOf(this.replay, step)
    switch (what) {
      case 'beat':
        return facts.some((fact) => weightOf(fact) === 'beat')
      case 'election':
        return facts.some(({ kind }) => kind === 'BecameLeader')
      case 'commit':
        return facts.some(({ kind }) => kind === 'Committed')
      case 'act':
        return facts.some(({ kind }) => kind === 'ServerCrashed' || kind === 'ServerRestarted')
    }
  }

  /** The step in which a server got what it has at an index of its log; −1 if it had that before its first line. */
  private originOf(events: number, node: number, index: number): number {
    const entryIn = ({ log }: State) => (index > log.length ? undefined : log.buffer[index - 1 - log.base])
    let { event } = this.replay.lastOf(node, events)
    const mine = event === undefined ? undefined : entryIn(event.after)
    for (let step = events - 1; step >= 0; step--) {
      event = this.replay.course.events[step]
      if (event?.node === node && entryIn(event.before) !== mine) return step
    }
    return -1
  }
}
