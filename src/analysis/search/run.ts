import { RunChecker } from '../../core/check/judges.ts'
import { type CheckerNote, violatesGuarantee } from '../../core/check/properties.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { RunHalt } from '../../core/simulation/trace.ts'
import { World } from '../../core/simulation/world.ts'
import type { Counterexample, SearchFinding, ViolationFilter } from './finding.ts'

/** One run under the eyes of all judges, up to the first thing wrong that is wanted. */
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

  /** Executes up to so many events. False once the run is over. */
  advance(events: number): boolean {
    const { world } = this
    const end = world.events + events
    while (world.events < end && this.finding === null && !this.isOver) {
      if (!world.advance()) return false
      this.check()
    }
    return this.finding === null && !this.isOver
  }

  /** Executes what comes up to a time, but no more than so many events. False once the run is over. */
  advanceTo(at: number, events: number): boolean {
    const end = this.world.events + events
    while (this.world.events < end && this.world.nextAt() <= at) if (!this.advance(1)) return false
    return true
  }

  private check(): void {
    const { world, checker } = this
    const violation = checker.afterEvent(world)
    if (violation !== null) this.record({ ...violation, violation })
    // Where a scenario is opened its history ends here, so nothing later could be shown.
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

  /** Too many messages can end any run: that is no violation. */
  private recordHalt({ at, event, fact }: RunHalt): void {
    if (fact.kind !== 'Impossible') return
    const { server, what } = fact
    this.record({ kind: what.kind, at, event, servers: [server], violation: null })
  }
}

/** Runs a setup again, for at most so many events, to the first thing that is wanted; `null` if none comes. */
export function reproduceViolation(
  setup: SimulationConfig,
  filter: ViolationFilter,
  maxEvents: number,
): Counterexample | null {
  const run = new CheckedSearchRun(setup, filter)
  run.advance(maxEvents)
  const { finding, world } = run
  if (finding === null) return null
  // What would have come later in the script has nothing to do with it.
  const script = setup.script.slice(0, world.scriptDone)
  return { setup: { ...setup, script }, finding, filter }
}
