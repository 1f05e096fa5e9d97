import type { Problem } from '../../../analysis/trace/checks/problem.ts'
import { idOf } from '../../../analysis/trace/checks/recorded-cluster.ts'
import type { State } from '../../../analysis/trace/event.ts'
import { factsOf } from '../../../analysis/trace/playing/facts.ts'
import type { Replay } from '../../../analysis/trace/playing/replay.ts'
import { shownNames } from '../../../analysis/trace/playing/shown-names.ts'
import type { Micros } from '../../../core/base/ids.ts'
import { FIGURE_3_PROPERTIES, type SafetyViolation } from '../../../core/check/properties.ts'
import { weightOf } from '../../../core/simulation/notable.ts'
import type { Position } from '../../../core/simulation/position.ts'
import { section5Defaults } from '../../../core/simulation/settings.ts'
import type {
  Answers,
  Frame,
  Landmark,
  RecordedSource,
  RequestParams,
  SafetyFrame,
  TraceLine,
} from '../../../engine/protocol/protocol.ts'
import { RECORDED_EPOCH } from '../../../engine/protocol/protocol.ts'
import { Telling } from '../../../engine/worker/telling.ts'
import { asScenario } from './as-scenario.ts'
import { causesIn } from './causes.ts'
import type { FileLines } from './file-lines.ts'
import { Flights } from './flights.ts'
import { firstIndexOf, recordedServer } from './frame.ts'
import type { ReadTrace } from './trace-messages.ts'
import { WrittenReplay } from './written.ts'

/** How long an answer is worked on, in real milliseconds, so that each comes soon. */
const LONGEST = 15
const MOST_FLIGHTS = 600

/** The frame source of a recorded trace. */
export class ReplaySession implements RecordedSource {
  private readonly replay: Replay
  private readonly flights: Flights
  private readonly telling = new Telling()
  private readonly clock: () => number
  private written: WrittenReplay
  private readonly file: FileLines
  /** The promises of Raft that the trace breaks, in the order of events: known once it is judged. */
  private broken: readonly SafetyViolation[] = []

  constructor(replay: Replay, file: FileLines, clock = () => performance.now()) {
    this.replay = replay
    this.file = file
    this.flights = new Flights(replay)
    this.written = new WrittenReplay(replay, 0)
    this.clock = clock
  }

  get about(): ReadTrace {
    const { recording, course, flight, length } = this.replay
    return { names: shownNames(recording.names), events: length, flight, hasClock: course.hasClock }
  }

  placeOf(line: number): { readonly events: number; readonly at: Micros } {
    const events = this.replay.stepsBehind(line)
    return { events, at: this.replay.timeOf(events - 1) }
  }

  /** Adds the checker's safety violations to later frames. */
  setProblems(problems: readonly Problem[]): void {
    this.broken = problems.flatMap(({ line, what }) => {
      if (what.kind !== 'PromiseBroken') return []
      const { events, at } = this.placeOf(line)
      return [{ ...what.violation, event: events - 1, at }]
    })
  }

  causes({ event }: RequestParams['causes']): Answers['causes'] {
    return { links: causesIn(this.replay, event), stops: [] }
  }

  scenario(): Answers['scenario'] {
    return asScenario(this.replay)
  }

  async lines({ events, around }: RequestParams['lines']): Promise<Answers['lines']> {
    const { replay } = this
    const { line } = replay.course.events[Math.max(0, events - 1)] ?? { line: 1 }
    const near = Array.from({ length: 2 * around + 1 }, (_, i) => line - around + i)
    const texts = await this.file.texts(near)
    const lines = near.flatMap((one): TraceLine[] => {
      const text = texts.get(one)
      if (text === undefined) return []
      const over = replay.stepsBehind(one)
      const event = replay.course.events[over - 1]
      return event === undefined
        ? [{ line: one, text, server: null, events: null }]
        : [{ line: one, text, server: idOf(event.node), events: over }]
    })
    return { lines }
  }

  frame({ position, window, have }: RequestParams['frame']): Frame {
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
      epoch: RECORDED_EPOCH,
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
    const held = FIGURE_3_PROPERTIES.filter((id) => !broken.includes(id)).length
    return { held, notes, broken, stops: notes.map(({ event }) => event), faulty: [] }
  }

  find({ what, from, direction }: RequestParams['find']): Answers['find'] {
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

  origin({ events, server, index }: RequestParams['origin']): Answers['origin'] {
    const node = server - 1
    const entryIn = ({ log }: State) => (index > log.length ? undefined : log.buffer[index - 1 - log.base])
    let { event } = this.replay.lastOf(node, events)
    const mine = event === undefined ? undefined : entryIn(event.after)
    for (let step = events - 1; step >= 0; step--) {
      event = this.replay.course.events[step]
      if (event?.node === node && entryIn(event.before) !== mine) return { event: step }
    }
    return { event: -1 }
  }
}
