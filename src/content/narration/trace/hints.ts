import type { TraceRuleViolation } from '../../../analysis/trace/checks/problem.ts'
import type { SafetyPropertyId } from '../../../core/check/properties.ts'
import type { VoteRefusalReason } from '../../../core/raft/model/election-facts.ts'
import type { AppendEntriesRefusalReason } from '../../../core/raft/model/replication-facts.ts'

type HintKey =
  | Exclude<TraceRuleViolation['kind'], 'PromiseBroken' | 'VotedAgainstRule' | 'AcceptedAgainstRule'>
  | VoteRefusalReason['kind']
  | AppendEntriesRefusalReason['kind']
  | SafetyPropertyId

/** For each kind of trace problem, advice on which part of the user's Raft implementation to inspect. */
export const DEBUGGING_HINTS: Readonly<Record<HintKey, string>> = {
  LogBehind:
    'Look at how your RequestVote handler uses LastLogTerm and LastLogIndex: the later last term is the newer log; on equal terms, the longer one.',
  AlreadyVoted: 'Look at how your RequestVote handler checks votedFor, and where votedFor is cleared.',
  StaleTerm:
    'Look at how your handlers compare the term of a request with currentTerm: a lower one is refused.',
  HearsLeader: 'Look at when your server disregards a RequestVote.',
  LogTooShort: 'Look at how your AppendEntries handler checks PrevLogIndex against the end of the log.',
  TermDiffers:
    'Look at how your AppendEntries handler compares PrevLogTerm with its own entry at PrevLogIndex.',
  EntryMissing: 'Look at how your AppendEntries handler adds entries, and at the index of the first one.',
  ConflictKept: 'Look at how your AppendEntries handler removes entries after a conflict.',
  ErasedWithoutConflict:
    'Look at where your AppendEntries handler cuts the log: only an entry with another term than the leader’s may be cut off.',
  CommittedErased:
    'Look at every place that shortens the log. If the server took a snapshot here, the trace needs the field "snap".',
  CommittedTooMuch:
    'Look at how your AppendEntries handler sets commitIndex: min(leaderCommit, index of the last new entry).',
  CommittedByCounting:
    'Look at how your leader advances commitIndex: it counts only for entries of its current term.',
  ElectedByMinority:
    'Look at how your candidate counts votes: it needs a majority of all servers, and old votes do not count.',
  CommittedByMinority:
    'Look at how your leader counts matchIndex: a majority of all servers must have the entry.',
  VoteNotKept: 'Look at where your RequestVote handler sets votedFor before it answers.',
  TermNotRaised: 'Look at where your server becomes a candidate: it raises currentTerm first.',
  KeptLeading: 'Look at every place that raises currentTerm: the server becomes a follower there.',
  AddedForOtherTerm: 'Look at the term that your leader gives to new entries: its currentTerm.',
  ClaimedOtherLog:
    'Look at how your candidate fills in LastLogIndex and LastLogTerm: both are of the last entry in its log.',
  SentOtherEntry:
    'Look at how your leader fills in PrevLogIndex, PrevLogTerm and Entries: the entries follow nextIndex − 1.',
  AnnouncedTooMuch: 'Look at how your leader fills in LeaderCommit: it is the leader’s own commitIndex.',
  EntryForgotten:
    'Look at whether your AppendEntries handler saves the log before it answers, and at how a server reads it back.',
  StaleSnapshotInstalled:
    'Look at how your InstallSnapshot handler compares LastIncludedIndex with commitIndex.',
  KeptAfterSnapshot:
    'Look at which entries your InstallSnapshot handler keeps, and how it uses LastIncludedTerm.',
  SnapshotAgainstRule:
    'Look at how your InstallSnapshot handler compares the term of the request with currentTerm: a lower one is refused.',
  SnapshotOfOtherTerm:
    'Look at which term your InstallSnapshot handler keeps for the last entry: LastIncludedTerm, not currentTerm.',
  SnapshotTooLong:
    'Look at where your server takes a snapshot: it ends with the last entry that was applied.',
  HigherTermIgnored:
    'Look at how your program compares the term of each message, answers included, with currentTerm.',
  AppliedEarly: 'Look at the loop that applies entries: it ends at commitIndex.',
  AppliedOutOfOrder: 'Look at the loop that applies entries, at lastApplied, and at what runs in parallel.',
  AppliedDifferently: 'Look for an earlier problem. If there is none, look at the loop that applies entries.',
  ElectionSafety:
    'Look at how your candidate counts votes, and at how your RequestVote handler uses votedFor.',
  LeaderAppendOnly: 'Look at every place that shortens the log, and at which of them a leader can reach.',
  LogMatching: 'Look at how your AppendEntries handler uses PrevLogIndex and PrevLogTerm.',
  LeaderCompleteness: 'Look at how votes compare logs, and at when your leader advances commitIndex.',
  StateMachineSafety: 'Look at when your servers advance commitIndex.',
  TermsRise: 'Look at where currentTerm is set, and whether it is saved before the server answers.',
  OneVote: 'Look at where votedFor is set or cleared, and whether it is saved before the server answers.',
  CommitRises:
    'Look at every place that sets commitIndex: it only goes up. If the server restarted here, the trace needs a “start” line.',
  IndexOrder: 'Look at how commitIndex is limited to the entries that are in the log.',
  LogTermsRise: 'Look at the term that your leader gives to new entries.',
  StoreFollowsLog: 'Look at the loop that applies entries.',
  CommittedStays: 'Look at how your leader counts the servers that store an entry.',
  ExactlyOnce: 'Look at how your servers recognize a repeated command.',
  Linearizability: 'Look at how your leader answers reads.',
}

/**
 * For each kind of problem, the trace field (docs/trace.md) to highlight; `null` if no single field is at
 * fault.
 */
export const OFFENDING_TRACE_FIELDS: Readonly<Record<TraceRuleViolation['kind'], string | null>> = {
  VotedAgainstRule: 'VoteGranted',
  AcceptedAgainstRule: 'Success',
  EntryMissing: 'Success',
  ConflictKept: null,
  ErasedWithoutConflict: null,
  CommittedErased: null,
  CommittedTooMuch: 'commit',
  CommittedByCounting: 'commit',
  CommittedByMinority: 'commit',
  ElectedByMinority: 'role',
  VoteNotKept: 'vote',
  TermNotRaised: 'term',
  KeptLeading: 'role',
  AddedForOtherTerm: 'log',
  ClaimedOtherLog: 'LastLogIndex',
  SentOtherEntry: 'Entries',
  AnnouncedTooMuch: 'LeaderCommit',
  EntryForgotten: 'log',
  StaleSnapshotInstalled: null,
  KeptAfterSnapshot: null,
  SnapshotAgainstRule: 'Term',
  SnapshotOfOtherTerm: 'snap',
  SnapshotTooLong: 'snap',
  HigherTermIgnored: null,
  AppliedEarly: 'index',
  AppliedOutOfOrder: 'index',
  AppliedDifferently: 'command',
  PromiseBroken: null,
}
