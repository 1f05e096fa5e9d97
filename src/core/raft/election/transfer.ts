// Extension: leadership transfer (Thesis §3.10). The leader stops accepting commands, brings the target's log up to
// date, and sends it TimeoutNow, which makes the target start an election at once. If the leader is still in office
// after the maximum election timeout, it gives up.

import type { Micros, ServerId } from '../../base/ids.ts'
import { isVoter } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import { lastIndex } from '../model/log.ts'
import type { LeadershipTransferFact } from '../model/membership-facts.ts'
import type { TimeoutNow } from '../model/messages.ts'
import { currentConfiguration, findPeer, type Server } from '../model/server.ts'
import { startElection } from './election.ts'
import { findReasonNotToStartElection } from './election-timer.ts'

/**
 * Starts transferring leadership to server `to`, or emits a TransferRefused fact (Thesis §3.10). The leader
 * rejects new commands during the transfer.
 */
export function startLeadershipTransfer(server: Server, to: ServerId, context: RaftContext): void {
  const { out } = context
  const { id } = server
  const invalidRequestReason = reasonToRefuse(server, to)
  const peer = findPeer(server, to)
  // A target for which the leader keeps no replication state is refused like a non-voter.
  const refusal = invalidRequestReason ?? (peer === undefined ? 'NotAVoter' : null)
  context.rules?.report('transfer.start', refusal === null, { target: to, refusal })
  if (refusal !== null || peer === undefined) {
    out.fact({ kind: 'TransferRefused', server: id, rule: 'Thesis §3.10', to, why: refusal ?? 'NotAVoter' })
    return
  }
  server.transfer = { to, due: transferDeadline(context), told: false }
  context.procedures.giveUpLease(server, context)
  const behind = peer.matchIndex < server.log.length
  out.fact({ kind: 'TransferStarted', server: id, rule: 'Thesis §3.10', to, behind })
  // Setting `sendReason` queues an AppendEntries to the target.
  if (behind) peer.sendReason = 'StillBehind'
}

/**
 * Stops serving reads under a lease for the rest of the term. A lease relies on servers refusing to vote until it
 * expires, but they vote at once in an election that a transfer starts (Thesis §6.4.1).
 */
export function giveUpLease(server: Server, _context: RaftContext): void {
  server.isLeaseDisabled = true
}

const transferDeadline = ({ now, settings }: RaftContext): Micros =>
  (now + settings.electionTimeoutMax) as Micros

function reasonToRefuse(
  server: Server,
  to: ServerId,
): (LeadershipTransferFact & { kind: 'TransferRefused' })['why'] | null {
  if (server.role !== 'leader') return 'NotLeader'
  if (to === server.id) return 'Itself'
  if (!isVoter(currentConfiguration(server), to)) return 'NotAVoter'
  return server.transfer === null ? null : 'UnderWay'
}

/** Sends TimeoutNow as soon as the transfer's target has the leader's whole log (Thesis §3.10). */
export function continueLeadershipTransfer(server: Server, context: RaftContext): void {
  const { out, rules } = context
  const { transfer, id, currentTerm: term, log } = server
  if (transfer === null || transfer.told) return
  const { to } = transfer
  const peer = findPeer(server, to)
  if (peer === undefined) return
  const { matchIndex } = peer
  const isCaughtUp = matchIndex >= log.length
  rules?.report('transfer.timeoutNow', isCaughtUp, { target: to, matchIndex, lastIndex: lastIndex(log) })
  if (!isCaughtUp) return
  server.transfer = { ...transfer, told: true }
  out.fact({ kind: 'TimeoutNowSent', server: id, rule: 'Thesis §3.10', to })
  out.send({ kind: 'TimeoutNow', from: id, to, leader: id, term })
}

/** Cancels a transfer that has timed out, so that the leader accepts commands again (Thesis §3.10). */
export function abandonLeadershipTransfer(server: Server, context: RaftContext): void {
  const { transfer, id } = server
  if (transfer === null) return
  context.rules?.report('transfer.abort', true, { target: transfer.to })
  server.transfer = null
  context.out.fact({ kind: 'TransferAbandoned', server: id, rule: 'Thesis §3.10', to: transfer.to })
}

/** Starts an election immediately at the leader's request, skipping PreVote (Thesis §3.10). */
export function onTimeoutNow(server: Server, message: TimeoutNow, context: RaftContext): void {
  const { from: leader } = message
  const why = reasonToIgnore(server, message)
  const { id, currentTerm } = server
  context.rules?.report('transfer.elect', why === null, { term: message.term, currentTerm, refusal: why })
  if (why !== null) {
    context.out.fact({ kind: 'TimeoutNowIgnored', server: id, rule: 'Thesis §3.10', leader, why })
    return
  }
  context.out.fact({ kind: 'TimeoutNowTaken', server: id, rule: 'Thesis §3.10', leader })
  startElection(server, 'Transfer', context)
}

function reasonToIgnore(
  server: Server,
  { term }: TimeoutNow,
): (LeadershipTransferFact & { kind: 'TimeoutNowIgnored' })['why'] | null {
  if (term < server.currentTerm) return 'StaleTerm'
  if (server.role === 'leader') return 'Leader'
  const ineligibility = findReasonNotToStartElection(server)
  // A server that has no configuration yet is not a member of the cluster either.
  return ineligibility === 'NoConfiguration' ? 'NotAMember' : ineligibility
}
