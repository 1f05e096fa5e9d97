import { countLeadingMatches } from '../../../core/base/count-while.ts'
import { type LogIndex, logIndex, type Micros, type ServerId } from '../../../core/base/ids.ts'
import type { Log } from '../../../core/raft/model/log.ts'
import type { ServerStatusChange } from '../../../core/simulation/records.ts'
import { nodeIndexToServerId } from '../checks/recorded-cluster.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import { collectReplayMessages, type ReplayMessage } from './replay-messages.ts'
import { buildTraceTimeline, type TraceTimeline } from './timeline.ts'

/**
 * Indexes a parsed trace for random access to the cluster state after any event. A step is an event's index.
 */
export class TraceReplay {
  readonly recording: ParsedTrace
  readonly timeline: TraceTimeline
  /** All messages, in send order. */
  readonly messages: readonly ReplayMessage[]
  /** Each server's initial role, term and up/down status, followed by every change to them. */
  readonly conditions: readonly ServerStatusChange[]
  readonly ids: readonly ServerId[]
  /** The steps of each server. */
  private readonly steps: readonly (readonly number[])[]
  /** For each line number, the step count through its event, or 0 if the line has no event. */
  private readonly byLine: Int32Array
  /** The leader of each term. */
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

  /** The median message latency in µs, or 0 if no message has both a send and a receive line. */
  get medianLatency(): number {
    const whole = this.messages.filter(({ sent, arrived }, i) => i < 5000 && sent >= 0 && arrived >= 0)
    const flights = whole.map(({ sentAt, endsAt }) => endsAt - sentAt).sort((a, b) => a - b)
    return flights[flights.length >> 1] ?? 0
  }

  /** Returns the state's votedFor as a server ID, or `null` if it is unset or unrecognized. */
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

  /** Returns the number of steps up to and including the event on `line`, or 0 if the line has no event. */
  stepsThroughLine(line: number): number {
    return this.byLine[line] ?? 0
  }

  /** Returns the number of steps at or before time `at` (µs). */
  stepsBy(at: number): number {
    return countLeadingMatches(this.timeline.times, (time) => Math.round(time) <= at)
  }

  /** Returns a server's last event in the first `over` steps, or else its first event with `isOver: false`. */
  lastOf(node: number, over: number): { readonly event: TraceEvent | undefined; readonly isOver: boolean } {
    const steps = this.steps[node] ?? []
    const count = countLeadingMatches(steps, (step) => step < over)
    return { event: this.timeline.events[steps[Math.max(0, count - 1)] ?? -1], isOver: count > 0 }
  }

  /** Returns a server's state after `over` steps, or `null` if it logged no events. */
  serverAt(node: number, over: number): { readonly state: TraceServerState; readonly isUp: boolean } | null {
    const { event, isOver } = this.lastOf(node, over)
    if (event === undefined) return null
    return isOver ? { state: event.after, isUp: event.kind !== 'crash' } : { state: event.before, isUp: true }
  }

  /** Returns the server's last step before `before` that satisfies `holds`, or -1. */
  lastStep(node: number, before: number, holds: (event: TraceEvent) => boolean): number {
    const steps = this.steps[node] ?? []
    for (let i = countLeadingMatches(steps, (step) => step < before) - 1; i >= 0; i--) {
      const step = steps[i] as number
      if (holds(this.timeline.events[step] as TraceEvent)) return step
    }
    return -1
  }

  /** Returns the servers that store the entry of `log` at `index` after `over` steps. */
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

  /** Returns the IDs of the servers whose node index satisfies `holds`. */
  idsOf(holds: (node: number) => boolean): ServerId[] {
    return this.ids.filter((_, node) => holds(node))
  }

  /** Returns the voters of the leader elected at `step`, or an empty list if the trace shows no majority. */
  votersOf(step: number): readonly ServerId[] {
    const { events } = this.timeline
    const { node, after } = events[step] as TraceEvent
    const voters = new Set([node])
    const steps = this.steps[node] ?? []
    for (let i = countLeadingMatches(steps, (one) => one <= step) - 1; i >= 0; i--) {
      const { message, peer, after: then, kind } = events[steps[i] as number] as TraceEvent
      if (then.term < after.term) break
      if (kind !== 'recv' || message?.kind !== 'RequestVoteReply') continue
      if (message.granted && message.term === after.term) voters.add(peer)
    }
    return 2 * voters.size > this.ids.length ? this.idsOf((one) => voters.has(one)) : []
  }

  /** Returns the highest commitIndex of any server after `over` steps. */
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
