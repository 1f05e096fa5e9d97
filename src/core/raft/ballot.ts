import type { ServerId } from '../base/ids.ts'
import { reportBrokenRule } from './broken-rules.ts'
import type { RaftContext } from './effects.ts'
import type { VoteRefusal } from './election-facts.ts'
import { lastIndex, lastTerm } from './log.ts'
import type { PreVote, RequestVote } from './messages.ts'
import type { Server } from './server.ts'
import type { BreakableRule } from './settings.ts'

/** How a server answers a candidate. */
export interface VoteDecision {
  /** Why it refuses; `null` if it votes for the candidate. */
  readonly why: VoteRefusal | null
  /** The rules that the vote breaks. */
  readonly broke: readonly BreakableRule[]
}

export const refuseVote = (why: VoteRefusal): VoteDecision => ({ why, broke: [] })

/** §5.2, §5.4.1: decides on a vote. `votedFor` is another candidate that already has this term's vote. */
export function decideVote(
  server: Server,
  request: RequestVote | PreVote,
  votedFor: ServerId | null,
  context: RaftContext,
): VoteDecision {
  if (votedFor !== null && !context.settings.voteTwice) return refuseVote({ kind: 'AlreadyVoted', votedFor })
  const compared = compareLogs(server, request, context)
  if (compared.why !== null) return compared
  const broke: readonly BreakableRule[] =
    votedFor === null ? compared.broke : ['voteTwice', ...compared.broke]
  for (const rule of broke) reportBrokenRule(server, rule, context)
  return { why: null, broke }
}

/** §5.4.1: the log with the later last term is more up-to-date; if the terms are equal, the longer log is. */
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

/** For the fact of a vote: the rules it broke, if any. */
export const brokenRulesField = ({ broke }: VoteDecision): { readonly broke?: readonly BreakableRule[] } =>
  broke.length === 0 ? {} : { broke }
