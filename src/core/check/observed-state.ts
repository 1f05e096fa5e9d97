// The safety checker runs after every event of a simulation, and examines only what the event changed. This file has
// the copy of each server's state with which it finds those changes, and the comparisons of logs and entries that it
// uses.

import { unreachable } from '../base/assert.ts'
import { type LogIndex, logIndex, type ServerId, type Term, term } from '../base/ids.ts'
import { type EntryPayload, isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { Log, LogEntry } from '../raft/model/log.ts'
import type { PersistentState, Role } from '../raft/model/server.ts'
import { getStoredLog, type Host } from '../simulation/cluster/host.ts'

/**
 * A read-only view of a log. `buffer` holds the entries after the snapshot, `lastCompactedIndex` is the number of
 * entries in the snapshot, and `length` is the total.
 */
export interface LogSlice {
  readonly buffer: readonly LogEntry[]
  readonly lastCompactedIndex: number
  readonly length: number
}

/**
 * The checker's copy of a server's state as of the previous event, used to detect what has changed. Its `buffer`,
 * `lastCompactedIndex` and `length` are a `LogSlice` of the server's log in memory.
 */
export interface ObservedServerState {
  /** Whether the host was running, rather than crashed. */
  up: boolean
  role: Role
  currentTerm: Term
  votedFor: ServerId | null
  /** The log's entries after the snapshot. The array is shared with the server, and not copied. */
  buffer: readonly LogEntry[]
  /** The number of entries compacted into the snapshot. */
  lastCompactedIndex: number
  /** The index of the log's last entry. */
  length: number
  /** The indexes of the configuration entries in the log. `updateObservedServerState` leaves these to its caller. */
  configurations: number[]
  /** The stored log: the one in the page cache if there is one, or else the one on disk. */
  storedLog: { buffer: readonly LogEntry[]; lastCompactedIndex: number; length: number }
  /** The number of disk failures so far. */
  diskFailureCount: number
  /** The number of the user's edits to this server, or to a message to it, that Raft does not tolerate. */
  unsafeEditCount: number
  /** The host's disk contents when last checked. Compared by identity to detect a completed write. */
  disk: PersistentState | null
  /** The term and the vote that must survive a crash. See `getDurableState`. */
  durableTerm: Term
  durableVote: ServerId | null
  commitIndex: LogIndex
  lastApplied: LogIndex
}

/** Returns the observed state of a server that has not been checked yet: a follower in term 0 with an empty log. */
export const createObservedServerState = (): ObservedServerState => ({
  up: true,
  role: 'follower',
  currentTerm: term(0),
  votedFor: null,
  buffer: [],
  lastCompactedIndex: 0,
  length: 0,
  configurations: [],
  storedLog: { buffer: [], lastCompactedIndex: 0, length: 0 },
  diskFailureCount: 0,
  unsafeEditCount: 0,
  disk: null,
  durableTerm: term(0),
  durableVote: null,
  commitIndex: logIndex(0),
  lastApplied: logIndex(0),
})

/** Whether a host is unchanged since it was last observed, so that its checks can be skipped. */
export function isHostUnchangedSinceLastCheck(
  { server, up, disk, unsafeEditCount }: Host,
  observed: ObservedServerState,
): boolean {
  const { log } = server
  return (
    server.currentTerm === observed.currentTerm &&
    server.role === observed.role &&
    log.length === observed.length &&
    server.commitIndex === observed.commitIndex &&
    server.lastApplied === observed.lastApplied &&
    server.votedFor === observed.votedFor &&
    log.buffer === observed.buffer &&
    disk === observed.disk &&
    unsafeEditCount === observed.unsafeEditCount &&
    up === observed.up
  )
}

/**
 * Returns the state that must survive a crash. While the disk is idle, the server has no write outstanding, so it
 * relies on all of its persistent state being stored. During a write, only what is already on the disk must survive.
 */
export function getDurableState({ server, disk, writing }: Host): PersistentState {
  const isDiskIdle = writing.currentWrite === null
  return isDiskIdle ? server : disk
}

/** Updates the checker's copy of a server's state. */
export function updateObservedServerState(observed: ObservedServerState, host: Host): void {
  const { server, up, diskFailureCount, disk } = host
  const durable = getDurableState(host)
  const stored = getStoredLog(host)
  observed.up = up
  observed.role = server.role
  observed.currentTerm = server.currentTerm
  observed.votedFor = server.votedFor
  observed.buffer = server.log.buffer
  observed.lastCompactedIndex = server.log.lastCompactedIndex
  observed.length = server.log.length
  observed.storedLog.buffer = stored.buffer
  observed.storedLog.lastCompactedIndex = stored.lastCompactedIndex
  observed.storedLog.length = stored.length
  observed.diskFailureCount = diskFailureCount
  observed.unsafeEditCount = host.unsafeEditCount
  observed.disk = disk
  observed.durableTerm = durable.currentTerm
  observed.durableVote = durable.votedFor
  observed.commitIndex = server.commitIndex
  observed.lastApplied = server.lastApplied
}

/**
 * Counts the entries at the start of a log that have not changed since the last check. Compacted entries
 * count as unchanged, since snapshots are checked separately.
 */
export function countUnchangedLogEntries(
  { buffer, lastCompactedIndex, length }: Log,
  observed: LogSlice,
): number {
  const commonLength = Math.min(length, observed.length)
  // A log gets a new buffer whenever an entry is overwritten.
  if (buffer === observed.buffer && lastCompactedIndex === observed.lastCompactedIndex) return commonLength
  const compactedCount = Math.max(lastCompactedIndex, observed.lastCompactedIndex)
  let count = Math.min(length, compactedCount)
  while (count < commonLength) {
    const entry = buffer[count - lastCompactedIndex] as LogEntry
    const observedEntry = observed.buffer[count - observed.lastCompactedIndex] as LogEntry
    if (!areEntriesEqual(entry, observedEntry)) break
    count++
  }
  return count
}

/** Whether two log entries have the same index, term, command and client request. */
export function areEntriesEqual(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true
  return a.index === b.index && a.term === b.term && haveSameEntryContent(a, b)
}

/** Whether a log contains the entry. Compacted indexes count as present, since snapshots are checked separately. */
export function logSliceHasEntry({ buffer, lastCompactedIndex, length }: LogSlice, entry: LogEntry): boolean {
  const { index } = entry
  return (
    index <= lastCompactedIndex ||
    (index <= length && areEntriesEqual(buffer[index - 1 - lastCompactedIndex] as LogEntry, entry))
  )
}

/** Returns a log's entry at `index`, or `undefined` if it is compacted or past the end. */
export const findEntryIn = (
  { buffer, lastCompactedIndex, length }: LogSlice,
  index: number,
): LogEntry | undefined => (index <= length ? buffer[index - 1 - lastCompactedIndex] : undefined)

/**
 * If two conflicting entries have the same term, only their commands tell them apart. Returns `{ commands }` in that
 * case and `false` otherwise, so that the result can be spread into a violation.
 */
export const commandsFieldIfSameTerm = (offending: LogEntry | undefined, expected: LogEntry) =>
  offending?.term === expected.term && { commands: [offending.command, expected.command] as const }

/** Whether two entries carry the same command from the same client request, ignoring index and term. */
export function haveSameEntryContent(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true
  const requestA = a.request
  const requestB = b.request
  return (
    requestA?.client === requestB?.client &&
    requestA?.serial === requestB?.serial &&
    requestA?.session === requestB?.session &&
    samePayload(a.command, b.command)
  )
}

/** Whether two entry payloads are equal. Not shared with the Raft core, so that a bug there cannot hide here. */
function samePayload(a: EntryPayload, b: EntryPayload): boolean {
  if (a === b) return true
  if (a.kind === 'NoOp') return b.kind === 'NoOp'
  // `most` is the limit on the number of open sessions.
  if (a.kind === 'OpenSession') return b.kind === 'OpenSession' && a.most === b.most
  if (a.kind === 'Configuration') return b.kind === 'Configuration' && sameMembers(a, b)
  if (a.kind === 'Recorded') return b.kind === 'Recorded' && a.text === b.text
  return isKeyValueCommand(b) && sameCommand(a, b)
}

type ConfigurationPayload = Extract<EntryPayload, { kind: 'Configuration' }>

const sameMembers = (
  { configuration: a }: ConfigurationPayload,
  { configuration: b }: ConfigurationPayload,
): boolean =>
  sameServers(a.voters, b.voters) &&
  sameServers(a.next, b.next) &&
  sameServers(a.learners ?? null, b.learners ?? null)

/** Whether two lists have the same IDs in the same order, or are both `null`. */
function sameServers(a: readonly ServerId[] | null, b: readonly ServerId[] | null): boolean {
  if (a === null || b === null) return a === b
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

function sameCommand(a: KeyValueCommand, b: KeyValueCommand): boolean {
  if (a.key !== b.key) return false
  switch (a.kind) {
    case 'Put':
      return b.kind === 'Put' && a.value === b.value
    case 'Get':
    case 'Delete':
    case 'Increment':
      return b.kind === a.kind
    case 'CompareAndSet':
      return b.kind === 'CompareAndSet' && a.expected === b.expected && a.value === b.value
    default:
      return unreachable(a)
  }
}
