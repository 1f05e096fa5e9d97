import type { Intervention, ScriptItem, SimulationConfig } from '../../core/simulation/script.ts'
import type { SearchRandom } from './draws.ts'
import { type Counterexample, type ViolationFilter, violationFilterFor } from './finding.ts'
import { interventionsForMove, type SearchMoveKind } from './moves.ts'
import type { SearchRunPlan } from './plan.ts'
import { CheckedSearchRun } from './run.ts'

/** Durations of the `Wait` move, on the order of an election timeout. */
const WAIT_MICROS = [50_000, 100_000, 200_000]

export interface PlanResult {
  readonly events: number
  readonly counterexample: Counterexample | null
}

/** Runs a plan, choosing each intervention from the current state and recording it in a replayable script. */
export function executePlan(plan: SearchRunPlan, random: SearchRandom, filter: ViolationFilter): PlanResult {
  const { seed, servers, settings, moves, maxGap, events } = plan
  const script: ScriptItem[] = []
  const setup: SimulationConfig = { seed, servers, settings, initial: null, script }
  const run = new CheckedSearchRun(setup, filter)
  const { world } = run
  const act = (intervention: Intervention): boolean => {
    script.push({ at: world.now, skip: world.eventsNow, act: intervention })
    return run.advance(1)
  }
  let isRunning = true
  // Start with an election, since little can happen without a leader.
  let move: SearchMoveKind = 'TimeOut'
  while (isRunning && world.events < events) {
    for (const intervention of interventionsForMove(move, world, random)) isRunning &&= act(intervention)
    if (isRunning && move === 'Wait') isRunning = run.advanceTo(world.now + random.pick(WAIT_MICROS), events)
    isRunning &&= run.advance(random.below(maxGap + 1))
    move = random.pick(moves)
  }
  const { finding } = run
  if (finding === null) return { events: world.events, counterexample: null }
  return {
    events: world.events,
    counterexample: {
      setup,
      finding,
      filter: violationFilterFor(finding.kind, filter.continueAfterDuplicate),
    },
  }
}
