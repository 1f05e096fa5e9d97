import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type {
  ElectionFact,
  LeaderEligibilityFact,
  PreVoteFact,
  VoteRefusalReason,
  VoteTally,
} from '#core/raft/model/election-facts.ts'
import type { BreakableRule } from '#core/raft/model/settings.ts'
import { describeMessageKind } from '../messages.ts'
import { describeDuration, formatNodeList, tSentence } from '../sentence.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type FactFormatters,
  type FactOfKind,
  type Reason,
  simpleReason,
} from './fact-description.ts'

/** The citation that marks a fact as being about a pre-vote instead of a vote. */
const PRE_VOTE_RULE = 'Thesis §9.6'

/** Formatters for term changes, votes and elections (Raft §5.1, §5.2, §5.4.1). */
export const ELECTION_FACT_FORMATTERS: FactFormatters<ElectionFact['kind']> = {
  BecameCandidate: (fact, server) => {
    const { term, again, heldFor } = fact
    const [summary, reason] = explainCandidacy(fact)
    return {
      summary: [
        again
          ? t('{server} starts another election.', { server })
          : t('{server} starts an election.', { server }),
        summary,
      ],
      statement: again
        ? tSentence('{server} <b>became a candidate again</b> in term {term}.', { server, term })
        : tSentence('{server} <b>became a candidate</b> in term {term}.', { server, term }),
      explanation: [
        reason,
        heldFor === undefined ? '' : t('Its vote requests are waiting for a disk write.'),
      ],
    }
  },
  LeaderHasNoElectionTimer: ({ term }, server) => ({
    summary: [t('{server} cannot time out.', { server }), t('It is the leader.')],
    statement: tSentence('{server} <b>has no election timer</b>.', { server }),
    explanation: [t('It is the leader of term {term}.', { term })],
  }),
  VoteRetried: ({ to, rule, heldFor }, server) => {
    const values = { server, voter: formatNodeName(to) }
    if (heldFor !== undefined)
      return {
        statement: tSentence('{server} queued another vote request for {voter}.', values),
        explanation: [t('The message is waiting for a disk write.')],
      }
    return {
      statement:
        rule === PRE_VOTE_RULE
          ? tSentence('{server} asked {voter} again for its pre-vote.', values)
          : tSentence('{server} asked {voter} again for its vote.', values),
      explanation: [t('No reply has arrived yet.')],
    }
  },
  VoteGranted: describeVoteGrant,
  VoteRefused: (fact, server) => {
    const values = { server, candidate: formatNodeName(fact.candidate) }
    const [summary, reason] = explainVoteRefusal(fact)
    return {
      summary: [t('{server} does not vote for {candidate}.', values), summary],
      statement: tSentence('{server} <b>refused {candidate}’s vote request</b>.', values),
      explanation: [reason, describeReplyWaitingForDisk(fact)],
    }
  },
  VoteCounted: (fact, server) => ({
    statement: tSentence('{server} got {voter}’s vote.', { server, voter: formatNodeName(fact.voter) }),
    explanation: [describeVoteTally(fact)],
  }),
  OwnVoteWritten: (fact, server) => ({
    statement: tSentence('{server} counted its own vote, which is now on disk.', { server }),
    explanation: [describeVoteTally(fact)],
  }),
  VoteDenied: ({ voter, term }, server) => ({
    statement: tSentence('{server} did not get {voter}’s vote in term {term}.', {
      server,
      voter: formatNodeName(voter),
      term,
    }),
  }),
  VoteReplyIgnored: ({ voter, granted, why, rule }, server) => {
    const values = { server, voter: formatNodeName(voter) }
    const explanation = [IGNORED_VOTE_REASONS[why]]
    if (rule === PRE_VOTE_RULE)
      return { statement: tSentence('{server} ignored {voter}’s PreVote reply.', values), explanation }
    return {
      statement: granted
        ? tSentence('{server} ignored {voter}’s vote.', values)
        : tSentence('{server} ignored {voter}’s refusal.', values),
      explanation,
    }
  },
  BecameLeader: describeNewLeader,
  TermAdopted: describeTermChange,
  YieldedToLeader: ({ rule, leader, term }, server) => {
    const values = { server, leader: formatNodeName(leader), term }
    // A pre-candidate never started an election, so it has none to give up.
    if (rule === PRE_VOTE_RULE)
      return {
        summary: [t('{server} abandons its pre-vote.', values), t('{leader} is already the leader.', values)],
        statement: tSentence('{server} <b>abandoned its pre-vote</b>.', values),
        explanation: [t('{leader} is the leader of term {term}.', values)],
      }
    return {
      summary: [
        t('{server} abandons its election.', values),
        t('{leader} has won the election in term {term}.', values),
      ],
      statement: tSentence('{server} <b>became a follower again</b>.', values),
      explanation: [t('{leader} was elected leader of term {term}.', values)],
    }
  },
}

function describeNewLeader(fact: FactOfKind<'BecameLeader'>, server: string): FactDescription {
  const { term, voters, servers } = fact
  const headline = t('{server} is now the leader.', { server })
  // An imported trace may not record the votes.
  if (voters.length === 0)
    return {
      summary: [headline],
      statement: tSentence('{server} <b>was elected leader of term {term}</b>.', { server, term }),
    }
  const others = voters.filter((voter) => voter !== fact.server)
  const values = { server, term, voters: formatNodeList(others), votes: voters.length, total: servers }
  return {
    summary: [
      headline,
      servers === 1 ? t('It is the only member.') : t('It got {votes} of {total} votes.', values),
    ],
    statement:
      others.length === 0
        ? tSentence(
            '{server} <b>was elected leader of term {term}</b> with its own vote ({votes} of {total}).',
            values,
          )
        : tSentence(
            '{server} <b>was elected leader of term {term}</b> with votes from {voters} ({votes} of {total}).',
            values,
          ),
  }
}

function explainCandidacy({ why, term, again, waited }: FactOfKind<'BecameCandidate'>): Reason {
  switch (why) {
    case 'TimedOut':
      return again
        ? [t('It did not win the previous election.'), explainLostElection(term - 1, waited)]
        : [t('It did not hear from a leader in time.'), explainElectionTimeout(waited)]
    case 'Forced':
      return simpleReason(t('It was forced to time out.'))
    case 'PreVotes':
      return [t('It won the pre-vote.'), t('A majority granted its pre-vote request.')]
    case 'FewPreVotes':
      return [
        t('It treats a minority as a quorum.'),
        t('Only a minority would vote for it, but it treats that as a quorum.'),
      ]
    case 'Transfer':
      return [t('The leader asked it to take over.'), t('The leader is transferring leadership to it.')]
    default:
      return unreachable(why)
  }
}

const explainElectionTimeout = (waited: Micros | null): string =>
  waited === null
    ? t('Its election timer expired.')
    : t('Its election timer expired after {duration}.', { duration: describeDuration(waited) })

const explainLostElection = (term: number, waited: Micros | null): string =>
  waited === null
    ? t('It did not win a majority in term {term}.', { term })
    : t('It did not win a majority in term {term} within {duration}.', {
        term,
        duration: describeDuration(waited),
      })

function describeVoteGrant(fact: FactOfKind<'VoteGranted'>, server: string): FactDescription {
  const values = { server, candidate: formatNodeName(fact.candidate), term: fact.term }
  if (fact.again)
    return {
      statement: tSentence('{server} repeated its vote for {candidate} in term {term}.', values),
      explanation: [describeReplyWaitingForDisk(fact)],
    }
  const headline = t('{server} votes for {candidate}.', values)
  return {
    summary: fact.broke?.includes('voteTwice')
      ? [headline]
      : [headline, t('Each server has one vote per term.')],
    statement: tSentence('{server} <b>voted for {candidate} in term {term}</b>.', values),
    explanation: [explainVoteGrant(fact), describeReplyWaitingForDisk(fact)],
  }
}

/** Names the conditions for a vote (§5.2, §5.4.1), except those that the voter broke. */
function explainVoteGrant({ candidate, mayHaveVoted, broke }: FactOfKind<'VoteGranted'>): string {
  const values = { candidate: formatNodeName(candidate) }
  if (broke?.includes('voteTwice'))
    return passedLogCheck(broke) ? t('{candidate}’s log is at least as up-to-date.', values) : ''
  if (!passedLogCheck(broke))
    return mayHaveVoted ? t('It had no record of a vote.') : t('It had not voted yet.')
  return mayHaveVoted
    ? t('It had no record of a vote, and {candidate}’s log is at least as up-to-date.', values)
    : t('It had not voted yet, and {candidate}’s log is at least as up-to-date.', values)
}

/** Whether a voter that broke the given rules still found the candidate's log up-to-date (§5.4.1). */
const passedLogCheck = (broke: readonly BreakableRule[] = []): boolean =>
  broke.every((rule) => rule === 'voteTwice')

function explainVoteRefusal({
  why,
  server,
  candidate,
  term,
}: FactOfKind<'VoteRefused' | 'PreVoteRefused'>): Reason {
  switch (why.kind) {
    case 'StaleTerm':
      return [t('Term {term} is over.', { term }), explainStaleTerm(term, why.mine)]
    case 'HearsLeader':
      if (why.leader === server) return simpleReason(t('It is the leader itself.'))
      // With leases, a server that has just restarted must assume that it heard from a leader (Thesis
      // §6.4.1).
      return simpleReason(
        why.leader === null
          ? t('It may have just heard from a leader.')
          : t('It has just heard from leader {leader}.', { leader: formatNodeName(why.leader) }),
      )
    case 'AlreadyVoted': {
      if (why.votedFor === server)
        return [
          t('It has already voted for itself.'),
          t('It has already voted for itself in term {term}.', { term }),
        ]
      const values = { candidate: formatNodeName(why.votedFor), term }
      return [
        t('It has already voted for {candidate}.', values),
        t('It has already voted for {candidate} in term {term}.', values),
      ]
    }
    case 'LogBehind':
      return [
        t('It has entries that {candidate} lacks.', { candidate: formatNodeName(candidate) }),
        explainLogBehind(why, formatNodeName(server), formatNodeName(candidate)),
      ]
    default:
      return unreachable(why)
  }
}

/**
 * Explains why the candidate's log is less up-to-date than the voter's: by last term, or else by length
 * (§5.4.1).
 */
function explainLogBehind(
  { mine, theirs }: VoteRefusalReason & { kind: 'LogBehind' },
  server: string,
  candidate: string,
): string {
  if (theirs.index === 0) return t('{candidate}’s log is empty.', { candidate })
  if (mine.term === theirs.term)
    return t(
      'Both logs end in term {term}, but {server}’s is longer ({length} entries vs. {candidateLength}).',
      {
        server,
        term: mine.term,
        length: mine.index,
        candidateLength: theirs.index,
      },
    )
  return t('{server}’s log ends in term {term}, but {candidate}’s ends in term {candidateTerm}.', {
    server,
    term: mine.term,
    candidate,
    candidateTerm: theirs.term,
  })
}

/** Describes a vote count. Under joint consensus, the old and new voters are counted separately (§6). */
function describeVoteTally({ votes, needed, joint }: VoteTally): string {
  if (joint === null) return t('It has {votes} of the {needed} votes it needs.', { votes, needed })
  return t(
    'It has {votes} of the {needed} votes it needs from the old members, and {newVotes} of {newNeeded} from the new members.',
    {
      votes,
      needed,
      newVotes: joint.votes,
      newNeeded: joint.needed,
    },
  )
}

const IGNORED_VOTE_REASONS: Readonly<Record<FactOfKind<'VoteReplyIgnored'>['why'], string>> = {
  OldElection: t('The reply is from an earlier term.'),
  NotCandidate: t('The election is over.'),
  CountedBefore: t('The reply is a duplicate.'),
}

function describeTermChange(
  { was, term, role, from, message }: FactOfKind<'TermAdopted'>,
  server: string,
): FactDescription {
  const explanation = [
    t('{message} has a higher term ({term} > {oldTerm}).', {
      message: describeMessageKind(message, from),
      term,
      oldTerm: was,
    }),
  ]
  const reason = t('It has seen a higher term, {term}.', { term })
  switch (role) {
    case 'leader':
      return {
        summary: [t('{server} steps down.', { server }), reason],
        statement: tSentence('{server} <b>stepped down</b>.', { server }),
        explanation,
      }
    case 'candidate':
      return {
        summary: [t('{server} abandons its election.', { server }), reason],
        statement: tSentence('{server} <b>abandoned its election</b>.', { server }),
        explanation,
      }
    case 'pre-candidate':
    case 'follower':
      return { statement: tSentence('{server} <b>moved to term {term}</b>.', { server, term }), explanation }
    default:
      return unreachable(role)
  }
}

/**
 * Formatters for PreVote (Thesis §9.6), and for servers that step down or do not start an election (Thesis
 * §6.2, Raft §6).
 */
export const PRE_VOTE_AND_ELIGIBILITY_FACT_FORMATTERS: FactFormatters<
  (PreVoteFact | LeaderEligibilityFact)['kind']
> = {
  PreVoteStarted: (fact, server) => ({
    summary: [
      t('{server} asks whether it could win an election.', { server }),
      t('Its term stays the same.'),
    ],
    statement: fact.again
      ? tSentence('{server} <b>started another pre-vote for term {term}</b>.', { server, term: fact.term })
      : tSentence('{server} <b>started a pre-vote for term {term}</b>.', { server, term: fact.term }),
    explanation: [explainPreVote(fact)],
  }),
  PreVoteGranted: ({ candidate, term, broke }, server) => {
    const values = { server, candidate: formatNodeName(candidate), term }
    return {
      statement: tSentence('{server} <b>would vote for {candidate} in term {term}</b>.', values),
      explanation: [
        passedLogCheck(broke)
          ? t(
              'It has not heard from a leader recently, and {candidate}’s log is at least as up-to-date.',
              values,
            )
          : t('It has not heard from a leader recently.'),
      ],
    }
  },
  PreVoteRefused: (fact, server) => {
    const values = { server, candidate: formatNodeName(fact.candidate) }
    const [summary, reason] = explainVoteRefusal(fact)
    return {
      summary: [t('{server} would not vote for {candidate}.', values), summary],
      statement: tSentence('{server} <b>refused {candidate}’s pre-vote</b>.', values),
      explanation: [reason],
    }
  },
  PreVoteCounted: (fact, server) => ({
    statement: tSentence('{server} got {voter}’s pre-vote.', { server, voter: formatNodeName(fact.voter) }),
    explanation: [describeVoteTally(fact)],
  }),
  PreVoteDenied: ({ voter, term }, server) => ({
    statement: tSentence('{server} did not get {voter}’s pre-vote for term {term}.', {
      server,
      voter: formatNodeName(voter),
      term,
    }),
  }),
  SteppedDown: ({ why }, server) => {
    const [summary, reason] = explainStepDown(why)
    return {
      summary: [t('{server} steps down.', { server }), summary],
      statement: tSentence('{server} <b>stepped down</b>.', { server }),
      explanation: [reason],
    }
  },
  NotStanding: ({ why }, server) => ({
    statement: tSentence('{server} <b>did not start an election</b>.', { server }),
    explanation: [NO_ELECTION_REASONS[why]],
  }),
}

const NO_ELECTION_REASONS: Readonly<Record<FactOfKind<'NotStanding'>['why'], string>> = {
  NoConfiguration: t('It does not belong to a cluster yet.'),
  NotAMember: t('It is not a member of its latest configuration.'),
  Learner: t('It is a learner.'),
  Lends: t('The leader may still hold a lease that depends on this server not voting.'),
}

function explainPreVote({ again, waited, forced }: FactOfKind<'PreVoteStarted'>): string {
  if (forced) return t('It was forced to time out.')
  if (!again) return explainElectionTimeout(waited)
  return waited === null
    ? t('It did not get a majority of pre-votes.')
    : t('It did not get a majority of pre-votes within {duration}.', { duration: describeDuration(waited) })
}

function explainStepDown(reason: FactOfKind<'SteppedDown'>['why']): Reason {
  switch (reason.kind) {
    case 'NoQuorum':
      return [
        t('It heard from too few servers.'),
        reason.heard.length === 0
          ? t('It did not hear from any server within an election timeout.')
          : t('It heard only from {servers} within an election timeout.', {
              servers: formatNodeList(reason.heard),
            }),
      ]
    case 'Removed':
      return [t('It is no longer a member.'), t('The configuration that excludes it is committed.')]
    default:
      return unreachable(reason)
  }
}
