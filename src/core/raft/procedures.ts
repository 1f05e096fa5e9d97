import { findReasonToRefuseChange, mustHoldChange } from './clients/change-members.ts'
import { appendCommand, redirectClient } from './clients/clients.ts'
import { acceptFollowerRead, awaitReadIndex } from './clients/follower-reads.ts'
import { answerUnderLease, confirmLeadership, mustHoldRead, onReadRequest } from './clients/reads.ts'
import { shouldDisregardVoteRequest, stepDownWithoutQuorum } from './election/check-quorum.ts'
import { findReasonToIgnoreVote, incrementTerm, voteForSelf } from './election/election.ts'
import { campaign } from './election/election-timeout.ts'
import { onRestart } from './election/election-timer.ts'
import { initializeProgress } from './election/leadership.ts'
import {
  hasVotedForAnother,
  isCandidateStale,
  isLogUpToDate,
  recordVote,
  refuseVote,
} from './election/request-vote.ts'
import { adoptHigherTerm, convertToFollower, yieldToLeader } from './election/terms.ts'
import { abandonLeadershipTransfer, giveUpLease, onTimeoutNow } from './election/transfer.ts'
import { majoritySize } from './model/configuration.ts'
import { hasMajority } from './model/majority.ts'
import {
  appendNewEntries,
  containsPreviousEntry,
  deleteConflictingEntries,
  followLeaderCommit,
  isLeaderStale,
  rejectInconsistentRequest,
} from './replication/append-entries.ts'
import {
  findReasonToIgnoreAppendReply,
  ignoreAppendReply,
  onAppendRejected,
  onAppendSucceeded,
  updateProgress,
} from './replication/append-replies.ts'
import { applyCommitted, commit, isFromCurrentTerm } from './replication/commit.ts'
import { createSnapshot } from './replication/compaction.ts'
import {
  awaitMoreChunks,
  containsLastIncludedEntry,
  discardLog,
  isSnapshotObsolete,
  resetStateMachine,
} from './replication/install-snapshot.ts'
import { retry } from './replication/retry.ts'
import { queueDueHeartbeats, sendEntries } from './replication/send-entries.ts'
import { resumeAfterSnapshot, startSnapshotTransfer } from './replication/send-snapshot.ts'

/**
 * The procedures of correct Raft: the decisions and actions that a deliberate bug can replace. The handlers call them
 * through `context.procedures`, so a bug only has to supply a table with a different entry. With this table,
 * `procedures.voteForSelf(…)` is a plain call of `voteForSelf`.
 */
export const CORRECT_PROCEDURES = {
  // Figure 2, "All Servers"
  onRestart,
  adoptHigherTerm,
  convertToFollower,
  applyCommitted,
  retry,
  majoritySize,
  hasMajority,

  // "RequestVote RPC"
  isCandidateStale,
  hasVotedForAnother,
  isLogUpToDate,
  recordVote,
  refuseVote,

  // "AppendEntries RPC"
  isLeaderStale,
  containsPreviousEntry,
  rejectInconsistentRequest,
  deleteConflictingEntries,
  appendNewEntries,
  followLeaderCommit,

  // "Followers" and "Candidates"
  redirectClient,
  campaign,
  incrementTerm,
  voteForSelf,
  findReasonToIgnoreVote,
  yieldToLeader,

  // "Leaders"
  initializeProgress,
  queueDueHeartbeats,
  sendEntries,
  appendCommand,
  findReasonToIgnoreAppendReply,
  ignoreAppendReply,
  onAppendSucceeded,
  updateProgress,
  onAppendRejected,
  isFromCurrentTerm,
  commit,

  // Snapshots (§7; Figure 13)
  createSnapshot,
  startSnapshotTransfer,
  resumeAfterSnapshot,
  isSnapshotObsolete,
  awaitMoreChunks,
  containsLastIncludedEntry,
  discardLog,
  resetStateMachine,

  // Extensions
  shouldDisregardVoteRequest,
  stepDownWithoutQuorum,
  giveUpLease,
  onTimeoutNow,
  abandonLeadershipTransfer,
  onReadRequest,
  mustHoldRead,
  answerUnderLease,
  confirmLeadership,
  acceptFollowerRead,
  awaitReadIndex,
  mustHoldChange,
  findReasonToRefuseChange,
}

/** A table with an implementation of every procedure. */
export type RaftProcedures = Readonly<typeof CORRECT_PROCEDURES>
