import type { Micros, ServerId } from '../../core/base/ids.ts'
import type { SafetyPropertyId, SafetyViolation } from '../../core/check/properties.ts'
import type { InvariantViolation } from '../../core/raft/facts.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'

/**
 * What the counterexample search can find: a violated safety property, or a failed invariant inside a server.
 */
export type SearchFindingKind = SafetyPropertyId | InvariantViolation['kind']

/** Every `SearchFindingKind`. Written as a record so that a missing kind does not compile. */
export const SEARCH_FINDING_KINDS = Object.keys({
  ElectionSafety: true,
  LeaderAppendOnly: true,
  LogMatching: true,
  LeaderCompleteness: true,
  StateMachineSafety: true,
  TermsRise: true,
  OneVote: true,
  CommitRises: true,
  IndexOrder: true,
  LogTermsRise: true,
  StoreFollowsLog: true,
  CommittedStays: true,
  ExactlyOnce: true,
  TwoLeaders: true,
  LeaderOverwrites: true,
  CommitMovesBack: true,
  VouchesForMore: true,
  ErasesCommitted: true,
  Contradiction: true,
  Linearizability: true,
} satisfies Record<SearchFindingKind, true>) as SearchFindingKind[]

/** Selects which violations count as a counterexample. */
export interface ViolationFilter {
  /** `null` accepts a violation of any property that the settings guarantee. */
  readonly kinds: ReadonlySet<SearchFindingKind> | null
  /**
   * Whether to keep checking after a command without a session has been applied twice (§8). False when
   * testing a broken rule, because later client errors could not be attributed to that rule.
   */
  readonly continueAfterDuplicate: boolean
}

/** The violation that a search found: its kind, when it occurred, and the servers involved. */
export interface SearchFinding {
  readonly kind: SearchFindingKind
  readonly at: Micros
  readonly event: number
  readonly servers: readonly ServerId[]
  /** The checker's report, or `null` if a server's own invariant check halted the run first. */
  readonly violation: SafetyViolation | null
}

/** A simulation configuration that leads to a violation, together with that violation. */
export interface Counterexample {
  readonly setup: SimulationConfig
  readonly finding: SearchFinding
  /** Matches this kind of violation when the run is repeated or shrunk. */
  readonly filter: ViolationFilter
}

/** Returns a filter that accepts only violations of the given kind. */
export const violationFilterFor = (
  kind: SearchFindingKind,
  continueAfterDuplicate = true,
): ViolationFilter => ({ kinds: new Set([kind]), continueAfterDuplicate })
