// Figure 2, "RequestVote RPC": the receiver's side.

import type { ServerId } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { VoteRefusalReason } from '../model/election-facts.ts'
import { lastEntryId } from '../model/log.ts'
import { compareLogEnds } from '../model/log-end.ts'
import type { PreVote, RequestVote } from '../model/messages.ts'
import type { Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { postponeElection } from './election-timer.ts'

/** Grants or refuses a vote (§5.2, §5.4.1; Figure 2, "Receiver implementation"). Call `adoptHigherTerm` first. */
export function onRequestVote(server: Server, request: RequestVote, context: RaftContext): void {
  const { procedures } = context

  // 1. Reply false if term < currentTerm.
  if (procedures.isCandidateStale(server, request, context))
    return procedures.refuseVote(server, request, 'StaleTerm', context)

  // 2. Grant the vote if votedFor is null or candidateId, and the candidate's log is at least as up-to-date.
  if (procedures.hasVotedForAnother(server, request, context))
    return procedures.refuseVote(server, request, 'AlreadyVoted', context)
  if (!procedures.isLogUpToDate(server, request, context))
    return procedures.refuseVote(server, request, 'LogBehind', context)
  grantVote(server, request, context)
}

/** Whether the request comes from an earlier term (§5.1). */
export function isCandidateStale(server: Server, request: RequestVote, context: RaftContext): boolean {
  const isStale = request.term < server.currentTerm
  report.candidateTermChecked(server, request, isStale, context)
  return isStale
}

/** Whether the server's one vote in its term has gone to another candidate (§5.2). */
export function hasVotedForAnother(
  server: Server,
  request: RequestVote | PreVote,
  context: RaftContext,
): boolean {
  const hasVoted = server.votedFor !== null && server.votedFor !== request.candidateId
  report.votedForChecked(server, request, hasVoted, context)
  return hasVoted
}

/** Whether the candidate's log is at least as up-to-date as the server's (§5.4.1). */
export function isLogUpToDate(server: Server, request: RequestVote | PreVote, context: RaftContext): boolean {
  const candidateLast = { index: request.lastLogIndex, term: request.lastLogTerm }
  const voterLast = lastEntryId(server.log)
  const isUpToDate = compareLogEnds(candidateLast, voterLast) >= 0
  report.logsCompared(server, request, isUpToDate, context)
  return isUpToDate
}

function grantVote(server: Server, request: RequestVote, context: RaftContext): void {
  // A repeated request does not reset the timer, or a retrying candidate would keep its voters from timing out.
  const isRepeated = server.votedFor === request.candidateId
  report.grantDecided(request, isRepeated, context)
  if (!isRepeated) {
    context.procedures.recordVote(server, request.candidateId, context)
    context.out.persist(server)
    abandonPreVote(server)
    postponeElection(server, request.candidateId, 'vote', context)
  }
  report.voteGranted(server, request, isRepeated, context)
  reply(server, request, true, context)
}

/** Gives the server's vote in its current term to `candidate`. The caller persists it. */
export function recordVote(server: Server, candidate: ServerId, _context: RaftContext): void {
  server.votedFor = candidate
}

/** Voting for another candidate ends the server's own pre-vote (Thesis §9.6). */
function abandonPreVote(server: Server): void {
  if (server.role === 'pre-candidate') server.role = 'follower'
}

/** Replies false. The election timer keeps running, so that a candidate that cannot win delays nobody. */
export function refuseVote(
  server: Server,
  request: RequestVote,
  why: VoteRefusalReason['kind'],
  context: RaftContext,
): void {
  report.voteRefused(server, request, why, context)
  reply(server, request, false, context)
}

function reply(server: Server, request: RequestVote, voteGranted: boolean, { out }: RaftContext): void {
  out.send({
    kind: 'RequestVoteReply',
    from: server.id,
    to: request.from,
    leader: server.leaderId,
    term: server.currentTerm,
    voteGranted,
    requestTerm: request.term,
  })
}
