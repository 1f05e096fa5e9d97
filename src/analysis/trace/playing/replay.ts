import { countWhile } from '../../../core/base/count-while.ts'
import { type LogIndex, logIndex, type Micros, type ServerId } from '../../../core/base/ids.ts'
import type { Log } from '../../../core/raft/log.ts'
import type { ServerStatusChange } from '../../../core/simulation/columns.ts'
import { nodeIndexToServerId } from '../checks/recorded-cluster.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { ParsedTrace } from '../reading/reading.ts'
import { collectReplayMessages, type ReplayMessage } from './carried.ts'
import { buildTraceTimeline, type TraceTimeline } from './course.ts'

/** A trace as a run that can be looked at behind any of its events. */
export class TraceReplay {
  readonly recording: ParsedTrace
  readonly timeline: TraceTimeline
  /** All messages, in the order of sending. */
  readonly messages: readonly ReplayMessage[]
  /** Each change of what a server is, and at first how all of them were. */
  readonly conditions: readonly ServerStatusChange[]
  readonly ids: readonly ServerId[]
  /** The steps of each server. */
  private readonly steps: readonly (readonly number[])[]
  /** By the lines of the file: how many steps are over behind each; 0 for a line that is no event. */
  private readonly byLine: Int32Array
  /** Who led each term. */
  private readonly leaders = new Map<number, ServerId>()

  constructor(recording: ParsedTrace) {
    const { names, events } = recording
    this.recording = recording
    this.ids = names.map((_, node) => nodeIndexToServerId(node))
    this.timeline = buildTraceTimeline(events)
    this.messages = collectReplayMessages(this.timeline)
    const steps: number[][] = names.map(() => [])
    this.timeline.events.forEach(({ node, after }, step) => {
      steps[node]?.push(step)
      if (after.role === 'leader') this.leaders.set(after.term, nodeIndexToServerId(node))
    })
    this.steps = steps
    this.byLine = new Int32Array((events.at(-1)?.line ?? 0) + 1)
    this.timeline.events.forEach(({ line }, step) => {
      this.byLine[line] = step + 1
    })
    this.conditions = this.conditionsIn()
  }

  get length(): number {
    return this.timeline.events.length
  }

  /** What a message mostly takes, in µs; 0 if none is known from end to end. */
  get medianLatency(): number {
    const whole = this.messages.filter(({ sent, arrived }, i) => i < 5000 && sent >= 0 && arrived >= 0)
    const flights = whole.map(({ sentAt, endsAt }) => endsAt - sentAt).sort((a, b) => a - b)
    return flights[flights.length >> 1] ?? 0
  }

  /** The server that a vote is for; `null` for nobody. */
  votedFor({ vote: { to } }: TraceServerState): ServerId | null {
    const node = to === null ? -1 : this.recording.names.indexOf(to)
    return node < 0 ? null : nodeIndexToServerId(node)
  }

  leaderOf(term: number): ServerId | null {
    return this.leaders.get(term) ?? null
  }

  timeOf(step: number): Micros {
    return Math.round(this.timeline.times[step] ?? 0) as Micros
  }

  /** How many steps are over behind a line of the file; 0 if it is no event. */
  stepsThroughLine(line: number): number {
    return this.byLine[line] ?? 0
  }

  /** How many steps are over at a time. */
  stepsBy(at: number): number {
    return countWhile(this.timeline.times, (time) => Math.round(time) <= at)
  }

  /** The last event of a server when so many steps are over; its first one, if that is still to come. */
  lastOf(node: number, over: number): { readonly event: TraceEvent | undefined; readonly isOver: boolean } {
    const steps = this.steps[node] ?? []
    const count = countWhile(steps, (step) => step < over)
    return { event: this.timeline.events[steps[Math.max(0, count - 1)] ?? -1], isOver: count > 0 }
  }

  /** A server as it is when so many steps are over; `null` if only others speak of it. */
  serverAt(node: number, over: number): { readonly state: TraceServerState; readonly isUp: boolean } | null {
    const { event, isOver } = this.lastOf(node, over)
    if (event === undefined) return null
    return isOver ? { state: event.after, isUp: event.kind !== 'crash' } : { state: event.before, isUp: true }
  }

  /** The last step of a server before another one for which something holds; −1 if there is none. */
  lastStep(node: number, before: number, holds: (event: TraceEvent) => boolean): number {
    const steps = this.steps[node] ?? []
    for (let i = countWhile(steps, (step) => step < before) - 1; i >= 0; i--) {
      const step = steps[i] as number
      if (holds(this.timeline.events[step] as TraceEvent)) return step
    }
    return -1
  }

  /** The servers that have an entry when so many steps are over. */
  holdersOf(log: Log, index: LogIndex, over: number): ServerId[] {
    const entry = log.buffer[index - 1 - log.base]
    return this.idsOf((node) => {
      const other = this.serverAt(node, over)?.state.log
      return (
        other !== undefined &&
        (index <= other.base || other.buffer[index - 1 - other.base] === entry) &&
        index <= other.length
      )
    })
  }

  /** The servers for which something holds. */
  idsOf(holds: (node: number) => boolean): ServerId[] {
    return this.ids.filter((_, node) => holds(node))
  }

  /** Whose votes a new leader has received by a step; none if the trace does not show a majority. */
  votersOf(step: number): readonly ServerId[] {
    const { events } = this.timeline
    const { node, after } = events[step] as TraceEvent
    const voters = new Set([node])
    const steps = this.steps[node] ?? []
    for (let i = countWhile(steps, (one) => one <= step) - 1; i >= 0; i--) {
      const { message, peer, after: then, kind } = events[steps[i] as number] as TraceEvent
      if (then.term < after.term) break
      if (kind !== 'recv' || message?.kind !== 'RequestVoteReply') continue
      if (message.granted && message.term === after.term) voters.add(peer)
    }
    return 2 * voters.size > this.ids.length ? this.idsOf((one) => voters.has(one)) : []
  }

  /** The highest index that any server took for committed in the run of a step. */
  committedBy(over: number): LogIndex {
    const commits = this.ids.map((_, node) => this.serverAt(node, over)?.state.commit ?? 0)
    return logIndex(Math.max(0, ...commits))
  }

  private conditionsIn(): ServerStatusChange[] {
    const conditions: ServerStatusChange[] = []
    const latest: ServerStatusChange[] = []
    const note = (condition: ServerStatusChange) => {
      conditions.push(condition)
      latest[condition.server] = condition
    }
    for (const [node, server] of this.ids.entries()) {
      const { role = 'follower', term = 0 } = this.serverAt(node, 0)?.state ?? {}
      note({ event: -1, at: 0 as Micros, server, role, term, state: 'up' })
    }
    this.timeline.events.forEach(({ kind, node, after: { role, term } }, event) => {
      const server = nodeIndexToServerId(node)
      const state = kind === 'crash' ? 'down' : 'up'
      const was = latest[server]
      if (was?.role === role && was.term === term && was.state === state) return
      note({ event, at: this.timeOf(event), server, role, term, state })
    })
    return conditions
  }
}
