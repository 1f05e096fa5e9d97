import { dequal } from 'dequal'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'

/**
 * Returns the time (µs) from which two runs may have different histories: that of the first script item in which
 * they differ. It is 0 if they start differently, and `Infinity` if they are the same run.
 */
export function findDivergenceTime(first: SimulationConfig, second: SimulationConfig): number {
  if (!dequal(getInitialState(first), getInitialState(second))) return 0
  const commonCount = countCommonScriptItems(first, second)
  return Math.min(first.script[commonCount]?.at ?? Infinity, second.script[commonCount]?.at ?? Infinity)
}

const getInitialState = ({ seed, servers, settings, initial }: SimulationConfig) => [
  seed,
  servers,
  settings,
  initial,
]

/** Returns the length of the common prefix of two runs' scripts. */
function countCommonScriptItems(first: SimulationConfig, second: SimulationConfig): number {
  const firstDifference = first.script.findIndex((item, i) => !dequal(item, second.script[i]))
  return firstDifference === -1 ? first.script.length : firstDifference
}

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
