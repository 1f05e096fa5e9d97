// Figure 2, "Leaders": sending heartbeats and entries (§5.2, §5.3). Handlers queue a request by setting a follower's
// `sendReason`, and `sendQueuedAppendEntries` sends them all once the input has been handled.

import { type LogIndex, logIndex, type Micros, type ServerId } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import { entriesBetween, type LogEntry, lastIndex, termAt } from '../model/log.ts'
import type { AppendEntriesReason, RaftPeerState, Server } from '../model/server.ts'
import * as report from '../reports/replication.ts'
import { hasPipelineCapacity, trackSentRpc } from './pipeline.ts'
import { needsSnapshot } from './send-snapshot.ts'

/** What `trackSentRpc` takes as the last index of a request without entries. */
const NO_ENTRIES = 0 as LogIndex

/** Sends AppendEntries with the log entries starting at nextIndex. Returns the last index that it covers. */
function sendAppendEntries(server: Server, peer: RaftPeerState, context: RaftContext): LogIndex {
  const { maxEntries, rpcTimeout } = context.settings
  const prevLogIndex = logIndex(peer.nextIndex - 1)
  const entries = entriesBetween(server.log, peer.nextIndex, logIndex(prevLogIndex + maxEntries))
  const last = logIndex(prevLogIndex + entries.length)
  sendRpc(server, peer, prevLogIndex, entries, context)
  if (entries.length === 0) return last

  report.entriesPutInRequest(server, peer, last, context)
  // Entries are resent until they are acknowledged (§5.1).
  peer.unackedRpcId = server.lastRpcId
  peer.retryDue = (context.now + rpcTimeout) as Micros
  if (peer.mode === 'replicate') peer.nextIndex = logIndex(last + 1) // for pipelining
  return last
}

/** Sends one AppendEntries with the next RPC ID, and schedules the follower's next heartbeat. */
function sendRpc(
  server: Server,
  peer: RaftPeerState,
  prevLogIndex: LogIndex,
  entries: readonly LogEntry[],
  context: RaftContext,
): void {
  const { settings, now, out } = context
  server.lastRpcId++
  const nextHeartbeat = now + settings.heartbeatInterval
  // Any request serves as a heartbeat, so it normally postpones the next one. But entries cannot leave until the leader
  // has written them to its disk. If heartbeats are to continue meanwhile, such a request must not postpone them.
  const waitsForDisk = entries.length > 0 && mustHeartbeatsBypassDisk(server, context)
  peer.heartbeatDue = (waitsForDisk ? Math.min(peer.heartbeatDue, nextHeartbeat) : nextHeartbeat) as Micros
  const lastEntryIndex = entries.length === 0 ? NO_ENTRIES : logIndex(prevLogIndex + entries.length)
  trackSentRpc(server, peer, lastEntryIndex, context)
  out.send({
    kind: 'AppendEntries',
    from: server.id,
    to: peer.id,
    leader: server.id,
    term: server.currentTerm,
    leaderId: server.id,
    prevLogIndex,
    prevLogTerm: termAt(server.log, prevLogIndex),
    entries,
    leaderCommit: server.commitIndex,
    rpcId: server.lastRpcId,
  })
}

/** Queues a heartbeat for each follower that has been sent nothing for a while, to prevent election timeouts (§5.2). */
export function queueDueHeartbeats(server: Server, { now }: RaftContext): void {
  for (const peer of server.peers) if (peer.heartbeatDue <= now) peer.sendReason ??= 'Heartbeat'
}

/** Sends what the handlers have queued. It runs last in `handleInput`, so that leaderCommit is up to date. */
export function sendQueuedAppendEntries(server: Server, context: RaftContext): void {
  // Heartbeats are sent and reported together. This function runs for every input, so it allocates only if needed.
  let heartbeats: RaftPeerState[] | null = null
  for (const peer of server.peers) {
    const { sendReason } = peer
    if (sendReason === null) continue
    peer.sendReason = null
    limitNextIndex(server, peer, context)
    if (sendReason !== 'Heartbeat') replicateTo(server, peer, sendReason, context)
    else if (heartbeats === null) heartbeats = [peer]
    else heartbeats.push(peer)
  }
  if (heartbeats !== null) sendHeartbeats(server, heartbeats, context)
}

type EntriesReason = Exclude<AppendEntriesReason, 'Heartbeat'>

/** If last log index ≥ nextIndex for a follower, sends it entries, or a snapshot if they have been compacted (§7). */
function replicateTo(server: Server, peer: RaftPeerState, reason: EntriesReason, context: RaftContext): void {
  const { procedures } = context
  if (lastIndex(server.log) < peer.nextIndex || peer.mode === 'snapshot') return
  if (needsSnapshot(server, peer)) {
    // If the follower has only just installed a snapshot, the leader must have compacted its log again meanwhile.
    const snapshotReason = reason === 'AfterSnapshot' ? 'CompactedAgain' : 'TooFarBehind'
    procedures.startSnapshotTransfer(server, peer, snapshotReason, context)
  } else procedures.sendEntries(server, peer, reason, context)
}

/** Sends one request with entries or, with pipelining, as many as may be in flight (Thesis §10.2.2). */
export function sendEntries(
  server: Server,
  peer: RaftPeerState,
  reason: EntriesReason,
  context: RaftContext,
): void {
  if (!hasPipelineCapacity(peer, context)) return report.pipelineFull(server, peer, context)
  do {
    const first = peer.nextIndex
    const last = sendAppendEntries(server, peer, context)
    report.entriesSent(server, peer, { first, last }, reason, context)
  } while (
    peer.mode === 'replicate' &&
    peer.nextIndex <= lastIndex(server.log) &&
    hasPipelineCapacity(peer, context)
  )
}

/** Sends a heartbeat to each follower in `to`, with any entries or snapshot that it needs next (§5.2). */
function sendHeartbeats(server: Server, to: readonly RaftPeerState[], context: RaftContext): void {
  const behind: ServerId[] = []
  for (const peer of to) {
    if (needsSnapshot(server, peer))
      context.procedures.startSnapshotTransfer(server, peer, 'TooFarBehind', context)
    else if (
      peer.mode === 'snapshot' ||
      !hasPipelineCapacity(peer, context) ||
      mustHeartbeatsBypassDisk(server, context)
    )
      sendBareHeartbeat(server, peer, context)
    else {
      if (peer.nextIndex <= lastIndex(server.log)) behind.push(peer.id)
      sendAppendEntries(server, peer, context)
    }
  }
  report.heartbeatsSent(server, to, behind, context)
}

/** Sends an empty heartbeat to a follower that cannot be sent entries now. */
export function sendBareHeartbeat(server: Server, peer: RaftPeerState, context: RaftContext): void {
  const { lastCompactedIndex, length } = server.log
  // prevLogIndex is the follower's matchIndex, clamped to the indexes whose terms the leader still knows.
  sendRpc(
    server,
    peer,
    logIndex(Math.min(Math.max(peer.matchIndex, lastCompactedIndex), length)),
    [],
    context,
  )
}

/**
 * Whether heartbeats must travel without entries, because a message with entries would wait for the disk. With
 * `parallelWrite`, entries are sent while they are being written (Thesis §10.2.1), so nothing waits.
 */
const mustHeartbeatsBypassDisk = ({ durableIndex, log }: Server, { settings }: RaftContext): boolean =>
  settings.heartbeatsBypassDisk && !settings.parallelWrite && durableIndex < log.length

/**
 * Lowers a nextIndex that is beyond the last log index + 1, which only the user's edit of the state can cause. Any
 * nextIndex is safe, because the follower checks each request against its log.
 */
function limitNextIndex(server: Server, peer: RaftPeerState, context: RaftContext): void {
  const end = logIndex(lastIndex(server.log) + 1)
  if (peer.nextIndex <= end) return
  report.correctingNextIndex(server, peer, end, context)
  peer.nextIndex = end
}
