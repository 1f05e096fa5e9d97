import type { Micros, ServerId } from '#core/base/ids.ts'
import {
  type NonFatalCheckerFinding,
  type SafetyPropertyId,
  type SafetyViolation,
  violatesRaftGuarantee,
} from '#core/check/properties.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import type { InvariantViolation } from '#core/raft/model/facts.ts'
import type { RunHalt } from '#core/simulation/cluster/event-context.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/** What the counterexample search can find: a violated safety property, or a failed invariant inside a server. */
export type SearchableViolationKind = SafetyPropertyId | InvariantViolation['kind']

/** All kinds of violation that the counterexample search can find. The record makes a missing kind a compile error. */
export const SEARCHABLE_VIOLATION_KINDS = Object.keys({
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
  CommitMovesBack: true,
  AcknowledgedPastLog: true,
  ErasesCommitted: true,
  Contradiction: true,
  Linearizability: true,
} satisfies Record<SearchableViolationKind, true>) as SearchableViolationKind[]

/** Selects which violations count as a counterexample. */
export interface ViolationFilter {
  /** The kinds of violation to accept. `null` accepts any that Raft should prevent under the run's settings. */
  readonly kinds: ReadonlySet<SearchableViolationKind> | null
  /**
   * Whether a run keeps going after a command is applied twice, as can happen without client sessions (§8).
   * Set it to false if the effects of the duplicate could be mistaken for those of the bug under test.
   */
  readonly continueAfterDuplicate: boolean
}

/** The violation that a search found: its kind, when it occurred, and the servers involved. */
export interface FoundViolation {
  readonly kind: SearchableViolationKind
  readonly at: Micros
  /** The 0-based index of the event that caused the violation, or -1 if the initial state did. */
  readonly event: number
  /** The servers involved, the offender first. */
  readonly servers: readonly ServerId[]
  /** The checker's report, or `null` if a server's own invariant check halted the run first. */
  readonly violation: SafetyViolation | null
}

/** A simulation configuration that leads to a violation, together with that violation. */
export interface Counterexample {
  readonly setup: SimulationConfig
  readonly finding: FoundViolation
  /** The filter that recognizes the same kind of violation when the run is repeated or shrunk. */
  readonly filter: ViolationFilter
}

/** Returns a filter that accepts only violations of the given kind. */
export const createViolationKindFilter = (
  kind: SearchableViolationKind,
  continueAfterDuplicate = true,
): ViolationFilter => ({ kinds: new Set([kind]), continueAfterDuplicate })

/** What the search needs to drive a run, however that run is checked. */
export type SteppedSimulation = Pick<SafetyCheckedSimulation, 'world' | 'advance' | 'advanceTo'>

/**
 * A simulation that is checked after every event and stops at the first violation that matches a filter. Both the
 * random search and the shrinking of its results use it.
 */
export class SafetyCheckedSimulation {
  readonly world: World
  /** The first violation that matched the filter, or `null` if none has so far. */
  finding: FoundViolation | null = null
  /** Whether a violation has ended the run, even if the filter did not accept it. */
  private isOver = false
  private readonly checker: RunChecker
  private readonly filter: ViolationFilter

  constructor(setup: SimulationConfig, filter: ViolationFilter) {
    this.world = new World(setup)
    this.filter = filter
    this.checker = new RunChecker(this.world)
    this.check()
  }

  /** Executes at most the given number of events. Returns false once the run has ended. */
  advance(eventCount: number): boolean {
    const { world } = this
    const end = world.eventCount + eventCount
    while (world.eventCount < end && this.finding === null && !this.isOver) {
      if (!world.advance()) return false
      this.check()
    }
    return this.finding === null && !this.isOver
  }

  /** Like `advance`, but executes no event that is later than `at`, in µs of simulated time. */
  advanceTo(at: number, eventCount: number): boolean {
    const end = this.world.eventCount + eventCount
    while (this.world.eventCount < end && this.world.nextAt() <= at) if (!this.advance(1)) return false
    return true
  }

  private check(): void {
    const { world, checker } = this
    const fatalViolation = checker.afterEvent(world)
    if (fatalViolation !== null) {
      this.record({ ...fatalViolation, violation: fatalViolation })
      // End the run even if the filter wants another kind: the app stops here, so it could not show anything later.
      this.isOver = true
    }
    if (world.halted !== null) this.recordHalt(world.halted)
    if (checker.findings.length > 0) this.recordFindings(checker.findings)
  }

  /** Keeps a violation as the run's finding if the filter accepts it and it is the first to be accepted. */
  private record({ kind, at, event, servers, violation }: FoundViolation): void {
    const { kinds } = this.filter
    const isWanted = kinds === null || kinds.has(kind)
    if (isWanted) this.finding ??= { kind, at, event, servers, violation }
  }

  /** Handles the checker's findings that do not stop a run by themselves, such as a second vote. */
  private recordFindings(findings: readonly NonFatalCheckerFinding[]): void {
    const { kinds, continueAfterDuplicate } = this.filter
    for (const note of findings) {
      // The checker gave up on a key's linearizability, which is not a violation.
      if (note.kind === 'UndecidedKey') continue
      // Without sessions, Raft may apply a command twice (§8). That counts only if the filter asks for it by kind.
      const isAllowedDuplicate = !violatesRaftGuarantee(note)
      if (kinds !== null || !isAllowedDuplicate) this.record({ ...note, violation: note })
      if (isAllowedDuplicate && !continueAfterDuplicate) this.isOver = true
    }
  }

  /** Records a violation if the simulation halted because a server's invariant failed. Ignores other halts. */
  private recordHalt({ at, event, fact }: RunHalt): void {
    if (fact.kind !== 'Impossible') return
    const { server, invariant } = fact
    this.record({ kind: invariant.kind, at, event, servers: [server], violation: null })
  }
}

/** Runs `setup` for up to `maxEvents` events. Returns a counterexample if a violation matches `filter`, else `null`. */
export function reproduceViolation(
  setup: SimulationConfig,
  filter: ViolationFilter,
  maxEvents: number,
): Counterexample | null {
  const run = new SafetyCheckedSimulation(setup, filter)
  run.advance(maxEvents)
  const { finding, world } = run
  if (finding === null) return null
  // Drop the interventions that come after the violation.
  const script = setup.script.slice(0, world.interventionCount)
  return { setup: { ...setup, script }, finding, filter }
}
