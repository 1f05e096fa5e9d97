// The sentences that say why a server grants or refuses its vote (§5.2, §5.4.1). A deliberate bug can skip the one-vote
// rule or the comparison of logs, and then no sentence may say that the condition was met.

import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import { type BugId, hasBugEffect } from '#core/bugs/bugs.ts'
import type { VoteRefusalReason } from '#core/raft/model/election-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type Reason,
  simpleReason,
} from './fact-description.ts'

/** Describes a vote, and the conditions that the candidate met. */
export function describeVoteGrant(fact: FactOfKind<'VoteGranted'>, server: ServerId): FactDescription {
  const values = { server, candidate: fact.candidate, term: fact.term }
  if (fact.isRepeat)
    return {
      statement: claim('repeatedVote', '{server} repeated its vote for {candidate} in term {term}.', values),
      explanation: [describeReplyWaitingForDisk(fact)],
    }
  const headline = claim('voted', /* id: votesFor */ '{server} votes for {candidate}.', values)
  return {
    summary: ignoredEarlierVote(fact.bugs) ? [headline] : [headline, summarizeVoteReason(fact)],
    statement: claim(
      'voted',
      /* id: votedStatement */ '{server} <b>voted for {candidate} in term {term}</b>.',
      values,
    ),
    explanation: [explainVoteGrant(fact), describeReplyWaitingForDisk(fact)],
  }
}

/** Gives beginners one reason for a vote: the comparison of logs if it shows anything, or else the one-vote rule. */
function summarizeVoteReason({ candidate, logs, bugs }: FactOfKind<'VoteGranted'>): Claim {
  const candidateHasEntries = logs !== undefined && logs.candidateLast.index > 0
  return candidateHasEntries && passedLogCheck(bugs)
    ? claim('candidateIsUpToDate', '{candidate}’s log is at least as up-to-date.', { candidate })
    : claim('votesOnce', 'Each server has one vote per term.')
}

/**
 * Names the conditions for a vote that were met, or returns `null` if bugs bypassed both. If the server may have
 * forgotten an earlier vote (`mayHaveVoted`), the sentence says only that it had no record of one.
 */
function explainVoteGrant({ candidate, mayHaveVoted, bugs }: FactOfKind<'VoteGranted'>): Claim | null {
  const values = { candidate }
  if (ignoredEarlierVote(bugs))
    return passedLogCheck(bugs)
      ? claim('candidateIsUpToDate', '{candidate}’s log is at least as up-to-date.', values)
      : null
  if (!passedLogCheck(bugs))
    return mayHaveVoted
      ? claim('hadNoRecordOfVote', 'It had no record of a vote.')
      : claim('hadNotVoted', 'It had not voted yet.')
  return mayHaveVoted
    ? claim(
        'hadNoRecordAndIsUpToDate',
        'It had no record of a vote, and {candidate}’s log is at least as up-to-date.',
        values,
      )
    : claim(
        'hadNotVotedAndIsUpToDate',
        'It had not voted yet, and {candidate}’s log is at least as up-to-date.',
        values,
      )
}

/** Whether the candidate's log really was up-to-date (§5.4.1), given the `bugs` that the vote depended on. */
export const passedLogCheck = (bugs: readonly BugId[] = []): boolean =>
  !bugs.some((bug) => hasBugEffect(bug, 'votesForOutdatedLog'))

/** Whether one of the `bugs` made the server vote although it knew that it had voted for another candidate (§5.2). */
const ignoredEarlierVote = (bugs: readonly BugId[] = []): boolean =>
  bugs.some((bug) => hasBugEffect(bug, 'ignoresVotedFor'))

/** Says why a vote or a pre-vote was refused, in two wordings: one for beginners and one technical. */
export function explainVoteRefusal({
  why,
  server,
  candidate,
  term,
}: FactOfKind<'VoteRefused' | 'PreVoteRefused'>): Reason {
  switch (why.kind) {
    case 'StaleTerm':
      return [
        claim('requestTermIsOver', 'Term {term} is over.', { term }),
        explainStaleTerm(term, why.ownTerm),
      ]
    case 'HearsLeader':
      if (why.leader === server) return simpleReason(claim('leadsTerm', 'It is the leader itself.'))
      // The leader is unknown (`null`) after a restart. With leases, a server that has just restarted must assume that
      // it heard from a leader (Thesis §6.4.1).
      return simpleReason(
        why.leader === null
          ? claim('mayHaveHeardLeader', 'It may have just heard from a leader.')
          : claim('justHeardLeader', 'It has just heard from leader {leader}.', { leader: why.leader }),
      )
    case 'AlreadyVoted': {
      if (why.votedFor === server)
        return [
          claim('votedForItself', 'It voted for itself.'),
          claim('votedForItself', 'It has already voted for itself in term {term}.', { term }),
        ]
      const values = { candidate: why.votedFor, term }
      return [
        claim('votedForOther', 'It voted for {candidate}.', values),
        claim('votedForOther', 'It has already voted for {candidate} in term {term}.', values),
      ]
    }
    case 'LogBehind':
      return [
        claim('wasMoreUpToDate', '{server}’s log is more up-to-date than {candidate}’s.', {
          server,
          candidate,
        }),
        explainLogBehind(why, server, candidate),
      ]
    // Only the bug that compares logs by length alone refuses a vote for this reason.
    case 'LogShorter':
      return [
        claim('hasLongerLog', '{server}’s log is longer than {candidate}’s.', { server, candidate }),
        claim('hasLongerLog', '{server}’s log is longer ({length} entries vs. {candidateLength}).', {
          server,
          length: why.voterLast.index,
          candidateLength: why.candidateLast.index,
        }),
      ]
    default:
      return unreachable(why)
  }
}

/** Explains why the candidate's log is less up-to-date than the voter's: by last term, or else by length (§5.4.1). */
function explainLogBehind(
  { voterLast, candidateLast }: VoteRefusalReason & { kind: 'LogBehind' },
  server: ServerId,
  candidate: ServerId,
): Claim {
  if (candidateLast.index === 0)
    return claim('candidateLogIsEmpty', '{candidate}’s log is empty.', { candidate })
  if (voterLast.term === candidateLast.term)
    return claim(
      'candidateLogIsShorter',
      'Both logs end in term {term}, but {server}’s is longer ({length} entries vs. {candidateLength}).',
      {
        server,
        term: voterLast.term,
        length: voterLast.index,
        candidateLength: candidateLast.index,
      },
    )
  return claim(
    'candidateLogEndsEarlier',
    '{server}’s log ends in term {term}, but {candidate}’s ends in term {candidateTerm}.',
    { server, term: voterLast.term, candidate, candidateTerm: candidateLast.term },
  )
}
