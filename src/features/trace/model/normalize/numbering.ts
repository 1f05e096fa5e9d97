// Infers how a program numbers its entries and terms and lays out its log. Each convention is decided by a
// vote over the whole trace, so that a few odd or buggy lines do not shift all the others.

import { greatest } from 'd3-array'
import type { NumberedTraceLine, RecordedEntryId, RecordedLog } from '../events/parsed-line.ts'
import {
  DEFAULT_TRACE_CONVENTIONS,
  TRACE_CONVENTION_CHOICES,
  type TraceConventions,
  type TraceMapping,
} from './conventions.ts'

type Numbering = Pick<TraceConventions, 'firstIndex' | 'firstTerm' | 'dummyEntry' | 'snapshotLayout'>

/** Infers every convention that concerns numbers. A value in `mapping` is used as it is. */
export function inferNumbering(lines: readonly NumberedTraceLine[], mapping: TraceMapping): TraceConventions {
  const startsBelowZero = ({ state, message }: NumberedTraceLine) =>
    state.term === -1 || (message?.kind === 'RequestVote' && message.term === 0 && message.last?.term === -1)
  const firstTerm = mapping.firstTerm ?? (lines.some(startsBelowZero) ? 0 : 1)
  const dummyEntry = mapping.dummyEntry ?? inferDummyEntry(lines, firstTerm)
  const basics = { firstTerm, dummyEntry, firstIndex: 1, snapshotLayout: 'after' } as const
  const firstIndex = mapping.firstIndex ?? inferFirstIndex(lines, basics)
  const snapshotLayout = mapping.snapshotLayout ?? inferSnapshotLayout(lines, { ...basics, firstIndex })
  const numbering = { ...basics, firstIndex, snapshotLayout }
  const appliesEntryZero = lines.some(({ event, index }) => event === 'apply' && index === 0)
  const hasApplies = lines.some(({ event }) => event === 'apply')
  return {
    ...DEFAULT_TRACE_CONVENTIONS,
    ...numbering,
    firstCommitIndex: inferFirstCommitIndex(lines, numbering),
    firstVoteIndex: inferFirstVoteIndex(lines, numbering),
    firstAppliedIndex: hasApplies && !dummyEntry && firstIndex < 2 ? (appliesEntryZero ? 0 : 1) : firstIndex,
    logsBeforeHandling: inferLogsBeforeHandling(lines),
    timeUnit: inferTimeUnit(lines.find(({ at }) => at !== null)?.at ?? 0),
    ...mapping,
  }
}

/** Converts a recorded `snap` to the paper's numbering. Placeholders such as `[-1, -1]` give index 0. */
export function normalizeSnapshot(
  snapshot: RecordedEntryId,
  { firstIndex, firstTerm }: Numbering,
): RecordedEntryId {
  const index = snapshot.index + 1 - firstIndex
  const term = snapshot.term >= firstTerm ? snapshot.term + 1 - firstTerm : 0
  return index > 1 || (index === 1 && term > 0) ? { index, term } : { index: 0, term: 0 }
}

/** Returns the index, in the paper's numbering, of a recorded log's first item. A dummy precedes the entries. */
export function findFirstItemIndex(log: RecordedLog, snapshotIndex: number, numbering: Numbering): number {
  const { firstIndex, dummyEntry, snapshotLayout } = numbering
  if (log.from !== null) return log.from + 1 - firstIndex
  if (snapshotIndex === 0 || snapshotLayout === 'whole') return dummyEntry ? 0 : 1
  return snapshotLayout === 'dummy' ? snapshotIndex : snapshotIndex + 1
}

/** Returns the choice with the most votes. A tie goes to the earlier choice. */
function elect<Choice>(choices: readonly Choice[], votes: Iterable<unknown>): Choice {
  const counts = new Map<unknown, number>()
  for (const vote of votes) counts.set(vote, (counts.get(vote) ?? 0) + 1)
  return greatest(choices, (choice) => counts.get(choice) ?? 0) as Choice
}

/** Where a server's log ends, in the paper's numbering. */
interface LogExtent {
  readonly snapshot: number
  readonly last: number
}

/** A line with the extent of its server's log before and after it. */
interface TrackedLine {
  readonly line: NumberedTraceLine
  readonly before: LogExtent | undefined
  readonly after: LogExtent
}

/** Yields each line of a server whose log is known. */
function* trackLogs(lines: readonly NumberedTraceLine[], numbering: Numbering): Generator<TrackedLine> {
  const extents = new Map<string, LogExtent>()
  for (const line of lines) {
    const { log, snapshot: recorded } = line.state
    const before = line.event === 'start' ? undefined : extents.get(line.node)
    const snapshot = recorded ? normalizeSnapshot(recorded, numbering).index : (before?.snapshot ?? 0)
    const last = log ? findFirstItemIndex(log, snapshot, numbering) + log.length - 1 : before?.last
    if (last === undefined) continue
    const after = { snapshot, last }
    extents.set(line.node, after)
    yield { line, before, after }
  }
}

/** A log has a dummy if its first entry is older than any leader. */
function inferDummyEntry(lines: readonly NumberedTraceLine[], firstTerm: number): boolean {
  const votes = new Map<string, boolean>()
  for (const { node, state } of lines) {
    const { log, snapshot } = state
    const term = state.term ?? firstTerm
    if (votes.has(node) || log?.from !== null || (snapshot?.index ?? 0) > 1) continue
    votes.set(node, log.length > 0 && (term < firstTerm || !((log.entries[0]?.term ?? 0) >= firstTerm)))
  }
  return elect([false, true], votes.values())
}

/** Returns the index of a request's last entry in the program's numbering, if it carries entries. */
const lastEntrySent = ({ event, message }: NumberedTraceLine): number | null =>
  event === 'recv' && message?.kind === 'AppendEntries' && message.prev !== null && message.entries?.length
    ? message.prev.index + message.entries.length
    : null

function inferFirstIndex(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const { firstIndex: choices } = TRACE_CONVENTION_CHOICES
  return elect(choices, [
    ...firstIndexesFromAppends(lines, numbering),
    ...firstIndexesFromFirstEntries(lines, numbering),
    // Many programs write 0 for an empty log whatever their convention, so these lines share one vote.
    elect(choices, firstIndexesFromEmptyLogs(lines, numbering)),
  ])
}

/** A follower that appends entries ends up with the request's last entry at the end of its log. */
function* firstIndexesFromAppends(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  for (const { line, before, after } of trackLogs(lines, numbering)) {
    const sent = lastEntrySent(line)
    const isComparable = line.state.log?.from === null && after.snapshot === 0
    const hasGrown = before !== undefined && after.last > before.last
    if (sent !== null && isComparable && hasGrown) yield sent - after.last + 1
  }
}

/**
 * A request carries the log's first entry if the previous one is older than any leader or has a negative index.
 * Heartbeats do not count, since they may use -1 for "no entry".
 */
function* firstIndexesFromFirstEntries(lines: readonly NumberedTraceLine[], { firstTerm }: Numbering) {
  for (const { message } of lines) {
    if (message?.kind !== 'AppendEntries' || message.prev === null) continue
    const { prev, entries } = message
    const carriesEntry = (entries?.[0]?.term ?? -1) >= firstTerm
    if (carriesEntry && (prev.term < firstTerm || prev.index < 0)) yield prev.index + 1
  }
}

/** A last entry that is older than any leader stands for the empty log, and so does a commitIndex of -1. */
function* firstIndexesFromEmptyLogs(
  lines: readonly NumberedTraceLine[],
  { firstTerm, dummyEntry }: Numbering,
) {
  for (const { message, state } of lines) {
    if (message?.kind === 'RequestVote' && message.last && message.last.term < firstTerm)
      yield message.last.index + 1
    if (state.commit === -1 && !dummyEntry) yield 0
  }
}

function inferSnapshotLayout(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const hasSnapshots = lines.some(
    ({ state }) => state.snapshot && normalizeSnapshot(state.snapshot, numbering).index > 0,
  )
  if (!hasSnapshots) return compactsWithoutSnap(lines, numbering) ? 'unlogged' : 'after'
  const scores = (['after', 'dummy', 'whole'] as const).map((layout) => ({
    layout,
    ...scoreSnapshotLayout(lines, { ...numbering, snapshotLayout: layout }),
  }))
  const best = greatest(scores, ({ agreeing }) => agreeing)
  // A log that keeps some entries from before its snapshot cannot be aligned without `logFrom`.
  const isUnaligned = best !== undefined && best.tooLong > best.agreeing
  return best === undefined || isUnaligned ? 'unlogged' : best.layout
}

/** Counts the lines that agree with a layout, less those that contradict it, and those whose log is too long for it. */
function scoreSnapshotLayout(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const score = { agreeing: 0, tooLong: 0 }
  for (const tracked of trackLogs(lines, numbering)) {
    const { after } = tracked
    const startsAfter = startsAfterSnapshot(tracked)
    if (after.last < after.snapshot || (startsAfter && numbering.snapshotLayout !== 'after')) score.agreeing--
    const expected = predictLastIndex(tracked, numbering)
    if (expected === null) continue
    if (after.last === expected) score.agreeing++
    else if (after.last > expected && !startsAfter) score.tooLong++
  }
  return score
}

/** Whether the first item of a line's log is from a later term than its snapshot, and so cannot be part of it. */
function startsAfterSnapshot({ line, after }: TrackedLine): boolean {
  const { log, snapshot } = line.state
  if (after.snapshot === 0 || log?.from !== null || snapshot === undefined) return false
  return (log.entries[0]?.term ?? 0) > snapshot.term
}

/**
 * Returns where a compacted log should end after a line that moves its snapshot or adds entries, and otherwise
 * `null`. Taking a snapshot leaves the end of the log where it was, and installing one usually empties the log.
 */
function predictLastIndex({ line, before, after }: TrackedLine, { firstIndex }: Numbering): number | null {
  if (after.last < after.snapshot || after.snapshot === 0 || before === undefined) return null
  const isProposal = line.event === 'propose'
  const added = lastEntrySent(line) ?? (isProposal ? line.index : null)
  const addsEntries = added !== null && after.last > before.last
  if (after.snapshot <= before.snapshot && !addsEntries) return null
  const end = added === null ? before.last + Number(isProposal) : added + 1 - firstIndex
  return Math.max(before.last, after.snapshot, end)
}

/** Whether lines without `snap` show compaction: an InstallSnapshot, or a leader with less log than it committed. */
export function compactsWithoutSnap(lines: readonly NumberedTraceLine[], numbering: Numbering): boolean {
  const commits = new Map<string, number>()
  for (const { line, before, after } of trackLogs(lines, numbering)) {
    const { node, event, message, state } = line
    if (message?.kind === 'InstallSnapshot') return true
    const oldCommit = commits.get(node) ?? 0
    const commit = state.commit ?? oldCommit
    commits.set(node, commit)
    // A follower's bugs can look like compaction, so only what a leader does counts.
    const isLeading =
      event === 'propose' || event === 'state' || (event === 'recv' && message?.kind === 'AppendEntriesReply')
    const hasChanged = before !== undefined && (after.last < before.last || commit > oldCommit)
    if (isLeading && hasChanged && commit > after.last + Math.max(0, numbering.firstIndex - 1)) return true
  }
  return false
}

/** In a 0-based program, a commitIndex that starts at 0 and reaches the log's length is a count. */
function inferFirstCommitIndex(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const { firstIndex, dummyEntry } = numbering
  if (firstIndex === 1 || lines.some(({ state }) => state.commit === -1)) return firstIndex
  let highest = Number.NEGATIVE_INFINITY
  for (const { line, after } of trackLogs(lines, numbering))
    if (after.last > 0) highest = Math.max(highest, (line.state.commit ?? 0) - after.last + 1)
  return highest === 1 && !dummyEntry ? 1 : firstIndex
}

/** Compares lastLogIndex with the candidates' logs. Only an offset that all elections share is a convention. */
function inferFirstVoteIndex(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const { firstIndex, dummyEntry, snapshotLayout } = numbering
  if (snapshotLayout === 'unlogged') return firstIndex
  const offsets = findFirstIndexesByElection(lines, numbering)
  const [only, ...others] = new Set(offsets.values())
  // The index or length of the program's array. A length that counts the dummy is one too high.
  const plausible = dummyEntry ? ([1, 2] as const) : ([0, 1] as const)
  const isUniform = others.length === 0 && (offsets.size >= 3 || (only ?? 0) > firstIndex)
  return plausible.find((index) => isUniform && index === only) ?? firstIndex
}

/** Returns, for each candidate and term, the first index that its lastLogIndex implies. */
function findFirstIndexesByElection(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const lastIndexes = new Map<string, number>()
  for (const { line, after } of trackLogs(lines, numbering))
    if (line.event === 'timeout') lastIndexes.set(`${line.node} ${line.state.term}`, after.last)
  const offsets = new Map<string, number>()
  for (const { event, node, peer, message } of lines) {
    if (message?.kind !== 'RequestVote' || message.last === null) continue
    const election = `${event === 'send' ? node : peer} ${message.term}`
    const last = lastIndexes.get(election)
    // For an empty log, many programs send 0 whatever their convention.
    if (last !== undefined && (last > 0 || message.last.index !== 0))
      offsets.set(election, message.last.index - last + 1)
  }
  return offsets
}

/** Looks at whether a request's higher term shows on its `recv` line or only on the server's next line. */
function inferLogsBeforeHandling(lines: readonly NumberedTraceLine[]): boolean {
  const servers = new Map<string, { readonly term: number; readonly offered: number | null }>()
  const votes: boolean[] = []
  for (const line of lines) {
    const { node, reply, state } = line
    const last = servers.get(node)
    const term = state.term ?? last?.term
    if (term === undefined) continue
    if (last !== undefined && last.offered === term) votes.push(true)
    const offered = findHigherTermOffered(line, last?.term ?? term)
    if (offered !== null && (offered === term || reply !== null)) votes.push(false)
    servers.set(node, { term, offered: offered === term ? null : offered })
  }
  return elect([false, true], votes)
}

/** Returns the term of the message that a line receives if it is above `ownTerm`, and otherwise `null`. */
function findHigherTermOffered({ event, message }: NumberedTraceLine, ownTerm: number): number | null {
  if (event !== 'recv' || !message?.term) return null
  return message.term > ownTerm ? message.term : null
}

/** Recognizes the unit of a Unix time from this century. Other timestamps are taken to be in microseconds. */
function inferTimeUnit(at: number): TraceConventions['timeUnit'] {
  const units = { s: 1, ms: 1e3, ns: 1e9 } as const
  return (
    (['s', 'ms', 'ns'] as const).find((unit) => at > 1.5e9 * units[unit] && at < 2.5e9 * units[unit]) ?? 'us'
  )
}
