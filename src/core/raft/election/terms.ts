// The rules that make a server a follower: it sees a higher term (§5.1), or hears from its term's leader (§5.2).

import { NEVER, type Term } from '../../base/ids.ts'
import { InvariantViolationError, type RaftContext } from '../model/effects.ts'
import type { AppendEntries, InstallSnapshot, PeerMessage } from '../model/messages.ts'
import type { Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { rejectPendingRequests } from './client-replies.ts'
import { postponeElection, resetElectionTimer } from './election-timer.ts'

/**
 * Figure 2, "All Servers": if a request or response contains a term T > currentTerm, sets currentTerm = T and converts
 * to follower (§5.1).
 */
export function adoptHigherTerm(server: Server, message: PeerMessage, context: RaftContext): void {
  const isHigher = message.term > server.currentTerm
  report.termsCompared(server, message, isHigher, context)
  if (!isHigher) return

  const before = { ...server }
  server.currentTerm = message.term
  server.votedFor = null // the server has not voted in the new term
  context.procedures.convertToFollower(server, context)
  context.out.persist(server)
  report.termAdopted(before, message, context)
}

/**
 * Makes the server a follower that knows no leader. Only a former leader gets a new election timer, since a higher
 * term alone must not postpone an election.
 */
export function convertToFollower(server: Server, context: RaftContext): void {
  const wasLeader = server.role === 'leader'
  server.role = 'follower'
  if (wasLeader) {
    clearLeaderState(server, context)
    resetElectionTimer(server, context)
  }
  server.leaderId = null
}

function clearLeaderState(server: Server, context: RaftContext): void {
  rejectPendingRequests(server, context)
  for (const peer of server.peers) peer.sendReason = null
  server.quorumDue = NEVER
  server.batchDue = NEVER
  server.transfer = null
}

/**
 * Recognizes the request's sender as the leader of the current term and resets the election timer (§5.2).
 * @throws InvariantViolationError if this server leads the same term.
 */
export function acknowledgeLeader(
  server: Server,
  request: AppendEntries | InstallSnapshot,
  context: RaftContext,
): void {
  const { leaderId, term } = request
  if (server.role === 'leader')
    throw new InvariantViolationError(server, { kind: 'TwoLeaders', term, other: leaderId })
  if (server.role !== 'follower') context.procedures.yieldToLeader(server, request, context)
  server.leaderId = leaderId
  server.heardAt = context.now
  postponeElection(server, leaderId, 'leader', context)
}

/**
 * Figure 2, "Candidates": if AppendEntries is received from a new leader, converts to follower. The term does not
 * change, so the server keeps its votedFor.
 */
export function yieldToLeader(
  server: Server,
  request: AppendEntries | InstallSnapshot,
  context: RaftContext,
): void {
  report.yieldingToLeader(server, request, context)
  server.role = 'follower'
}

/** Returns the term after `current`, in which a server's next election takes place (§5.2). */
export const nextTerm = (current: Term): Term => (current + 1) as Term
