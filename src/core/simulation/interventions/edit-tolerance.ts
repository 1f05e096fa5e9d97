// Decides whether Raft tolerates an edit. It does if the result is a state that delays, lost messages or a server's
// ordinary behavior could also have produced, as far as safety is concerned. Where the current state cannot show
// that, the answer is no.

import type { LogIndex, ServerId } from '../../base/ids.ts'
import { entriesBetween, type Log, type LogEntry, termAt } from '../../raft/model/log.ts'
import type { AppendEntries, PeerMessage } from '../../raft/model/messages.ts'
import type { Server } from '../../raft/model/server.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import type { Host } from '../cluster/host.ts'
import { lastCommittedIndexIn } from '../cluster/world-state.ts'
import type { MessageField } from '../model/edit.ts'

/** Whether the leader of the latest term could have told the server that its entry at `index` is committed. */
export const mayLearnCommit = (
  world: SimulationEventContext,
  { log, currentTerm }: Server,
  index: LogIndex,
): boolean =>
  index <= lastCommittedIndexIn(log, world) &&
  world.hosts.every(({ server }) => server.currentTerm <= currentTerm)

/** Whether a follower is in the leader's term and has stored the leader's entry at `index`. */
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
 * Whether the leader of a follower's term could have replaced the follower's log from index `first` on with `entries`:
 * it erases what it lacks, and appends its own entries (§5.3). Call it before the log changes.
 */
export function couldReplicate(
  world: SimulationEventContext,
  { log, role, currentTerm }: Server,
  first: LogIndex,
  entries: readonly LogEntry[],
): boolean {
  const leader = findLeader(world, currentTerm)
  if (role !== 'follower' || leader === undefined || first <= leader.log.base) return false
  return (
    !matchesAt(log, leader.log, first) &&
    (entries.length === 0 || matchesAt(log, leader.log, first - 1)) &&
    entries.every((entry) => entriesBetween(leader.log, entry.index, entry.index)[0] === entry)
  )
}

/** Whether Raft tolerates a message in flight whose `field` was changed. `isLower` is also true for `false`. */
export function isMessageEditTolerated(
  world: SimulationEventContext,
  message: PeerMessage,
  field: MessageField,
  isLower: boolean,
): boolean {
  // A pre-vote only decides whether an election starts, and one may start at any time.
  if (message.kind === 'PreVote' || message.kind === 'PreVoteReply') return true
  if (field === 'term') {
    // A reply counts only in its request's term, and a message from an earlier term is rejected (§5.1).
    if ('requestTerm' in message) return message.term !== message.requestTerm
    return isLower && message.term < (world.hostOf(message.to)?.disk.currentTerm ?? 0)
  }
  if (message.kind === 'AppendEntries') return isRequestEditTolerated(world, message, field, isLower)
  // Withholding a vote or an acknowledgment, or understating a log, is no worse than losing the message.
  if (isLower || message.kind !== 'AppendEntriesReply') return isLower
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
  // Moving entries to other indexes makes up new ones.
  if (field === 'prevLogIndex' && entries.length > 0) return false
  // The consistency check must not pass for a log that differs from the leader's. Only it has entries of its term.
  return (
    prevLogTerm >= term ||
    prevLogTerm === termIn(leader.log, prevLogIndex) ||
    couldAcknowledge(world, leader, to, prevLogIndex)
  )
}

const findLeader = ({ hosts }: SimulationEventContext, term: number): Server | undefined =>
  hosts.find(({ server }) => server.role === 'leader' && server.currentTerm === term)?.server

const termIn = (log: Log, index: number): number | null =>
  index >= log.base && index <= log.length ? termAt(log, index as LogIndex) : null

const matchesAt = (log: Log, other: Log, index: number): boolean =>
  termIn(log, index) !== null && termIn(log, index) === termIn(other, index)
