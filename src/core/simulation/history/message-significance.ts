// Predicts what a message will mean to its recipient, by looking at the recipient's state when the message is sent.
// A message is *significant* if it brings new information, unlike a routine heartbeat. Playback slows down while a
// significant message is in flight. A *repair* brings a follower's log back in line with the leader's (§5.3).

import { logIndex } from '../../base/ids.ts'
import { type Log, lastIndex, lastTerm, termAt } from '../../raft/model/log.ts'
import { type AppendEntries, indexOfLastNewEntry } from '../../raft/model/messages.ts'
import { isInFirstReadRound } from '../../raft/model/read-round.ts'
import type { Server } from '../../raft/model/server.ts'
import type { Host } from '../cluster/host.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { World } from '../world.ts'
import { type MessageRecord, toMessageRecord } from './records.ts'

/**
 * When several followers need a repair, playback shows the one with the largest `repairSize` in detail. In that size,
 * an entry that the follower lacks counts once, and an entry that it must erase counts this many times.
 */
const ERASED_ENTRY_WEIGHT = 2

/** Summarizes a message that is being sent, including whether it is significant and how much it has to repair. */
export function recordMessage(flight: InFlightMessage, world: World): MessageRecord {
  const record = toMessageRecord(flight, isSignificant(flight, world))
  const repairSize = measureRepair(flight, world)
  if (repairSize > 0) Object.assign(record, { repairSize })
  const { message } = flight
  if (message.kind === 'AppendEntries' && message.entries.length > 0)
    Object.assign(record, {
      entries: { first: message.prevLogIndex + 1, last: indexOfLastNewEntry(message) },
    })
  return record
}

/**
 * Whether a message is worth watching. Heartbeats that tell a follower nothing new are not, nor are their replies,
 * nor the entries that a leader keeps resending to a follower that it cannot reach or hear from.
 */
function isSignificant(flight: InFlightMessage, world: World): boolean {
  const { message, lost: lossReason } = flight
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

/**
 * Returns the `repairSize` of an AppendEntries that is about to fail the consistency check, delete entries or bring
 * entries that its recipient has missed (§5.3), or else 0.
 */
function measureRepair({ message }: InFlightMessage, { hosts }: World): number {
  if (message.kind !== 'AppendEntries') return 0
  const sender = hosts[message.from - 1]
  const recipient = hosts[message.to - 1]
  if (sender === undefined || !recipient?.up || recipient.paused) return 0
  if (message.term < recipient.server.currentTerm) return 0
  const leaderLog = sender.server.log
  const followerLog = recipient.server.log
  const lastMatch = findLastMatchingIndex(leaderLog, followerLog, indexOfLastNewEntry(message))
  if (!isRepair(message, recipient, lastMatch)) return 0
  const erasedCount = followerLog.length - lastMatch
  const lackingCount = leaderLog.length - lastMatch
  return ERASED_ENTRY_WEIGHT * erasedCount + lackingCount
}

/** Returns the last index, up to `limit`, at which two logs agree. Compacted entries count as equal. */
function findLastMatchingIndex(a: Log, b: Log, limit: number): number {
  const lastCompacted = Math.max(a.base, b.base)
  let index = Math.min(limit, a.length, b.length)
  while (index > lastCompacted && termAt(a, logIndex(index)) !== termAt(b, logIndex(index))) index--
  return index
}

/** Whether a request is more than ordinary replication. The follower's log matches the leader's up to `lastMatch`. */
function isRepair(
  { from, term, prevLogIndex, entries }: AppendEntries,
  follower: Host,
  lastMatch: number,
): boolean {
  const failsConsistencyCheck = lastMatch < prevLogIndex
  if (failsConsistencyCheck) return true
  // The request's entries start right after prevLogIndex. Skip those that the follower already has.
  const alreadyStoredCount = lastMatch - prevLogIndex
  const firstNew = entries[alreadyStoredCount]
  if (firstNew === undefined) return false
  const replacesEntry = firstNew.index <= follower.server.log.length
  // The follower is catching up if the entry is old: it is from an earlier term, or this leader has failed to deliver
  // it before. `missed` holds each leader's term and last log index at its latest failure to reach the follower.
  const lastFailure = follower.missed[from]
  const missedUpTo = lastFailure?.term === term ? lastFailure.upTo : 0
  const wasMissed = firstNew.term < term || firstNew.index <= missedUpTo
  return replacesEntry || wasMissed
}
