// Figure 2, "Leaders": sending heartbeats and entries (§5.2, §5.3).

import { type LogIndex, logIndex, type Micros, type ServerId } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import { entriesBetween, type LogEntry, lastIndex, termAt } from '../model/log.ts'
import type { AppendEntriesReason, RaftPeerState, Server } from '../model/server.ts'
import * as report from '../reports/replication.ts'
import { hasPipelineCapacity, trackSentRpc } from './pipeline.ts'
import { sendSnapshot } from './send-snapshot.ts'

/**
 * Sends the leader's queued heartbeats and entries (§5.2, §5.3; Figure 2, "Leaders"). It runs at the end of
 * `stepServer`, so that every message carries the latest commitIndex.
 */
export function sendQueuedAppendEntries(server: Server, context: RaftContext): void {
  let heartbeats: RaftPeerState[] | null = null
  for (const peer of server.peers) {
    const { sendReason } = peer
    if (sendReason === null) continue
    peer.sendReason = null
    const end = logIndex(server.log.length + 1)
    if (peer.nextIndex > end) correctNextIndex(server, peer, end, context)
    if (sendReason !== 'Heartbeat') replicateTo(server, peer, sendReason, context)
    else if (heartbeats === null) heartbeats = [peer]
    else heartbeats.push(peer)
  }
  if (heartbeats !== null) sendHeartbeats(server, heartbeats, context)
}

/** Queues a heartbeat for each follower that has been sent nothing for a while, to prevent election timeouts (§5.2). */
export function queueDueHeartbeats(server: Server, { now }: RaftContext): void {
  for (const peer of server.peers) if (peer.heartbeatDue <= now) peer.sendReason ??= 'Heartbeat'
}

/** Replaces a nextIndex that only an edit can produce. Any value is safe, because the follower checks each request. */
function correctNextIndex({ id }: Server, peer: RaftPeerState, to: LogIndex, { out }: RaftContext): void {
  out.fact({ kind: 'NextCorrected', server: id, rule: '§5.3', follower: peer.id, from: peer.nextIndex, to })
  peer.nextIndex = to
}

/**
 * Sends a heartbeat to each follower in `to`, with any entries or snapshot that the follower needs next
 * (§5.2).
 */
function sendHeartbeats(server: Server, to: readonly RaftPeerState[], context: RaftContext): void {
  const behind: ServerId[] = []
  for (const peer of to) {
    if (isTooFarBehind(server, peer))
      context.steps.startSnapshotTransfer(server, peer, 'TooFarBehind', context)
    else if (peer.mode === 'snapshot' || !hasPipelineCapacity(peer, context) || bypassesDisk(server, context))
      sendBareHeartbeat(server, peer, context)
    else {
      if (peer.nextIndex <= server.log.length) behind.push(peer.id)
      sendAppendEntries(server, peer, context)
    }
  }
  const ids = to.map((peer) => peer.id)
  context.rules?.report('leader.heartbeat', true, { peers: ids })
  context.out.fact({ kind: 'HeartbeatsSent', server: server.id, rule: '§5.2', to: ids, behind })
}

/**
 * Whether the leader must start sending a snapshot, having compacted the entry that the follower needs (§7).
 */
const isTooFarBehind = ({ log }: Server, { mode, nextIndex }: RaftPeerState): boolean =>
  mode !== 'snapshot' && nextIndex <= log.base

/** Starts sending the snapshot (§7). */
export function startSnapshotTransfer(
  server: Server,
  peer: RaftPeerState,
  why: 'TooFarBehind' | 'CompactedAgain',
  context: RaftContext,
): void {
  sendSnapshot(server, peer, why, context)
}

/** Whether heartbeats must travel without entries, because a message with entries would wait for the disk. */
const bypassesDisk = ({ durableIndex, log }: Server, { settings }: RaftContext): boolean =>
  settings.heartbeatsBypassDisk && !settings.parallelWrite && durableIndex < log.length

type EntriesReason = Exclude<AppendEntriesReason, 'Heartbeat'>

/** If last log index ≥ nextIndex for a follower, sends it the entries that it lacks, or a snapshot in their place. */
function replicateTo(server: Server, peer: RaftPeerState, reason: EntriesReason, context: RaftContext): void {
  if (peer.mode === 'snapshot' || peer.nextIndex > lastIndex(server.log)) return
  if (!isTooFarBehind(server, peer)) return context.steps.sendEntries(server, peer, reason, context)
  const why = reason === 'AfterSnapshot' ? 'CompactedAgain' : 'TooFarBehind'
  context.steps.startSnapshotTransfer(server, peer, why, context)
}

/** Sends AppendEntries with the entries starting at nextIndex: one request, or with pipelining as many as fit. */
export function sendEntries(
  server: Server,
  peer: RaftPeerState,
  reason: EntriesReason,
  context: RaftContext,
): void {
  const { id } = server
  do {
    if (!hasPipelineCapacity(peer, context)) {
      const inFlight = peer.inFlight.filter(({ last }) => last > 0).length
      context.rules?.report('pipeline.limit', true, { peer: peer.id, inFlight })
      context.out.fact({ kind: 'PipelineFull', server: id, rule: 'Thesis §10.2.2', to: peer.id, inFlight })
      return
    }
    const first = peer.nextIndex
    const last = sendAppendEntries(server, peer, context)
    // Older entries may fill the message, so that the new one has to wait.
    const why = reason === 'NewCommand' && last < server.log.length ? 'StillBehind' : reason
    context.out.fact({ kind: 'EntriesSent', server: id, rule: '§5.3', to: peer.id, first, last, why })
  } while (
    peer.mode === 'replicate' &&
    peer.nextIndex <= server.log.length &&
    hasPipelineCapacity(peer, context)
  )
}

/**
 * Sends one AppendEntries starting at the peer's nextIndex (Figure 2). Returns the last index that it covers.
 */
function sendAppendEntries(server: Server, peer: RaftPeerState, context: RaftContext): LogIndex {
  const prevLogIndex = logIndex(peer.nextIndex - 1)
  const to = logIndex(prevLogIndex + context.settings.maxEntries)
  const entries = entriesBetween(server.log, peer.nextIndex, to)
  const last = logIndex(prevLogIndex + entries.length)
  transmit(server, peer, prevLogIndex, entries, context)
  if (entries.length > 0) {
    report.entriesSent(server, peer, last, context)
    peer.unanswered = server.lastRpcId
    peer.retryDue = (context.now + context.settings.rpcTimeout) as Micros
    if (peer.mode === 'replicate') peer.nextIndex = logIndex(last + 1)
  }
  return last
}

/** Sends an empty heartbeat to a follower that cannot be sent entries now. */
export function sendBareHeartbeat(server: Server, peer: RaftPeerState, context: RaftContext): void {
  const { base, length } = server.log
  transmit(server, peer, logIndex(Math.min(Math.max(peer.matchIndex, base), length)), [], context)
}

function transmit(
  server: Server,
  peer: RaftPeerState,
  prevLogIndex: LogIndex,
  entries: readonly LogEntry[],
  context: RaftContext,
): void {
  const { settings, now, out } = context
  server.lastRpcId++
  const due = now + settings.heartbeatInterval
  // Entries that wait for the disk do not take the place of a heartbeat.
  const isHeld = entries.length > 0 && bypassesDisk(server, context)
  peer.heartbeatDue = (isHeld ? Math.min(peer.heartbeatDue, due) : due) as Micros
  const last = entries.length === 0 ? logIndex(0) : logIndex(prevLogIndex + entries.length)
  trackSentRpc(server, peer, last, context)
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
