import type { RuleId } from '#core/raft/model/rules.ts'
import type { TraceRuleId } from '../checks/finding.ts'

/**
 * Returns the Algorithm panel's rule (Figure 2) that a finding violates, or `null` if the finding concerns a property
 * that no single rule establishes, such as one in Figure 3. `details` holds the values that the checker reported with
 * the finding.
 */
export function findRuleForTraceFinding(rule: TraceRuleId, details: object): RuleId | null {
  // A term or vote that is lost in a restart was not persisted, whichever check noticed the loss.
  if ('isRestart' in details && details.isRestart === true) return 'server.restart'
  // One check covers stale terms in all requests, but the panel has a rule for each RPC.
  if (rule === 'RejectsStaleTerm' && 'kind' in details) {
    if (details.kind === 'RequestVote') return 'requestVote.term'
    if (details.kind === 'InstallSnapshot') return 'installSnapshot.term'
  }
  return RULE_BY_TRACE_RULE[rule]
}

const RULE_BY_TRACE_RULE: Readonly<Record<TraceRuleId, RuleId | null>> = {
  TermIncreases: 'server.higherTerm',
  VoteIsKept: 'requestVote.votedFor',
  NewTermClearsVote: 'server.higherTerm',
  LogIsKept: 'server.restart',
  StartsAsFollower: 'server.restart',
  CommitIndexIncreases: null,
  AdoptsHigherTerm: 'server.higherTerm',
  RejectsStaleTerm: 'appendEntries.term',
  RepliesWithCurrentTerm: null,
  RequestVoteMatchesLog: 'candidate.start',
  VotesOncePerTerm: 'requestVote.votedFor',
  VotesForUpToDateLog: 'requestVote.upToDate',
  RecordsVote: 'requestVote.grant',
  GrantsVote: 'requestVote.grant',
  ElectionIncrementsTerm: 'candidate.start',
  VotesForItself: 'candidate.start',
  LeaderStartsNoElection: null,
  ElectedByMajority: 'candidate.majority',
  ElectedAsCandidate: 'candidate.majority',
  CandidateStepsDown: 'candidate.yield',
  ConsistencyCheck: 'appendEntries.prevLog',
  AcceptsMatchingEntries: 'appendEntries.prevLog',
  DeletesOnlyConflicts: 'appendEntries.truncate',
  StoresEntries: 'appendEntries.append',
  AppendsOnlyLeaderEntries: 'appendEntries.append',
  FollowerCommitIndex: 'appendEntries.commit',
  FollowerLearnsCommit: 'appendEntries.commit',
  SnapshotIsCommitted: null,
  AppendsInOwnTerm: 'leader.append',
  OnlyLeaderSendsRequests: 'leader.send',
  RequestMatchesLeader: 'leader.send',
  CommitsOwnTerm: 'leader.ownTerm',
  CommitsOnMajority: 'leader.commit',
  NextIndexBacksOff: 'leader.backUp',
  LeaderMakesProgress: null,
  AppliesCommitted: 'server.apply',
  AppliesInOrder: 'server.apply',
  AppliesCommittedEntries: 'server.apply',
  HeartbeatResetsTimer: 'follower.resetTimer',
  TimerResetsOnlyForCause: 'follower.resetTimer',
  ElectionsSucceed: null,
  ClusterMakesProgress: null,
  ServerKeepsRunning: null,
  ServerReceivesMessages: null,
  FollowerCatchesUp: null,
  LeaderSendsCommit: 'leader.send',
  LeadersStayInOffice: null,
  ElectionSafety: null,
  LeaderAppendOnly: null,
  LogMatching: null,
  LeaderCompleteness: null,
  StateMachineSafety: null,
}
