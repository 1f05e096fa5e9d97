// Defines how a deliberate bug is written: as a patch that replaces some procedures of the Raft core. A patch has to
// keep true both ways in which the core describes its work: the rule reports, which the Algorithm panel shows, and the
// facts, from which captions are written.

import type { RaftContext } from '../raft/model/effects.ts'
import type { PaperSection } from '../raft/model/paper-section.ts'
import type { RuleId, RuleValues } from '../raft/model/rules.ts'
import type { Server } from '../raft/model/server.ts'
import type { RaftProcedures } from '../raft/procedures.ts'
import type { FactAmender } from './amended-facts.ts'

/** A change to the algorithm. */
export interface Patch {
  /**
   * Returns the procedures to use in place of the correct ones.
   * @param correct The procedures without this patch. Other patches may already have replaced some of them.
   * @param report Must be called whenever a replacement acts differently from the correct procedure.
   */
  readonly override: (correct: RaftProcedures, report: BugReporter) => Partial<RaftProcedures>
  /** Corrects the facts in which the core would describe correct behavior. */
  readonly amendFact?: FactAmender
}

/** The patch that a bug applies, and what that breaks. */
export interface BugPatch extends Patch {
  /** The section of the paper or thesis that the bug violates. */
  readonly section: PaperSection
  /** The rules of the Algorithm panel that it breaks. */
  readonly rules: readonly RuleId[]
  /** Other rules whose outcome it can change. */
  readonly alsoAffects?: readonly RuleId[]
  /** The feature that must be in use for the bug to do harm. `reads` means either ReadIndex or lease reads. */
  readonly needs?: 'reads' | 'lease' | 'followerReads' | 'snapshots'
  /** The safety properties that the bug can violate directly, rather than as a result of another violation. */
  readonly violates?: readonly ViolatedProperty[]
}

/**
 * Records that the bug is triggered now: emits a `BugTriggered` fact, and marks one evaluation of a rule as broken.
 * `breaksLast` and `breaksNext` return `true`, so that a bug can write `passesCheck || report.breaksLast(context)`.
 */
export interface BugReporter {
  /**
   * Marks the rule that was reported last, whatever its `tookEffect`, for a bug that overrules a correct decision. A
   * bug that bypasses the correct procedure first reports the rule itself, through `context.rules`.
   */
  breaksLast(context: RaftContext): true
  /**
   * Marks the next report of `rule`, for a bug that acts before the core reports that rule.
   * @param values Replaces some of the values in that report.
   */
  breaksNext<Id extends RuleId>(rule: Id, context: RaftContext, values?: Partial<RuleValues[Id]>): true
  /** Returns a context in which neither rules nor bugs are reported, to try out a decision. */
  silence(context: RaftContext): RaftContext
}

/** The checked properties (`SafetyPropertyId`) that a bug can violate by itself. */
type ViolatedProperty =
  | (typeof SECOND_VOTE | typeof LOST_ENTRY | typeof MIXED_LOG)[number]
  | 'TermsRise'
  | 'CommitRises'
  | 'IndexOrder'
  | 'StoreFollowsLog'
  | 'Linearizability'

/** The properties that can be violated by voting twice in a term. */
export const SECOND_VOTE = ['OneVote', 'ElectionSafety'] as const
/** The properties that can be violated by losing a committed entry. */
export const LOST_ENTRY = ['CommittedStays', 'LeaderCompleteness', 'StateMachineSafety'] as const
/** The properties that can be violated by joining, in one log, parts of two histories. */
export const MIXED_LOG = ['LogMatching', 'LogTermsRise'] as const

/** Clears a server's vote and persists that, as several bugs do. */
export function clearVote(server: Server, { out }: RaftContext): void {
  server.votedFor = null
  out.persist(server)
}
