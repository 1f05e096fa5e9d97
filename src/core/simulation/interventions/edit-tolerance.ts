// Decides whether Raft tolerates an edit, meaning that its safety guarantees still hold afterward.
//
// An edit is tolerated if, as far as safety is concerned, delays, lost messages or a server's ordinary behavior could
// have had the same result. For example, turning a granted vote into a refusal is like losing the reply. When the
// current state is not enough to show this, the edit counts as unsafe.

import type { LogIndex, ServerId } from '../../base/ids.ts'
import { entriesBetween, type Log, type LogEntry, termAt } from '../../raft/model/log.ts'
import type { AppendEntries, PeerMessage } from '../../raft/model/messages.ts'
import type { Server } from '../../raft/model/server.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import type { Host } from '../cluster/host.ts'
import { lastCommittedIndexIn } from '../cluster/world-state.ts'
import type { MessageField } from '../model/edit.ts'

/**
 * Whether a server may raise its commitIndex to `index`. That entry must be committed, and no server may have a later
 * term. Otherwise, the commit may belong to that later term, of which this server cannot have heard yet.
 */
export const mayLearnCommit = (
  world: SimulationEventContext,
  { log, currentTerm }: Server,
  index: LogIndex,
): boolean =>
  index <= lastCommittedIndexIn(log, world) &&
  world.hosts.every(({ server }) => server.currentTerm <= currentTerm)

/** Whether a follower is in the leader's term and has the leader's entry at `index`, in memory and on disk. */
export function couldAcknowledge(
  world: SimulationEventContext,
  leader: Server,
  follower: ServerId,
  index: LogIndex,
): boolean {
  const { server, disk } = world.hostOf(follower) as Host
  return [server, disk].every(
    ({ currentTerm, log }) => currentTerm === leader.currentTerm && matchesAt(log, leader.log, index),
  )
}

/**
 * Whether ordinary replication could have replaced a follower's log from index `first` on with `entries`. The leader of
 * the follower's term would erase entries that are not in its own log, and append its own (§5.3). Call this before the
 * follower's log changes.
 */
export function couldReplicate(
  world: SimulationEventContext,
  { log, role, currentTerm }: Server,
  first: LogIndex,
  entries: readonly LogEntry[],
): boolean {
  const leader = findLeader(world, currentTerm)
  if (role !== 'follower' || leader === undefined || first <= leader.log.lastCompactedIndex) return false
  // The edit erases the follower's entry at `first`. A leader would never erase an entry that it has itself.
  const erasesLeadersEntry = matchesAt(log, leader.log, first)
  if (erasesLeadersEntry) return false
  if (entries.length === 0) return true
  const passesConsistencyCheck = matchesAt(log, leader.log, first - 1)
  // Logs share their entry objects, and an edit reuses an existing entry if it can. So identity means "same entry".
  const isLeadersEntry = (entry: LogEntry) =>
    entriesBetween(leader.log, entry.index, entry.index)[0] === entry
  return passesConsistencyCheck && entries.every(isLeadersEntry)
}

/**
 * Whether Raft tolerates a change to one field of a message in flight.
 * @param message The message after the change.
 * @param isLower Whether a number was lowered, or `true` was changed to `false`.
 */
export function isMessageEditTolerated(
  world: SimulationEventContext,
  message: PeerMessage,
  field: MessageField,
  isLower: boolean,
): boolean {
  // A pre-vote only decides whether an election starts, and one may start at any time.
  if (message.kind === 'PreVote' || message.kind === 'PreVoteReply') return true
  if (field === 'term') {
    // Changing the term is safe if the recipient will then not act on the contents. A reply counts only if it has its
    // request's term, and any message is rejected if its term is earlier than the recipient's (§5.1).
    if ('requestTerm' in message) return message.term !== message.requestTerm
    return isLower && message.term < (world.hostOf(message.to)?.disk.currentTerm ?? 0)
  }
  if (message.kind === 'AppendEntries') return isRequestEditTolerated(world, message, field, isLower)
  // Withholding a vote or an acknowledgment, or understating a log, is no worse than losing the message.
  if (isLower) return true
  // A raised value is safe only in a reply to AppendEntries that still refuses, or that acknowledges only
  // entries that the follower really has.
  if (message.kind !== 'AppendEntriesReply') return false
  const leader = findLeader(world, message.requestTerm)
  return (
    !message.success ||
    (leader !== undefined && couldAcknowledge(world, leader, message.from, message.lastNewEntryIndex))
  )
}

function isRequestEditTolerated(
  world: SimulationEventContext,
  { term, from, to, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
  field: MessageField,
  isLower: boolean,
): boolean {
  if (field === 'leaderCommit' && isLower) return true
  const leader = findLeader(world, term)
  if (leader?.id !== from) return false
  if (field === 'leaderCommit') return leaderCommit <= leader.commitIndex
  // Changing prevLogIndex moves the request's entries to other indexes, which invents entries that the leader lacks.
  if (field === 'prevLogIndex' && entries.length > 0) return false
  // The edited request must not pass the consistency check unless the follower's log matches the leader's up to
  // prevLogIndex. Entries of the leader's current term come only from this leader, so a match on one is genuine. A
  // follower that accepts the request has no entries of later terms.
  if (prevLogTerm >= term) return true
  const describesLeadersEntry = prevLogTerm === termIn(leader.log, prevLogIndex)
  if (describesLeadersEntry) return true
  // A false prevLogTerm does no harm if the logs match there anyway.
  return couldAcknowledge(world, leader, to, prevLogIndex)
}

const findLeader = ({ hosts }: SimulationEventContext, term: number): Server | undefined =>
  hosts.find(({ server }) => server.role === 'leader' && server.currentTerm === term)?.server

/** Returns the term of a log's entry at `index`, or `null` if the log does not know it. */
const termIn = (log: Log, index: number): number | null =>
  index >= log.lastCompactedIndex && index <= log.length ? termAt(log, index as LogIndex) : null

/** Whether two logs both have an entry at `index`, with the same term. */
const matchesAt = (log: Log, other: Log, index: number): boolean =>
  termIn(log, index) !== null && termIn(log, index) === termIn(other, index)
