import { unreachable } from '../base/assert.ts'
import { type LogIndex, logIndex, type ServerId, type Term, term } from '../base/ids.ts'
import { type EntryPayload, isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { Log, LogEntry } from '../raft/model/log.ts'
import type { PersistentState, Role } from '../raft/model/server.ts'
import { getStoredLog, type Host } from '../simulation/cluster/host.ts'

/** The checker's copy of a server's state as of the previous event, used to detect what has changed. */
export interface ObservedServerState {
  up: boolean
  role: Role
  currentTerm: Term
  votedFor: ServerId | null
  buffer: readonly LogEntry[]
  /** The number of entries compacted into the snapshot. */
  base: number
  length: number
  /** The indexes of the configuration entries in the log. */
  configurations: number[]
  /** The log on disk. */
  logOnDisk: { buffer: readonly LogEntry[]; base: number; length: number }
  /** The number of disk failures so far. */
  diskFailureCount: number
  unsafeEditCount: number
  /** The host's disk contents when last checked. Compared by identity to detect a completed write. */
  disk: PersistentState | null
  durableTerm: Term
  durableVote: ServerId | null
  commitIndex: LogIndex
  lastApplied: LogIndex
}

/**
 * Returns the observed state of a server that has not been checked yet: a follower in term 0 with an empty
 * log.
 */
export const createObservedServerState = (): ObservedServerState => ({
  up: true,
  role: 'follower',
  currentTerm: term(0),
  votedFor: null,
  buffer: [],
  base: 0,
  length: 0,
  configurations: [],
  logOnDisk: { buffer: [], base: 0, length: 0 },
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
  seen: ObservedServerState,
): boolean {
  const { log } = server
  return (
    server.currentTerm === seen.currentTerm &&
    server.role === seen.role &&
    log.length === seen.length &&
    server.commitIndex === seen.commitIndex &&
    server.lastApplied === seen.lastApplied &&
    server.votedFor === seen.votedFor &&
    log.buffer === seen.buffer &&
    disk === seen.disk &&
    unsafeEditCount === seen.unsafeEditCount &&
    up === seen.up
  )
}

/** Returns the state that must survive a crash: the server's, or the disk's while a write is in progress. */
export const getDurableState = ({ server, disk, writing }: Host): PersistentState =>
  writing.content === null ? server : disk

/** Updates the checker's copy of a server's state. */
export function updateObservedServerState(seen: ObservedServerState, host: Host): void {
  const { server, up, diskFailureCount, disk } = host
  const durable = getDurableState(host)
  const stored = getStoredLog(host)
  seen.up = up
  seen.role = server.role
  seen.currentTerm = server.currentTerm
  seen.votedFor = server.votedFor
  seen.buffer = server.log.buffer
  seen.base = server.log.base
  seen.length = server.log.length
  seen.logOnDisk.buffer = stored.buffer
  seen.logOnDisk.base = stored.base
  seen.logOnDisk.length = stored.length
  seen.diskFailureCount = diskFailureCount
  seen.unsafeEditCount = host.unsafeEditCount
  seen.disk = disk
  seen.durableTerm = durable.currentTerm
  seen.durableVote = durable.votedFor
  seen.commitIndex = server.commitIndex
  seen.lastApplied = server.lastApplied
}

/**
 * Counts the entries at the start of a log that have not changed since the last check. Compacted entries
 * count as unchanged, since snapshots are checked separately.
 */
export function countUnchangedLogEntries(
  { buffer, base, length }: Log,
  seen: Pick<ObservedServerState, 'buffer' | 'base' | 'length'>,
): number {
  const max = Math.min(length, seen.length)
  if (buffer === seen.buffer && base === seen.base) return max
  let unchanged = Math.min(length, Math.max(base, seen.base))
  while (
    unchanged < max &&
    areEntriesEqual(buffer[unchanged - base] as LogEntry, seen.buffer[unchanged - seen.base] as LogEntry)
  )
    unchanged++
  return unchanged
}

/** Whether two log entries have the same index, term, command and client request. */
export function areEntriesEqual(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true
  return a.index === b.index && a.term === b.term && haveSameEntryContent(a, b)
}

/**
 * A read-only view of a log. `buffer` holds the entries after the snapshot, `base` is the number of entries
 * in the snapshot, and `length` is the total.
 */
export interface LogSlice {
  readonly buffer: readonly LogEntry[]
  readonly base: number
  readonly length: number
}

/**
 * Whether a log contains the entry. Compacted indexes count as present, since snapshots are checked
 * separately.
 */
export function logSliceHasEntry({ buffer, base, length }: LogSlice, entry: LogEntry): boolean {
  const { index } = entry
  return index <= base || (index <= length && areEntriesEqual(buffer[index - 1 - base] as LogEntry, entry))
}

/** Returns a log's entry at `index`, or `undefined` if it is compacted or past the end. */
export const findEntryIn = ({ buffer, base, length }: LogSlice, index: number): LogEntry | undefined =>
  index <= length ? buffer[index - 1 - base] : undefined

/** Returns the commands of two conflicting entries as a field of a violation, if their terms are the same. */
export const listCommandsIfSameTerm = (mine: LogEntry | undefined, theirs: LogEntry) =>
  mine?.term === theirs.term && { commands: [mine.command, theirs.command] as const }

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

/**
 * Whether two entry payloads are equal. Independent of core/raft, so that a bug there cannot hide from the
 * checker.
 */
function samePayload(a: EntryPayload, b: EntryPayload): boolean {
  if (a === b) return true
  if (a.kind === 'NoOp') return b.kind === 'NoOp'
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
  a.voters.join() === b.voters.join() &&
  a.next?.join() === b.next?.join() &&
  a.learners?.join() === b.learners?.join()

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
