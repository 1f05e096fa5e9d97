import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'

/**
 * Returns the interventions that are in the first run's script but not in the other's. Repeats count
 * separately.
 */
export function findScriptItemsOnlyInFirstRun(
  { script }: Pick<SimulationConfig, 'script'>,
  other: Pick<SimulationConfig, 'script'>,
): readonly ScriptItem[] {
  const rest = other.script.map(comparisonKey)
  return script.filter((item) => {
    const index = rest.indexOf(comparisonKey(item))
    if (index !== -1) rest.splice(index, 1)
    return index === -1
  })
}

/** Returns a key for comparing script items by time and intervention only. */
const comparisonKey = ({ at, act }: ScriptItem): string => JSON.stringify([at, act])

/** Returns a copy of `script` with `item` moved to time `at`, keeping the script sorted by time. */
export function rescheduleScriptItem(
  script: readonly ScriptItem[],
  item: ScriptItem,
  at: ScriptItem['at'],
): readonly ScriptItem[] {
  const others = script.filter((existing) => existing !== item)
  const index = others.findIndex((existing) => existing.at > at)
  const moved = { ...item, ...beforeEventsAt(at) }
  return index === -1 ? [...others, moved] : [...others.slice(0, index), moved, ...others.slice(index)]
}
