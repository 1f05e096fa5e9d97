import type { RaftContext } from '../raft/model/effects.ts'
import type { PaperSection } from '../raft/model/paper-section.ts'
import type { RuleId, RuleValues } from '../raft/model/rules.ts'
import type { Server } from '../raft/model/server.ts'
import type { RaftProcedures } from '../raft/procedures.ts'
import type { FactAmender } from './amended-facts.ts'

/** A change to the algorithm. */
export interface Patch {
  /**
   * Returns the procedures to use in place of the correct ones. A procedure must call `report` whenever it acts differently.
   * @param correct The procedures that it replaces, which other patches may have replaced before.
   */
  readonly override: (correct: RaftProcedures, report: BugReporter) => Partial<RaftProcedures>
  /** Corrects the facts in which the core would describe correct behavior. */
  readonly amendFact?: FactAmender
}

/** The patch that a bug applies, and what that breaks. */
export interface BugPatch extends Patch {
  /** The section that it violates. */
  readonly section: PaperSection
  /** The rules of the Algorithm panel that it breaks. */
  readonly rules: readonly RuleId[]
  /** Other rules whose outcome it can change. */
  readonly alsoAffects?: readonly RuleId[]
  /** The feature without which it does no harm: reads by ReadIndex or lease, one kind of them, or snapshots. */
  readonly needs?: 'reads' | 'lease' | 'followerReads' | 'snapshots'
  /** If it harms safety, the violations that can be blamed on it directly, rather than by way of another. */
  readonly violates?: readonly ViolatedProperty[]
}

/**
 * Records that the bug is triggered now: emits a `BugTriggered` fact, and marks one evaluation of a rule as broken.
 * The methods that do so return `true`, so that a call can end a condition.
 */
export interface BugReporter {
  /** Marks the rule that was reported last, for a bug that overrules a correct decision. */
  breaksLast(context: RaftContext): true
  /**
   * Marks the next report of `rule`, for a bug that comes before it.
   * @param values Replaces some of the values that it reports.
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

/** What follows from voting twice in a term. */
export const SECOND_VOTE = ['OneVote', 'ElectionSafety'] as const
/** What follows from losing a committed entry. */
export const LOST_ENTRY = ['CommittedStays', 'LeaderCompleteness', 'StateMachineSafety'] as const
/** What follows from a log that joins parts of two histories. */
export const MIXED_LOG = ['LogMatching', 'LogTermsRise'] as const

/** Clears a server's vote and persists that, as several bugs do. */
export function clearVote(server: Server, { out }: RaftContext): void {
  server.votedFor = null
  out.persist(server)
}
