import type { BugId, BugTriggeredFact } from '#core/bugs/bugs.ts'
import { msg } from '#core/i18n/translate.ts'
import type { InvariantViolationFact } from '#core/raft/model/facts.ts'
import { claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'
import { describeImpossibility } from './failed-invariants.ts'

/**
 * Formatters for deliberate bugs and the invariant violations they lead to (Raft Figure 3). When a bug changes what a
 * server does, the sentence names the mistake.
 */
export const BUG_FORMATTERS: FactFormatters<(BugTriggeredFact | InvariantViolationFact)['kind']> = {
  BugTriggered: ({ bug }, server) => ({ statement: claim(bug, BUG_MESSAGES[bug], { server }) }),
  Impossible: describeImpossibility,
}

/** For each bug, the sentence that says what the server has just done wrong. The bug's ID doubles as the claim's ID. */
const BUG_MESSAGES: Readonly<Record<BugId, string>> = {
  // Elections and terms (§5.1, §5.2, §5.4.1)
  voteWithoutComparing: msg(
    /* id: voteWithoutComparing */
    '{server} breaks a rule: it <b>votes for a server with a less up-to-date log</b>.',
  ),
  voteTwice: msg(/* id: voteTwice */ '{server} breaks a rule: it <b>votes a second time in this term</b>.'),
  forgetTerm: msg(/* id: forgetTerm */ '{server} breaks a rule: it <b>has forgotten its term</b>.'),
  forgetVote: msg('{server} breaks a rule: it <b>has forgotten its vote</b>.'),
  compareLengthOnly: msg('{server} breaks a rule: it <b>compares only the lengths of the logs</b>.'),
  countLateVotes: msg('{server} breaks a rule: it <b>counts a vote from an earlier term</b>.'),
  clearVoteOnStepDown: msg(
    '{server} breaks a rule: it <b>clears its vote, although the term has not changed</b>.',
  ),
  clearVoteOnAppend: msg(
    '{server} breaks a rule: it <b>clears its vote on hearing from this term’s leader</b>.',
  ),
  resetTimerOnRefusal: msg(
    '{server} breaks a rule: it <b>resets its election timer without granting a vote</b>.',
  ),
  voteInOldTerm: msg('{server} breaks a rule: it <b>considers a vote request from an older term</b>.'),
  skipRecordingVote: msg('{server} breaks a rule: it <b>grants a vote without recording it</b>.'),
  skipOwnVote: msg('{server} breaks a rule: it <b>does not vote for itself</b>.'),
  skipRecordingOwnVote: msg('{server} breaks a rule: it <b>does not record its vote for itself</b>.'),
  retryInSameTerm: msg('{server} breaks a rule: it <b>starts another election without a new term</b>.'),
  ignoreElectionTimeout: msg(
    '{server} breaks a rule: it <b>keeps waiting after its election timer has expired</b>.',
  ),
  leadInHigherTerm: msg('{server} breaks a rule: it <b>adopts a higher term but keeps leading</b>.'),
  ignoreTermsInReplies: msg('{server} breaks a rule: it <b>ignores a higher term in a reply</b>.'),

  // Replication, commitment and replies to clients (§5.3, §5.4.2, §8)
  commitOldTerms: msg(
    /* id: commitOldTerms */
    '{server} breaks a rule: it <b>commits an entry from an earlier term by counting replicas</b>.',
  ),
  stopCommitAtOldTerm: msg(
    '{server} breaks a rule: it <b>does not commit past an entry from an earlier term</b>.',
  ),
  countMinority: msg('{server} breaks a rule: it <b>counts a minority as a majority</b>.'),
  truncateAlways: msg(
    /* id: truncateAlways */ '{server} breaks a rule: it <b>deletes entries that do not conflict</b>.',
  ),
  skipConsistencyCheck: msg(
    /* id: skipConsistencyCheck */
    '{server} breaks a rule: it <b>appends entries without checking the preceding entry</b>.',
  ),
  applyUncommitted: msg(
    '{server} breaks a rule: it <b>applies entries that it does not know to be committed</b>.',
  ),
  commitPastLastNewEntry: msg(
    '{server} breaks a rule: it <b>commits entries that it has not compared with the leader’s</b>.',
  ),
  lowerCommitIndex: msg('{server} breaks a rule: it <b>lowers its commitIndex</b>.'),
  acceptStaleReplies: msg('{server} breaks a rule: it <b>counts an acknowledgment from an earlier term</b>.'),
  acceptStaleLeader: msg('{server} breaks a rule: it <b>follows a leader from an earlier term</b>.'),
  appendDuplicates: msg('{server} breaks a rule: it <b>appends entries that it already has</b>.'),
  matchOwnLastIndex: msg(
    '{server} breaks a rule: it <b>sets matchIndex beyond what the follower acknowledged</b>.',
  ),
  lowerMatchIndex: msg('{server} breaks a rule: it <b>lowers a follower’s matchIndex</b>.'),
  replyBeforeCommit: msg(
    '{server} breaks a rule: it <b>reports success for a write that is not committed yet</b>.',
  ),
  assumeLogsMatch: msg('{server} breaks a rule: it <b>assumes that every follower has its whole log</b>.'),
  neverBackUp: msg('{server} breaks a rule: it <b>does not lower nextIndex after a rejection</b>.'),
  backUpOnStaleRejection: msg(
    '{server} breaks a rule: it <b>acts on the rejection of an outdated request</b>.',
  ),
  skipHeartbeats: msg('{server} breaks a rule: it <b>skips a heartbeat</b>.'),
  neverRetry: msg('{server} breaks a rule: it <b>does not resend an unanswered request</b>.'),
  waitForHeartbeat: msg('{server} breaks a rule: it <b>does not send a new entry right away</b>.'),
  neverRedirect: msg('{server} breaks a rule: it <b>ignores a client instead of redirecting it</b>.'),

  // Snapshots (§7)
  ignoreSnapshotBoundary: msg(
    '{server} breaks a rule: it <b>ignores the snapshot’s last entry when comparing logs</b>.',
  ),
  acceptStaleSnapshot: msg(
    '{server} breaks a rule: it <b>installs a snapshot older than its committed state</b>.',
  ),
  snapshotWithoutSessions: msg(
    '{server} breaks a rule: it <b>leaves the client sessions out of its snapshot</b>.',
  ),
  neverSendSnapshot: msg(
    '{server} breaks a rule: it <b>withholds its snapshot from a follower that needs it</b>.',
  ),
  keepNextIndexAfterSnapshot: msg(
    '{server} breaks a rule: it <b>does not advance nextIndex past the snapshot</b>.',
  ),
  installPartialSnapshot: msg(
    '{server} breaks a rule: it <b>installs a snapshot before the last chunk has arrived</b>.',
  ),
  discardLogOnSnapshot: msg(
    '{server} breaks a rule: it <b>discards entries that follow a matching snapshot</b>.',
  ),
  keepLogOnSnapshot: msg('{server} breaks a rule: it <b>keeps a log that conflicts with the snapshot</b>.'),
  keepStateOnSnapshot: msg(
    '{server} breaks a rule: it <b>keeps its old state instead of loading the snapshot</b>.',
  ),

  // Reads, leases and keeping a stable leader (Thesis §4.2.3, §6.2, §6.4)
  readBeforeOwnEntry: msg(
    '{server} breaks a rule: it <b>starts a read before it has committed an entry from its own term</b>.',
  ),
  reuseHeartbeatRound: msg(
    '{server} breaks a rule: it <b>relies on heartbeats that it sent before the read arrived</b>.',
  ),
  startLeaseOnReply: msg('{server} breaks a rule: it <b>counts its lease from when the replies arrived</b>.'),
  readBeforeApplying: msg(
    '{server} breaks a rule: it <b>answers a read before it has applied the log up to the readIndex</b>.',
  ),
  forgetLeaseOnRestart: msg(
    '{server} breaks a rule: it <b>does not wait out a lease that it may have renewed before its restart</b>.',
  ),
  leadWithoutQuorum: msg(
    '{server} breaks a rule: it <b>stays leader although no majority has replied in time</b>.',
  ),
  clearVoteOnLostQuorum: msg('{server} breaks a rule: it <b>clears its vote as it steps down</b>.'),
  voteDespiteLeader: msg(
    '{server} breaks a rule: it <b>considers a candidate although a leader may still be active</b>.',
  ),

  // Leadership transfer (Thesis §3.10)
  keepLeaseDuringTransfer: msg(
    '{server} breaks a rule: it <b>keeps its lease although it is transferring leadership</b>.',
  ),
  obeyStaleTimeoutNow: msg('{server} breaks a rule: it <b>obeys a TimeoutNow from an older term</b>.'),
  neverAbortTransfer: msg(
    '{server} breaks a rule: it <b>keeps waiting for a transfer that has timed out</b>.',
  ),
}
