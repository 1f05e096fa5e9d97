// Infers from a trace how the program that wrote it numbers its entries and terms and lays out its log. For example,
// a follower that receives one entry with prevLogIndex -1 and then has a log of length 1 counts entries from 0.
//
// Where lines can disagree, as about the first index, each piece of evidence counts as a ballot and the most common
// answer wins, so that a few odd or buggy lines do not shift all the others.

import { greatest } from 'd3-array'
import type { NumberedTraceLine, RecordedEntryId, RecordedLog } from '../events/parsed-line.ts'
import {
  DEFAULT_TRACE_CONVENTIONS,
  TRACE_CONVENTION_CHOICES,
  type TraceConventions,
  type TraceMapping,
} from './conventions.ts'

/** The conventions that are needed to find the index of each item of a recorded log. */
type Numbering = Pick<TraceConventions, 'firstIndex' | 'firstTerm' | 'dummyEntry' | 'snapshotLayout'>

/** Infers every convention that concerns numbers. A value in `mapping` is used as it is. */
export function inferNumbering(lines: readonly NumberedTraceLine[], mapping: TraceMapping): TraceConventions {
  const firstTerm = mapping.firstTerm ?? (lines.some(showsTermMinusOne) ? 0 : 1)
  const dummyEntry = mapping.dummyEntry ?? inferDummyEntry(lines, firstTerm)
  // Each inference builds on the earlier ones, and assumes the paper's convention for the later ones.
  const basics = { firstTerm, dummyEntry, firstIndex: 1, snapshotLayout: 'after' } as const
  const firstIndex = mapping.firstIndex ?? inferFirstIndex(lines, basics)
  const snapshotLayout = mapping.snapshotLayout ?? inferSnapshotLayout(lines, { ...basics, firstIndex })
  const numbering = { ...basics, firstIndex, snapshotLayout }
  return {
    ...DEFAULT_TRACE_CONVENTIONS,
    ...numbering,
    firstCommitIndex: inferFirstCommitIndex(lines, numbering),
    firstVoteIndex: inferFirstIndexInVoteRequests(lines, numbering),
    firstAppliedIndex: inferFirstAppliedIndex(lines, numbering),
    logsBeforeHandling: inferLogsBeforeHandling(lines),
    timeUnit: inferTimeUnit(lines.find(({ at }) => at !== null)?.at ?? 0),
    ...mapping,
  }
}

/** Whether a line shows that currentTerm starts at -1, so that the first election is in term 0. */
const showsTermMinusOne = ({ state, message }: NumberedTraceLine): boolean =>
  state.term === -1 || (message?.kind === 'RequestVote' && message.term === 0 && message.last?.term === -1)

/** Whether a line gives its server's whole log, rather than nothing or the suffix that begins at index `from`. */
export function isWholeLog(
  log: RecordedLog | null | undefined,
): log is RecordedLog & { readonly from: null } {
  return log?.from === null
}

/** Converts a recorded `snap` to the paper's numbering. Placeholders such as `[-1, -1]` give index 0. */
export function normalizeSnapshot(
  snapshot: RecordedEntryId,
  { firstIndex, firstTerm }: Numbering,
): RecordedEntryId {
  const index = snapshot.index + 1 - firstIndex
  const term = snapshot.term >= firstTerm ? snapshot.term + 1 - firstTerm : 0
  // In a 0-based program, the placeholder `[0, 0]` becomes index 1. Only its term tells it from the first entry.
  const coversRealEntry = index > 1 || (index === 1 && term > 0)
  return coversRealEntry ? { index, term } : { index: 0, term: 0 }
}

/** Returns the index of a recorded log's first item, in the paper's numbering. That item may be a dummy. */
export function findFirstItemIndex(log: RecordedLog, snapshotIndex: number, numbering: Numbering): number {
  const { firstIndex, dummyEntry, snapshotLayout } = numbering
  if (log.from !== null) return log.from + 1 - firstIndex
  if (snapshotIndex === 0 || snapshotLayout === 'whole') return dummyEntry ? 0 : 1
  return snapshotLayout === 'dummy' ? snapshotIndex : snapshotIndex + 1
}

/** Returns the choice with the most ballots. A tie goes to the earlier choice. */
function mostCommon<Choice>(choices: readonly Choice[], ballots: Iterable<unknown>): Choice {
  const counts = new Map<unknown, number>()
  for (const ballot of ballots) counts.set(ballot, (counts.get(ballot) ?? 0) + 1)
  return greatest(choices, (choice) => counts.get(choice) ?? 0) as Choice
}

/** The last index of a server's snapshot (0 for none) and of its log, in the paper's numbering. */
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

/** Yields each line at which its server's log is known, with the extents that `numbering` implies. */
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

/**
 * Each server casts one ballot, with its first whole log that is not compacted. That log has a dummy if it has an item
 * before the first election, or if its first item has no term that a leader could have.
 */
function inferDummyEntry(lines: readonly NumberedTraceLine[], firstTerm: number): boolean {
  const ballots = new Map<string, boolean>()
  for (const { node, state } of lines) {
    const { log, snapshot } = state
    const term = state.term ?? firstTerm
    // This index is in the program's own numbering, in which a dummy can have index 0 or 1.
    const isCompacted = snapshot !== undefined && snapshot.index > 1
    if (ballots.has(node) || !isWholeLog(log) || isCompacted) continue
    const firstItemTerm = log.entries[0]?.term ?? 0
    const isDummy = term < firstTerm || firstItemTerm < firstTerm || Number.isNaN(firstItemTerm)
    ballots.set(node, log.length > 0 && isDummy)
  }
  return mostCommon([false, true], ballots.values())
}

/** Returns the program's index for the last entry that a line receives, or `null` if it receives no entries. */
const lastIndexReceived = ({ event, message }: NumberedTraceLine): number | null =>
  event === 'recv' && message?.kind === 'AppendEntries' && message.prev !== null && message.entries?.length
    ? message.prev.index + message.entries.length
    : null

/** Infers the program's index for the first entry from three kinds of evidence, each of which yields ballots. */
function inferFirstIndex(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const { firstIndex: choices } = TRACE_CONVENTION_CHOICES
  return mostCommon(choices, [
    ...firstIndexesFromAppends(lines, numbering),
    ...firstIndexesFromFirstEntries(lines, numbering),
    // Many programs write 0 for an empty log whatever their convention, so these lines share one ballot.
    mostCommon(choices, firstIndexesFromEmptyLogs(lines, numbering)),
  ])
}

/**
 * A follower that appends entries ends up with the request's last entry at the end of its log. Counting back from that
 * entry's index by the length of the log gives the first index.
 */
function* firstIndexesFromAppends(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  for (const { line, before, after } of trackLogs(lines, numbering)) {
    const receivedIndex = lastIndexReceived(line)
    const isComparable = isWholeLog(line.state.log) && after.snapshot === 0
    const hasGrown = before !== undefined && after.last > before.last
    if (receivedIndex !== null && isComparable && hasGrown) yield receivedIndex - after.last + 1
  }
}

/**
 * A request starts with the log's first entry if prevLogTerm is lower than any leader's or prevLogIndex is negative.
 * Heartbeats do not count, since they may use -1 for "no entry".
 */
function* firstIndexesFromFirstEntries(lines: readonly NumberedTraceLine[], { firstTerm }: Numbering) {
  for (const { message } of lines) {
    if (message?.kind !== 'AppendEntries' || message.prev === null) continue
    const { prev, entries } = message
    const firstEntry = entries?.[0]
    const carriesEntry = firstEntry !== undefined && firstEntry.term >= firstTerm
    if (carriesEntry && (prev.term < firstTerm || prev.index < 0)) yield prev.index + 1
  }
}

/**
 * A lastLogTerm that is lower than any leader's stands for an empty log, so lastLogIndex is just before the first
 * index. The same goes for a commitIndex of -1.
 */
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

/** Tries each way in which a log can follow a snapshot, and returns the one that fits the lines best. */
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
  // If logs are mostly too long even for the best layout, the program keeps some of the entries that its snapshot
  // covers. A whole log then does not show at which index it starts.
  if (best === undefined || best.tooLong > best.agreeing) return 'unlogged'
  return best.layout
}

/**
 * Scores the layout in `numbering`. `agreeing` counts the lines whose log ends where expected, minus the lines that
 * contradict the layout. `tooLong` counts the lines whose log ends later than expected.
 */
function scoreSnapshotLayout(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const score = { agreeing: 0, tooLong: 0 }
  for (const tracked of trackLogs(lines, numbering)) {
    const { after } = tracked
    const startsAfter = startsAfterSnapshot(tracked)
    const contradictsLayout =
      after.last < after.snapshot || (startsAfter && numbering.snapshotLayout !== 'after')
    if (contradictsLayout) score.agreeing--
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
  if (after.snapshot === 0 || !isWholeLog(log) || snapshot === undefined) return false
  return (log.entries[0]?.term ?? 0) > snapshot.term
}

/**
 * Returns where a compacted log should end after a line that moves its snapshot or adds entries, and otherwise
 * `null`. Taking a snapshot leaves the end of the log where it was, and installing one usually empties the log.
 */
function predictLastIndex({ line, before, after }: TrackedLine, { firstIndex }: Numbering): number | null {
  if (after.last < after.snapshot || after.snapshot === 0 || before === undefined) return null
  const isProposal = line.event === 'propose'
  const lastAddedIndex = lastIndexReceived(line) ?? (isProposal ? line.index : null)
  const hasSnapshotAdvanced = after.snapshot > before.snapshot
  const addsEntries = lastAddedIndex !== null && after.last > before.last
  if (!hasSnapshotAdvanced && !addsEntries) return null

  // The log ends no earlier than it did, and no earlier than its snapshot.
  const lastWithoutNewEntries = Math.max(before.last, after.snapshot)
  // It also reaches the last entry that the line receives or proposes.
  if (lastAddedIndex !== null) return Math.max(lastWithoutNewEntries, lastAddedIndex + 1 - firstIndex)
  // A proposal that does not give its index appends one entry.
  return isProposal ? Math.max(lastWithoutNewEntries, before.last + 1) : lastWithoutNewEntries
}

/**
 * Whether lines that have no `snap` field still show that logs are compacted: there is an InstallSnapshot, or a leader
 * has fewer entries than it has committed.
 */
export function compactsWithoutSnap(lines: readonly NumberedTraceLine[], numbering: Numbering): boolean {
  const commits = new Map<string, number>()
  for (const { line, before, after } of trackLogs(lines, numbering)) {
    const { node, event, message, state } = line
    if (message?.kind === 'InstallSnapshot') return true
    const oldCommit = commits.get(node) ?? 0
    const commit = state.commit ?? oldCommit
    commits.set(node, commit)
    // A follower's bugs can look like compaction, so only the kinds of line on which a leader appends or commits count.
    // That includes `state` lines.
    const mayBeLeaderAction =
      event === 'propose' || event === 'state' || (event === 'recv' && message?.kind === 'AppendEntriesReply')
    const hasShrunkOrCommitted = before !== undefined && (after.last < before.last || commit > oldCommit)
    // `commit` is in the program's numbering, which is one higher than the paper's if the first index is 2.
    const highestPossibleCommit = after.last + Math.max(0, numbering.firstIndex - 1)
    if (mayBeLeaderAction && hasShrunkOrCommitted && commit > highestPossibleCommit) return true
  }
  return false
}

/**
 * Detects a program whose commitIndex is the number of committed entries, although its indexes do not start at 1. Such
 * a commitIndex is never -1, and it reaches the log's length but never exceeds it.
 */
function inferFirstCommitIndex(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const { firstIndex, dummyEntry } = numbering
  if (firstIndex === 1 || lines.some(({ state }) => state.commit === -1)) return firstIndex
  // The most by which a commitIndex exceeds the length of its log.
  let highestExcess = Number.NEGATIVE_INFINITY
  for (const { line, after } of trackLogs(lines, numbering))
    if (after.last > 0) highestExcess = Math.max(highestExcess, (line.state.commit ?? 0) - after.last)
  return highestExcess === 0 && !dummyEntry ? 1 : firstIndex
}

/** Some 0-based programs add 1 on `apply` lines, so those lines count from 0 only if one of them has index 0. */
function inferFirstAppliedIndex(lines: readonly NumberedTraceLine[], { firstIndex, dummyEntry }: Numbering) {
  const hasApplies = lines.some(({ event }) => event === 'apply')
  // A first index of 2 means that a dummy has index 1.
  if (!hasApplies || dummyEntry || firstIndex === 2) return firstIndex
  return lines.some(({ event, index }) => event === 'apply' && index === 0) ? 0 : 1
}

/**
 * Detects a program whose lastLogIndex is numbered differently from its entries, such as one that sends the length of
 * its log. An offset counts as a convention, rather than as a bug, only if all elections share it.
 */
function inferFirstIndexInVoteRequests(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const { firstIndex, dummyEntry, snapshotLayout } = numbering
  if (snapshotLayout === 'unlogged') return firstIndex
  const byElection = findFirstIndexesByElection(lines, numbering)
  const impliedIndexes = new Set(byElection.values())
  const doAllElectionsAgree = impliedIndexes.size === 1
  if (!doAllElectionsAgree) return firstIndex
  // The program sends either the last index of its array or the array's length. A dummy adds 1 to both.
  const plausible = dummyEntry ? ([1, 2] as const) : ([0, 1] as const)
  const implied = plausible.find((index) => impliedIndexes.has(index))
  if (implied === undefined) return firstIndex
  const looksLikeLength = implied > firstIndex
  return looksLikeLength || byElection.size >= MIN_AGREEING_ELECTIONS ? implied : firstIndex
}

/** How many elections must agree on an offset in lastLogIndex, unless the offset looks like the log's length. */
const MIN_AGREEING_ELECTIONS = 3

/** Returns, for each candidate and term, the first index that its lastLogIndex implies. */
function findFirstIndexesByElection(lines: readonly NumberedTraceLine[], numbering: Numbering) {
  const lastIndexes = new Map<string, number>()
  for (const { line, after } of trackLogs(lines, numbering))
    if (line.event === 'timeout') lastIndexes.set(`${line.node} ${line.state.term}`, after.last)
  const firstIndexes = new Map<string, number>()
  for (const { event, node, peer, message } of lines) {
    if (message?.kind !== 'RequestVote' || message.last === null) continue
    const election = `${event === 'send' ? node : peer} ${message.term}`
    const last = lastIndexes.get(election)
    // For an empty log, many programs send 0 whatever their convention.
    if (last !== undefined && (last > 0 || message.last.index !== 0))
      firstIndexes.set(election, message.last.index - last + 1)
  }
  return firstIndexes
}

/**
 * Infers whether `recv` lines are written before the message is handled. Suppose that S1, in term 2, receives a message
 * of term 3. If term 3 first shows on S1's next line, the `recv` line was written before. If the `recv` line already
 * shows term 3, or includes the reply, it was written after.
 */
function inferLogsBeforeHandling(lines: readonly NumberedTraceLine[]): boolean {
  // `pendingTerm` is a higher term that the server received on its latest line, without showing it there.
  const servers = new Map<string, { readonly term: number; readonly pendingTerm: number | null }>()
  const ballots: boolean[] = []
  for (const line of lines) {
    const { node, reply, state } = line
    const previous = servers.get(node)
    const term = state.term ?? previous?.term
    if (term === undefined) continue
    if (previous?.pendingTerm === term) ballots.push(true)
    const higherTerm = findHigherTermReceived(line, previous?.term ?? term)
    if (higherTerm !== null && (higherTerm === term || reply !== null)) ballots.push(false)
    servers.set(node, { term, pendingTerm: higherTerm === term ? null : higherTerm })
  }
  return mostCommon([false, true], ballots)
}

/** Returns the term of the message that a line receives if it is above `ownTerm`, and otherwise `null`. */
function findHigherTermReceived({ event, message }: NumberedTraceLine, ownTerm: number): number | null {
  if (event !== 'recv' || !message?.term) return null
  return message.term > ownTerm ? message.term : null
}

/** The Unix times, in seconds, at which a trace may plausibly have been recorded: from 2017 to 2049. */
const PLAUSIBLE_UNIX_SECONDS = { from: 1.5e9, to: 2.5e9 }
const UNITS_PER_SECOND = { s: 1, ms: 1e3, ns: 1e9 } as const

/** Recognizes the unit of a Unix time. Other timestamps are taken to be in microseconds. */
function inferTimeUnit(at: number): TraceConventions['timeUnit'] {
  const { from, to } = PLAUSIBLE_UNIX_SECONDS
  const isUnixTimeIn = (unit: keyof typeof UNITS_PER_SECOND) =>
    at > from * UNITS_PER_SECOND[unit] && at < to * UNITS_PER_SECOND[unit]
  return (['s', 'ms', 'ns'] as const).find(isUnixTimeIn) ?? 'us'
}
