import type { TraceRuleViolation } from '../../../analysis/trace/checks/problem.ts'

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
