// Figure 2, "Leaders": what a leader does with the reply to an AppendEntries (§5.3). After a success, it raises the
// follower's matchIndex and nextIndex. After a rejection, it lowers nextIndex and tries again. Nothing is sent here:
// setting a follower's `sendReason` queues a request, which goes out once the reply has been handled.

import { assert } from '../../base/assert.ts'
import { type LogIndex, logIndex, NEVER } from '../../base/ids.ts'
import { listMembers } from '../model/configuration.ts'
import { InvariantViolationError, type RaftContext } from '../model/effects.ts'
import { lastIndex, lastIndexOfTerm } from '../model/log.ts'
import type { AppendEntriesReply, LogConflictHint } from '../model/messages.ts'
import type { BackUp, IgnoredAppendReplyReason } from '../model/replication-facts.ts'
import { findPeer, getPeer, type RaftPeerState, type Server } from '../model/server.ts'
import * as report from '../reports/replication.ts'
import {
  acknowledgePipelinedRpcs,
  clearInFlightRpcs,
  hasUnacknowledgedData,
  recordContact,
  resetPipeline,
} from './pipeline.ts'

/** The `unackedRpcId` of a follower that has no request to acknowledge. */
const NO_RPC = 0

/** Learns from a follower's reply how much of the log it has. Call `adoptHigherTerm` first. */
export function onAppendEntriesReply(server: Server, reply: AppendEntriesReply, context: RaftContext): void {
  const { procedures } = context
  recordContact(server, reply, context) // for CheckQuorum and reads
  const ignored = procedures.findReasonToIgnoreAppendReply(server, reply, context)
  if (ignored !== null) return procedures.ignoreAppendReply(server, reply, ignored, context)

  const follower = getPeer(server, reply.from)
  stopRetryingIfAnswered(follower, reply)
  if (reply.success) procedures.onAppendSucceeded(server, follower, reply.lastNewEntryIndex, context)
  else procedures.onAppendRejected(server, follower, reply, context)
}

/** If successful: update nextIndex and matchIndex for the follower, whose log matches up to `index`. */
export function onAppendSucceeded(
  server: Server,
  follower: RaftPeerState,
  index: LogIndex,
  context: RaftContext,
): void {
  assertInLog(server, follower, index, context)
  acknowledgePipelinedRpcs(server, follower, index, context) // for pipelining
  context.procedures.updateProgress(server, follower, index, context)
  queueRemainingEntries(server, follower)
}

/** Raises matchIndex to `index`, and nextIndex past it. Replies can be reordered, so neither is ever lowered. */
export function updateProgress(
  server: Server,
  follower: RaftPeerState,
  index: LogIndex,
  context: RaftContext,
): void {
  report.acknowledged(server, follower, index, context)
  follower.nextIndex = logIndex(Math.max(follower.nextIndex, index + 1))
  if (index > follower.matchIndex) setMatchIndex(follower, index)
}

/** If AppendEntries fails because of log inconsistency: decrement nextIndex and retry. */
export function onAppendRejected(
  server: Server,
  follower: RaftPeerState,
  reply: AppendEntriesReply,
  context: RaftContext,
): void {
  const backUp = chooseLowerNextIndex(server, follower, reply, context)
  resetPipeline(server, follower, 'Refused', context) // for pipelining
  follower.nextIndex = backUp.to
  report.backedUp(server, follower, reply, backUp, context)
  follower.sendReason = 'AfterRefusal'
}

/** Chooses the nextIndex to try after a rejection. It stays above matchIndex, up to which the logs match. */
function chooseLowerNextIndex(
  server: Server,
  { nextIndex: from, matchIndex }: RaftPeerState,
  { prevLogIndex, conflict }: AppendEntriesReply,
  { settings }: RaftContext,
): BackUp {
  const { to, why } =
    settings.backUp === 'one' || conflict === null
      ? { to: prevLogIndex, why: 'OneByOne' as const }
      : skipConflictingTerm(server, prevLogIndex, conflict)
  assert(to <= prevLogIndex, 'a refusal always moves nextIndex back')
  return to > matchIndex ? { from, to, why } : { from, to: logIndex(matchIndex + 1), why: 'ToMatchIndex' }
}

/** The optimization at the end of §5.3: one rejection skips all of the follower's entries in the conflicting term. */
function skipConflictingTerm(
  { log }: Server,
  rejectedIndex: LogIndex,
  { conflictTerm, conflictIndex }: LogConflictHint,
): Omit<BackUp, 'from'> {
  // The follower's log is too short, so resume where it ends.
  if (conflictTerm === null) return { to: conflictIndex, why: 'LogEnds' }
  const leaderLastInTerm = lastIndexOfTerm(log, conflictTerm, logIndex(rejectedIndex - 1))
  // If the leader has entries of that term too, resume after its last one, but not before `conflictIndex`. That limit
  // matters for hand-written initial logs, in which a term may start at different indexes on different servers.
  if (leaderLastInTerm !== null && leaderLastInTerm >= conflictIndex)
    return { to: logIndex(leaderLastInTerm + 1), why: 'ToOwnTerm' }
  // Otherwise, go back past all of the follower's entries of that term.
  return { to: conflictIndex, why: 'PastTerm' }
}

/**
 * Returns why a reply no longer applies, or `null` if it does. Figure 2 leaves this implicit, but the network delays,
 * duplicates and reorders messages.
 */
export function findReasonToIgnoreAppendReply(
  server: Server,
  reply: AppendEntriesReply,
  _context: RaftContext,
): IgnoredAppendReplyReason | null {
  if (reply.requestTerm < server.currentTerm || reply.term < server.currentTerm) return 'OldTerm'
  if (reply.requestTerm > server.currentTerm || reply.term > server.currentTerm) return 'LaterTerm'
  if (server.role !== 'leader') return 'NotLeader'
  const peer = findPeer(server, reply.from)
  if (peer === undefined)
    return server.configurations.some(({ configuration }) => listMembers(configuration).includes(reply.from))
      ? 'Removed'
      : 'NotAMember'
  if (reply.success) return null
  // A rejection is out of date if the leader has since started a snapshot or learned that the logs match there.
  if (peer.mode === 'snapshot') return 'SnapshotUnderWay'
  if (reply.prevLogIndex <= peer.matchIndex) return 'KnownToMatch'
  // Unless pipelining has moved nextIndex ahead of the replies, only a rejection at the current nextIndex counts.
  if (peer.mode === 'replicate') return null
  return reply.prevLogIndex === peer.nextIndex - 1 ? null : 'AlreadyBackedUp'
}

/** Only reports the reply, and leaves nextIndex and matchIndex as they are. */
export const ignoreAppendReply = report.appendReplyIgnored

function assertInLog(
  server: Server,
  { id }: RaftPeerState,
  acknowledged: LogIndex,
  context: RaftContext,
): void {
  const last = lastIndex(server.log)
  // If the user has edited a server's state by hand, an impossible acknowledgment does not indicate a bug.
  if (acknowledged <= last || context.wasStateEdited) return
  throw new InvariantViolationError(server, {
    kind: 'AcknowledgedPastLog',
    follower: id,
    acknowledged,
    lastIndex: last,
  })
}

function setMatchIndex(peer: RaftPeerState, to: LogIndex): void {
  peer.matchIndex = to
  // A follower that matches through the end of the snapshot being sent no longer needs that transfer.
  if (peer.sending !== null && peer.sending.snapshot.lastIncludedIndex <= to) endSnapshotTransfer(peer)
}

/** Switches a follower from receiving a snapshot back to receiving log entries. */
export function endSnapshotTransfer(peer: RaftPeerState): void {
  peer.mode = 'probe'
  peer.sending = null
  stopRetrying(peer)
}

/** If last log index ≥ nextIndex for the follower, sends it more, unless a request or a batch is still pending. */
function queueRemainingEntries(server: Server, peer: RaftPeerState): void {
  // Once the whole log is acknowledged, there is nothing left to resend.
  if (peer.matchIndex >= server.log.length) stopRetrying(peer)
  else if (maySendAnotherRequest(peer) && !awaitsBatch(server, peer)) peer.sendReason = 'StillBehind'
}

/** The leader waits for each request's reply, except in `replicate` mode, which pipelines requests. */
const maySendAnotherRequest = ({ unackedRpcId, mode }: RaftPeerState): boolean =>
  unackedRpcId === NO_RPC || mode === 'replicate'

/**
 * Whether the follower's next entries must wait because the leader is still batching them (Thesis §10.2.2). They do
 * not wait during a leadership `transfer`.
 */
const awaitsBatch = (
  { batchDue, firstBatchIndex, transfer }: Server,
  { nextIndex }: RaftPeerState,
): boolean => batchDue !== NEVER && nextIndex >= firstBatchIndex && transfer === null

/**
 * Stops the retry timer if the reply answers the awaited request or a later one. After a success, the timer keeps
 * running while a snapshot or later entries are still unacknowledged.
 */
function stopRetryingIfAnswered(peer: RaftPeerState, reply: AppendEntriesReply): void {
  const { rpcId, success, conflict, lastNewEntryIndex } = reply
  assert(success === (conflict === null), 'a refusal in the current term names the conflict')
  if (rpcId < peer.unackedRpcId) return
  const awaitsMoreReplies = success && hasUnacknowledgedData(peer, lastNewEntryIndex)
  if (!awaitsMoreReplies) stopRetrying(peer)
}

function stopRetrying(peer: RaftPeerState): void {
  peer.unackedRpcId = NO_RPC
  peer.retryDue = NEVER
}

/** Queues a follower's unacknowledged entries for resending after an RPC timeout (§5.1). */
export function resendUnacknowledgedEntries(server: Server, peer: RaftPeerState, context: RaftContext): void {
  resetPipeline(server, peer, 'Unanswered', context)
  clearInFlightRpcs(peer)
  if (peer.nextIndex > server.log.length) stopRetrying(peer)
  peer.sendReason = 'Unanswered'
}
