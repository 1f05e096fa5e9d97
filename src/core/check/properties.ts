import type { ClientId, LogIndex, Micros, ServerId, Term } from '../base/ids.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'
import type { LinearizabilityEvidence } from './linearizability/evidence.ts'

/** The five safety properties in Figure 3 of the Raft paper. */
export const FIGURE_3_PROPERTIES: readonly SafetyPropertyId[] = [
  'ElectionSafety',
  'LeaderAppendOnly',
  'LogMatching',
  'LeaderCompleteness',
  'StateMachineSafety',
]

/**
 * The properties whose violation does not stop a run, because the servers may still agree afterward. For
 * example, a double vote has not yet produced two leaders.
 */
export const NON_FATAL_PROPERTIES: readonly SafetyPropertyId[] = [
  'TermsRise',
  'OneVote',
  'IndexOrder',
  'CommittedStays',
  'ExactlyOnce',
  'Linearizability',
]

/**
 * Identifies a checked property: one of the five in Figure 3, a supporting invariant, or a client guarantee.
 */
export type SafetyPropertyId = SafetyViolation['kind']

/** A violated safety property, with when it occurred and who was involved. `servers[0]` is the offender. */
export type SafetyViolation = {
  readonly at: Micros
  /** The number of the event that caused the violation, or −1 if the initial state did. */
  readonly event: number
  readonly servers: readonly ServerId[]
} & SafetyViolationDetails

/** The property-specific fields of a `SafetyViolation`. */
export type SafetyViolationDetails =
  /** Two servers were leader in `term`. */
  | { readonly kind: 'ElectionSafety'; readonly term: Term }
  /** The leader of `term` removed or replaced its entry at `index`. */
  | { readonly kind: 'LeaderAppendOnly'; readonly term: Term; readonly index: LogIndex }
  /** Two servers had an entry of `term` at `index`, with different commands or different preceding entries. */
  | {
      readonly kind: 'LogMatching'
      readonly term: Term
      readonly index: LogIndex
      readonly differs: 'Command' | 'EntryBefore'
    }
  /** The leader of `term` lacked the committed entry at `index`. `found` is the term it had there, if any. */
  | {
      readonly kind: 'LeaderCompleteness'
      readonly term: Term
      readonly index: LogIndex
      readonly entryTerm: Term
      readonly committedIn: Term
      readonly found: Term | null
    }
  /** Two servers committed or applied different entries at `index`, with terms `mine` and `theirs`. */
  | {
      readonly kind: 'StateMachineSafety'
      readonly index: LogIndex
      readonly mine: Term
      readonly theirs: Term
    }
  | { readonly kind: 'TermsRise'; readonly was: Term; readonly term: Term }
  | {
      readonly kind: 'OneVote'
      readonly term: Term
      readonly was: ServerId
      readonly votedFor: ServerId | null
    }
  | { readonly kind: 'CommitRises'; readonly was: LogIndex; readonly index: LogIndex }
  | {
      readonly kind: 'IndexOrder'
      readonly lastApplied: LogIndex
      readonly commitIndex: LogIndex
      readonly lastLogIndex: LogIndex
    }
  /** The `term` of the entry at `index` is below the preceding entry's (`before`) or above `currentTerm`. */
  | {
      readonly kind: 'LogTermsRise'
      readonly index: LogIndex
      readonly term: Term
      readonly before: Term
      readonly currentTerm: Term
    }
  /**
   * After applying up to `index`, the server's store has the wrong value for `key`. A `null` key means that
   * the store has the wrong number of keys.
   */
  | {
      readonly kind: 'StoreFollowsLog'
      readonly index: LogIndex
      readonly key: string | null
      readonly expected: string | null
      readonly found: string | null
    }
  /**
   * A committed entry is on the disks of only `holders`, not a majority of `voters`. `outside` is true if the
   * cause is a disk failure, which is outside Raft's failure model.
   */
  | {
      readonly kind: 'CommittedStays'
      readonly index: LogIndex
      readonly term: Term
      readonly voters: readonly ServerId[]
      readonly holders: readonly ServerId[]
      readonly outside: boolean
    }
  /**
   * The entry at `index` reapplied the command at index `first`. `promised` is true if the command had a
   * client session, which should have prevented this (Thesis §6.3).
   */
  | {
      readonly kind: 'ExactlyOnce'
      readonly promised: boolean
      readonly client: ClientId
      readonly command: KeyValueCommand
      readonly first: LogIndex
      readonly index: LogIndex
    }
  /** No sequential order of the operations explains a client's latest response. */
  | { readonly kind: 'Linearizability'; readonly evidence: LinearizabilityEvidence }

/** A callback that reports a violation in the current event. The offending server comes first. */
export type ViolationReporter = (servers: readonly ServerId[], details: SafetyViolationDetails) => void

/**
 * Whether a violation breaks a guarantee of Raft. All do, except a command applied twice without a session
 * (§8).
 */
export const violatesRaftGuarantee = (details: SafetyViolationDetails): boolean =>
  details.kind !== 'ExactlyOnce' || details.promised

/** Reports that the linearizability check for `key` exceeded its budget and is undecided from this event on. */
interface UndecidedKeyNote {
  readonly kind: 'UndecidedKey'
  readonly at: Micros
  readonly event: number
  readonly key: string
}

/** A checker result that does not stop the run: a non-fatal violation, or a key that could not be checked. */
export type NonFatalCheckerFinding = SafetyViolation | UndecidedKeyNote
