import type { SimulationConfig } from '../../core/simulation/script.ts'

/** How many other seeds are tried. */
const SEED_ATTEMPTS = 16

/**
 * Leaves out single interventions while chance is drawn anew: an intervention often only makes up for an unlucky latency
 * or timeout.
 */
export function* shrinkWithOtherSeeds(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  for (let i = best.script.length - 1; i >= 0; i--) {
    for (let seed = 1; seed <= SEED_ATTEMPTS; seed++) {
      const script = best.script.filter((_, at) => at !== i)
      const accepted: SimulationConfig | null = yield { ...best, seed, script }
      if (accepted === null) continue
      best = accepted
      break
    }
  }
}
