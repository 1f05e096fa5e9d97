import { RunChecker } from '../../core/check/judges.ts'
import { type CheckerNote, violatesGuarantee } from '../../core/check/properties.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { RunHalt } from '../../core/simulation/trace.ts'
import { World } from '../../core/simulation/world.ts'
import type { Counterexample, SearchFinding, ViolationFilter } from './finding.ts'

/** A simulation that is checked after every event and stops at the first violation that matches a filter. */
export class CheckedSearchRun {
  readonly world: World
  finding: SearchFinding | null = null
  private isOver = false
  private readonly checker: RunChecker
  private readonly filter: ViolationFilter

  constructor(setup: SimulationConfig, filter: ViolationFilter) {
    this.world = new World(setup)
    this.filter = filter
    this.checker = new RunChecker(this.world)
    this.check()
  }

  /** Executes up to `events` events. Returns false once the run has ended. */
  advance(events: number): boolean {
    const { world } = this
    const end = world.events + events
    while (world.events < end && this.finding === null && !this.isOver) {
      if (!world.advance()) return false
      this.check()
    }
    return this.finding === null && !this.isOver
  }

  /** Executes up to `events` events, stopping at time `at` (µs). Returns false once the run has ended. */
  advanceTo(at: number, events: number): boolean {
    const end = this.world.events + events
    while (this.world.events < end && this.world.nextAt() <= at) if (!this.advance(1)) return false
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

  private record({ kind, at, event, servers, violation }: SearchFinding): void {
    if (this.finding !== null || this.filter.kinds?.has(kind) === false) return
    this.finding = { kind, at, event, servers, violation }
  }

  private recordNotes(notes: readonly CheckerNote[]): void {
    const { kinds, continueAfterDuplicate } = this.filter
    for (const note of notes) {
      if (note.kind === 'Untold') continue
      if (kinds !== null || violatesGuarantee(note)) this.record({ ...note, violation: note })
      if (!violatesGuarantee(note)) this.isOver ||= !continueAfterDuplicate
    }
  }

  /** Only a failed invariant is a finding. Hitting the message limit is not. */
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
  const run = new CheckedSearchRun(setup, filter)
  run.advance(maxEvents)
  const { finding, world } = run
  if (finding === null) return null
  // Drop the interventions that come after the violation.
  const script = setup.script.slice(0, world.scriptDone)
  return { setup: { ...setup, script }, finding, filter }
}
