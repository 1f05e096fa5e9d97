import { lastIndex, lastTerm } from '../../raft/model/log.ts'
import { type AppendEntries, indexOfLastNewEntry } from '../../raft/model/messages.ts'
import { isInFirstReadRound } from '../../raft/model/read-round.ts'
import type { Server } from '../../raft/model/server.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import { findGapOf } from '../observations/log-gaps.ts'
import { findMinority } from '../observations/minorities.ts'
import type { World } from '../world.ts'
import { toMessageRecord } from './message-records.ts'
import type { MessageRecord } from './records.ts'

/**
 * Summarizes a message that is being sent, including whether it is significant, which is predicted from the recipient's
 * state at this time.
 */
export function recordMessage(flight: InFlightMessage, world: World): MessageRecord {
  const record = toMessageRecord(flight, isSignificant(flight, world))
  const { message } = flight
  const gap = findGapOf(message, world)
  if (gap !== null) Object.assign(record, { gap })
  if (message.kind === 'AppendEntries' && message.entries.length > 0)
    Object.assign(record, {
      entries: { first: message.prevLogIndex + 1, last: indexOfLastNewEntry(message) },
    })
  if (message.kind === 'AppendEntries' && isStuck(message, world))
    Object.assign(record, { lacksMajority: true })
  return record
}

function isStuck({ from, leaderCommit }: AppendEntries, world: World): boolean {
  const log = world.hosts[from - 1]?.server.log
  return log !== undefined && leaderCommit < lastIndex(log) && findMinority(from, world) !== null
}

/**
 * Whether a message is worth watching. Heartbeats that tell a follower nothing new are not, nor are their replies,
 * nor the entries that a leader keeps resending to a follower that it cannot reach or hear from.
 */
function isSignificant(flight: InFlightMessage, world: World): boolean {
  const { message, lossReason } = flight
  // A cut link loses every message, so such a loss is routine. A random loss is occasional, and worth watching.
  const isLinkCut = lossReason === 'Cut'
  const { hosts, network } = world
  if (confirmsRead(flight, world)) return true
  if (message.kind === 'AppendEntriesReply') {
    const acknowledgesEntries = message.lastNewEntryIndex > message.prevLogIndex
    return !isLinkCut && (!message.success || acknowledgesEntries)
  }
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return true

  const recipient = hosts[message.to - 1]
  if (recipient === undefined || !recipient.up || recipient.paused || isLinkCut) return false
  // A leader that gets no replies keeps resending entries that the follower already has.
  const isReplyCut = network.isCut(message.to, message.from)
  if (isReplyCut && recipient.server.log.length === hosts[message.from - 1]?.server.log.length) return false
  if (message.kind === 'InstallSnapshot' || message.entries.length > 0) return true
  return isHeartbeatSignificant(message, recipient.server)
}

function isHeartbeatSignificant(heartbeat: AppendEntries, recipient: Server): boolean {
  const { term, from, prevLogIndex, prevLogTerm, leaderCommit } = heartbeat
  const { log, currentTerm, leaderId, commitIndex } = recipient
  const isFromOtherLeader = term !== currentTerm || from !== leaderId
  if (isFromOtherLeader) return true
  // Only the end of the recipient's log is examined. A mismatch further back does not make a heartbeat significant.
  const isLogTooShort = prevLogIndex > lastIndex(log)
  const doesLastEntryConflict = prevLogIndex === lastIndex(log) && prevLogTerm !== lastTerm(log)
  const revealsLogMismatch = isLogTooShort || doesLastEntryConflict
  const advancesCommitIndex = Math.min(leaderCommit, prevLogIndex) > commitIndex
  return revealsLogMismatch || advancesCommitIndex
}

/**
 * Whether a message belongs to the heartbeat round that a read is waiting for (Thesis §6.4). Only the first round
 * counts, so that a leader that gets no replies does not slow playback down forever.
 */
function confirmsRead({ message }: InFlightMessage, { hosts }: World): boolean {
  if (message.kind !== 'AppendEntries' && message.kind !== 'AppendEntriesReply') return false
  const leaderId = message.kind === 'AppendEntries' ? message.from : message.to
  const leader = hosts[leaderId - 1]?.server
  if (leader === undefined) return false
  return leader.reads.some((read) => isInFirstReadRound(read, message.rpcId, leader.peers.length))
}
