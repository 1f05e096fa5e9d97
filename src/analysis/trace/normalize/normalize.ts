import { logIndex, term as toTerm } from '#core/base/ids.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { Role } from '#core/raft/model/server.ts'
import {
  MAX_TRACE_SERVERS,
  NO_VOTE,
  type TraceEvent,
  type TraceRun,
  type TraceServerState,
  UNKNOWN_SERVER_STATE,
} from '../event.ts'
import {
  isLeaderRequest,
  type NumberedTraceLine,
  type RawTraceMessage,
  type RecordedEntryId,
  type RecordedLogEntry,
  type TraceMessage,
} from '../parsed-line.ts'
import { DEFAULT_TRACE_CONVENTIONS, type TraceConventions, type TraceMapping } from './conventions.ts'
import { TraceLogBuilder } from './log-builder.ts'
import { inferRoles, interpretMessages } from './names.ts'
import { compactsWithoutSnap, findFirstItemIndex, inferNumbering, normalizeSnapshot } from './numbering.ts'
import { splitIntoRuns } from './runs.ts'

/** A trace in the paper's names and numbering, with the conventions that were used to convert it. */
export interface NormalizedTrace {
  /** The server names of all runs, in natural order. */
  readonly names: readonly string[]
  /** The events of all runs, in file order. */
  readonly events: readonly TraceEvent[]
  readonly runs: readonly TraceRun[]
  readonly logs: TraceLogBuilder
  readonly conventions: TraceConventions
}

/** A garbled trace can have a different name on every line. */
const MAX_LISTED_NAMES = 100
const MICROS_PER_UNIT = { ns: 0.001, us: 1, ms: 1000, s: 1_000_000 } as const
const STATE_FIELDS = Object.keys(UNKNOWN_SERVER_STATE) as (keyof TraceServerState)[]

/**
 * Infers a program's conventions from its whole trace and converts the lines to events. `mapping` overrides
 * the inference. Only the native format needs it for numbers, since the other formats have fixed conventions.
 */
export function normalizeTrace(
  parsed: readonly NumberedTraceLine<TraceMessage | RawTraceMessage>[],
  mapping: TraceMapping,
  isNative: boolean,
): NormalizedTrace {
  const { lines, types, fields } = interpretMessages(parsed, mapping)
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
    const isCompacted =
      conventions.snapshotLayout === 'unlogged' &&
      run.every(({ state }) => state.snapshot === undefined) &&
      (mapping.snapshotLayout !== undefined || compactsWithoutSnap(run, conventions))
    const events = converter.convertRun(run, isCompacted)
    const servers = new Set(events.map(({ node }) => node))
    for (const { peer } of events) if (peer >= 0) servers.add(peer)
    const recordsMembers = run.some(({ state }) => state.members !== undefined)
    return { events, servers: [...servers].sort((a, b) => a - b), recordsMembers }
  })
  const events = runs.flatMap((run) => run.events).sort((a, b) => a.line - b.line)
  return { names, events, runs, logs: converter.logs, conventions }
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
  readonly logs = new TraceLogBuilder()
  private readonly conventions: TraceConventions
  private readonly roles: ReadonlyMap<string, Role | null>
  private readonly nodes: ReadonlyMap<string, number>
  /** The values of `vote` that mean "nobody", unless they name a server. */
  private readonly emptyVotes = new Set(['', '-1', '0'])
  /** Whether `snap` accompanies every whole log, so that a log without it starts at the first entry. */
  private repeatsSnapshots = false
  private hasSnapshots = false
  /** The servers of the current run that seem to have restarted since they last stated their snapshot. */
  private readonly mayHaveLostSnapshot = new Set<string>()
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
    const snapshots = new Map<string, number>()
    for (const { node, event, state } of lines) {
      if (typeof state.vote === 'string' && (state.term ?? 1) < conventions.firstTerm)
        this.emptyVotes.add(state.vote)
      if (state.snapshot === undefined) continue
      this.hasSnapshots = true
      if (event !== 'start' && snapshots.get(node) === state.snapshot.index) this.repeatsSnapshots = true
      snapshots.set(node, state.snapshot.index)
    }
  }

  /** If `isCompacted`, servers take snapshots without logging them, so a log is unknown once it could be cut. */
  convertRun(lines: readonly NumberedTraceLine[], isCompacted: boolean): TraceEvent[] {
    const { timeUnit, linesLost, logsBeforeHandling, firstIndex, firstAppliedIndex } = this.conventions
    this.mayHaveLostSnapshot.clear()
    const latest: { readonly event: TraceEvent; readonly line: NumberedTraceLine }[] = []
    // Some programs leave the leader's ID out of its requests.
    const leaders = new Map(
      lines
        .filter(({ state }) => this.roles.get(state.role ?? '') === 'leader')
        .map(({ node, state }) => [state.term, node]),
    )
    const findLeader = ({ event, message }: NumberedTraceLine) =>
      event === 'recv' && isLeaderRequest(message) ? leaders.get(message?.term ?? -1) : undefined
    let at = lines.find((line) => line.at !== null)?.at ?? 0
    return lines.map((line) => {
      const node = this.nodes.get(line.node) as number
      const last = latest[node]
      const before = last?.event.after ?? UNKNOWN_SERVER_STATE
      const wasDown = last?.event.kind === 'crash' && line.event !== 'crash'
      const { log } = line.state
      const isLogUnknown =
        isCompacted &&
        (before.log === null
          ? last !== undefined
          : (line.state.commit ?? before.commit ?? 1) > 0 || line.message?.kind === 'InstallSnapshot')
      const after = this.convertState(
        isLogUnknown ? { ...line, state: { ...line.state, log: null } } : line,
        before,
        last?.line,
      )
      const skipsEntries =
        typeof log?.from === 'number' &&
        line.event !== 'start' &&
        log.previousTerm === undefined &&
        log.from - firstIndex > (before.log?.length ?? log.from)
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
        followsGap:
          linesLost || line.followsGap === true || skipsEntries || (wasDown && line.event !== 'start'),
        early: logsBeforeHandling && line.reply === null,
        peer: this.nodes.get(line.peer ?? findLeader(line) ?? '') ?? -1,
        message: line.message && this.convertMessage(line.message),
        reply: line.reply && this.convertMessage(line.reply),
        id: line.id,
        index:
          line.index === null
            ? null
            : line.index + 1 - (line.event === 'apply' ? firstAppliedIndex : firstIndex),
        command: line.command,
      }
      latest[node] = { event, line }
      return event
    })
  }

  private listStated({ state }: NumberedTraceLine): TraceEvent['stated'] {
    const hasWholeLog = state.log?.from === null || state.log?.previousTerm !== undefined
    const isStated = (field: keyof TraceServerState) =>
      field === 'log' ? hasWholeLog : state[field] !== undefined || (field === 'snapshot' && hasWholeLog)
    // The few distinct lists are shared, keyed by a bit mask.
    const key = STATE_FIELDS.reduce((mask, field) => 2 * mask + Number(isStated(field)), 0)
    if (!this.statedLists.has(key)) this.statedLists.set(key, STATE_FIELDS.filter(isStated))
    return this.statedLists.get(key) ?? []
  }

  /** Returns `before` itself if the line changes nothing. */
  private convertState(
    line: NumberedTraceLine,
    before: TraceServerState,
    last: NumberedTraceLine | undefined,
  ): TraceServerState {
    const { term, vote, role, commit, members } = line.state
    const isStart = line.event === 'start'
    const { log, snapshot } = this.convertLog(line, before, last)
    const voters = members?.map((name, i) => this.nodes.get(name) ?? -2 - i)
    const isSameVoters = members === undefined || String(voters) === String(before.members)
    const after: TraceServerState = {
      term: term === undefined ? before.term : term === null ? null : toTerm(this.convertTerm(term)),
      vote: vote === undefined ? before.vote : this.convertVote(vote),
      role:
        typeof role === 'string'
          ? (this.roles.get(role) ?? null)
          : role === null
            ? null
            : isStart && before.role !== null
              ? 'follower'
              : before.role,
      commit:
        typeof commit === 'number'
          ? logIndex(this.convertCommit(commit))
          : commit === null || isStart
            ? null
            : before.commit,
      log,
      snapshot,
      members: isSameVoters ? before.members : voters?.length ? voters : null,
    }
    return STATE_FIELDS.every((field) => after[field] === before[field]) ? before : after
  }

  private convertVote(vote: string | null): number | null {
    if (vote === null) return NO_VOTE
    return (
      this.nodes.get(vote) ?? (this.emptyVotes.has(vote) || /^(none|null|nil)$/i.test(vote) ? NO_VOTE : null)
    )
  }

  private convertLog(
    { node, event, state }: NumberedTraceLine,
    before: TraceServerState,
    last: NumberedTraceLine | undefined,
  ): Pick<TraceServerState, 'log' | 'snapshot'> {
    const { log: recorded } = state
    // An omitted `snap` can mean that it is unchanged. But a commitIndex that falls below the snapshot suggests
    // an unlogged restart, which loses a snapshot that was not saved yet, so the log's first index is unknown.
    const seemsRestarted =
      typeof state.commit === 'number' &&
      this.convertCommit(state.commit) < Math.min(before.commit ?? 0, before.snapshot ?? 0)
    if (event === 'start' || state.snapshot !== undefined) this.mayHaveLostSnapshot.delete(node)
    else if (seemsRestarted && !this.repeatsSnapshots) this.mayHaveLostSnapshot.add(node)
    if (recorded === null || this.mayHaveLostSnapshot.has(node)) return { log: null, snapshot: null }
    const isRepeated =
      recorded === last?.state.log &&
      state.snapshot?.index === last?.state.snapshot?.index &&
      state.snapshot?.term === last?.state.snapshot?.term
    if ((recorded === undefined && state.snapshot === undefined) || (isRepeated && event !== 'start'))
      return before
    const isWhole = recorded?.from === null
    // A trace that begins in the middle of a run does not show the snapshot that a log follows.
    const mayFollowSnapshot =
      this.hasSnapshots &&
      !this.repeatsSnapshots &&
      before.snapshot === null &&
      event !== 'start' &&
      state.commit !== 0
    if (isWhole && mayFollowSnapshot && !state.snapshot) return { log: null, snapshot: null }
    const startsOver = isWhole && (event === 'start' || this.repeatsSnapshots || before.snapshot === null)
    const base = state.snapshot
      ? normalizeSnapshot(state.snapshot, this.conventions)
      : startsOver
        ? { index: 0, term: 0 }
        : null
    const snapshot = base === null ? before.snapshot : logIndex(base.index)
    let log: Log | null =
      base === null || (before.log === null && !isWhole) ? before.log : this.logs.rebase(before.log, base)
    if (recorded === undefined) return { log, snapshot }
    if (isWhole && snapshot && this.conventions.snapshotLayout === 'unlogged') return { log: null, snapshot }
    const first = findFirstItemIndex(recorded, snapshot ?? 0, this.conventions)
    if (log === null || first > log.length + 1 || recorded.previousTerm !== undefined)
      log = this.logs.rebase(null, { index: Math.max(0, first - 1), term: recorded.previousTerm ?? 0 })
    const entryAt = (index: number) => this.convertEntry(recorded.entries[index - first] as RecordedLogEntry)
    return { log: this.logs.replaceSuffix(log, first, first + recorded.length - 1, entryAt), snapshot }
  }

  private convertMessage(message: TraceMessage): TraceMessage {
    const { firstIndex, firstVoteIndex } = this.conventions
    const term = message.term === null ? null : this.convertTerm(message.term)
    const convertId = (id: RecordedEntryId | null, first: number) => {
      if (id === null) return null
      const index = Math.max(0, id.index + 1 - first)
      return { index, term: index === 0 ? 0 : this.convertTerm(id.term) }
    }
    switch (message.kind) {
      case 'RequestVote':
      case 'PreVote': {
        const last = convertId(message.last, firstVoteIndex)
        if (message.last === null || last === null) return { ...message, term }
        // For an empty log, many programs send index 0 whatever their convention. Its term is compared all the same.
        const isEmpty = last.index === 0 || (message.last.index === 0 && last.term === 0)
        return {
          ...message,
          term,
          last: isEmpty ? { index: 0, term: this.convertTerm(message.last.term) } : last,
        }
      }
      case 'InstallSnapshot':
        return { ...message, term, last: convertId(message.last, firstIndex) }
      case 'AppendEntries': {
        // An index before the start of the log means that the dummy is sent too, or marks a bare heartbeat.
        const dummies = Math.max(0, firstIndex - 1 - (message.prev?.index ?? firstIndex))
        const entries =
          message.entries?.slice(this.conventions.dummyEntry ? dummies : 0).map(this.convertEntry) ?? null
        const prev = dummies > 0 && entries?.length === 0 ? null : convertId(message.prev, firstIndex)
        const leaderCommit = message.leaderCommit === null ? null : this.convertCommit(message.leaderCommit)
        return { ...message, term, prev, entries, leaderCommit }
      }
      case 'AppendEntriesReply':
        return { ...message, term, match: message.match === null ? null : message.match + 1 - firstIndex }
      default:
        return term === message.term ? message : { ...message, term }
    }
  }

  private readonly convertEntry = (entry: RecordedLogEntry): RecordedLogEntry => {
    const term = this.convertTerm(entry.term)
    return term === entry.term ? entry : { term, command: entry.command }
  }

  private convertTerm(term: number): number {
    return Math.max(0, term + 1 - this.conventions.firstTerm) || 0
  }

  private convertCommit(commit: number): number {
    return Math.max(0, commit + 1 - this.conventions.firstCommitIndex)
  }
}
