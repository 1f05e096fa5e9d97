import type { Micros, ServerId } from '../../core/base/ids.ts'
import type { SafetyPropertyId, SafetyViolation } from '../../core/check/properties.ts'
import type { InvariantViolation } from '../../core/raft/facts.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'

/** What can go wrong: a promise that is broken, or what a server would have to do and never may. */
export type SearchFindingKind = SafetyPropertyId | InvariantViolation['kind']

/** Every `FoundKind`. Written as a record so that a missing kind does not compile. */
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

/** What runs are searched for. */
export interface ViolationFilter {
  /** `null` for anything that is wrong and was promised. */
  readonly kinds: ReadonlySet<SearchFindingKind> | null
  /**
   * Whether what is wrong counts also once a command was applied twice that no session guards (§8). Where rules are
   * broken it does not: what clients see after that is no proof against them.
   */
  readonly continueAfterDuplicate: boolean
}

/** How a run went wrong. */
export interface SearchFinding {
  readonly kind: SearchFindingKind
  readonly at: Micros
  readonly event: number
  readonly servers: readonly ServerId[]
  /** The broken promise; `null` where a server stopped the run before it could break one. */
  readonly violation: SafetyViolation | null
}

/** A run that went wrong, and how. */
export interface Counterexample {
  readonly setup: SimulationConfig
  readonly finding: SearchFinding
  /** Just what was found, on the terms on which it was looked for. */
  readonly filter: ViolationFilter
}

/** Anything of one kind. */
export const violationFilterFor = (
  kind: SearchFindingKind,
  continueAfterDuplicate = true,
): ViolationFilter => ({ kinds: new Set([kind]), continueAfterDuplicate })
