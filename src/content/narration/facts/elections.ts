import { unreachable } from '#core/base/assert.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import {
  type ElectionFact,
  type LeaderEligibilityFact,
  PRE_VOTE_RULE,
  type PreVoteFact,
  type VoteTally,
} from '#core/raft/model/election-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import {
  describeReplyWaitingForDisk,
  type FactDescription,
  type FactFormatters,
  type Reason,
  simpleReason,
} from './fact-description.ts'
import { describeVoteGrant, explainVoteRefusal, passedLogCheck } from './votes.ts'

/** Formatters for term changes, votes and elections (Raft §5.1, §5.2, §5.4.1). */
export const ELECTION_FACT_FORMATTERS: FactFormatters<ElectionFact['kind'] | 'VoteSplit'> = {
  BecameCandidate: describeCandidacy,
  LeaderHasNoElectionTimer: ({ term }, server) => ({
    summary: [
      claim('hasNoElectionTimer', '{server} cannot time out.', { server }),
      claim('isLeader', 'It is the leader.'),
    ],
    statement: claim('hasNoElectionTimer', '{server} <b>has no election timer</b>.', { server }),
    explanation: [claim('leadsTerm', 'It is the leader of term {term}.', { term })],
  }),
  VoteRetried: describeVoteRetry,
  VoteGranted: describeVoteGrant,
  VoteRefused: (fact, server) => {
    const values = { server, candidate: fact.candidate }
    const [simpleCause, technicalCause] = explainVoteRefusal(fact)
    return {
      summary: [claim('refusedVote', '{server} does not vote for {candidate}.', values), simpleCause],
      statement: claim('refusedVote', '{server} <b>refused {candidate}’s vote request</b>.', values),
      explanation: [technicalCause, describeReplyWaitingForDisk(fact)],
    }
  },
  VoteCounted: (fact, server) => ({
    statement: claim('gotVote', '{server} got {voter}’s vote.', { server, voter: fact.voter }),
    explanation: [describeVoteTally(fact)],
  }),
  OwnVoteWritten: (fact, server) => ({
    statement: claim('countedOwnVote', '{server} counted its own vote, which is now on disk.', { server }),
    explanation: [describeVoteTally(fact)],
  }),
  VoteDenied: ({ voter, term }, server) => ({
    statement: claim('wasDeniedVote', '{server} did not get {voter}’s vote in term {term}.', {
      server,
      voter,
      term,
    }),
  }),
  VoteReplyIgnored: describeIgnoredVoteReply,
  VoteSplit: describeSplitVote,
  BecameLeader: describeNewLeader,
  TermAdopted: describeTermChange,
  YieldedToLeader: describeYieldToLeader,
}

/** Elections and pre-votes share some kinds of fact. The section that a fact cites, its `rule`, tells them apart. */
const isPreVote = (rule: string): boolean => rule === PRE_VOTE_RULE

function describeCandidacy(fact: FactOfKind<'BecameCandidate'>, server: ServerId): FactDescription {
  const { term, isRepeat } = fact
  const isWaitingForDisk = fact.heldFor !== undefined
  const [simpleCause, technicalCause] = explainCandidacy(fact)
  return {
    summary: [
      isRepeat
        ? claim('startsAnotherElection', '{server} starts another election.', { server })
        : claim('startsElection', '{server} starts an election.', { server }),
      simpleCause,
    ],
    statement: isRepeat
      ? claim('becameCandidateAgain', '{server} <b>became a candidate again</b> in term {term}.', {
          server,
          term,
        })
      : claim('becameCandidate', '{server} <b>became a candidate</b> in term {term}.', { server, term }),
    explanation: [
      technicalCause,
      isWaitingForDisk ? claim('voteRequestsHeld', 'Its vote requests are waiting for a disk write.') : null,
    ],
  }
}

function describeVoteRetry(
  { to, rule, heldFor }: FactOfKind<'VoteRetried'>,
  server: ServerId,
): FactDescription {
  const values = { server, voter: to }
  const isWaitingForDisk = heldFor !== undefined
  if (isWaitingForDisk)
    return {
      statement: claim('queuedVoteRetry', '{server} queued another vote request for {voter}.', values),
      explanation: [claim('messageHeld', 'The message is waiting for a disk write.')],
    }
  return {
    statement: isPreVote(rule)
      ? claim('retriedPreVote', '{server} asked {voter} again for its pre-vote.', values)
      : claim('retriedVote', '{server} asked {voter} again for its vote.', values),
    explanation: [claim('noReplyYet', 'No reply has arrived yet.')],
  }
}

function describeIgnoredVoteReply(
  { voter, granted, why, rule, isSurplus }: FactOfKind<'VoteReplyIgnored'>,
  server: ServerId,
): FactDescription {
  const values = { server, voter }
  if (isSurplus)
    return {
      statement: claim('gotSurplusVote', '{server} got {voter}’s vote after it had already won.', values),
    }
  const explanation = [IGNORED_VOTE_REASONS[why]]
  if (isPreVote(rule))
    return {
      statement: claim('ignoredPreVoteReply', '{server} ignored {voter}’s PreVote reply.', values),
      explanation,
    }
  return {
    statement: granted
      ? claim('ignoredVote', '{server} ignored {voter}’s vote.', values)
      : claim('ignoredVoteRefusal', '{server} ignored {voter}’s refusal.', values),
    explanation,
  }
}

/** Describes a candidate or pre-candidate that hears from its term's leader and becomes a follower. */
function describeYieldToLeader(
  { rule, leader, term }: FactOfKind<'YieldedToLeader'>,
  server: ServerId,
): FactDescription {
  const values = { server, leader, term }
  // A pre-candidate never started an election, so it has none to give up.
  if (isPreVote(rule))
    return {
      summary: [
        claim('abandonsPreVote', '{server} abandons its pre-vote.', values),
        claim('otherIsLeader', '{leader} is already the leader.', values),
      ],
      statement: claim('abandonedPreVote', '{server} <b>abandoned its pre-vote</b>.', values),
      explanation: [claim('heardFromLeader', '{leader} is the leader of term {term}.', values)],
    }
  return {
    summary: [
      claim('abandonsElection', '{server} abandons its election.', values),
      claim('heardFromLeader', 'It hears from the winner, {leader}.', values),
    ],
    statement: claim('abandonedElection', '{server} <b>became a follower again</b>.', values),
    explanation: [
      claim(
        'heardFromLeader',
        /* id: wasElectedSummary */ '{leader} was elected leader of term {term}.',
        values,
      ),
    ],
  }
}

/** A headline gives at most this many vote counts. A longer score, like "1 to 1 to 3 to 2", is left to the picture. */
const MAX_TALLIES_IN_HEADLINE = 3

function describeSplitVote({ term, tallies, needed }: FactOfKind<'VoteSplit'>): FactDescription {
  const values = { term, tallies, needed, servers: tallies.map(({ candidate }) => candidate) }
  const reason = claim('voteWasSplit', /* id: votesNeeded */ 'It takes {needed} votes to win.', values)
  const headline =
    tallies.length > MAX_TALLIES_IN_HEADLINE
      ? claim('voteIsSplit', /* id: voteIsSplitManyWays */ '{servers} split the vote.', values)
      : claim('voteIsSplit', '{servers} split the votes cast, {tallies}.', values)
  return {
    summary: [headline, reason],
    statement: claim(
      'voteWasSplit',
      '<b>Split vote</b> in term {term} between {servers}: {tallies}.',
      values,
    ),
    explanation: [reason],
    rule: '§5.2',
  }
}

function describeNewLeader(fact: FactOfKind<'BecameLeader'>, server: ServerId): FactDescription {
  const { term, voters } = fact
  const headline = claim('isLeader', /* id: isNowLeader */ '{server} is the leader of term {term}.', {
    server,
    term,
  })
  // An imported trace may not record the votes.
  if (voters.length === 0)
    return {
      summary: [headline],
      statement: claim('wasElected', '{server} <b>was elected leader of term {term}</b>.', { server, term }),
    }
  return { summary: [headline, summarizeWinningVotes(fact)], statement: describeWinningVoters(fact) }
}

/** Names the voters. A bug or a change of membership can make a server win without its own vote. */
function describeWinningVoters({ server, term, voters, servers: total }: FactOfKind<'BecameLeader'>): Claim {
  const others = voters.filter((voter) => voter !== server)
  const values = { server, term, voters: others, votes: voters.length, total }
  if (others.length === 0)
    return claim(
      'wasElectedAlone',
      '{server} <b>was elected leader of term {term}</b> with its own vote ({votes} of {total}).',
      values,
    )
  return voters.includes(server)
    ? claim(
        'wasElectedByOthers',
        '{server} <b>was elected leader of term {term}</b> with votes from {voters} ({votes} of {total}, counting its own).',
        values,
      )
    : claim(
        'wasElectedWithoutOwnVote',
        '{server} <b>was elected leader of term {term}</b> with votes from {voters} ({votes} of {total}).',
        values,
      )
}

/** Says how many votes the leader had at the moment it won, out of `total` voters. More may arrive later. */
function summarizeWinningVotes({ server, voters, servers: total }: FactOfKind<'BecameLeader'>): Claim {
  const votes = voters.length
  // A leader can win without a majority if, for example, the user has turned on the bug that shrinks the quorum.
  const isMajority = 2 * votes > total
  if (!voters.includes(server) || !isMajority)
    return claim('wasElected', 'It won with {votes} of {total} votes.', { votes, total })
  return total === 1
    ? claim('isOnlyMember', 'It is the only voter.')
    : claim('wonCountingOwnVote', 'It took {votes} of {total} votes.', { votes, total })
}

/**
 * Says why a server became a candidate, first in simple words and then technically. `FewPreVotes` and `StaleTransfer`
 * arise only from deliberate bugs.
 */
function explainCandidacy(fact: FactOfKind<'BecameCandidate'>): Reason {
  const { why, term, isRepeat, waited, keepsTerm } = fact
  switch (why) {
    case 'TimedOut': {
      if (!isRepeat)
        return [
          claim('electionTimerExpired', 'It heard from no leader in time.'),
          explainElectionTimeout(waited),
        ]
      // A bug can make a candidate try again without starting a new term.
      const lostTerm = keepsTerm ? term : term - 1
      return [claim('lostElection', 'It did not win the last one.'), explainLostElection(lostTerm, waited)]
    }
    case 'Forced':
      return simpleReason(claim('wasForcedToTimeOut', 'It was forced to time out.'))
    case 'PreVotes':
      return [
        claim('wonPreVote', 'It won the pre-vote.'),
        claim('wonPreVote', 'A majority granted its pre-vote request.'),
      ]
    case 'FewPreVotes':
      return [
        claim('wonPreVoteWithMinority', 'It treats a minority as a quorum.'),
        claim('wonPreVoteWithMinority', 'Only a minority would vote for it, but it treats that as a quorum.'),
      ]
    case 'StaleTransfer':
      return [
        claim('obeyedStaleTimeoutNow', 'It got an old TimeoutNow.'),
        claim('obeyedStaleTimeoutNow', 'It obeyed a TimeoutNow from an older term.'),
      ]
    case 'Transfer':
      return [
        claim('wasToldToTakeOver', 'The leader asked it to take over.'),
        claim('wasToldToTakeOver', 'The leader is transferring leadership to it.'),
      ]
    default:
      return unreachable(why)
  }
}

/** `waited` is the time since the timer was reset, or `null` in an imported trace, which does not record it. */
const explainElectionTimeout = (waited: Micros | null): Claim =>
  waited === null
    ? claim('electionTimerExpired', 'Its election timer expired.')
    : claim('electionTimerExpired', 'Its election timer expired after {duration}.', { duration: waited })

const explainLostElection = (term: number, waited: Micros | null): Claim =>
  waited === null
    ? claim('lostElection', 'It did not win a majority in term {term}.', { term })
    : claim('lostElection', 'It did not win a majority in term {term} within {duration}.', {
        term,
        duration: waited,
      })

/** Describes a vote count. Under joint consensus, the old and new voters are counted separately (§6). */
function describeVoteTally({ votes, needed, joint }: VoteTally): Claim {
  if (joint === null)
    return claim('voteTally', 'It has {votes} of the {needed} votes it needs.', { votes, needed })
  return claim(
    'jointVoteTally',
    'It has {votes} of the {needed} votes it needs from the old members, and {newVotes} of {newNeeded} from the new members.',
    { votes, needed, newVotes: joint.votes, newNeeded: joint.needed },
  )
}

const IGNORED_VOTE_REASONS: Readonly<Record<FactOfKind<'VoteReplyIgnored'>['why'], Claim>> = {
  OldElection: claim('replyIsFromEarlierTerm', 'The reply is from an earlier term.'),
  LaterElection: claim('replyIsFromLaterTerm', 'The reply is from a later term.'),
  NotCandidate: claim('electionIsOver', 'It is no longer a candidate.'),
  PreVoteOver: claim('preVoteIsOver', 'That pre-vote is over.'),
  CountedBefore: claim('voteIsDuplicate', 'It already has that server’s answer.'),
}

/**
 * Describes a server that adopts a higher term from a message (§5.1). `formerRole` is the role that it gave up, or
 * `null` if a bug let it remain the leader.
 */
function describeTermChange(
  { oldTerm, term, role: formerRole, from, message }: FactOfKind<'TermAdopted'>,
  server: ServerId,
): FactDescription {
  const explanation = [
    claim('sawHigherTerm', '{message} has a higher term ({term} > {oldTerm}).', {
      message: { kind: message, from },
      term,
      oldTerm,
    }),
  ]
  const reason = claim('sawHigherTerm', 'That news came from {sender}.', { sender: from })
  switch (formerRole) {
    case 'leader':
      return {
        summary: [
          claim('stepsDownForHigherTerm', '{server} sees term {term} from {sender} and steps down.', {
            server,
            term,
            sender: from,
          }),
          claim('stepsDown', 'It is a follower again.'),
        ],
        statement: claim('steppedDown', '{server} <b>stepped down</b>.', { server }),
        explanation,
      }
    case 'candidate':
      return {
        summary: [
          claim('abandonsElection', '{server} sees term {term} and withdraws.', { server, term }),
          reason,
        ],
        statement: claim('abandonedElection', '{server} <b>abandoned its election</b>.', { server }),
        explanation,
      }
    case 'pre-candidate':
    case 'follower':
    case null:
      return {
        statement: claim('sawHigherTerm', /* id: movedToTerm */ '{server} <b>moved to term {term}</b>.', {
          server,
          term,
        }),
        explanation,
      }
    default:
      return unreachable(formerRole)
  }
}

/**
 * Formatters for pre-votes (Thesis §9.6), and for servers that step down or do not start an election
 * (Thesis §6.2, Raft §6).
 */
export const PRE_VOTE_AND_ELIGIBILITY_FACT_FORMATTERS: FactFormatters<
  (PreVoteFact | LeaderEligibilityFact)['kind']
> = {
  PreVoteStarted: (fact, server) => ({
    summary: [
      claim('asksForPreVotes', '{server} asks if it could be elected.', { server }),
      claim('keepsTerm', 'Its term stays the same.'),
    ],
    statement: fact.isRepeat
      ? claim('startedAnotherPreVote', '{server} <b>started another pre-vote for term {term}</b>.', {
          server,
          term: fact.term,
        })
      : claim('startedPreVote', '{server} <b>started a pre-vote for term {term}</b>.', {
          server,
          term: fact.term,
        }),
    explanation: [explainPreVote(fact)],
  }),
  PreVoteGranted: ({ candidate, term, bugs }, server) => {
    const values = { server, candidate, term }
    return {
      statement: claim(
        'grantedPreVote',
        '{server} <b>would vote for {candidate} in term {term}</b>.',
        values,
      ),
      explanation: [
        // Call the log up-to-date only if the pre-vote did not depend on a bug in the comparison.
        passedLogCheck(bugs)
          ? claim(
              'heardNoLeaderAndIsUpToDate',
              'It has not heard from a leader recently, and {candidate}’s log is at least as up-to-date.',
              values,
            )
          : claim('heardNoLeader', 'It has not heard from a leader recently.'),
      ],
    }
  },
  PreVoteRefused: (fact, server) => {
    const values = { server, candidate: fact.candidate }
    const [simpleCause, technicalCause] = explainVoteRefusal(fact)
    return {
      summary: [claim('refusedPreVote', '{server} would not vote for {candidate}.', values), simpleCause],
      statement: claim('refusedPreVote', '{server} <b>refused {candidate}’s pre-vote</b>.', values),
      explanation: [technicalCause],
    }
  },
  PreVoteCounted: (fact, server) => ({
    statement: claim('gotPreVote', '{server} got {voter}’s pre-vote.', { server, voter: fact.voter }),
    explanation: [describeVoteTally(fact)],
  }),
  PreVoteDenied: ({ voter, term }, server) => ({
    statement: claim('wasDeniedPreVote', '{server} did not get {voter}’s pre-vote for term {term}.', {
      server,
      voter,
      term,
    }),
  }),
  SteppedDown: ({ why }, server) => {
    const [simpleCause, technicalCause] = explainStepDown(why)
    return {
      summary: [claim('stepsDown', '{server} steps down.', { server }), simpleCause],
      statement: claim('steppedDown', '{server} <b>stepped down</b>.', { server }),
      explanation: [technicalCause],
    }
  },
  ElectionNotStarted: ({ why }, server) => ({
    statement: claim('startedNoElection', '{server} <b>did not start an election</b>.', { server }),
    explanation: [NO_ELECTION_REASONS[why]],
  }),
}

const NO_ELECTION_REASONS: Readonly<Record<FactOfKind<'ElectionNotStarted'>['why'], Claim>> = {
  NoConfiguration: claim('hasNoCluster', 'It does not belong to a cluster yet.'),
  NotAMember: claim('isNotMember', 'It is not a member of its latest configuration.'),
  Learner: claim('isLearner', 'It is a learner.'),
  LeaseMayBeValid: claim(
    'mustRespectLease',
    'The leader may still hold a lease that depends on this server not voting.',
  ),
}

function explainPreVote({ isRepeat, waited, forced }: FactOfKind<'PreVoteStarted'>): Claim {
  if (forced) return claim('wasForcedToTimeOut', 'It was forced to time out.')
  if (!isRepeat) return explainElectionTimeout(waited)
  return waited === null
    ? claim('lostPreVote', 'It did not get a majority of pre-votes.')
    : claim('lostPreVote', 'It did not get a majority of pre-votes within {duration}.', { duration: waited })
}

function explainStepDown(reason: FactOfKind<'SteppedDown'>['why']): Reason {
  switch (reason.kind) {
    case 'NoQuorum': {
      const summary = claim('heardTooFew', 'It heard from too few servers.')
      if (reason.heard === null) return simpleReason(summary)
      return [
        summary,
        reason.heard.length === 0
          ? claim('heardNobody', 'It did not hear from any other voter within an election timeout.')
          : claim(
              'heardOnly',
              'Of the other voters, it heard only from {servers} within an election timeout.',
              { servers: reason.heard },
            ),
      ]
    }
    case 'Removed':
      return [
        claim('isNotMember', 'It is no longer a member.'),
        claim('removalIsCommitted', 'The configuration that excludes it is committed.'),
      ]
    default:
      return unreachable(reason)
  }
}
