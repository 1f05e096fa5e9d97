import type { ServerId } from '../../base/ids.ts'
import { emitRuleBrokenFact } from '../model/broken-rules.ts'
import type { RaftContext } from '../model/effects.ts'
import type { VoteRefusalReason } from '../model/election-facts.ts'
import { lastIndex, lastTerm } from '../model/log.ts'
import type { PreVote, RequestVote } from '../model/messages.ts'
import type { Server } from '../model/server.ts'
import type { BreakableRule } from '../model/settings.ts'

/** A server's decision on a RequestVote or PreVote request. */
export interface VoteDecision {
  /** The reason for refusing, or `null` if the vote is granted. */
  readonly why: VoteRefusalReason | null
  /** The Raft rules that were broken by granting the vote. */
  readonly broke: readonly BreakableRule[]
}

/** Creates the decision to refuse a vote or pre-vote for the given reason. */
export const refuseVote = (why: VoteRefusalReason): VoteDecision => ({ why, broke: [] })

/**
 * Decides whether to grant a vote (§5.2, §5.4.1). `votedFor` is `null` unless the server has already voted
 * for a different candidate in that term.
 */
export function decideVote(
  server: Server,
  request: RequestVote | PreVote,
  votedFor: ServerId | null,
  context: RaftContext,
): VoteDecision {
  const { rules, settings } = context
  const { term, candidateId } = request
  const isTaken = votedFor !== null
  rules?.report(
    'requestVote.votedFor',
    isTaken,
    { term, candidateId, rival: votedFor },
    isTaken && settings.voteTwice,
  )
  if (isTaken && !settings.voteTwice) return refuseVote({ kind: 'AlreadyVoted', votedFor })
  const compared = compareLogs(server, request, context)
  rules?.report(
    'requestVote.upToDate',
    compared.why !== null,
    {
      own: { index: lastIndex(server.log), term: lastTerm(server.log) },
      candidate: { index: request.lastLogIndex, term: request.lastLogTerm },
    },
    compared.broke.length > 0,
  )
  if (compared.why !== null) return compared
  const broke: readonly BreakableRule[] =
    votedFor === null ? compared.broke : ['voteTwice', ...compared.broke]
  for (const rule of broke) emitRuleBrokenFact(server, rule, context)
  return { why: null, broke }
}

/**
 * Refuses the vote if the candidate's log is less up-to-date than this server's, by last term and then length
 * (§5.4.1).
 */
function compareLogs(
  server: Server,
  request: RequestVote | PreVote,
  { settings }: RaftContext,
): VoteDecision {
  const mine = { index: lastIndex(server.log), term: lastTerm(server.log) }
  const theirs = { index: request.lastLogIndex, term: request.lastLogTerm }
  const behind = theirs.term < mine.term || (theirs.term === mine.term && theirs.index < mine.index)
  if (!behind) return { why: null, broke: [] }
  if (settings.voteWithoutComparing) return { why: null, broke: ['voteWithoutComparing'] }
  // §7: if no entry follows the snapshot, its last entry counts as the log's last.
  const isBoundary = mine.index > 0 && mine.index === server.log.base
  if (isBoundary && settings.ignoreSnapshotBoundary) return { why: null, broke: ['ignoreSnapshotBoundary'] }
  return refuseVote({ kind: 'LogBehind', mine, theirs })
}

/**
 * Returns the `broke` field of a vote's `Fact`, which lists the Raft rules that the vote violated. Returns
 * `{}` if there are none.
 */
export const rulesBrokenByVote = ({ broke }: VoteDecision): { readonly broke?: readonly BreakableRule[] } =>
  broke.length === 0 ? {} : { broke }
