import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import type { Counterexample } from './finding.ts'
import { shrinkWithOtherSeeds } from './other-luck.ts'
import { reproduceViolation } from './run.ts'
import { simplifyInterventions } from './simpler-acts.ts'
import { shrinkClusterSize, shrinkSettings } from './simpler-cluster.ts'
import { roundScriptTimes, shortenGaps } from './simpler-times.ts'
import { shrinkByRemovingChunks, shrinkByRemovingPairs } from './without.ts'

/** Offers simpler setups, one at a time, and is told of each whether it breaks the same promise. */
type Pass = (setup: SimulationConfig) => Generator<SimulationConfig, void, SimulationConfig | null>

interface ShrinkOptions {
  /** What settings are to become again where it does not matter. */
  readonly settings: Settings
  /** How many runs it may take. */
  readonly maxRuns?: number
}

const MAX_RUNS = 3000
const MAX_ROUNDS = 5
/** A candidate may take so many events more than what there is, as where servers are left to do it by themselves. */
const EXTRA_EVENTS = 100

/**
 * Makes what breaks a promise simpler, for as long as it breaks the same promise: each candidate is run from scratch.
 * Yields after each run, so that the caller can stop; the last value is the simplest.
 */
export function* shrinkIncrementally(
  counterexample: Counterexample,
  options: ShrinkOptions,
): Generator<Counterexample, Counterexample> {
  const { settings, maxRuns = MAX_RUNS } = options
  const { filter } = counterexample
  const passes: readonly Pass[] = [
    shrinkByRemovingChunks,
    (setup) => shrinkSettings(setup, settings),
    shrinkClusterSize,
    shrinkByRemovingChunks,
    shrinkByRemovingPairs,
    shrinkWithOtherSeeds,
    simplifyInterventions,
    shortenGaps,
    roundScriptTimes,
  ]
  let best =
    reproduceViolation(counterexample.setup, filter, counterexample.finding.event + 2) ?? counterexample
  let runs = 0
  for (let round = 0; round < MAX_ROUNDS && runs < maxRuns; round++) {
    const before = best
    for (const pass of passes) {
      const candidates = pass(best.setup)
      let next = candidates.next()
      while (next.done !== true && runs < maxRuns) {
        runs++
        const found = reproduceViolation(next.value, filter, best.finding.event + EXTRA_EVENTS)
        if (found !== null) best = found
        yield best
        next = candidates.next(found === null ? null : found.setup)
      }
    }
    if (best === before) break
  }
  return best
}

/** All at once. */
export function shrinkCounterexample(counterexample: Counterexample, options: ShrinkOptions): Counterexample {
  const steps = shrinkIncrementally(counterexample, options)
  for (;;) {
    const step = steps.next()
    if (step.done === true) return step.value
  }
}
