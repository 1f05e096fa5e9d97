import type { LogIndex, ServerId, Term } from '../../base/ids.ts'
import type { CommandHandlingFact, ReadOnlyQueryFact } from './client-facts.ts'
import type { ElectionFact, LeaderEligibilityFact, PreVoteFact } from './election-facts.ts'
import type { LeadershipTransferFact, MembershipFact } from './membership-facts.ts'
import type { PaperSection } from './paper-section.ts'
import type {
  CommitFact,
  ReplicationFact,
  ReplicationOptimizationFact,
  SnapshotFact,
} from './replication-facts.ts'

export type { PaperSection }

/**
 * A structured record of one decision by a server, with the section that justifies it. Captions and the event
 * log are generated from these facts.
 */
export type RaftFact = { readonly server: ServerId; readonly rule: PaperSection } & (
  | ElectionFact
  | PreVoteFact
  | LeaderEligibilityFact
  | ReplicationFact
  | ReplicationOptimizationFact
  | SnapshotFact
  | MembershipFact
  | LeadershipTransferFact
  | CommitFact
  | CommandHandlingFact
  | ReadOnlyQueryFact
  | InvariantViolationFact
)

/** Reports a state that correct Raft rules out. The run halts at the event that caused it. */
export type InvariantViolationFact = { readonly kind: 'Impossible'; readonly invariant: InvariantViolation }

/** A violation of Raft's invariants (Figure 3) that a single server can detect locally. */
export type InvariantViolation =
  /** A leader heard from `other`, which leads the same term. */
  | { readonly kind: 'TwoLeaders'; readonly term: Term; readonly other: ServerId }
  /** commitIndex would decrease. */
  | { readonly kind: 'CommitMovesBack'; readonly from: LogIndex; readonly to: LogIndex }
  /** A follower acknowledged an index beyond the leader's `lastIndex`. */
  | {
      readonly kind: 'AcknowledgedPastLog'
      readonly follower: ServerId
      readonly acknowledged: LogIndex
      readonly lastIndex: LogIndex
    }
  /** A leader's request would make a follower delete the committed entry at `index`. */
  | {
      readonly kind: 'ErasesCommitted'
      readonly index: LogIndex
      readonly commitIndex: LogIndex
      readonly leader: ServerId
    }
  /** An assertion in the code failed, in a run that has broken Raft's assumptions. `assumed` is its text. */
  | { readonly kind: 'Contradiction'; readonly assumed: string }
