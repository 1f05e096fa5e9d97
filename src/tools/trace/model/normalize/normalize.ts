// Turns the parsed lines of a trace into events that follow the paper, so that no check needs to know the habits of the
// program that wrote them:
//
// 1. Work out what the program's names for messages, fields and roles mean.
// 2. Infer its other conventions, such as counting entries from 0. The user's `mapping` overrides any inference.
// 3. Split the lines into runs.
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
  type RecordedLog,
  type TraceMessage,
} from '../events/parsed-line.ts'
import { DEFAULT_TRACE_CONVENTIONS, type TraceConventions, type TraceMapping } from './conventions.ts'
import type { TraceLogBuilder } from './log-builder.ts'
import { LogConverter } from './log-converter.ts'
import type { MissingField } from './missing-fields.ts'
import { interpretMessages } from './names.ts'
import { compactsWithoutSnap, inferNumbering, isWholeLog } from './numbering.ts'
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
/** Voters that never appear in the trace are numbered downward from here, below `NO_PEER` and `NO_VOTE` (-1). */
const FIRST_UNSEEN_MEMBER = -2
/** Stands in for a message's unknown term. It is lower than any `firstTerm`. */
const TERM_BEFORE_ANY_ELECTION = -1
const STATE_FIELDS = Object.keys(UNKNOWN_SERVER_STATE) as (keyof TraceServerState)[]

/**
 * Infers a program's conventions from its whole trace and converts the lines to events. `mapping` overrides
 * the inference. Numbering is inferred only if the trace `isNative`, that is, in this checker's own format, since the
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
    const events = converter.convertRun(run, hasHiddenSnapshots(run, conventions, mapping))
    const servers = new Set(events.map(({ node }) => node))
    for (const { peer } of events) if (peer !== NO_PEER) servers.add(peer)
    const recordsMembers = run.some(({ state }) => state.members !== undefined)
    return { events, servers: [...servers].sort((a, b) => a - b), recordsMembers }
  })
  const events = runs.flatMap((run) => run.events).sort((a, b) => a.line - b.line)
  return { names, events, runs, logs: converter.logConverter.logs, conventions, missingFields }
}

/**
 * Whether a run's servers compact their logs without writing any snapshot to the trace. The layout `unlogged` says that
 * the program may do so. Unless the user chose that layout, it was inferred from the whole trace, so this particular
 * run must also show signs of compaction.
 */
function hasHiddenSnapshots(
  run: readonly NumberedTraceLine[],
  conventions: TraceConventions,
  mapping: TraceMapping,
): boolean {
  if (conventions.snapshotLayout !== 'unlogged') return false
  if (run.some(({ state }) => state.snapshot !== undefined)) return false
  const isChosenByUser = mapping.snapshotLayout !== undefined
  return isChosenByUser || compactsWithoutSnap(run, conventions)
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
  /** A line's `node` and `peer` are names, whereas an event's are indexes into the trace's list of names. */
  private readonly indexByName: ReadonlyMap<string, number>
  /** The values of `vote` that mean "nobody", unless they name a server. */
  private readonly emptyVotes = new Set(['', '-1', '0'])
  /** The results of `listStatedFields`, cached so that events with the same fields share one array. */
  private readonly fieldListByMask = new Map<number, TraceEvent['statedFields']>()

  constructor(
    lines: readonly NumberedTraceLine[],
    names: readonly string[],
    roles: ReadonlyMap<string, Role | null>,
    conventions: TraceConventions,
  ) {
    this.conventions = conventions
    this.roles = roles
    this.indexByName = new Map(names.map((name, node) => [name, node]))
    this.logConverter = new LogConverter(lines, conventions)
    // Nobody can have voted before the first term, so a vote shown then is the program's way of writing "nobody".
    for (const { state } of lines) {
      const isBeforeFirstTerm = typeof state.term === 'number' && state.term < conventions.firstTerm
      if (isBeforeFirstTerm && typeof state.vote === 'string') this.emptyVotes.add(state.vote)
    }
  }

  /**
   * Converts the lines of one run. `hidesSnapshots` says that servers take snapshots without logging them. A server's
   * log then becomes unknown as soon as it may have been compacted.
   */
  convertRun(lines: readonly NumberedTraceLine[], hidesSnapshots: boolean): TraceEvent[] {
    const { timeUnit, logsBeforeHandling } = this.conventions
    this.logConverter.beginRun()
    const latestByServer: { readonly event: TraceEvent; readonly line: NumberedTraceLine }[] = []
    const leaderByTerm = new Map(
      lines
        .filter(({ state }) => this.roles.get(state.role ?? '') === 'leader')
        .map(({ node, state }) => [state.term, node]),
    )
    let at = lines.find((line) => line.at !== null)?.at ?? 0
    return lines.map((line) => {
      const node = this.indexByName.get(line.node) as number
      const previous = latestByServer[node]
      const before = previous?.event.after ?? UNKNOWN_SERVER_STATE
      const wasDown = previous?.event.kind === 'crash' && line.event !== 'crash'
      const isLogUnknown = hidesSnapshots && mayHaveCompactedLog(line, previous?.event.after)
      const trustedLine = isLogUnknown ? { ...line, state: { ...line.state, log: null } } : line
      const after = this.convertState(trustedLine, before, previous?.line)
      // A line that includes the handler's reply can only have been written after the handler ran.
      const isLoggedBeforeHandling = logsBeforeHandling && line.reply === null
      at = line.at ?? at
      const event: TraceEvent = {
        line: line.line,
        node,
        kind: line.event,
        isStart: line.event === 'start' || wasDown,
        at: at * MICROS_PER_UNIT[timeUnit],
        before,
        after,
        statedFields: this.listStatedFields(line),
        followsGap: this.followsGap(line, before, wasDown),
        isLoggedBeforeHandling,
        peer: this.indexByName.get(findPeerName(line, leaderByTerm) ?? '') ?? NO_PEER,
        message: line.message && renumberMessage(line.message, this.conventions),
        reply: line.reply && renumberMessage(line.reply, this.conventions),
        id: line.id,
        index: this.convertIndex(line),
        command: line.command,
        ...(line.hasLostQuorum && { hasLostQuorum: true }),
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
    // Only a suffix can skip entries. `from` is the index at which it begins.
    if (typeof log?.from !== 'number' || replacesKnownLog(log)) return false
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

  /** Lists the state fields that a line gives in full, as opposed to those that are carried over from earlier lines. */
  private listStatedFields({ state }: NumberedTraceLine): TraceEvent['statedFields'] {
    const statesLog = replacesKnownLog(state.log)
    const isStated = (field: keyof TraceServerState) => {
      if (field === 'log') return statesLog
      // A log that is given in full also states the snapshot that it follows.
      if (field === 'snapshot' && statesLog) return true
      return state[field] !== undefined
    }
    // The cache key has one bit for each field.
    const mask = STATE_FIELDS.reduce((bits, field, i) => (isStated(field) ? bits | (1 << i) : bits), 0)
    if (!this.fieldListByMask.has(mask)) this.fieldListByMask.set(mask, STATE_FIELDS.filter(isStated))
    return this.fieldListByMask.get(mask) ?? []
  }

  /** Returns the server's state after a line, which is `before` itself if the line changes nothing. */
  private convertState(
    line: NumberedTraceLine,
    before: TraceServerState,
    previousLine: NumberedTraceLine | undefined,
  ): TraceServerState {
    const { vote, members } = line.state
    const term = line.state.term === undefined ? before.term : this.convertTerm(line.state.term)
    // A restart that loses a term also loses that term's vote, and brings back an unknown one.
    const losesTerm = line.event === 'start' && term !== null && term < (before.term ?? 0)
    const keptVote = losesTerm ? null : before.vote
    const { log, snapshot } = this.logConverter.convert(line, before, previousLine)
    const after: TraceServerState = {
      term,
      vote: vote === undefined ? keptVote : this.convertVote(vote),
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
    const candidate = this.indexByName.get(vote)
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
    const voters = members.map((name, i) => this.indexByName.get(name) ?? FIRST_UNSEEN_MEMBER - i)
    return dequal(voters, before.members) ? before.members : voters
  }
}

/**
 * Whether a line's log replaces all that was known of the server's log. A whole log does. So does a suffix that comes
 * with `previousTerm`.
 */
function replacesKnownLog(log: RecordedLog | null | undefined): boolean {
  return log?.previousTerm !== undefined || isWholeLog(log)
}

/**
 * Returns the name of the server at the other end of a line's message, if it is known. Some programs leave the leader's
 * ID out of its requests. The sender is then taken to be the leader of the request's term.
 */
function findPeerName(
  { peer, event, message }: NumberedTraceLine,
  leaderByTerm: ReadonlyMap<number | null | undefined, string>,
): string | undefined {
  if (peer !== null) return peer
  if (event !== 'recv' || !isLeaderRequest(message)) return undefined
  return leaderByTerm.get(message?.term ?? TERM_BEFORE_ANY_ELECTION)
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
