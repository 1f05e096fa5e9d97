import type { BugId, RuleBrokenFact } from '#core/bugs/bugs.ts'
import type { InvariantViolationFact } from '#core/raft/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'
import { describeImpossibility } from './failed-invariants.ts'

/** Formatters for deliberately broken rules and the invariant violations they lead to (Raft Figure 3). */
export const BROKEN_RULE_FORMATTERS: FactFormatters<(RuleBrokenFact | InvariantViolationFact)['kind']> = {
  RuleBroken: ({ broken }, server) => ({ statement: { ...BUG_CLAIMS[broken], values: { server } } }),
  Impossible: describeImpossibility,
}

/** What a server does at the moment of each mistake. */
const BUG_CLAIMS: Readonly<Record<BugId, Claim>> = {
  voteWithoutComparing: claim(
    'voteWithoutComparing',
    '{server} breaks a rule: it <b>votes for a server with a less up-to-date log</b>.',
  ),
  voteTwice: claim('voteTwice', '{server} breaks a rule: it <b>votes a second time in this term</b>.'),
  forgetTerm: claim('forgetTerm', '{server} breaks a rule: it <b>has forgotten its term</b>.'),
  forgetVote: claim('forgetVote', '{server} breaks a rule: it <b>has forgotten its vote</b>.'),
  compareLengthOnly: claim(
    'compareLengthOnly',
    '{server} breaks a rule: it <b>compares only the lengths of the logs</b>.',
  ),
  countLateVotes: claim(
    'countLateVotes',
    '{server} breaks a rule: it <b>counts a vote from an earlier term</b>.',
  ),
  clearVoteOnStepDown: claim(
    'clearVoteOnStepDown',
    '{server} breaks a rule: it <b>clears its vote, although the term has not changed</b>.',
  ),
  clearVoteOnAppend: claim(
    'clearVoteOnAppend',
    '{server} breaks a rule: it <b>clears its vote on hearing from this term’s leader</b>.',
  ),
  resetTimerOnRefusal: claim(
    'resetTimerOnRefusal',
    '{server} breaks a rule: it <b>resets its election timer without granting a vote</b>.',
  ),
  voteInOldTerm: claim(
    'voteInOldTerm',
    '{server} breaks a rule: it <b>considers a vote request from an older term</b>.',
  ),
  skipRecordingVote: claim(
    'skipRecordingVote',
    '{server} breaks a rule: it <b>grants a vote without recording it</b>.',
  ),
  skipOwnVote: claim('skipOwnVote', '{server} breaks a rule: it <b>does not vote for itself</b>.'),
  skipRecordingOwnVote: claim(
    'skipRecordingOwnVote',
    '{server} breaks a rule: it <b>does not record its vote for itself</b>.',
  ),
  retryInSameTerm: claim(
    'retryInSameTerm',
    '{server} breaks a rule: it <b>starts another election without a new term</b>.',
  ),
  ignoreElectionTimeout: claim(
    'ignoreElectionTimeout',
    '{server} breaks a rule: it <b>keeps waiting after its election timer has expired</b>.',
  ),
  leadInHigherTerm: claim(
    'leadInHigherTerm',
    '{server} breaks a rule: it <b>adopts a higher term but keeps leading</b>.',
  ),
  ignoreTermsInReplies: claim(
    'ignoreTermsInReplies',
    '{server} breaks a rule: it <b>ignores a higher term in a reply</b>.',
  ),
  commitOldTerms: claim(
    'commitOldTerms',
    '{server} breaks a rule: it <b>commits an entry from an earlier term by counting replicas</b>.',
  ),
  stopCommitAtOldTerm: claim(
    'stopCommitAtOldTerm',
    '{server} breaks a rule: it <b>does not commit past an entry from an earlier term</b>.',
  ),
  countMinority: claim('countMinority', '{server} breaks a rule: it <b>counts a minority as a majority</b>.'),
  truncateAlways: claim(
    'truncateAlways',
    '{server} breaks a rule: it <b>deletes entries that do not conflict</b>.',
  ),
  skipConsistencyCheck: claim(
    'skipConsistencyCheck',
    '{server} breaks a rule: it <b>appends entries without checking the preceding entry</b>.',
  ),
  applyUncommitted: claim(
    'applyUncommitted',
    '{server} breaks a rule: it <b>applies entries that it does not know to be committed</b>.',
  ),
  commitPastLastNewEntry: claim(
    'commitPastLastNewEntry',
    '{server} breaks a rule: it <b>commits entries that it has not compared with the leader’s</b>.',
  ),
  lowerCommitIndex: claim('lowerCommitIndex', '{server} breaks a rule: it <b>lowers its commitIndex</b>.'),
  acceptStaleReplies: claim(
    'acceptStaleReplies',
    '{server} breaks a rule: it <b>counts an acknowledgment from an earlier term</b>.',
  ),
  acceptStaleLeader: claim(
    'acceptStaleLeader',
    '{server} breaks a rule: it <b>follows a leader from an earlier term</b>.',
  ),
  appendDuplicates: claim(
    'appendDuplicates',
    '{server} breaks a rule: it <b>appends entries that it already has</b>.',
  ),
  matchOwnLastIndex: claim(
    'matchOwnLastIndex',
    '{server} breaks a rule: it <b>sets matchIndex beyond what the follower acknowledged</b>.',
  ),
  lowerMatchIndex: claim(
    'lowerMatchIndex',
    '{server} breaks a rule: it <b>lowers a follower’s matchIndex</b>.',
  ),
  replyBeforeCommit: claim(
    'replyBeforeCommit',
    '{server} breaks a rule: it <b>reports success for a write that is not committed yet</b>.',
  ),
  assumeLogsMatch: claim(
    'assumeLogsMatch',
    '{server} breaks a rule: it <b>assumes that every follower has its whole log</b>.',
  ),
  neverBackUp: claim(
    'neverBackUp',
    '{server} breaks a rule: it <b>does not lower nextIndex after a rejection</b>.',
  ),
  backUpOnStaleRejection: claim(
    'backUpOnStaleRejection',
    '{server} breaks a rule: it <b>acts on the rejection of an outdated request</b>.',
  ),
  skipHeartbeats: claim('skipHeartbeats', '{server} breaks a rule: it <b>skips a heartbeat</b>.'),
  neverRetry: claim('neverRetry', '{server} breaks a rule: it <b>does not resend an unanswered request</b>.'),
  waitForHeartbeat: claim(
    'waitForHeartbeat',
    '{server} breaks a rule: it <b>does not send a new entry right away</b>.',
  ),
  neverRedirect: claim(
    'neverRedirect',
    '{server} breaks a rule: it <b>ignores a client instead of redirecting it</b>.',
  ),
  ignoreSnapshotBoundary: claim(
    'ignoreSnapshotBoundary',
    '{server} breaks a rule: it <b>ignores the snapshot’s last entry when comparing logs</b>.',
  ),
  acceptStaleSnapshot: claim(
    'acceptStaleSnapshot',
    '{server} breaks a rule: it <b>installs a snapshot older than its committed state</b>.',
  ),
  snapshotWithoutSessions: claim(
    'snapshotWithoutSessions',
    '{server} breaks a rule: it <b>leaves the client sessions out of its snapshot</b>.',
  ),
  neverSendSnapshot: claim(
    'neverSendSnapshot',
    '{server} breaks a rule: it <b>withholds its snapshot from a follower that needs it</b>.',
  ),
  keepNextIndexAfterSnapshot: claim(
    'keepNextIndexAfterSnapshot',
    '{server} breaks a rule: it <b>does not advance nextIndex past the snapshot</b>.',
  ),
  installPartialSnapshot: claim(
    'installPartialSnapshot',
    '{server} breaks a rule: it <b>installs a snapshot before the last chunk has arrived</b>.',
  ),
  discardLogOnSnapshot: claim(
    'discardLogOnSnapshot',
    '{server} breaks a rule: it <b>discards entries that follow a matching snapshot</b>.',
  ),
  keepLogOnSnapshot: claim(
    'keepLogOnSnapshot',
    '{server} breaks a rule: it <b>keeps a log that conflicts with the snapshot</b>.',
  ),
  keepStateOnSnapshot: claim(
    'keepStateOnSnapshot',
    '{server} breaks a rule: it <b>keeps its old state instead of loading the snapshot</b>.',
  ),
  readBeforeOwnEntry: claim(
    'readBeforeOwnEntry',
    '{server} breaks a rule: it <b>starts a read before it has committed an entry from its own term</b>.',
  ),
  reuseHeartbeatRound: claim(
    'reuseHeartbeatRound',
    '{server} breaks a rule: it <b>relies on heartbeats that it sent before the read arrived</b>.',
  ),
  startLeaseOnReply: claim(
    'startLeaseOnReply',
    '{server} breaks a rule: it <b>counts its lease from when the replies arrived</b>.',
  ),
  readBeforeApplying: claim(
    'readBeforeApplying',
    '{server} breaks a rule: it <b>answers a read before it has applied the log up to the readIndex</b>.',
  ),
  forgetLeaseOnRestart: claim(
    'forgetLeaseOnRestart',
    '{server} breaks a rule: it <b>does not wait out a lease that it may have renewed before its restart</b>.',
  ),
  leadWithoutQuorum: claim(
    'leadWithoutQuorum',
    '{server} breaks a rule: it <b>stays leader although no majority has replied in time</b>.',
  ),
  clearVoteOnLostQuorum: claim(
    'clearVoteOnLostQuorum',
    '{server} breaks a rule: it <b>clears its vote as it steps down</b>.',
  ),
  voteDespiteLeader: claim(
    'voteDespiteLeader',
    '{server} breaks a rule: it <b>considers a candidate although a leader may still be active</b>.',
  ),
  keepLeaseDuringTransfer: claim(
    'keepLeaseDuringTransfer',
    '{server} breaks a rule: it <b>keeps its lease although it is transferring leadership</b>.',
  ),
  obeyStaleTimeoutNow: claim(
    'obeyStaleTimeoutNow',
    '{server} breaks a rule: it <b>obeys a TimeoutNow from an older term</b>.',
  ),
  neverAbortTransfer: claim(
    'neverAbortTransfer',
    '{server} breaks a rule: it <b>keeps waiting for a transfer that has timed out</b>.',
  ),
}
