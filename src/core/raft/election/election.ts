// Figure 2, "Candidates": starting an election and counting its votes (§5.2).

import { assert } from '../../base/assert.ts'
import { type Micros, NEVER } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { CandidacyReason, IgnoredVoteReason } from '../model/election-facts.ts'
import { lastIndex, lastTerm } from '../model/log.ts'
import { hasVoteOf } from '../model/majority.ts'
import type { RequestVoteReply } from '../model/messages.ts'
import { findPeer, getPeer, type RaftPeerState, resetPeers, type Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { isLeaderStickinessEnabled } from './check-quorum.ts'
import { resetElectionTimer } from './election-timer.ts'
import { becomeLeader } from './leadership.ts'
import { nextTerm } from './terms.ts'

/** Makes the server a candidate in a new term (§5.2; Figure 2, "On conversion to candidate, start election"). */
export function startElection(server: Server, why: CandidacyReason, context: RaftContext): void {
  const { procedures, out } = context
  const before = { ...server }

  procedures.incrementTerm(server, context)
  convertToCandidate(server, why)
  procedures.voteForSelf(server, context)
  out.persist(server)
  resetElectionTimer(server, context)
  report.electionStarted(server, before, why, context)
  for (const peer of server.peers) sendRequestVote(server, peer, context)

  // In a cluster of one, its own vote is enough.
  becomeLeaderOnMajority(server, context)
}

/** Moves the server to the next term, in which it has not voted yet. */
export function incrementTerm(server: Server, _context: RaftContext): void {
  server.currentTerm = nextTerm(server.currentTerm)
  server.votedFor = null
}

function convertToCandidate(server: Server, why: CandidacyReason): void {
  server.role = 'candidate'
  server.leaderId = null
  server.byTransfer = why === 'Transfer'
  resetPeers(server) // forgets the votes of any earlier election
}

/** Casts a candidate's vote for itself. The vote counts once it is on disk: at once, or in `onOwnVoteWritten`. */
export function voteForSelf(server: Server, _context: RaftContext): void {
  server.votedFor = server.id
  server.hasOwnVote = true
}

/** Sends or resends a RequestVote to one peer and starts its retry timer (§5.1). */
export function sendRequestVote(server: Server, peer: RaftPeerState, context: RaftContext): void {
  assert(server.role === 'candidate', 'only a candidate asks for votes')
  peer.retryDue = (context.now + context.settings.rpcTimeout) as Micros
  context.out.send({
    kind: 'RequestVote',
    from: server.id,
    to: peer.id,
    // Not in the paper: every message names the leader that its sender knows. A candidate knows none.
    leader: server.leaderId,
    term: server.currentTerm,
    candidateId: server.id,
    lastLogIndex: lastIndex(server.log),
    lastLogTerm: lastTerm(server.log),
    transfer: server.byTransfer,
  })
}

/** Counts a vote (§5.2; Figure 2, "If votes received from majority of servers"). Call `adoptHigherTerm` first. */
export function onRequestVoteReply(server: Server, reply: RequestVoteReply, context: RaftContext): void {
  const ignored = context.procedures.findReasonToIgnoreVote(server, reply, context)
  if (ignored !== null) return report.voteReplyIgnored(server, reply, ignored, context)

  recordAnswer(getPeer(server, reply.from), reply.voteGranted)
  report.voteReplyCounted(server, reply, context)
  if (reply.voteGranted) becomeLeaderOnMajority(server, context)
}

function becomeLeaderOnMajority(server: Server, context: RaftContext): void {
  // The string is the ID of the rule under which the Algorithm panel shows this count.
  if (context.procedures.hasMajority(server, hasVoteOf, 'candidate.majority', context))
    becomeLeader(server, context)
}

/** Records a peer's answer to a request for a vote or pre-vote, and stops asking it. */
export function recordAnswer(peer: RaftPeerState, voteGranted: boolean): void {
  peer.vote = voteGranted ? 'granted' : 'refused'
  peer.retryDue = NEVER
}

/**
 * Returns why a reply does not belong to the current election, or `null` if it does. Figure 2 leaves this implicit,
 * but the network delays and duplicates messages.
 */
export function findReasonToIgnoreVote(
  server: Server,
  { from, term, requestTerm, voteGranted }: RequestVoteReply,
  { settings }: RaftContext,
): IgnoredVoteReason | null {
  if (requestTerm < server.currentTerm) return 'OldElection'
  if (requestTerm > server.currentTerm || term > server.currentTerm) return 'LaterElection'
  // A current reply can carry an earlier term only if the voter disregarded the request because it has a leader
  // (leader stickiness, Thesis §4.2.3). Such a reply is always a refusal.
  if (term < server.currentTerm && (voteGranted || !isLeaderStickinessEnabled(settings))) return 'OldElection'
  if (server.role !== 'candidate') return 'NotCandidate'
  const vote = findPeer(server, from)?.vote
  // This election's requests went only to the current peers, so a reply from any other server is left over.
  if (vote === undefined) return 'OldElection'
  // Each voter is counted once, except that a vote may replace that voter's earlier refusal. With leader stickiness,
  // a voter can refuse a request while it still hears a leader, and then grant a second copy of that request.
  return vote === 'granted' || (vote === 'refused' && !voteGranted) ? 'CountedBefore' : null
}

/** Counts a candidate's vote for itself once a slow disk has stored it. This may win the election. */
export function onOwnVoteWritten(server: Server, context: RaftContext): void {
  if (server.role !== 'candidate' || !hasVoteOf(server, server.id)) return
  report.ownVoteWritten(server, context)
  becomeLeaderOnMajority(server, context)
}
