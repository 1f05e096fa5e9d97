import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import type { Counterexample } from './finding.ts'
import { shrinkWithOtherSeeds } from './other-luck.ts'
import { reproduceViolation } from './run.ts'
import { simplifyInterventions } from './simpler-acts.ts'
import { shrinkClusterSize, shrinkSettings } from './simpler-cluster.ts'
import { roundScriptTimes, shortenGaps } from './simpler-times.ts'
import { shrinkByRemovingChunks, shrinkByRemovingPairs } from './without.ts'

/**
 * Yields simpler candidates. Each `yield` evaluates to the accepted candidate, or `null` if the violation is
 * gone.
 */
type Pass = (setup: SimulationConfig) => Generator<SimulationConfig, void, SimulationConfig | null>

interface ShrinkOptions {
  /** The baseline to which irrelevant settings are reset. */
  readonly settings: Settings
  /** The maximum number of candidates to simulate. */
  readonly maxRuns?: number
}

const MAX_RUNS = 3000
const MAX_ROUNDS = 5
/** How many more events a candidate may take, for example to wait for a timeout that is no longer forced. */
const EXTRA_EVENTS = 100

/**
 * Simplifies a counterexample while preserving its kind of violation. Yields the best result so far after
 * each simulated candidate, so the caller can stop early, and returns the simplest.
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

/** Returns the simplest counterexample with the same kind of violation that `shrinkIncrementally` can find. */
export function shrinkCounterexample(counterexample: Counterexample, options: ShrinkOptions): Counterexample {
  const steps = shrinkIncrementally(counterexample, options)
  for (;;) {
    const step = steps.next()
    if (step.done === true) return step.value
  }
}
