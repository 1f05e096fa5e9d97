// Finds the rule of Raft that decided a beat, from its stage and its facts.

import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'

/** The stages that are about another rule than their fact, which they share with a later stage or an earlier event. */
const RULE_OF_STAGE: Partial<Record<Stage, RuleId>> = {
  timeOut: 'follower.timeout',
  compare: 'requestVote.upToDate',
  send: 'leader.send',
  resend: 'leader.send',
  request: 'appendEntries.term',
  match: 'appendEntries.prevLog',
  apply: 'server.apply',
}

const RULE_OF_FACT: Partial<Record<FactKind, RuleId>> = {
  BecameCandidate: 'candidate.start',
  VoteDenied: 'candidate.majority',
  BecameLeader: 'candidate.majority',
  TermAdopted: 'server.higherTerm',
  VoteGranted: 'requestVote.grant',
  VoteRetried: 'server.retry',
  PreVoteStarted: 'preVote.start',
  PreVoteGranted: 'preVote.grant',
  PreVoteDenied: 'preVote.majority',
  ServerRestarted: 'server.restart',

  CommandAppended: 'leader.append',
  CommandRedirected: 'follower.redirect',
  NoOpAppended: 'leader.noOp',
  EntriesSent: 'leader.send',
  EntriesAppended: 'appendEntries.append',
  EntriesErased: 'appendEntries.truncate',
  NextBackedUp: 'leader.backUp',
  Committed: 'leader.commit',
  CommitHeld: 'leader.ownTerm',
  CommitLearned: 'appendEntries.commit',

  SnapshotTaken: 'snapshot.take',
  SnapshotSent: 'snapshot.send',
  SnapshotInstalled: 'installSnapshot.load',
  ReadHeld: 'read.ownEntry',
  ReadStarted: 'read.start',

  CatchUpStarted: 'membership.catchUp',
  CatchUpGivenUp: 'membership.abort',
  ConfigurationAppended: 'membership.adopt',
  ConfigurationForced: 'membership.force',
  TransferStarted: 'transfer.start',
  TransferRefused: 'transfer.start',
  TransferAbandoned: 'transfer.abort',
}

const RULE_OF_READ: Partial<Record<FactOfKind<'ReadAnswered'>['method']['kind'], RuleId>> = {
  readIndex: 'read.confirm',
  lease: 'read.lease',
  follower: 'read.followerAnswer',
}

/**
 * Returns the rule that a server applied in a beat, or `null` if none decided it: for a fault, for what a client does,
 * or for what only the simulator can see, such as a split vote.
 * @param fact The beat's main fact.
 * @param others Its other facts.
 */
export function findRuleOfBeat(stage: Stage | undefined, fact: Fact, others: readonly Fact[]): RuleId | null {
  if (stage === 'send' && others.some(({ kind }) => kind === 'MessagesReleased')) return 'server.persist'
  if (stage === 'announce' && fact.kind === 'BecameLeader') return 'follower.resetTimer'
  // A candidate is short of votes, or a write is stuck, because of what has not happened.
  if (stage === 'stuck' || (stage === 'outcome' && fact.kind !== 'BecameLeader')) return null
  const ruleOfStage = stage && RULE_OF_STAGE[stage]
  if (ruleOfStage !== undefined) return ruleOfStage
  return RULE_OF_FACT[fact.kind] ?? findRuleByReason(fact)
}

/** Returns the rule behind a kind of fact that several rules can lead to. */
function findRuleByReason(fact: Fact): RuleId | null {
  switch (fact.kind) {
    case 'VoteRefused':
    case 'PreVoteRefused':
      if (fact.why.kind === 'HearsLeader')
        return fact.kind === 'VoteRefused' ? 'checkQuorum.disregard' : 'preVote.leaderContact'
      if (fact.why.kind === 'StaleTerm') return 'requestVote.term'
      return fact.why.kind === 'AlreadyVoted' ? 'requestVote.votedFor' : 'requestVote.upToDate'
    case 'YieldedToLeader':
      return fact.rule === PRE_VOTE_RULE ? 'follower.resetTimer' : 'candidate.yield'
    case 'AppendRefused':
      return fact.why.kind === 'StaleTerm' ? 'appendEntries.term' : 'appendEntries.prevLog'
    case 'SteppedDown':
      return fact.why.kind === 'NoQuorum' ? 'checkQuorum.stepDown' : 'membership.stepDown'
    case 'ChangeHeld':
      return fact.why === 'NoOwnEntry' ? 'membership.ownEntry' : 'membership.oneChange'
    case 'ReadIndexGranted':
      return fact.byLease ? 'read.lease' : 'read.confirm'
    case 'ReadAnswered':
      return RULE_OF_READ[fact.method.kind] ?? null
    default:
      return null
  }
}
