// Extension: PreVote (Thesis §9.6). A server asks whether it could win before it raises its term.

import { assert } from '../../base/assert.ts'
import type { Micros } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { VoteRefusalReason } from '../model/election-facts.ts'
import { lastIndex, lastTerm } from '../model/log.ts'
import { hasVoteOf } from '../model/majority.ts'
import type { PreVote, PreVoteReply } from '../model/messages.ts'
import { findPeer, type RaftPeerState, resetPeers, type Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { describeLeaderContact, hasRecentLeaderContact } from './check-quorum.ts'
import { recordAnswer, startElection } from './election.ts'
import { resetElectionTimer } from './election-timer.ts'
import { nextTerm } from './terms.ts'

/** Makes the server a pre-candidate and asks its peers for pre-votes. `forced` is true if the user fired the timer. */
export function startPreVote(server: Server, forced: boolean, context: RaftContext): void {
  report.preVoteStarted(server, nextTerm(server.currentTerm), forced, context)
  server.role = 'pre-candidate'
  server.leaderId = null
  resetPeers(server)
  resetElectionTimer(server, context)
  for (const peer of server.peers) sendPreVote(server, peer, context)
  startElectionOnMajority(server, context)
}

/** Sends or resends a PreVote to one peer and starts its retry timer. */
export function sendPreVote(server: Server, peer: RaftPeerState, context: RaftContext): void {
  assert(server.role === 'pre-candidate', 'only a pre-candidate asks')
  peer.retryDue = (context.now + context.settings.rpcTimeout) as Micros
  context.out.send({
    kind: 'PreVote',
    from: server.id,
    to: peer.id,
    leader: server.leaderId,
    term: nextTerm(server.currentTerm),
    candidateId: server.id,
    lastLogIndex: lastIndex(server.log),
    lastLogTerm: lastTerm(server.log),
  })
}

/** Replies to a PreVote. The reply is not binding, so the term, vote and election timer are unchanged. */
export function onPreVote(server: Server, request: PreVote, context: RaftContext): void {
  const refusal = findReasonToRefuse(server, request, context)
  report.preVoteAnswered(server, request, refusal, context)
  context.out.send({
    kind: 'PreVoteReply',
    from: server.id,
    to: request.from,
    leader: server.leaderId,
    term: server.currentTerm,
    voteGranted: refusal === null,
    requestTerm: request.term,
  })
}

/** Returns why the server would not vote for the sender in the proposed term, or `null` if it would. */
function findReasonToRefuse(
  server: Server,
  request: PreVote,
  context: RaftContext,
): VoteRefusalReason['kind'] | null {
  const { procedures, rules } = context
  const isStale = request.term < server.currentTerm
  report.candidateTermChecked(server, request, isStale, context)
  if (isStale) return 'StaleTerm'
  const hasLeader = hasRecentLeaderContact(server, context)
  rules?.report('preVote.leaderContact', hasLeader, describeLeaderContact(server, context))
  if (hasLeader) return 'HearsLeader'
  // The server cannot have voted in a term that it has not reached, so in that case the check is only reported.
  if (request.term > server.currentTerm) report.votedForChecked(server, request, false, context)
  else if (procedures.hasVotedForAnother(server, request, context)) return 'AlreadyVoted'
  return procedures.isLogUpToDate(server, request, context) ? null : 'LogBehind'
}

/**
 * Counts a pre-vote and starts a real election once a majority has granted one. A voter does not adopt the proposed
 * term, so even a current reply can carry a lower term than the pre-candidate's.
 */
export function onPreVoteReply(server: Server, reply: PreVoteReply, context: RaftContext): void {
  const peer = findPeer(server, reply.from)
  const isOver = server.role !== 'pre-candidate' || reply.requestTerm !== nextTerm(server.currentTerm)
  if (isOver || peer === undefined) return report.voteReplyIgnored(server, reply, 'PreVoteOver', context)
  if (peer.vote === 'granted') return report.voteReplyIgnored(server, reply, 'CountedBefore', context)

  recordAnswer(peer, reply.voteGranted)
  report.preVoteReplyCounted(server, reply, context)
  if (reply.voteGranted) startElectionOnMajority(server, context)
}

function startElectionOnMajority(server: Server, context: RaftContext): void {
  if (context.procedures.hasMajority(server, hasVoteOf, 'preVote.majority', context))
    startElection(server, 'PreVotes', context)
}
