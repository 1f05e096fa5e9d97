// Figure 13, "InstallSnapshot RPC": the leader's side (§7). A follower that needs compacted entries is sent the
// leader's snapshot instead, one chunk at a time. Each reply says how many bytes have arrived, and the next chunk
// starts there.

import { assert } from '../../base/assert.ts'
import { type LogIndex, logIndex, type Micros } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { InstallSnapshotReply } from '../model/messages.ts'
import type { SnapshotSendReason } from '../model/replication-facts.ts'
import { findPeer, type RaftPeerState, type Server } from '../model/server.ts'
import * as report from '../reports/snapshots.ts'
import { endSnapshotTransfer } from './append-replies.ts'
import { clearInFlightRpcs, recordContact, trackSentRpc } from './pipeline.ts'

/** Whether the leader must start sending a snapshot, having compacted the entry that the follower needs. */
export const needsSnapshot = ({ log }: Server, { mode, nextIndex }: RaftPeerState): boolean =>
  mode !== 'snapshot' && nextIndex <= log.lastCompactedIndex

/** Starts sending the leader's latest snapshot to a follower. */
export function startSnapshotTransfer(
  server: Server,
  peer: RaftPeerState,
  why: 'TooFarBehind' | 'CompactedAgain',
  context: RaftContext,
): void {
  assert(server.snapshot !== null, 'a leader without the next entry has a snapshot')
  clearInFlightRpcs(peer)
  peer.mode = 'snapshot'
  peer.sending = { snapshot: server.snapshot, offset: 0 }
  sendSnapshot(server, peer, why, context)
}

/** Sends the next chunk of the snapshot that a follower is receiving. */
export function sendSnapshot(
  server: Server,
  peer: RaftPeerState,
  why: SnapshotSendReason,
  context: RaftContext,
): void {
  const { settings, now, out } = context
  const { id, currentTerm: term } = server
  assert(peer.sending !== null, 'the leader knows which snapshot it is sending')
  const { snapshot, offset } = peer.sending
  const { lastIncludedIndex, lastIncludedTerm, bytes: total } = snapshot
  const remainingBytes = total - offset
  const bytes =
    settings.snapshotChunk === 0 ? remainingBytes : Math.min(remainingBytes, settings.snapshotChunk)
  server.lastRpcId++
  trackSentRpc(server, peer, logIndex(0), context) // 0: the RPC carries no entries
  peer.unackedRpcId = server.lastRpcId
  peer.retryDue = (now + settings.rpcTimeout) as Micros
  peer.heartbeatDue = (now + settings.heartbeatInterval) as Micros
  report.chunkSent(server, peer, { snapshot, offset, bytes }, why, context)
  out.send({
    kind: 'InstallSnapshot',
    from: id,
    to: peer.id,
    leader: id,
    term,
    leaderId: id,
    lastIncludedIndex,
    lastIncludedTerm,
    offset,
    bytes,
    done: bytes === remainingBytes,
    snapshot,
    rpcId: server.lastRpcId,
  })
}

/** Handles the reply to a snapshot chunk: sends the next chunk, or resumes log replication after the last one (§7). */
export function onInstallSnapshotReply(
  server: Server,
  reply: InstallSnapshotReply,
  context: RaftContext,
): void {
  recordContact(server, reply, context)
  const { term, requestTerm, done, received } = reply
  const peer = findPeer(server, reply.from)
  const isCurrent = server.role === 'leader' && term === server.currentTerm && requestTerm === term
  if (!isCurrent || !peer?.sending || !isFreshReply(peer, peer.sending, reply))
    return report.snapshotReplyIgnored(server, reply, context)

  if (done) return context.procedures.resumeAfterSnapshot(server, peer, reply.lastIncludedIndex, context)
  const { snapshot, offset } = peer.sending
  peer.sending = { snapshot, offset: received }
  sendSnapshot(server, peer, received > offset ? 'NextChunk' : 'ChunkMissing', context)
}

/**
 * Whether an InstallSnapshot reply is still relevant to the transfer, rather than late or duplicated. It must be for
 * the snapshot being sent, and either show progress or answer the latest chunk.
 */
function isFreshReply(
  { unackedRpcId }: RaftPeerState,
  { snapshot, offset }: NonNullable<RaftPeerState['sending']>,
  { lastIncludedIndex, done, received, rpcId }: InstallSnapshotReply,
): boolean {
  if (snapshot.lastIncludedIndex !== lastIncludedIndex) return false
  return done || received > offset || rpcId === unackedRpcId
}

/** Resumes log replication with the entries after a snapshot that the follower now has. */
export function resumeAfterSnapshot(
  server: Server,
  peer: RaftPeerState,
  lastIncludedIndex: LogIndex,
  context: RaftContext,
): void {
  endSnapshotTransfer(peer)
  report.snapshotAcknowledged(server, peer, lastIncludedIndex, context)
  peer.matchIndex = logIndex(Math.max(peer.matchIndex, lastIncludedIndex))
  peer.nextIndex = logIndex(Math.max(peer.nextIndex, peer.matchIndex + 1))
  peer.sendReason = 'AfterSnapshot'
}
