import type { ScriptItem, SimulationConfig } from '../../core/simulation/script.ts'

/** What is done in one run and not in the other. */
export function subtractScript(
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

/** How many events at its microsecond come first is another matter where one more is done then. */
const comparisonKey = ({ at, act }: ScriptItem): string => JSON.stringify([at, act])

/** The script with one of its lines at another time; the others stay. */
export function rescheduleScriptItem(
  script: readonly ScriptItem[],
  item: ScriptItem,
  at: ScriptItem['at'],
): readonly ScriptItem[] {
  const others = script.filter((one) => one !== item)
  const index = others.findIndex((one) => one.at > at)
  const moved = { ...item, at, skip: 0 }
  return index === -1 ? [...others, moved] : [...others.slice(0, index), moved, ...others.slice(index)]
}
