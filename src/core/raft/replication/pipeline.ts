// Extension: pipelining, by which a leader sends more entries without waiting for replies (Thesis §10.2.2).
// A follower starts in `probe` mode, with one request at a time, until the leader knows where their logs match. In
// `replicate` mode, nextIndex then runs ahead of the replies, with up to `settings.pipeline` requests in flight. A
// rejection or a timeout leads back to `probe`. If the setting is 0, a follower never enters `replicate` mode.
// This file also tracks which RPCs each follower has answered, which CheckQuorum and reads depend on.

import { type LogIndex, logIndex, type Micros } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { AppendEntriesReply, InstallSnapshotReply } from '../model/messages.ts'
import type { ReplicationOptimizationFact } from '../model/replication-facts.ts'
import { findPeer, NO_IN_FLIGHT_RPCS, type RaftPeerState, type Server } from '../model/server.ts'

/** Maximum number of unanswered RPCs tracked per follower. */
const MAX_TRACKED_RPCS = 64

type ModeChangeReason = (ReplicationOptimizationFact & { kind: 'ModeChanged' })['why']

/** Whether the leader may send this follower more entries now. RPCs without entries (`last` is 0) do not count. */
export function hasPipelineCapacity(peer: RaftPeerState, { settings: { pipeline } }: RaftContext): boolean {
  if (pipeline === 0) return true
  let rpcsWithEntries = 0
  for (const { last } of peer.inFlight) if (last > 0) rpcsWithEntries++
  return rpcsWithEntries < (peer.mode === 'replicate' ? pipeline : 1)
}

/**
 * Records that the RPC just sent awaits a reply. Only pipelining and lease reads need this. `last` is the
 * index of the RPC's last entry, or 0 if it has none.
 */
export function trackSentRpc(
  server: Server,
  peer: RaftPeerState,
  last: LogIndex,
  { now, settings }: RaftContext,
): void {
  if (settings.pipeline === 0 && settings.reads !== 'lease') return
  const sent = { rpcId: server.lastRpcId, sentAt: now, last }
  // Keep only the newest `MAX_TRACKED_RPCS`, including this one.
  peer.inFlight = [...peer.inFlight.slice(1 - MAX_TRACKED_RPCS), sent]
}

/**
 * Records that a follower still accepts this server as its leader, which even a rejection in the current term shows.
 * CheckQuorum and reads depend on it.
 */
export function recordContact(
  server: Server,
  { from, term, requestTerm, rpcId }: AppendEntriesReply | InstallSnapshotReply,
  { now }: RaftContext,
): void {
  const peer = findPeer(server, from)
  const isCurrent = server.role === 'leader' && term === server.currentTerm && requestTerm === term
  if (!isCurrent || peer === undefined) return
  peer.heardAt = now
  if (rpcId <= peer.ackedRpc) return
  peer.ackedRpc = rpcId
  for (const sent of peer.inFlight) if (sent.rpcId === rpcId) peer.ackedSentAt = sent.sentAt
  // Stop tracking older heartbeats. RPCs with entries stay until those entries are known to match.
  if (peer.inFlight.length > 0)
    peer.inFlight = peer.inFlight.filter((sent) => sent.last > 0 || sent.rpcId > rpcId)
}

/**
 * Removes acknowledged RPCs from a follower's pipeline. Starts pipelining once the leader knows where their
 * logs match.
 */
export function acknowledgePipelinedRpcs(
  server: Server,
  peer: RaftPeerState,
  acknowledged: LogIndex,
  context: RaftContext,
): void {
  const countBefore = peer.inFlight.length
  if (countBefore > 0) peer.inFlight = peer.inFlight.filter(({ last }) => last === 0 || last > acknowledged)
  const { pipeline, rpcTimeout } = context.settings
  if (pipeline === 0 || peer.mode === 'snapshot') return
  // Restart the retry timer only if entries were acknowledged. A heartbeat's reply says nothing about lost entries.
  const hasProgressed = peer.inFlight.length < countBefore
  if (hasProgressed && hasUnacknowledgedData(peer, acknowledged))
    peer.retryDue = (context.now + rpcTimeout) as Micros
  const isMatchKnown = acknowledged >= peer.nextIndex - 1
  if (peer.mode === 'probe' && isMatchKnown) changeMode(server, peer, 'replicate', 'Matched', context)
}

/** Whether the follower has yet to acknowledge a snapshot, or any entries sent beyond the given index. */
export const hasUnacknowledgedData = ({ mode, inFlight }: RaftPeerState, acknowledged: LogIndex): boolean =>
  mode === 'snapshot' || inFlight.some(({ last }) => last > acknowledged)

/**
 * Gives up on a follower's unanswered RPCs. A leader that was pipelining goes back to one request at a time,
 * starting at the first unacknowledged entry.
 */
export function resetPipeline(
  server: Server,
  peer: RaftPeerState,
  why: ModeChangeReason,
  context: RaftContext,
): void {
  if (peer.mode === 'replicate') {
    peer.nextIndex = logIndex(peer.matchIndex + 1)
    changeMode(server, peer, 'probe', why, context)
  }
  clearInFlightRpcs(peer)
}

/** Switches a follower out of pipelined replication after the `pipeline` setting has been turned off. */
export function stopPipelining(server: Server, peer: RaftPeerState, context: RaftContext): void {
  if (peer.mode === 'replicate') resetPipeline(server, peer, 'TurnedOff', context)
}

/** Stops tracking a follower's unanswered RPCs, which frees its pipeline capacity. */
export function clearInFlightRpcs(peer: RaftPeerState): void {
  peer.inFlight = NO_IN_FLIGHT_RPCS
}

function changeMode(
  server: Server,
  peer: RaftPeerState,
  mode: 'probe' | 'replicate',
  why: ModeChangeReason,
  { out, rules }: RaftContext,
): void {
  peer.mode = mode
  rules?.report('pipeline.mode', true, { peer: peer.id, mode })
  out.fact({ kind: 'ModeChanged', server: server.id, rule: 'Thesis §10.2.2', follower: peer.id, mode, why })
}
