import type { ScriptItem, SimulationConfig } from '../../core/simulation/script.ts'

/** A shrinking pass that removes ever smaller chunks of the script, as in Zeller's delta debugging. */
export function* shrinkByRemovingChunks(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  for (let size = best.script.length; size >= 1; size >>= 1) {
    let from = Math.max(0, best.script.length - size)
    for (;;) {
      const accepted: SimulationConfig | null = yield {
        ...best,
        script: removeRange(best.script, from, size),
      }
      if (accepted !== null) best = accepted
      if (from === 0) break
      from = Math.min(Math.max(0, from - size), Math.max(0, best.script.length - size))
    }
  }
}

/** Trying all pairs is quadratic, so longer scripts are skipped. */
const MAX_SCRIPT_LENGTH_FOR_PAIRS = 24

/** A shrinking pass that removes two interventions at once, such as a crash and its restart. */
export function* shrinkByRemovingPairs(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  if (best.script.length > MAX_SCRIPT_LENGTH_FOR_PAIRS) return
  for (let i = 0; i < best.script.length; i++) {
    for (let j = i + 2; j < best.script.length; j++) {
      const script = best.script.filter((_, at) => at !== i && at !== j)
      const accepted: SimulationConfig | null = yield { ...best, script }
      if (accepted === null) continue
      best = accepted
      j = i + 1
    }
  }
}

const removeRange = (script: readonly ScriptItem[], from: number, count: number): ScriptItem[] => [
  ...script.slice(0, from),
  ...script.slice(from + count),
]
