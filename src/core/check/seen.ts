import { type LogIndex, logIndex, type ServerId, type Term, term } from '../base/ids.ts'
import type { Log, LogEntry } from '../raft/log.ts'
import type { PersistentState, Role } from '../raft/server.ts'
import type { Host } from '../simulation/host.ts'
import { areEntriesEqual } from './same-entry.ts'

/** One server as it was after the event before. */
export interface ObservedServerState {
  up: boolean
  role: Role
  currentTerm: Term
  votedFor: ServerId | null
  buffer: readonly LogEntry[]
  /** How many entries a snapshot stands for. */
  base: number
  length: number
  /** The indexes in its log of what changes the members. */
  configurations: number[]
  /** What its disk has of a log. */
  written: { buffer: readonly LogEntry[]; base: number; length: number }
  /** How often its disk has failed it. */
  losses: number
  /** The disk, and the term and the vote that no crash may take (see `durableOf`). */
  disk: PersistentState | null
  durableTerm: Term
  durableVote: ServerId | null
  commitIndex: LogIndex
  lastApplied: LogIndex
}

/** How any server is thought of before it is seen: it has and knows nothing. */
export const createObservedState = (): ObservedServerState => ({
  up: true,
  role: 'follower',
  currentTerm: term(0),
  votedFor: null,
  buffer: [],
  base: 0,
  length: 0,
  configurations: [],
  written: { buffer: [], base: 0, length: 0 },
  losses: 0,
  disk: null,
  durableTerm: term(0),
  durableVote: null,
  commitIndex: logIndex(0),
  lastApplied: logIndex(0),
})

export function matchesObservedState({ server, up, disk }: Host, seen: ObservedServerState): boolean {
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
    up === seen.up
  )
}

/** What no crash may take: with a disk still at work, only what is on it. */
export const getDurableState = ({ server, disk, writing }: Host): PersistentState =>
  writing.content === null ? server : disk

/** Copies down the server as it is now. */
export function updateObservedState(seen: ObservedServerState, host: Host): void {
  const { server, up, losses, disk } = host
  const durable = getDurableState(host)
  seen.up = up
  seen.role = server.role
  seen.currentTerm = server.currentTerm
  seen.votedFor = server.votedFor
  seen.buffer = server.log.buffer
  seen.base = server.log.base
  seen.length = server.log.length
  seen.written.buffer = disk.log.buffer
  seen.written.base = disk.log.base
  seen.written.length = disk.log.length
  seen.losses = losses
  seen.disk = disk
  seen.durableTerm = durable.currentTerm
  seen.durableVote = durable.votedFor
  seen.commitIndex = server.commitIndex
  seen.lastApplied = server.lastApplied
}

/**
 * How many entries at the front are as they were: of the same buffer, all that both slices have (see `Log`), and
 * those that a snapshot stands for, since what they came to is judged as it is loaded.
 */
export function countUnchangedEntries(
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
