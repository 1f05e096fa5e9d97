// What a message will mean to its recipient. Only the simulator knows this, and playback paces itself by it.

import { logIndex } from '../../base/ids.ts'
import { lastIndex, lastTerm, termAt } from '../../raft/model/log.ts'
import { indexOfLastNewEntry } from '../../raft/model/messages.ts'
import { isInFirstReadRound } from '../../raft/model/read-round.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { World } from '../world.ts'
import { type MessageRecord, toMessageRecord } from './records.ts'

/** Summarizes a message that is being sent, including whether it is news and how much it has to repair. */
export function recordMessage(flight: InFlightMessage, world: World): MessageRecord {
  const record = toMessageRecord(flight, isSignificant(flight, world))
  const repairSize = measureRepair(flight, world)
  const { message } = flight
  const entries = message.kind === 'AppendEntries' &&
    message.entries.length > 0 && { first: message.prevLogIndex + 1, last: indexOfLastNewEntry(message) }
  return Object.assign(record, repairSize > 0 && { repairSize }, entries && { entries })
}

/**
 * Whether a message is worth watching. Heartbeats that tell a follower nothing new are not, nor are their replies,
 * nor the entries that a leader keeps resending to a follower that it cannot reach or hear from.
 */
function isSignificant(flight: InFlightMessage, world: World): boolean {
  const { message, lost } = flight
  const { hosts, network } = world
  if (confirmsRead(flight, world)) return true
  if (message.kind === 'AppendEntriesReply')
    return lost !== 'Cut' && (!message.success || message.lastNewEntryIndex > message.prevLogIndex)
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return true
  const host = hosts[message.to - 1]
  if (host === undefined || !host.up || host.paused || lost === 'Cut') return false
  const { log, currentTerm, leaderId, commitIndex } = host.server
  const isReplyCut = network.isCut(message.to, message.from)
  if (isReplyCut && log.length === hosts[message.from - 1]?.server.log.length) return false
  return (
    message.kind === 'InstallSnapshot' ||
    message.entries.length > 0 ||
    message.term !== currentTerm ||
    message.from !== leaderId ||
    message.prevLogIndex > lastIndex(log) ||
    (message.prevLogIndex === lastIndex(log) && message.prevLogTerm !== lastTerm(log)) ||
    Math.min(message.leaderCommit, message.prevLogIndex) > commitIndex
  )
}

/**
 * Whether a message belongs to the heartbeat round that a read is waiting for (Thesis §6.4). Only the first round
 * counts, so that a leader that gets no replies does not slow playback down for good.
 */
function confirmsRead({ message }: InFlightMessage, { hosts }: World): boolean {
  if (message.kind !== 'AppendEntries' && message.kind !== 'AppendEntriesReply') return false
  const leader = hosts[(message.kind === 'AppendEntries' ? message.from : message.to) - 1]?.server
  if (leader === undefined) return false
  return leader.reads.some((read) => isInFirstReadRound(read, message.rpcId, leader.peers.length))
}

/**
 * Returns the `repairSize` of an AppendEntries that is about to fail the consistency check, delete entries or bring
 * entries that its recipient has missed (§5.3), or else 0.
 */
function measureRepair({ message }: InFlightMessage, { hosts }: World): number {
  if (message.kind !== 'AppendEntries') return 0
  const [sender, recipient] = [hosts[message.from - 1], hosts[message.to - 1]]
  if (sender === undefined || !recipient?.up || recipient.paused) return 0
  if (message.term < recipient.server.currentTerm) return 0
  const [leader, follower] = [sender.server.log, recipient.server.log]
  const { prevLogIndex, entries, term } = message
  const compacted = Math.max(leader.base, follower.base)
  let common = Math.min(prevLogIndex + entries.length, leader.length, follower.length)
  while (common > compacted && termAt(leader, logIndex(common)) !== termAt(follower, logIndex(common)))
    common--
  const firstNew = entries[common - prevLogIndex]
  const missed = recipient.missed[message.from]
  const missedUpTo = missed?.term === term ? missed.upTo : 0
  const isRepair =
    common < prevLogIndex ||
    (firstNew !== undefined &&
      (firstNew.term < term || firstNew.index <= Math.max(follower.length, missedUpTo)))
  return isRepair ? 2 * (follower.length - common) + leader.length - common : 0
}
