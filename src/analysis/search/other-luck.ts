import type { SimulationConfig } from '../../core/simulation/script.ts'

const SEED_ATTEMPTS = 16

/**
 * A shrinking pass that removes one intervention at a time while trying other seeds. An intervention often
 * only compensates for a particular random latency or timeout.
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
