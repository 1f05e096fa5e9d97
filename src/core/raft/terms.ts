import { NEVER, type Term, term } from '../base/ids.ts'
import { breaksRule } from './broken-rules.ts'
import { InvariantViolationError, type RaftContext } from './effects.ts'
import { setElectionTimer } from './election-timer.ts'
import type { AppendEntries, InstallSnapshot, PeerMessage } from './messages.ts'
import { rejectPendingRequests } from './reject.ts'
import type { Server } from './server.ts'

/**
 * §5.1; Figure 2, "Rules for Servers: All Servers": a server adopts any higher term, in a request or a reply, and
 * becomes a follower. It handles the message after that. A PreVote names a term that no server has yet (Thesis §9.6).
 */
export function adoptHigherTerm(server: Server, message: PeerMessage, context: RaftContext): void {
  if (message.term <= server.currentTerm || message.kind === 'PreVote') return
  if (isReply(message) && breaksRule(server, 'ignoreTermsInReplies', context)) return
  const { role, currentTerm: was } = server
  server.currentTerm = message.term
  server.votedFor = null
  becomeFollower(server, context)
  server.leaderId = null
  context.out.persist(server)
  context.out.fact({
    kind: 'TermAdopted',
    server: server.id,
    rule: '§5.1',
    was,
    term: message.term,
    role,
    from: message.from,
    message: message.kind,
  })
}

const isReply = (message: PeerMessage): boolean => 'requestTerm' in message

/**
 * Makes the server a follower and clears any leader state. Only a former leader gets a new election timer,
 * since a higher term alone must not postpone an election.
 */
export function becomeFollower(server: Server, context: RaftContext): void {
  const wasLeader = server.role === 'leader'
  server.role = 'follower'
  if (!wasLeader) return
  rejectPendingRequests(server, context)
  for (const peer of server.peers) peer.sendReason = null
  server.quorumDue = NEVER
  server.batchDue = NEVER
  server.transfer = null
  setElectionTimer(server, context)
}

/**
 * Accepts the sender of a current-term request as leader and resets the election timer, even if the request
 * is then refused (§5.2).
 * @throws InvariantViolationError if this server leads the same term.
 */
export function acknowledgeLeader(
  server: Server,
  request: AppendEntries | InstallSnapshot,
  context: RaftContext,
): void {
  const { leaderId: leader, term } = request
  if (server.role === 'leader')
    throw new InvariantViolationError(server, { kind: 'TwoLeaders', term, other: leader })
  if (server.role !== 'follower') {
    // votedFor stays: a candidate has voted for itself in this term, and a term has one vote.
    const rule = server.role === 'candidate' ? '§5.2' : 'D 9.6'
    server.role = 'follower'
    context.out.fact({ kind: 'YieldedToLeader', server: server.id, rule, leader, term })
  }
  server.leaderId = leader
  server.heardAt = context.now
  setElectionTimer(server, context)
}

/** Applies the `forgetTerm` and `forgetVote` bugs on restart. A correct server keeps both values (Figure 2). */
export function restoreTermAndVote(server: Server, context: RaftContext): void {
  if (server.currentTerm > 0 && breaksRule(server, 'forgetTerm', context)) {
    server.currentTerm = term(0)
    server.durableTerm = term(0)
    server.votedFor = null // a vote belongs to a term
  }
  if (server.votedFor !== null && breaksRule(server, 'forgetVote', context)) server.votedFor = null
}

export const nextTerm = (current: Term): Term => (current + 1) as Term
