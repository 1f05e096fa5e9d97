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

/**
 * What the counterexample search can find: a violated safety property, or a failed invariant inside a server.
 */
export type SearchableViolationKind = SafetyPropertyId | InvariantViolation['kind']

/**
 * All kinds of violation that the counterexample search can find. The record makes a missing kind a compile
 * error.
 */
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
  /**
   * The kinds of violation to accept. `null` accepts any that Raft should prevent under the run's settings.
   */
  readonly kinds: ReadonlySet<SearchableViolationKind> | null
  /**
   * Whether the search keeps going after a command is applied twice, as can happen without client sessions
   * (§8). False if the effects could be mistaken for the bug under test.
   */
  readonly continueAfterDuplicate: boolean
}

/** The violation that a search found: its kind, when it occurred, and the servers involved. */
export interface FoundViolation {
  readonly kind: SearchableViolationKind
  readonly at: Micros
  readonly event: number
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

/** A simulation that is checked after every event and stops at the first violation that matches a filter. */
export class SafetyCheckedSimulation {
  readonly world: World
  finding: FoundViolation | null = null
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

  /** Like `advance`, but also stops at the given time (µs). */
  advanceTo(at: number, eventCount: number): boolean {
    const end = this.world.eventCount + eventCount
    while (this.world.eventCount < end && this.world.nextAt() <= at) if (!this.advance(1)) return false
    return true
  }

  private check(): void {
    const { world, checker } = this
    const violation = checker.afterEvent(world)
    if (violation !== null) this.record({ ...violation, violation })
    // The app stops a run at a fatal violation, so it could not show anything found later.
    this.isOver ||= violation !== null
    if (world.halted !== null) this.recordHalt(world.halted)
    if (checker.notes.length > 0) this.recordNotes(checker.notes)
  }

  private record({ kind, at, event, servers, violation }: FoundViolation): void {
    if (this.finding !== null || this.filter.kinds?.has(kind) === false) return
    this.finding = { kind, at, event, servers, violation }
  }

  private recordNotes(notes: readonly NonFatalCheckerFinding[]): void {
    const { kinds, continueAfterDuplicate } = this.filter
    for (const note of notes) {
      if (note.kind === 'UndecidedKey') continue
      if (kinds !== null || violatesRaftGuarantee(note)) this.record({ ...note, violation: note })
      if (!violatesRaftGuarantee(note)) this.isOver ||= !continueAfterDuplicate
    }
  }

  /**
   * Records a violation if the simulation halted because a server's invariant failed. Ignores other halts.
   */
  private recordHalt({ at, event, fact }: RunHalt): void {
    if (fact.kind !== 'Impossible') return
    const { server, what } = fact
    this.record({ kind: what.kind, at, event, servers: [server], violation: null })
  }
}

/**
 * Runs `setup` for up to `maxEvents` events. Returns a counterexample if a violation matches `filter`, else
 * `null`.
 */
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
  const script = setup.script.slice(0, world.scriptDone)
  return { setup: { ...setup, script }, finding, filter }
}
