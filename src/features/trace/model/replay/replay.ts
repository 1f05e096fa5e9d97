import { countLeadingMatches } from '#core/base/count-while.ts'
import { type LogIndex, logIndex, type Micros, type ServerId, serverId } from '#core/base/ids.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import { NO_VOTE, type TraceEvent, type TraceServerState, UNKNOWN_SERVER_STATE } from '../events/event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'
import { collectReplayMessages, type ReplayMessage } from './replay-messages.ts'
import { buildTraceTimeline, type TraceTimeline } from './timeline.ts'

/** Converts an index into `ParsedTrace.names` to the ID of the server that is drawn for it. */
export const nodeIndexToServerId = (node: number): ServerId => serverId(node + 1)

/**
 * Indexes a parsed trace for random access to the cluster state after any event. A step is an event's index.
 */
export class TraceReplay {
  readonly recording: ParsedTrace
  readonly timeline: TraceTimeline
  /** All messages, in send order. */
  readonly messages: readonly ReplayMessage[]
  /** Each server's initial role, term and up/down status, followed by every change to them. */
  readonly statusChanges: readonly ServerStatusChange[]
  readonly ids: readonly ServerId[]
  /** The steps of each server. */
  private readonly steps: readonly (readonly number[])[]
  /** For each line number, the step count through its event, or 0 if the line has no event. */
  private readonly byLine: Int32Array
  /** For each step, the step of its run after which a server had the highest commitIndex so far. */
  private readonly highestCommitSteps: Int32Array
  /** The leader of each term, keyed by run and term. */
  private readonly leaders = new Map<string, ServerId>()

  constructor(recording: ParsedTrace) {
    const { names, events } = recording
    this.recording = recording
    this.ids = names.map((_, node) => nodeIndexToServerId(node))
    this.timeline = buildTraceTimeline(recording.runs)
    this.messages = collectReplayMessages(this.timeline)
    const steps: number[][] = names.map(() => [])
    this.timeline.events.forEach(({ node, before, after }, step) => {
      steps[node]?.push(step)
      if (after.role === 'leader' && after.term !== null && after !== before)
        this.leaders.set(`${this.runOf(step)} ${after.term}`, nodeIndexToServerId(node))
    })
    this.steps = steps
    this.byLine = new Int32Array((events.at(-1)?.line ?? 0) + 1)
    this.timeline.events.forEach(({ line }, step) => {
      this.byLine[line] = step + 1
    })
    this.highestCommitSteps = this.listHighestCommitSteps()
    this.statusChanges = this.listStatusChanges()
  }

  get length(): number {
    return this.timeline.events.length
  }

  /** The median message latency in µs, or 0 if no message has both a send and a receive line. */
  get medianLatency(): number {
    const paired = this.messages.filter(({ sent, arrived }, i) => i < 5000 && sent >= 0 && arrived >= 0)
    const flights = paired.map(({ sentAt, endsAt }) => endsAt - sentAt).sort((a, b) => a - b)
    return flights[flights.length >> 1] ?? 0
  }

  /** Returns the state's votedFor as a server ID, or `null` if it is unset or unrecognized. */
  votedFor({ vote }: TraceServerState): ServerId | null {
    return vote === null || vote === NO_VOTE ? null : nodeIndexToServerId(vote)
  }

  /** Returns the leader of the term that the server of `step` is in, or `null` if the trace shows none. */
  leaderAt(step: number): ServerId | null {
    return this.leaders.get(`${this.runOf(step)} ${this.timeline.events[step]?.after.term}`) ?? null
  }

  /** Returns the voters in a state's configuration, or all servers of the run if the trace does not name them. */
  configurationOf({ members }: TraceServerState, step: number): ServerId[] {
    const nodes = members?.every((node) => node >= 0)
      ? members
      : this.recording.runs[this.runOf(step)]?.servers
    return nodes?.map(nodeIndexToServerId) ?? []
  }

  private runOf(step: number): number {
    return Math.max(0, countLeadingMatches(this.timeline.starts, (start) => start <= step) - 1)
  }

  /** Returns the first step of the run to which `step` belongs. */
  runStartOf(step: number): number {
    return this.timeline.starts[this.runOf(step)] ?? 0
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

  /** Returns the previous event of the same server in the same run, if there is one. */
  previousEvent(step: number): TraceEvent | undefined {
    const { events } = this.timeline
    return events[this.lastStep(events[step]?.node ?? -1, step, () => true)]
  }

  /** Returns a server's state after `over` steps. It is unknown until the server's first line in the run. */
  serverAt(node: number, over: number): { readonly state: TraceServerState; readonly isUp: boolean } {
    const steps = this.steps[node] ?? []
    const last = steps[countLeadingMatches(steps, (step) => step < over) - 1] ?? -1
    const event = last < this.runStartOf(over - 1) ? undefined : this.timeline.events[last]
    return { state: event?.after ?? UNKNOWN_SERVER_STATE, isUp: event?.kind !== 'crash' }
  }

  /** Returns the server's last step before `before` and in the same run that satisfies `holds`, or -1. */
  lastStep(node: number, before: number, holds: (event: TraceEvent) => boolean): number {
    const steps = this.steps[node] ?? []
    const start = this.runStartOf(before)
    for (let i = countLeadingMatches(steps, (step) => step < before) - 1; (steps[i] ?? -1) >= start; i--) {
      const step = steps[i] as number
      if (holds(this.timeline.events[step] as TraceEvent)) return step
    }
    return -1
  }

  /** Returns the servers that are known to store the entry of `log` at `index` after `over` steps. */
  holdersOf(log: Log, index: LogIndex, over: number): ServerId[] {
    const entry = log.buffer[index - 1 - log.base]
    return this.idsOf((node) => {
      const other = this.serverAt(node, over).state.log
      if (other === null || index > other.length) return false
      return index <= other.base || other.buffer[index - 1 - other.base]?.term === entry?.term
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
      if (then.term !== after.term || (steps[i] as number) < this.runStartOf(step)) break
      if (kind !== 'recv' || message?.kind !== 'RequestVoteReply') continue
      if (message.granted && message.term === after.term) voters.add(peer)
    }
    const configuration = this.configurationOf(after, step)
    const counted = this.idsOf((one) => voters.has(one)).filter((id) => configuration.includes(id))
    return 2 * counted.length > configuration.length ? counted : []
  }

  /** Returns the highest commitIndex that any server has had after `over` steps. */
  committedBy(over: number): LogIndex {
    const commits = this.ids.map((_, node) => this.serverAt(node, over).state.commit ?? 0)
    return logIndex(Math.max(this.findHighestCommit(over)?.commit ?? 0, ...commits))
  }

  /** Returns the state with the highest commitIndex that any server had in the first `over` steps, within the last one's run. */
  findHighestCommit(over: number): TraceServerState | undefined {
    return this.timeline.events[this.highestCommitSteps[over - 1] ?? -1]?.after
  }

  private listHighestCommitSteps(): Int32Array {
    const { events } = this.timeline
    let highest = 0
    return Int32Array.from(events, ({ after }, step) => {
      const isHigher = (after.commit ?? 0) > (events[highest]?.after.commit ?? 0)
      if (isHigher || this.runOf(step) !== this.runOf(highest)) highest = step
      return highest
    })
  }

  private listStatusChanges(): ServerStatusChange[] {
    const statusChanges: ServerStatusChange[] = []
    const latest: ServerStatusChange[] = []
    const note = (change: ServerStatusChange) => {
      statusChanges.push(change)
      latest[change.server] = change
    }
    // A follower in term 0 is drawn as a plain lane, which also serves for an unknown state.
    const reset = (event: number) => {
      for (const server of this.ids)
        note({ event, at: this.timeOf(event), server, role: 'follower', term: 0, state: 'up' })
    }
    reset(-1)
    const laterStarts = new Set(this.timeline.starts.slice(1))
    this.timeline.events.forEach(({ kind, node, after, message }, event) => {
      if (laterStarts.has(event)) reset(event)
      const server = nodeIndexToServerId(node)
      const state = kind === 'crash' ? 'down' : 'up'
      const was = latest[server]
      const role = after.role ?? 'follower'
      // Without states, the messages still show which terms have begun. A PreVote names a term that has not.
      const hasBegun = message !== null && message.kind !== 'Other' && !message.kind.startsWith('PreVote')
      const term = after.term ?? Math.max(was?.term ?? 0, hasBegun ? (message.term ?? 0) : 0)
      if (was?.role === role && was.term === term && was.state === state) return
      note({ event, at: this.timeOf(event), server, role, term, state })
    })
    return statusChanges
  }
}
