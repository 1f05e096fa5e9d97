// Queries on the Raft logs and messages that a trace shows. Unlike in a running server, an entry's term may be unknown,
// so comparisons report only the differences that are certain.

import type { Log, LogEntry } from '#core/raft/model/log.ts'
import { compareLogEnds } from '#core/raft/model/log-end.ts'
import type { RecordedEntryId, TraceMessage } from '../events/parsed-line.ts'

/** Stands for the term of an entry where the trace does not show it. */
export const UNKNOWN_ENTRY_TERM = 0
/** Stands for the term at an index beyond the end of a leader's log. */
export const BEYOND_LOG = -1

/** Whether an entry's term is a real one, as opposed to `UNKNOWN_ENTRY_TERM` or `BEYOND_LOG`. */
export const isKnownTerm = (term: number): boolean => term > UNKNOWN_ENTRY_TERM

/** Whether the result of looking up a term in a leader's log says that the log ends before the index. */
export const isBeyondLog = (term: number): boolean => term < UNKNOWN_ENTRY_TERM

/** Returns the entry at `index`, or `undefined` if it is compacted or absent. */
const findEntry = (log: Log, index: number): LogEntry | undefined =>
  index > log.lastCompactedIndex && index <= log.length
    ? log.buffer[index - 1 - log.lastCompactedIndex]
    : undefined

/** Returns the term of the entry at `index`, or `UNKNOWN_ENTRY_TERM` if it is unknown or absent. */
export const findTerm = (log: Log, index: number): number =>
  index === log.lastCompactedIndex
    ? log.lastCompactedTerm
    : (findEntry(log, index)?.term ?? UNKNOWN_ENTRY_TERM)

/** Returns the index and term of the last entry, which may be the snapshot's. */
export const lastEntryOf = (log: Log): RecordedEntryId => ({
  index: log.length,
  term: findTerm(log, log.length),
})

/** Whether two terms are both known and differ. */
export const termsDiffer = (a: number, b: number): boolean => isKnownTerm(a) && isKnownTerm(b) && a !== b

/** Whether the log certainly does not contain the entry. */
export const lacksEntry = (log: Log, { index, term }: RecordedEntryId): boolean =>
  index > log.length || termsDiffer(findTerm(log, index), term)

/** Whether a log that ends with `a` is certainly less up-to-date than one that ends with `b` (§5.4.1). */
export function isLessUpToDate(a: RecordedEntryId, b: RecordedEntryId): boolean {
  if (a.index === 0) return b.index > 0
  if (!isKnownTerm(a.term) || !isKnownTerm(b.term)) return false
  return compareLogEnds(a, b) < 0
}

/** Returns the command of the entry at `index`, or an empty string if the trace does not show it. */
export function commandOf(log: Log, index: number): string {
  const payload = findEntry(log, index)?.command
  return payload?.kind === 'Recorded' ? payload.text : ''
}

/** Returns the length of the prefix in which two logs are not known to differ. */
export function countCommonEntries(a: Log, b: Log): number {
  const shorterLength = Math.min(a.length, b.length)
  if (a.buffer === b.buffer) return shorterLength
  for (let index = Math.max(a.lastCompactedIndex, b.lastCompactedIndex, 1); index <= shorterLength; index++)
    if (termsDiffer(findTerm(a, index), findTerm(b, index))) return index - 1
  return shorterLength
}

/**
 * Returns the index and term of each entry that a leader's request mentions. For AppendEntries, that is the entry at
 * prevLogIndex and then the new ones. For InstallSnapshot, it is the snapshot's last entry.
 */
export function listNamedEntries(request: TraceMessage | null): RecordedEntryId[] {
  if (request?.kind === 'InstallSnapshot') return request.last === null ? [] : [request.last]
  if (request?.kind !== 'AppendEntries' || request.prev === null) return []
  const { prev, entries } = request
  return [prev, ...(entries ?? []).map(({ term }, i) => ({ index: prev.index + 1 + i, term }))]
}

/**
 * Returns the index up to which accepting a request makes the follower's log match the leader's. It is 0 for a
 * heartbeat without prevLogIndex, and `Infinity` (no known limit) if the trace omits a field that is needed.
 */
export function lastCoveredIndex(request: TraceMessage | null): number {
  if (request?.kind === 'InstallSnapshot') return request.last?.index ?? Number.POSITIVE_INFINITY
  if (request?.kind !== 'AppendEntries' || request.entries === null) return Number.POSITIVE_INFINITY
  if (request.prev !== null) return request.prev.index + request.entries.length
  return request.entries.length === 0 ? 0 : Number.POSITIVE_INFINITY
}

/** Returns a reply's voteGranted or success, or `null` if it has none. */
export function outcomeOf(reply: TraceMessage | null): boolean | null {
  if (reply === null) return null
  if ('granted' in reply) return reply.granted
  return 'success' in reply ? reply.success : null
}
