// Compares and edits scripts for *What if*, which plays a run beside a variant of it. A script is a run's
// timed list of interventions, such as crashes and partitions.

import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'

/**
 * Returns the interventions that are in the first run's script but not in the other's. An intervention that
 * the first has twice and the other has once is returned once.
 */
export function findScriptItemsOnlyInFirstRun(
  { script }: Pick<SimulationConfig, 'script'>,
  other: Pick<SimulationConfig, 'script'>,
): readonly ScriptItem[] {
  const unmatchedKeys = other.script.map(comparisonKey)
  return script.filter((item) => {
    const index = unmatchedKeys.indexOf(comparisonKey(item))
    if (index === -1) return true
    unmatchedKeys.splice(index, 1)
    return false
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
  const firstLater = others.findIndex((existing) => existing.at > at)
  const moved = { ...item, ...beforeEventsAt(at) }
  if (firstLater === -1) return [...others, moved]
  return [...others.slice(0, firstLater), moved, ...others.slice(firstLater)]
}
