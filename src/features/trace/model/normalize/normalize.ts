// Turns the parsed lines of a trace into events that follow the paper, so that no check needs to know the habits of the
// program that wrote them:
//
// 1. Work out what the program's names for messages, fields and roles mean.
// 2. Infer its other conventions, such as counting entries from 0. The user's `mapping` overrides any inference.
// 3. Split the lines into runs. A run is the life of one cluster, such as one test of a suite.
// 4. Convert each line to an event with the server's full state, carrying over what the line leaves out.

import { dequal } from 'dequal'
import { logIndex, term as toTerm } from '#core/base/ids.ts'
import type { Role } from '#core/raft/model/server.ts'
import {
  MAX_TRACE_SERVERS,
  NO_PEER,
  NO_VOTE,
  type TraceEvent,
  type TraceRun,
  type TraceServerState,
  UNKNOWN_SERVER_STATE,
} from '../events/event.ts'
import {
  isLeaderRequest,
  type NumberedTraceLine,
  type RawTraceMessage,
  type TraceMessage,
} from '../events/parsed-line.ts'
import { DEFAULT_TRACE_CONVENTIONS, type TraceConventions, type TraceMapping } from './conventions.ts'
import type { TraceLogBuilder } from './log-builder.ts'
import { LogConverter } from './log-converter.ts'
import type { MissingField } from './missing-fields.ts'
import { interpretMessages } from './names.ts'
import { compactsWithoutSnap, inferNumbering } from './numbering.ts'
import { renumberCommit, renumberMessage, renumberTerm } from './renumber.ts'
import { inferRoles } from './roles.ts'
import { splitIntoRuns } from './runs.ts'

/** A trace in the paper's names and numbering, with the conventions that were used to convert it. */
export interface NormalizedTrace {
  /** The server names of all runs, sorted by value if they are numbers, and otherwise alphabetically. */
  readonly names: readonly string[]
  /** The events of all runs, in file order. */
  readonly events: readonly TraceEvent[]
  readonly runs: readonly TraceRun[]
  readonly logs: TraceLogBuilder
  readonly conventions: TraceConventions
  readonly missingFields: readonly MissingField[]
}

/** Limits each table of names in the conventions, because a garbled trace can have a new name on every line. */
const MAX_LISTED_NAMES = 100
const MICROS_PER_UNIT = { ns: 0.001, us: 1, ms: 1000, s: 1_000_000 } as const
/** A voter that is not among the trace's servers gets this ID, minus its position in the list of voters. */
const FIRST_UNSEEN_MEMBER = -2
const STATE_FIELDS = Object.keys(UNKNOWN_SERVER_STATE) as (keyof TraceServerState)[]

/**
 * Infers a program's conventions from its whole trace and converts the lines to events. `mapping` overrides
 * the inference. Numbering is inferred only if the trace `isNative`, that is, in Whitewater's own format, since the
 * other formats have fixed conventions.
 */
export function normalizeTrace(
  parsed: readonly NumberedTraceLine<TraceMessage | RawTraceMessage>[],
  mapping: TraceMapping,
  isNative: boolean,
): NormalizedTrace {
  const { lines, types, fields, missingFields } = interpretMessages(parsed, mapping)
  const roles = inferRoles(lines, mapping)
  const conventions = {
    ...(isNative
      ? inferNumbering(lines, mapping)
      : { ...DEFAULT_TRACE_CONVENTIONS, logsBeforeHandling: true, ...mapping }),
    types: listNames(types),
    fields: listNames(fields),
    roles: isNative ? listNames(roles) : {},
  }
  const names = listServers(lines)
  const converter = new LineConverter(lines, names, roles, conventions)
  const runs = splitIntoRuns(lines, conventions).map((run): TraceRun => {
    const hidesSnapshots =
      conventions.snapshotLayout === 'unlogged' &&
      run.every(({ state }) => state.snapshot === undefined) &&
      (mapping.snapshotLayout !== undefined || compactsWithoutSnap(run, conventions))
    const events = converter.convertRun(run, hidesSnapshots)
    const servers = new Set(events.map(({ node }) => node))
    for (const { peer } of events) if (peer !== NO_PEER) servers.add(peer)
    const recordsMembers = run.some(({ state }) => state.members !== undefined)
    return { events, servers: [...servers].sort((a, b) => a - b), recordsMembers }
  })
  const events = runs.flatMap((run) => run.events).sort((a, b) => a.line - b.line)
  return { names, events, runs, logs: converter.logConverter.logs, conventions, missingFields }
}

const listNames = <Meaning>(names: ReadonlyMap<string, Meaning>) =>
  Object.fromEntries([...names].slice(0, MAX_LISTED_NAMES))

/** Lists the servers that write lines or exchange Raft messages. Other peers are clients. */
function listServers(lines: readonly NumberedTraceLine[]): string[] {
  const names = new Set(lines.map(({ node }) => node))
  for (const { peer, message } of lines)
    if (peer !== null && message?.kind !== 'Other' && names.size < MAX_TRACE_SERVERS) names.add(peer)
  return [...names].sort((a, b) => Number(a) - Number(b) || (a < b ? -1 : 1))
}

/** Converts lines to events, carrying over each server's state where a line leaves it out. */
class LineConverter {
  readonly logConverter: LogConverter
  private readonly conventions: TraceConventions
  private readonly roles: ReadonlyMap<string, Role | null>
  /** Each server's index, by name. */
  private readonly nodes: ReadonlyMap<string, number>
  /** The values of `vote` that mean "nobody", unless they name a server. */
  private readonly emptyVotes = new Set(['', '-1', '0'])
  /** The distinct values of `TraceEvent.stated`, which events share, keyed by a bit mask of their fields. */
  private readonly statedLists = new Map<number, TraceEvent['stated']>()

  constructor(
    lines: readonly NumberedTraceLine[],
    names: readonly string[],
    roles: ReadonlyMap<string, Role | null>,
    conventions: TraceConventions,
  ) {
    this.conventions = conventions
    this.roles = roles
    this.nodes = new Map(names.map((name, node) => [name, node]))
    this.logConverter = new LogConverter(lines, conventions)
    // Nobody can have voted before the first term, so a vote shown then is the program's way of writing "nobody".
    for (const { state } of lines)
      if (typeof state.vote === 'string' && (state.term ?? 1) < conventions.firstTerm)
        this.emptyVotes.add(state.vote)
  }

  /**
   * Converts the lines of one run. `hidesSnapshots` says that servers take snapshots without logging them. A server's
   * log then becomes unknown as soon as it may have been compacted.
   */
  convertRun(lines: readonly NumberedTraceLine[], hidesSnapshots: boolean): TraceEvent[] {
    const { timeUnit, logsBeforeHandling } = this.conventions
    this.logConverter.beginRun()
    const latestByServer: { readonly event: TraceEvent; readonly line: NumberedTraceLine }[] = []
    // Some programs leave the leader's ID out of its requests. The sender is then taken to be the leader of that term.
    const leaderByTerm = new Map(
      lines
        .filter(({ state }) => this.roles.get(state.role ?? '') === 'leader')
        .map(({ node, state }) => [state.term, node]),
    )
    const findLeader = ({ event, message }: NumberedTraceLine) =>
      event === 'recv' && isLeaderRequest(message) ? leaderByTerm.get(message?.term ?? -1) : undefined
    let at = lines.find((line) => line.at !== null)?.at ?? 0
    return lines.map((line) => {
      const node = this.nodes.get(line.node) as number
      const previous = latestByServer[node]
      const before = previous?.event.after ?? UNKNOWN_SERVER_STATE
      const wasDown = previous?.event.kind === 'crash' && line.event !== 'crash'
      const isLogUnknown = hidesSnapshots && mayHaveCompactedLog(line, previous?.event.after)
      const trustedLine = isLogUnknown ? { ...line, state: { ...line.state, log: null } } : line
      const after = this.convertState(trustedLine, before, previous?.line)
      at = line.at ?? at
      const event: TraceEvent = {
        line: line.line,
        node,
        kind: line.event,
        starts: line.event === 'start' || wasDown,
        at: at * MICROS_PER_UNIT[timeUnit],
        before,
        after,
        stated: this.listStated(line),
        followsGap: this.followsGap(line, before, wasDown),
        isLoggedBeforeHandling: logsBeforeHandling && line.reply === null,
        peer: this.nodes.get(line.peer ?? findLeader(line) ?? '') ?? NO_PEER,
        message: line.message && renumberMessage(line.message, this.conventions),
        reply: line.reply && renumberMessage(line.reply, this.conventions),
        id: line.id,
        index: this.convertIndex(line),
        command: line.command,
      }
      latestByServer[node] = { event, line }
      return event
    })
  }

  /**
   * Whether lines of the server may be missing before this one. They are if a crash (`wasDown`) is not followed by a
   * `start` line, or if the line gives a suffix of the log that begins beyond the known end of the log.
   */
  private followsGap(line: NumberedTraceLine, before: TraceServerState, wasDown: boolean): boolean {
    if (this.conventions.linesLost || line.followsGap === true) return true
    if (line.event === 'start') return false
    return wasDown || this.skipsEntries(line, before)
  }

  private skipsEntries({ state: { log, snapshot } }: NumberedTraceLine, before: TraceServerState): boolean {
    if (typeof log?.from !== 'number' || log.previousTerm !== undefined) return false
    const followsSnapshot = snapshot !== undefined && log.from <= snapshot.index + 1
    if (followsSnapshot || before.log === null) return false
    const entriesBeforeSuffix = log.from - this.conventions.firstIndex
    return entriesBeforeSuffix > before.log.length
  }

  private convertIndex({ event, index }: NumberedTraceLine): number | null {
    if (index === null) return null
    const { firstIndex, firstAppliedIndex } = this.conventions
    return index + 1 - (event === 'apply' ? firstAppliedIndex : firstIndex)
  }

  /** Lists the state fields that a line gives in full. A whole log also states the snapshot that it follows. */
  private listStated({ state }: NumberedTraceLine): TraceEvent['stated'] {
    const hasWholeLog = state.log?.from === null || state.log?.previousTerm !== undefined
    const isStated = (field: keyof TraceServerState) =>
      field === 'log' ? hasWholeLog : state[field] !== undefined || (field === 'snapshot' && hasWholeLog)
    const key = STATE_FIELDS.reduce((mask, field) => 2 * mask + Number(isStated(field)), 0)
    if (!this.statedLists.has(key)) this.statedLists.set(key, STATE_FIELDS.filter(isStated))
    return this.statedLists.get(key) ?? []
  }

  /** Returns the server's state after a line, which is `before` itself if the line changes nothing. */
  private convertState(
    line: NumberedTraceLine,
    before: TraceServerState,
    previousLine: NumberedTraceLine | undefined,
  ): TraceServerState {
    const { term, vote, members } = line.state
    const { log, snapshot } = this.logConverter.convert(line, before, previousLine)
    const after: TraceServerState = {
      term: term === undefined ? before.term : this.convertTerm(term),
      vote: vote === undefined ? before.vote : this.convertVote(vote),
      role: this.convertRole(line, before),
      commit: this.convertCommit(line, before),
      log,
      snapshot,
      members: members === undefined ? before.members : this.convertMembers(members, before),
    }
    return STATE_FIELDS.every((field) => after[field] === before[field]) ? before : after
  }

  /** Returns the candidate's index, `NO_VOTE`, or `null` if the vote names no known server. */
  private convertVote(vote: string | null): number | null {
    if (vote === null) return NO_VOTE
    const candidate = this.nodes.get(vote)
    if (candidate !== undefined) return candidate
    return this.emptyVotes.has(vote) || /^(none|null|nil)$/i.test(vote) ? NO_VOTE : null
  }

  private convertTerm(term: number | null): TraceServerState['term'] {
    return term === null ? null : toTerm(renumberTerm(term, this.conventions))
  }

  /** A server restarts as a follower, unless the line says otherwise or the trace shows no roles. */
  private convertRole({ event, state: { role } }: NumberedTraceLine, before: TraceServerState): Role | null {
    if (role === null) return null
    if (role !== undefined) return this.roles.get(role) ?? null
    return event === 'start' && before.role !== null ? 'follower' : before.role
  }

  /** commitIndex is volatile, so it is not carried over a restart. */
  private convertCommit(
    { event, state: { commit } }: NumberedTraceLine,
    before: TraceServerState,
  ): TraceServerState['commit'] {
    if (typeof commit === 'number') return logIndex(renumberCommit(commit, this.conventions))
    return commit === null || event === 'start' ? null : before.commit
  }

  /** Returns the voters' indexes, or `null` if they are unknown. An unchanged list is `before.members` itself. */
  private convertMembers(
    members: readonly string[] | null,
    before: TraceServerState,
  ): TraceServerState['members'] {
    if (members === null || members.length === 0) return null
    const voters = members.map((name, i) => this.nodes.get(name) ?? FIRST_UNSEEN_MEMBER - i)
    return dequal(voters, before.members) ? before.members : voters
  }
}

/**
 * Whether a server that does not log its snapshots may have taken or installed one by this line. `before` is its
 * state at its previous line, if any. A log that has become unknown stays so.
 */
function mayHaveCompactedLog(
  { state, message }: NumberedTraceLine,
  before: TraceServerState | undefined,
): boolean {
  if (before === undefined) return false
  if (before.log === null) return true
  const commit = state.commit ?? before.commit
  const mayHaveCommitted = commit === null || commit > 0
  return mayHaveCommitted || message?.kind === 'InstallSnapshot'
}
