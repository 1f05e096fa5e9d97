// Counts majorities from the servers' own states and from the replies that arrived.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { RunHistory } from './history.ts'
import type { TraceStep } from './step.ts'

/** Whether a voter backed a decision: it did and the decider `heard` so, it `did`, it did `not`, or `unknown`. */
type Support = 'heard' | 'did' | 'not' | 'unknown'

/** A line that is written after its handler's reply was sent is assumed to be at most this late. */
const MAX_LOGGING_DELAY_MICROS = 20_000

/**
 * Checks that a majority backed the decision at `step`. Returns the supporters if too few did, or the evidence
 * that is missing. The shortfall is harmless if a majority did, but the decider had not heard from it yet. That
 * is checked only if `showsCause`, since a decision can be logged before the replies that it counted.
 */
export function findQuorumShortfall(
  run: RunHistory,
  step: TraceStep,
  showsCause: boolean,
  supportOf: (voter: number) => Support,
) {
  // A late server may not be a member yet, so it counts only in the decision's favor.
  const voters = run
    .votersAt(step)
    ?.filter((voter) => !run.lateServers.has(voter) || supportOf(voter) !== 'not')
  if (voters === undefined) return 'members'
  const { grants, replies, hasGap } = run.of(step.node, step.term)
  if (grants.has(null) || replies.has(null)) return 'peer'
  const supports = voters.map(supportOf)
  const having = (...levels: Support[]) => voters.filter((_, i) => levels.includes(supports[i] as Support))
  const hasMajority = (...levels: Support[]) => 2 * having(...levels).length > voters.length
  const servers = voters.length
  if (!hasMajority('heard', 'did', 'unknown'))
    return { supporters: having('heard', 'did'), servers, isHarmless: false }
  if (!hasMajority('heard', 'did')) return 'otherServers'
  const isUnheard = showsCause && !step.event.early && !hasGap && !hasMajority('heard', 'unknown')
  return isUnheard ? { supporters: having('heard'), servers, isHarmless: true } : !run.hasOrder && 'order'
}

/** Returns a voter's support for the server that becomes leader of `term` at `step`. */
export function findVoteSupport(run: RunHistory, step: TraceStep, term: number, voter: number): Support {
  const grant = run.of(step.node, term).grants.get(voter)
  const isHeard = grant !== undefined && grant.place <= step.place
  if (voter === step.node || (isHeard && run.habits.hasExactReplyTerms)) return 'heard'
  const { votes, hasGap } = run.of(voter, term)
  const vote = votes.get(step.node)
  if (vote !== undefined && (isHeard || run.mayPrecede(vote, step))) return isHeard ? 'heard' : 'did'
  const last = run.lastSteps[voter]
  const showsVote =
    last !== undefined &&
    last.place > step.place &&
    (last.vote !== null || run.kinds.has('send RequestVoteReply'))
  const mayHaveReplied = grant !== undefined || !run.kinds.has('recv RequestVoteReply')
  return hasGap || (mayHaveReplied && !showsVote) ? 'unknown' : 'not'
}

/** Returns a voter's support for the leader of `term`, which commits entry `index` at `step`. */
export function findCommitSupport(
  run: RunHistory,
  step: TraceStep,
  term: number,
  index: number,
  voter: number,
): Support {
  if (voter === step.node) return index <= (step.log?.length ?? index) ? 'heard' : 'not'
  const replies = run.of(step.node, term).replies.get(voter) ?? []
  const count = countLeadingMatches(replies, ({ place }) => place <= step.place)
  const reply = replies[count - 1]
  if ((run.of(step.node, term).heardMatches.get(voter)?.[count - 1] ?? 0) >= index) return 'heard'
  const { matches, matchAtReplies, hasGap } = run.of(voter, term)
  const last = run.lastSteps[voter]
  const isUntraced = last === undefined || (last.log === null && !run.kinds.has('recv AppendEntries'))
  const hasUnloggedReplies = count > matchAtReplies.length && (isUntraced || last.place < step.place)
  // A handler that sends its reply before it writes its line makes replies arrive ahead of their lines.
  const stored = matches[countLeadingMatches(matches, (match) => match.index < index)]?.step
  const isAheadByCount =
    !run.hasDuplicates &&
    reply !== undefined &&
    stored !== undefined &&
    stored.place > reply.place &&
    (matchAtReplies[count - 1] ?? 0) >= index
  const isAheadByTime =
    run.hasLateLines &&
    reply !== undefined &&
    stored !== undefined &&
    (stored.previous?.place ?? 0) < reply.place &&
    stored.event.at - reply.event.at < MAX_LOGGING_DELAY_MICROS
  const hasEntry = run.findMatch(voter, term, step) >= index
  if (hasGap || hasUnloggedReplies || isAheadByCount || isAheadByTime) return hasEntry ? 'heard' : 'unknown'
  if (hasEntry) return 'did'
  const showsReplies = run.kinds.has('recv AppendEntriesReply')
  return !showsReplies && (isUntraced || run.kinds.has('recv Other')) ? 'unknown' : 'not'
}
