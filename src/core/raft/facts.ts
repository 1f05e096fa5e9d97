import type { LogIndex, ServerId, Term } from '../base/ids.ts'
import type { ClientFact, ReadFact } from './client-facts.ts'
import type { ElectionFact, EligibilityFact, PreVoteFact } from './election-facts.ts'
import type { MembershipFact, TransferFact } from './membership-facts.ts'
import type { CommitFact, PerformanceFact, ReplicationFact } from './replication-facts.ts'
import type { BreakableRule } from './settings.ts'
import type { SnapshotFact } from './snapshot-facts.ts'

/** § is a section of the paper, D one of the dissertation. */
export type PaperSection =
  | '§5.1'
  | '§5.2'
  | '§5.3'
  | '§5.4.1'
  | '§5.4.2'
  | '§6'
  | '§7'
  | '§8'
  | 'D 3.10'
  | 'D 4.1'
  | 'D 4.2.1'
  | 'D 4.2.2'
  | 'D 4.2.3'
  | 'D 6.2'
  | 'D 6.3'
  | 'D 6.4'
  | 'D 6.4.1'
  | 'D 9.6'
  | 'D 10.2.1'
  | 'D 10.2.2'
  | 'Fig. 2'
  | 'Fig. 3'

/**
 * What a server did and why. Every decision of the protocol reports one or more facts, and every caption is made of
 * them.
 */
export type RaftFact = { readonly server: ServerId; readonly rule: PaperSection } & (
  | ElectionFact
  | PreVoteFact
  | EligibilityFact
  | ReplicationFact
  | PerformanceFact
  | SnapshotFact
  | MembershipFact
  | TransferFact
  | CommitFact
  | ClientFact
  | ReadFact
  | RuleBrokenFact
  | InvariantViolationFact
)

/** A broken rule made a difference. The facts after this one say which. */
export type RuleBrokenFact = { readonly kind: 'RuleBroken'; readonly broken: BreakableRule }

/** Raft rules this state out. The run stops at the event that caused it. */
export type InvariantViolationFact = { readonly kind: 'Impossible'; readonly what: InvariantViolation }

export type InvariantViolation =
  | { readonly kind: 'TwoLeaders'; readonly term: Term; readonly other: ServerId }
  | { readonly kind: 'LeaderOverwrites'; readonly term: Term; readonly index: LogIndex }
  | { readonly kind: 'CommitMovesBack'; readonly from: LogIndex; readonly to: LogIndex }
  | {
      readonly kind: 'VouchesForMore'
      readonly follower: ServerId
      readonly vouched: LogIndex
      readonly lastIndex: LogIndex
    }
  | {
      readonly kind: 'ErasesCommitted'
      readonly index: LogIndex
      readonly commitIndex: LogIndex
      readonly leader: ServerId
    }
  /** With broken rules, an assumption of the code turned out wrong. */
  | { readonly kind: 'Contradiction'; readonly assumed: string }
