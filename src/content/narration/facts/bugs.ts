import type { ServerId } from '#core/base/ids.ts'
import type { BugId, BugTriggeredFact } from '#core/bugs/bugs.ts'
import type { InvariantViolationFact } from '#core/raft/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'
import { describeImpossibility } from './failed-invariants.ts'

/** Formatters for deliberate bugs and the invariant violations they lead to (Raft Figure 3). */
export const BUG_FORMATTERS: FactFormatters<(BugTriggeredFact | InvariantViolationFact)['kind']> = {
  BugTriggered: ({ bug }, server) => ({ statement: BUG_CLAIMS[bug](server) }),
  Impossible: describeImpossibility,
}

/** What a server does when each bug is triggered. */
const BUG_CLAIMS: Readonly<Record<BugId, (server: ServerId) => Claim>> = {
  voteWithoutComparing: (server) =>
    claim(
      'voteWithoutComparing',
      '{server} breaks a rule: it <b>votes for a server with a less up-to-date log</b>.',
      { server },
    ),
  voteTwice: (server) =>
    claim('voteTwice', '{server} breaks a rule: it <b>votes a second time in this term</b>.', { server }),
  forgetTerm: (server) =>
    claim('forgetTerm', '{server} breaks a rule: it <b>has forgotten its term</b>.', { server }),
  forgetVote: (server) =>
    claim('forgetVote', '{server} breaks a rule: it <b>has forgotten its vote</b>.', { server }),
  compareLengthOnly: (server) =>
    claim('compareLengthOnly', '{server} breaks a rule: it <b>compares only the lengths of the logs</b>.', {
      server,
    }),
  countLateVotes: (server) =>
    claim('countLateVotes', '{server} breaks a rule: it <b>counts a vote from an earlier term</b>.', {
      server,
    }),
  clearVoteOnStepDown: (server) =>
    claim(
      'clearVoteOnStepDown',
      '{server} breaks a rule: it <b>clears its vote, although the term has not changed</b>.',
      { server },
    ),
  clearVoteOnAppend: (server) =>
    claim(
      'clearVoteOnAppend',
      '{server} breaks a rule: it <b>clears its vote on hearing from this term’s leader</b>.',
      { server },
    ),
  resetTimerOnRefusal: (server) =>
    claim(
      'resetTimerOnRefusal',
      '{server} breaks a rule: it <b>resets its election timer without granting a vote</b>.',
      { server },
    ),
  voteInOldTerm: (server) =>
    claim('voteInOldTerm', '{server} breaks a rule: it <b>considers a vote request from an older term</b>.', {
      server,
    }),
  skipRecordingVote: (server) =>
    claim('skipRecordingVote', '{server} breaks a rule: it <b>grants a vote without recording it</b>.', {
      server,
    }),
  skipOwnVote: (server) =>
    claim('skipOwnVote', '{server} breaks a rule: it <b>does not vote for itself</b>.', { server }),
  skipRecordingOwnVote: (server) =>
    claim('skipRecordingOwnVote', '{server} breaks a rule: it <b>does not record its vote for itself</b>.', {
      server,
    }),
  retryInSameTerm: (server) =>
    claim(
      'retryInSameTerm',
      '{server} breaks a rule: it <b>starts another election without a new term</b>.',
      { server },
    ),
  ignoreElectionTimeout: (server) =>
    claim(
      'ignoreElectionTimeout',
      '{server} breaks a rule: it <b>keeps waiting after its election timer has expired</b>.',
      { server },
    ),
  leadInHigherTerm: (server) =>
    claim('leadInHigherTerm', '{server} breaks a rule: it <b>adopts a higher term but keeps leading</b>.', {
      server,
    }),
  ignoreTermsInReplies: (server) =>
    claim('ignoreTermsInReplies', '{server} breaks a rule: it <b>ignores a higher term in a reply</b>.', {
      server,
    }),
  commitOldTerms: (server) =>
    claim(
      'commitOldTerms',
      '{server} breaks a rule: it <b>commits an entry from an earlier term by counting replicas</b>.',
      { server },
    ),
  stopCommitAtOldTerm: (server) =>
    claim(
      'stopCommitAtOldTerm',
      '{server} breaks a rule: it <b>does not commit past an entry from an earlier term</b>.',
      { server },
    ),
  countMinority: (server) =>
    claim('countMinority', '{server} breaks a rule: it <b>counts a minority as a majority</b>.', { server }),
  truncateAlways: (server) =>
    claim('truncateAlways', '{server} breaks a rule: it <b>deletes entries that do not conflict</b>.', {
      server,
    }),
  skipConsistencyCheck: (server) =>
    claim(
      'skipConsistencyCheck',
      '{server} breaks a rule: it <b>appends entries without checking the preceding entry</b>.',
      { server },
    ),
  applyUncommitted: (server) =>
    claim(
      'applyUncommitted',
      '{server} breaks a rule: it <b>applies entries that it does not know to be committed</b>.',
      { server },
    ),
  commitPastLastNewEntry: (server) =>
    claim(
      'commitPastLastNewEntry',
      '{server} breaks a rule: it <b>commits entries that it has not compared with the leader’s</b>.',
      { server },
    ),
  lowerCommitIndex: (server) =>
    claim('lowerCommitIndex', '{server} breaks a rule: it <b>lowers its commitIndex</b>.', { server }),
  acceptStaleReplies: (server) =>
    claim(
      'acceptStaleReplies',
      '{server} breaks a rule: it <b>counts an acknowledgment from an earlier term</b>.',
      { server },
    ),
  acceptStaleLeader: (server) =>
    claim('acceptStaleLeader', '{server} breaks a rule: it <b>follows a leader from an earlier term</b>.', {
      server,
    }),
  appendDuplicates: (server) =>
    claim('appendDuplicates', '{server} breaks a rule: it <b>appends entries that it already has</b>.', {
      server,
    }),
  matchOwnLastIndex: (server) =>
    claim(
      'matchOwnLastIndex',
      '{server} breaks a rule: it <b>sets matchIndex beyond what the follower acknowledged</b>.',
      { server },
    ),
  lowerMatchIndex: (server) =>
    claim('lowerMatchIndex', '{server} breaks a rule: it <b>lowers a follower’s matchIndex</b>.', { server }),
  replyBeforeCommit: (server) =>
    claim(
      'replyBeforeCommit',
      '{server} breaks a rule: it <b>reports success for a write that is not committed yet</b>.',
      { server },
    ),
  assumeLogsMatch: (server) =>
    claim(
      'assumeLogsMatch',
      '{server} breaks a rule: it <b>assumes that every follower has its whole log</b>.',
      { server },
    ),
  neverBackUp: (server) =>
    claim('neverBackUp', '{server} breaks a rule: it <b>does not lower nextIndex after a rejection</b>.', {
      server,
    }),
  backUpOnStaleRejection: (server) =>
    claim(
      'backUpOnStaleRejection',
      '{server} breaks a rule: it <b>acts on the rejection of an outdated request</b>.',
      { server },
    ),
  skipHeartbeats: (server) =>
    claim('skipHeartbeats', '{server} breaks a rule: it <b>skips a heartbeat</b>.', { server }),
  neverRetry: (server) =>
    claim('neverRetry', '{server} breaks a rule: it <b>does not resend an unanswered request</b>.', {
      server,
    }),
  waitForHeartbeat: (server) =>
    claim('waitForHeartbeat', '{server} breaks a rule: it <b>does not send a new entry right away</b>.', {
      server,
    }),
  neverRedirect: (server) =>
    claim('neverRedirect', '{server} breaks a rule: it <b>ignores a client instead of redirecting it</b>.', {
      server,
    }),
  ignoreSnapshotBoundary: (server) =>
    claim(
      'ignoreSnapshotBoundary',
      '{server} breaks a rule: it <b>ignores the snapshot’s last entry when comparing logs</b>.',
      { server },
    ),
  acceptStaleSnapshot: (server) =>
    claim(
      'acceptStaleSnapshot',
      '{server} breaks a rule: it <b>installs a snapshot older than its committed state</b>.',
      { server },
    ),
  snapshotWithoutSessions: (server) =>
    claim(
      'snapshotWithoutSessions',
      '{server} breaks a rule: it <b>leaves the client sessions out of its snapshot</b>.',
      { server },
    ),
  neverSendSnapshot: (server) =>
    claim(
      'neverSendSnapshot',
      '{server} breaks a rule: it <b>withholds its snapshot from a follower that needs it</b>.',
      { server },
    ),
  keepNextIndexAfterSnapshot: (server) =>
    claim(
      'keepNextIndexAfterSnapshot',
      '{server} breaks a rule: it <b>does not advance nextIndex past the snapshot</b>.',
      { server },
    ),
  installPartialSnapshot: (server) =>
    claim(
      'installPartialSnapshot',
      '{server} breaks a rule: it <b>installs a snapshot before the last chunk has arrived</b>.',
      { server },
    ),
  discardLogOnSnapshot: (server) =>
    claim(
      'discardLogOnSnapshot',
      '{server} breaks a rule: it <b>discards entries that follow a matching snapshot</b>.',
      { server },
    ),
  keepLogOnSnapshot: (server) =>
    claim(
      'keepLogOnSnapshot',
      '{server} breaks a rule: it <b>keeps a log that conflicts with the snapshot</b>.',
      { server },
    ),
  keepStateOnSnapshot: (server) =>
    claim(
      'keepStateOnSnapshot',
      '{server} breaks a rule: it <b>keeps its old state instead of loading the snapshot</b>.',
      { server },
    ),
  readBeforeOwnEntry: (server) =>
    claim(
      'readBeforeOwnEntry',
      '{server} breaks a rule: it <b>starts a read before it has committed an entry from its own term</b>.',
      { server },
    ),
  reuseHeartbeatRound: (server) =>
    claim(
      'reuseHeartbeatRound',
      '{server} breaks a rule: it <b>relies on heartbeats that it sent before the read arrived</b>.',
      { server },
    ),
  startLeaseOnReply: (server) =>
    claim(
      'startLeaseOnReply',
      '{server} breaks a rule: it <b>counts its lease from when the replies arrived</b>.',
      { server },
    ),
  readBeforeApplying: (server) =>
    claim(
      'readBeforeApplying',
      '{server} breaks a rule: it <b>answers a read before it has applied the log up to the readIndex</b>.',
      { server },
    ),
  forgetLeaseOnRestart: (server) =>
    claim(
      'forgetLeaseOnRestart',
      '{server} breaks a rule: it <b>does not wait out a lease that it may have renewed before its restart</b>.',
      { server },
    ),
  leadWithoutQuorum: (server) =>
    claim(
      'leadWithoutQuorum',
      '{server} breaks a rule: it <b>stays leader although no majority has replied in time</b>.',
      { server },
    ),
  clearVoteOnLostQuorum: (server) =>
    claim('clearVoteOnLostQuorum', '{server} breaks a rule: it <b>clears its vote as it steps down</b>.', {
      server,
    }),
  voteDespiteLeader: (server) =>
    claim(
      'voteDespiteLeader',
      '{server} breaks a rule: it <b>considers a candidate although a leader may still be active</b>.',
      { server },
    ),
  keepLeaseDuringTransfer: (server) =>
    claim(
      'keepLeaseDuringTransfer',
      '{server} breaks a rule: it <b>keeps its lease although it is transferring leadership</b>.',
      { server },
    ),
  obeyStaleTimeoutNow: (server) =>
    claim('obeyStaleTimeoutNow', '{server} breaks a rule: it <b>obeys a TimeoutNow from an older term</b>.', {
      server,
    }),
  neverAbortTransfer: (server) =>
    claim(
      'neverAbortTransfer',
      '{server} breaks a rule: it <b>keeps waiting for a transfer that has timed out</b>.',
      { server },
    ),
}
