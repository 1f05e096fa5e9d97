import { AssertionFailedError, assert } from '../base/assert.ts'
import { type LogIndex, logIndex, type Term, term } from '../base/ids.ts'
import { type EntryPayload, isSamePayload, type RequestId } from './commands.ts'

/** One entry of a log (§5.3). Never changed once made, so servers, messages and keyframes share it. */
export interface LogEntry {
  readonly index: LogIndex
  /** The term in which a leader received it. */
  readonly term: Term
  readonly command: EntryPayload
  /** The client request that brought it; `null` if there was none. */
  readonly request: RequestId | null
}

/**
 * A log, as a slice of an array that the server, its disk and the keyframes share. Appending extends the array if the
 * slice reaches its end. Erasing only shortens the slice, and appending after that copies first. So the entries of
 * the others never change. If a snapshot replaces the first `base` entries (§7), `buffer[0]` is entry `base + 1`.
 */
export interface Log {
  buffer: LogEntry[]
  /** The index of the last entry, counted from the first one, compacted or not. */
  length: number
  /** The snapshot's lastIncludedIndex; 0 without a snapshot. */
  base: LogIndex
  /** The snapshot's lastIncludedTerm. */
  baseTerm: Term
}

export const emptyLog = (): Log => ({ buffer: [], length: 0, base: logIndex(0), baseTerm: term(0) })

/** An independent log with the same entries. It shares the array, so a long log costs no more than a short one. */
export const copyLog = ({ buffer, length, base, baseTerm }: Log): Log => ({ buffer, length, base, baseTerm })

export const lastIndex = (log: Log): LogIndex => logIndex(log.length)

/** The term of the last entry; 0 for an empty log. */
export const lastTerm = (log: Log): Term => termAt(log, lastIndex(log))

/** The index of the first entry that no snapshot replaces. */
export const firstIndex = (log: Log): LogIndex => logIndex(log.base + 1)

/** The term of the entry at `index`, which may be the last one in the snapshot (§7); 0 for index 0. */
export function termAt(log: Log, index: LogIndex): Term {
  return index === log.base ? log.baseTerm : entryAt(log, index).term
}

export function entryAt(log: Log, index: LogIndex): LogEntry {
  if (index > log.base && index <= log.length) return log.buffer[index - 1 - log.base] as LogEntry
  throw new AssertionFailedError(`the log has an entry ${index}`)
}

/** The entries `from` to `to`, both included, as far as the log has them. */
export function entriesBetween(log: Log, from: LogIndex, to: LogIndex): readonly LogEntry[] {
  const first = Math.max(from - 1 - log.base, 0)
  return from > to ? NO_ENTRIES : log.buffer.slice(first, Math.max(0, Math.min(to, log.length) - log.base))
}
const NO_ENTRIES: readonly LogEntry[] = []

export function appendToLog(log: Log, entry: LogEntry): void {
  assert(entry.index === log.length + 1, 'entries are appended in order')
  const at = log.length - log.base
  if (log.buffer.length > at) {
    if (isSameEntry(log.buffer[at] as LogEntry, entry)) {
      log.length++
      return
    }
    log.buffer = log.buffer.slice(0, at)
  }
  log.buffer.push(entry)
  log.length++
}

/** Replayed histories append equal entries, which can share one object. */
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
  assert(index > log.base && index <= log.length, 'there is something to remove')
  log.length = index - 1
}

/** Drops the entries up to `index`, which a snapshot now replaces (§7). */
export function compactLogTo(log: Log, index: LogIndex): void {
  assert(index > log.base && index <= log.length, 'there is something to compact')
  log.baseTerm = termAt(log, index)
  log.buffer = log.buffer.slice(index - log.base, log.length - log.base)
  log.base = index
}

/** An empty log after a snapshot (§7). */
export const emptyLogAfterSnapshot = (base: LogIndex, baseTerm: Term): Log => ({
  buffer: [],
  length: base,
  base,
  baseTerm,
})

/** The first of the consecutive entries that have the same term as the entry at `index`. */
export function firstIndexOfTerm(log: Log, index: LogIndex): LogIndex {
  const wanted = termAt(log, index)
  let first: number = index
  while (first > log.base + 1 && termAt(log, logIndex(first - 1)) === wanted) first--
  return logIndex(first)
}

/** The last entry of a term at or before `from`; `null` if there is none. Terms never fall along a log. */
export function lastIndexOfTerm(log: Log, wanted: Term, from: LogIndex): LogIndex | null {
  for (let i: number = Math.min(from, log.length); i >= Math.max(1, log.base); i--) {
    const found = termAt(log, logIndex(i))
    if (found === wanted) return logIndex(i)
    if (found < wanted) return null
  }
  return null
}
