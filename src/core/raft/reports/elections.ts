// What a server reports about terms, votes and elections. The algorithm calls each function at the point that its
// comment describes, and none changes the server's state.

import { type LogIndex, logIndex, micros, NEVER, type ServerId, type Term } from '../../base/ids.ts'
import { listVoters } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import type {
  CandidacyReason,
  ComparedLogs,
  IgnoredVoteReason,
  VoteRefusalReason,
  VoteTally,
} from '../model/election-facts.ts'
import { lastEntryId, lastIndex } from '../model/log.ts'
import { countVoters, hasVoteOf } from '../model/majority.ts'
import type {
  AppendEntries,
  InstallSnapshot,
  PeerMessage,
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
} from '../model/messages.ts'
import type { ElectionTimeout, RuleValues } from '../model/rules.ts'
import { currentConfiguration, isVotingMember, type Server } from '../model/server.ts'

// Terms (§5.1)

/** The server has restarted with the term, vote and log that it had stored. */
export function restarted({ currentTerm, votedFor, log }: Server, { rules }: RaftContext): void {
  const stored = { currentTerm, votedFor }
  rules?.report('server.restart', true, { stored, restored: stored, lastIndex: lastIndex(log) })
}

/** The server has compared a message's term with its own. */
export function termsCompared(
  server: Server,
  { term }: PeerMessage,
  isHigher: boolean,
  context: RaftContext,
) {
  const { currentTerm, role } = server
  context.rules?.report('server.higherTerm', isHigher, { term, currentTerm, role })
}

/** The server has adopted a message's term. `before` is its state when the message arrived. */
export function termAdopted(before: Server, { term, from, kind }: PeerMessage, { out }: RaftContext): void {
  const { id, currentTerm: was, role } = before
  out.fact({ kind: 'TermAdopted', server: id, rule: '§5.1', oldTerm: was, term, role, from, message: kind })
}

/** The server has found a reply to be late or a duplicate. */
export function staleReply(
  { currentTerm, role }: Server,
  { from: peer, requestTerm }: { readonly from: ServerId; readonly requestTerm: Term },
  { rules }: RaftContext,
): void {
  rules?.report('server.staleReply', true, { peer, requestTerm, currentTerm, role })
}

// The election timer (§5.2)

const timeWaited = ({ electionSetAt }: Server, { now }: RaftContext) =>
  micros(Math.max(0, now - electionSetAt))

/** The server has reset its timer after hearing from the leader `peer`, or voting for it. */
export function timerReset(
  { electionDue }: Server,
  peer: ServerId,
  cause: RuleValues['follower.resetTimer']['cause'],
  { rules, now }: RaftContext,
): void {
  const timeout = electionDue === NEVER ? null : micros(electionDue - now)
  rules?.report('follower.resetTimer', timeout !== null, { peer, cause, timeout })
}

/** The section to cite for each reason not to start an election. */
const OBSTACLE_SECTIONS = {
  LeaseMayBeValid: 'Thesis §6.4.1',
  Learner: 'Thesis §4.2.1',
  NoConfiguration: 'Thesis §4.2.2',
  NotAMember: 'Thesis §4.2.2',
} as const

/** The timer has expired. `obstacle` is what keeps the server from starting an election, if anything. */
export function electionTimedOut(
  server: Server,
  isForced: boolean,
  obstacle: ElectionTimeout['obstacle'],
  context: RaftContext,
): void {
  const rule = server.role === 'follower' ? 'follower.timeout' : 'candidate.timeout'
  context.rules?.report(rule, obstacle === null, { waited: timeWaited(server, context), isForced, obstacle })
  if (obstacle === null) return
  context.out.fact({
    kind: 'ElectionNotStarted',
    server: server.id,
    rule: OBSTACLE_SECTIONS[obstacle],
    why: obstacle,
  })
}

/** The user has tried to fire a leader's election timer. */
export function leaderCannotTimeOut({ id, currentTerm: term }: Server, { out }: RaftContext): void {
  out.fact({ kind: 'LeaderHasNoElectionTimer', server: id, rule: '§5.2', term })
}

// Voters (§5.2, §5.4.1)

const lastEntries = ({ log }: Server, request: RequestVote | PreVote): ComparedLogs => ({
  voterLast: lastEntryId(log),
  candidateLast: { index: request.lastLogIndex, term: request.lastLogTerm },
})

/** The voter has checked whether the request is from an earlier term. */
export function candidateTermChecked(
  { currentTerm }: Server,
  { term }: RequestVote | PreVote,
  isStale: boolean,
  { rules }: RaftContext,
): void {
  rules?.report('requestVote.term', isStale, { term, currentTerm })
}

/** The voter has checked whether another candidate has its vote. */
export function votedForChecked(
  { currentTerm, votedFor }: Server,
  { term: requestTerm, candidateId }: RequestVote | PreVote,
  hasVoted: boolean,
  { rules }: RaftContext,
): void {
  // A PreVote can ask about a term that the voter has not reached.
  const term = requestTerm > currentTerm ? requestTerm : currentTerm
  rules?.report('requestVote.votedFor', hasVoted, { term, candidateId, rival: hasVoted ? votedFor : null })
}

/** The voter has compared the candidate's log with its own. */
export function logsCompared(
  server: Server,
  request: RequestVote | PreVote,
  isUpToDate: boolean,
  { rules }: RaftContext,
): void {
  const { voterLast, candidateLast } = lastEntries(server, request)
  rules?.report('requestVote.upToDate', !isUpToDate, { own: voterLast, candidate: candidateLast })
}

/** The voter is about to grant its vote. */
export function grantDecided(
  { candidateId }: RequestVote,
  isRepeated: boolean,
  { rules }: RaftContext,
): void {
  rules?.report('requestVote.grant', true, { candidateId, isRepeated })
}

/** The voter has granted its vote. `isRepeat` means that it had already voted for this candidate in this term. */
export function voteGranted(
  server: Server,
  request: RequestVote,
  isRepeat: boolean,
  { out }: RaftContext,
): void {
  const { id, currentTerm: term } = server
  const vote = { candidate: request.candidateId, term, isRepeat, logs: lastEntries(server, request) }
  out.fact({ kind: 'VoteGranted', server: id, rule: '§5.2', ...vote })
}

/** The section to cite for each reason to refuse a vote. */
const REFUSAL_SECTIONS = {
  StaleTerm: '§5.1',
  AlreadyVoted: '§5.2',
  LogBehind: '§5.4.1',
  HearsLeader: 'Thesis §4.2.3',
} as const

/** The voter has refused its vote. */
export function voteRefused(
  server: Server,
  request: RequestVote,
  reason: VoteRefusalReason['kind'],
  { out }: RaftContext,
): void {
  const { candidateId: candidate, term } = request
  const why = explainRefusal(server, request, reason)
  out.fact({ kind: 'VoteRefused', server: server.id, rule: REFUSAL_SECTIONS[reason], candidate, term, why })
}

function explainRefusal(
  server: Server,
  request: RequestVote | PreVote,
  kind: VoteRefusalReason['kind'],
): VoteRefusalReason {
  if (kind === 'StaleTerm') return { kind, ownTerm: server.currentTerm }
  if (kind === 'AlreadyVoted') return { kind, votedFor: server.votedFor as ServerId }
  if (kind === 'HearsLeader') return { kind, leader: server.leaderId }
  return { kind, ...lastEntries(server, request) }
}

// Candidates (§5.2)

/** The server has become a candidate. `before` is its state when it began. */
export function electionStarted(server: Server, before: Server, why: CandidacyReason, context: RaftContext) {
  const { id, currentTerm: term, votedFor } = server
  context.rules?.report('candidate.start', true, { currentTerm: before.currentTerm, to: term, votedFor })
  const candidacy = { term, isRepeat: before.role === 'candidate', waited: timeWaited(before, context), why }
  context.out.fact({ kind: 'BecameCandidate', server: id, rule: '§5.2', ...candidacy })
}

/** Counts a candidate's votes. In joint consensus, the old voters come first, and `joint` counts the new ones. */
function tallyVotes(server: Server, context: RaftContext): VoteTally {
  const { sets } = countVoters(server, (voter) => hasVoteOf(server, voter), context)
  const [first, joint = null] = sets.map(({ count, needed }) => ({ votes: count, needed }))
  return { votes: 0, needed: 0, ...first, joint }
}

/** The candidate has recorded a voter's answer. */
export function voteReplyCounted(server: Server, reply: RequestVoteReply, context: RaftContext): void {
  const answer = { server: server.id, rule: '§5.2', voter: reply.from, term: server.currentTerm } as const
  if (reply.voteGranted) context.out.fact({ kind: 'VoteCounted', ...answer, ...tallyVotes(server, context) })
  else context.out.fact({ kind: 'VoteDenied', ...answer })
}

/** The server has ignored a voter's answer. */
export function voteReplyIgnored(
  server: Server,
  reply: RequestVoteReply | PreVoteReply,
  why: IgnoredVoteReason,
  context: RaftContext,
): void {
  staleReply(server, reply, context)
  const { kind, from: voter, voteGranted: granted } = reply
  const rule = kind === 'PreVoteReply' ? 'Thesis §9.6' : '§5.2'
  const isSurplus = granted && why === 'NotCandidate' && server.role === 'leader'
  const answer = { voter, granted, why, ...(isSurplus && { isSurplus }) }
  context.out.fact({ kind: 'VoteReplyIgnored', server: server.id, rule, ...answer })
}

/** The candidate's vote for itself has reached its disk. */
export function ownVoteWritten(server: Server, context: RaftContext): void {
  const { id, currentTerm: term } = server
  context.out.fact({ kind: 'OwnVoteWritten', server: id, rule: '§5.2', term, ...tallyVotes(server, context) })
}

/** The candidate or pre-candidate is about to follow the leader of its term. */
export function yieldingToLeader(
  { id, role, currentTerm }: Server,
  { term, leaderId }: AppendEntries | InstallSnapshot,
  { out, rules }: RaftContext,
): void {
  rules?.report('candidate.yield', true, { term, currentTerm, leaderId })
  const rule = role === 'candidate' ? '§5.2' : 'Thesis §9.6'
  out.fact({ kind: 'YieldedToLeader', server: id, rule, leader: leaderId, term })
}

/** The candidate has won. Call this before its peers are reset, which erases their votes. */
export function electionWon(server: Server, { out }: RaftContext): void {
  const { id, currentTerm: term, peers, hasOwnVote } = server
  const voters = peers.filter(({ vote }) => vote === 'granted').map((peer) => peer.id)
  if (hasOwnVote && isVotingMember(server)) voters.unshift(id)
  const servers = listVoters(currentConfiguration(server)).length
  out.fact({ kind: 'BecameLeader', server: id, rule: '§5.2', term, voters, servers })
}

/** The new leader has reset nextIndex and matchIndex. */
export function progressInitialized({ log }: Server, { rules }: RaftContext): void {
  rules?.report('leader.initialize', true, { nextIndex: logIndex(lastIndex(log) + 1) })
}

/** The new leader has appended a no-op (§8). */
export function noOpAppended(
  { id, currentTerm: term }: Server,
  index: LogIndex,
  { out, rules }: RaftContext,
) {
  rules?.report('leader.noOp', true, { index, term })
  out.fact({ kind: 'NoOpAppended', server: id, rule: '§8', index, term })
}

// PreVote (Thesis §9.6)

/** The server is about to ask for pre-votes in the proposed `term`. */
export function preVoteStarted(server: Server, term: Term, forced: boolean, context: RaftContext): void {
  const { id, currentTerm, role } = server
  context.rules?.report('preVote.start', true, { currentTerm, proposedTerm: term })
  const round = { term, isRepeat: role === 'pre-candidate', waited: timeWaited(server, context), forced }
  context.out.fact({ kind: 'PreVoteStarted', server: id, rule: 'Thesis §9.6', ...round })
}

/** The voter has refused a pre-vote or, if `refusal` is `null`, granted it. */
export function preVoteAnswered(
  server: Server,
  request: PreVote,
  refusal: VoteRefusalReason['kind'] | null,
  { out, rules }: RaftContext,
): void {
  const { candidateId: candidate, term } = request
  const answer = { server: server.id, rule: 'Thesis §9.6', candidate, term } as const
  if (refusal !== null)
    return out.fact({ kind: 'PreVoteRefused', ...answer, why: explainRefusal(server, request, refusal) })
  rules?.report('preVote.grant', true, { candidateId: candidate, proposedTerm: term })
  out.fact({ kind: 'PreVoteGranted', ...answer, logs: lastEntries(server, request) })
}

/** The pre-candidate has recorded a voter's answer. */
export function preVoteReplyCounted(server: Server, reply: PreVoteReply, context: RaftContext): void {
  const { from: voter, requestTerm: term, voteGranted: isGranted } = reply
  const answer = { server: server.id, rule: 'Thesis §9.6', voter, term } as const
  if (isGranted) context.out.fact({ kind: 'PreVoteCounted', ...answer, ...tallyVotes(server, context) })
  else context.out.fact({ kind: 'PreVoteDenied', ...answer })
}
