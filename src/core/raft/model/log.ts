// The Raft log (§5.3): reading, appending, truncating and compacting. Indexes start at 1, as in the paper, and
// compaction does not change them: the entry at `index` is stored in `buffer[index - 1 - lastCompactedIndex]`.

import { AssertionFailedError, assert } from '../../base/assert.ts'
import { type LogIndex, logIndex, type Term, term } from '../../base/ids.ts'
import { type EntryPayload, isSamePayload, type RequestId } from './commands.ts'
import { compareLogEnds } from './log-end.ts'

/** A log entry's index and term. */
export interface EntryId {
  readonly index: LogIndex
  readonly term: Term
}

/** An immutable log entry (§5.3), shared between servers, messages and saved copies of the simulation. */
export interface LogEntry {
  readonly index: LogIndex
  /** The term in which a leader created the entry. */
  readonly term: Term
  readonly command: EntryPayload
  /** The client request that created the entry, or `null` if there was none. */
  readonly request: RequestId | null
}

/**
 * A Raft log. `buffer` holds the entries that have not been compacted (§7).
 *
 * Copies of a log share that array, which makes them cheap. Truncating only lowers `length`. The array is
 * copied when an append would overwrite a different entry.
 */
export interface Log {
  buffer: LogEntry[]
  /** The index of the last entry, which equals the number of entries including compacted ones. */
  length: number
  /**
   * The last compacted index, or 0. This is the snapshot's lastIncludedIndex, unless the log retains some of the
   * entries that the snapshot covers.
   */
  lastCompactedIndex: LogIndex
  /** The term of the entry at `lastCompactedIndex`. */
  lastCompactedTerm: Term
}

/** Creates a log with no entries and no snapshot. */
export const emptyLog = (): Log => ({
  buffer: [],
  length: 0,
  lastCompactedIndex: logIndex(0),
  lastCompactedTerm: term(0),
})

/** Returns an independent copy of the log in constant time. The entry array is shared copy-on-write. */
export const copyLog = ({ buffer, length, lastCompactedIndex, lastCompactedTerm }: Log): Log => ({
  buffer,
  length,
  lastCompactedIndex,
  lastCompactedTerm,
})

/** Returns the index of the last log entry, even if it is compacted, or 0 for an empty log. */
export const lastIndex = (log: Log): LogIndex => logIndex(log.length)

/** The term of the last entry; 0 for an empty log. */
export const lastTerm = (log: Log): Term => termAt(log, lastIndex(log))

/** Returns the index and term of the last entry. Both are 0 for an empty log. */
export const lastEntryId = (log: Log): EntryId => ({ index: lastIndex(log), term: lastTerm(log) })

/** Whether the candidate's log is less up-to-date than the voter's, so that the vote is refused (§5.4.1). */
export const isLogBehind = (candidate: Log, voter: Log): boolean =>
  compareLogEnds(lastEntryId(candidate), lastEntryId(voter)) < 0

/** Returns the index of the first entry that has not been compacted. */
export const firstIndex = (log: Log): LogIndex => logIndex(log.lastCompactedIndex + 1)

/**
 * Returns the term of the entry at `index`, which may be the snapshot's last entry (§7). Index 0 has term 0.
 * @throws AssertionFailedError if `index` is before `log.lastCompactedIndex` or past the end.
 */
export function termAt(log: Log, index: LogIndex): Term {
  return index === log.lastCompactedIndex ? log.lastCompactedTerm : entryAt(log, index).term
}

/** Returns the term of the entry at `index`, or `null` if that is compacted or does not exist. */
export const findTermAt = (log: Log, index: LogIndex): Term | null =>
  index > log.lastCompactedIndex && index <= log.length ? termAt(log, index) : null

/**
 * Returns the log entry at the 1-based `index`.
 * @throws AssertionFailedError if the entry is compacted or does not exist.
 */
export function entryAt(log: Log, index: LogIndex): LogEntry {
  if (index > log.lastCompactedIndex && index <= log.length)
    return log.buffer[index - 1 - log.lastCompactedIndex] as LogEntry
  throw new AssertionFailedError(`the log has an entry ${index}`)
}

/** Returns the entries with indexes `from` through `to` inclusive, omitting compacted and missing ones. */
export function entriesBetween(log: Log, from: LogIndex, to: LogIndex): readonly LogEntry[] {
  const first = Math.max(from - 1 - log.lastCompactedIndex, 0)
  return from > to
    ? NO_ENTRIES
    : log.buffer.slice(first, Math.max(0, Math.min(to, log.length) - log.lastCompactedIndex))
}
const NO_ENTRIES: readonly LogEntry[] = []

/** The most entries that a fact lists. The limit keeps the fact small when a long log is removed. */
const MAX_REPORTED_ENTRIES = 32

/** Returns the first few entries from `index` on, for a fact that reports their removal. */
export const sampleEntriesFrom = (log: Log, index: LogIndex): readonly LogEntry[] =>
  entriesBetween(log, index, logIndex(index + MAX_REPORTED_ENTRIES - 1))

/** Returns the last few entries up to `index`, for a fact that reports their removal. */
export const sampleEntriesUpTo = (log: Log, index: LogIndex): readonly LogEntry[] =>
  entriesBetween(log, logIndex(Math.max(1, index - MAX_REPORTED_ENTRIES + 1)), index)

/** The part of a fact that lists the entries that were deleted or compacted. */
export interface RemovedEntries {
  /** The entries that left the log, or a few dozen of them. Absent if there are none or they are unknown. */
  readonly removed?: readonly LogEntry[]
}

/** Returns the part of a fact that lists the removed entries. */
export const reportRemovedEntries = (removed: readonly LogEntry[]): RemovedEntries =>
  removed.length === 0 ? {} : { removed }

/**
 * Appends an entry without affecting copies of the log.
 * @throws AssertionFailedError if `entry.index` is not the next index.
 */
export function appendToLog(log: Log, entry: LogEntry): void {
  assert(entry.index === log.length + 1, 'entries are appended in order')
  const slot = log.length - log.lastCompactedIndex
  // The slot may hold an entry that this log truncated or that a copy appended. Reuse that entry if it is equal.
  // Otherwise copy the array, because another log may still contain the entry.
  if (log.buffer.length > slot) {
    if (isSameEntry(log.buffer[slot] as LogEntry, entry)) {
      log.length++
      return
    }
    log.buffer = log.buffer.slice(0, slot)
  }
  log.buffer.push(entry)
  log.length++
}

/** Whether two log entries have the same term, client request and payload. */
function isSameEntry(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true
  if (a.term !== b.term || !isSameRequest(a.request, b.request)) return false
  return isSamePayload(a.command, b.command)
}

function isSameRequest(a: RequestId | null, b: RequestId | null): boolean {
  if (a === null || b === null) return a === b
  return (
    a.client === b.client && a.serial === b.serial && a.session === b.session && a.firstOpen === b.firstOpen
  )
}

/** Removes the entry at `index` and all that follow it (§5.3). */
export function truncateLogFrom(log: Log, index: LogIndex): void {
  assert(index > log.lastCompactedIndex && index <= log.length, 'there is something to remove')
  log.length = index - 1
}

/**
 * Drops the entries up to `index`, which a snapshot now replaces (§7).
 * @param lastTerm The snapshot's last included term, if that is not the term of this log's entry at `index`.
 */
export function compactLogTo(log: Log, index: LogIndex, lastTerm?: Term): void {
  assert(index > log.lastCompactedIndex && index <= log.length, 'there is something to compact')
  log.lastCompactedTerm = lastTerm ?? termAt(log, index)
  log.buffer = log.buffer.slice(index - log.lastCompactedIndex, log.length - log.lastCompactedIndex)
  log.lastCompactedIndex = index
}

/** Creates a log with no entries that continues from a snapshot's last index and term (§7). */
export const emptyLogAfterSnapshot = (lastCompactedIndex: LogIndex, lastCompactedTerm: Term): Log => ({
  buffer: [],
  length: lastCompactedIndex,
  lastCompactedIndex,
  lastCompactedTerm,
})

/** Returns the index of the first uncompacted entry with the same term as the entry at `index`. */
export function firstIndexOfTerm(log: Log, index: LogIndex): LogIndex {
  const wantedTerm = termAt(log, index)
  let first: number = index
  while (first > log.lastCompactedIndex + 1 && termAt(log, logIndex(first - 1)) === wantedTerm) first--
  return logIndex(first)
}

/** Searches backward from an index for the last entry of a term. Returns its index, or `null` if there is none. */
export function lastIndexOfTerm(log: Log, wantedTerm: Term, from: LogIndex): LogIndex | null {
  for (let i: number = Math.min(from, log.length); i >= Math.max(1, log.lastCompactedIndex); i--) {
    const entryTerm = termAt(log, logIndex(i))
    if (entryTerm === wantedTerm) return logIndex(i)
    if (entryTerm < wantedTerm) return null // terms never decrease along a log
  }
  return null
}
