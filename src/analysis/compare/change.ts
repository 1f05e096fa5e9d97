import type { ScriptItem, Setup } from '../../core/simulation/script.ts'

/** What is done in one run and not in the other. */
export function onlyIn(
  { script }: Pick<Setup, 'script'>,
  other: Pick<Setup, 'script'>,
): readonly ScriptItem[] {
  const rest = other.script.map(contentOf)
  return script.filter((item) => {
    const place = rest.indexOf(contentOf(item))
    if (place !== -1) rest.splice(place, 1)
    return place === -1
  })
}

/** How many events at its microsecond come first is another matter where one more is done then. */
const contentOf = ({ at, act }: ScriptItem): string => JSON.stringify([at, act])

/** The script with one of its lines at another time; the others stay. */
export function movedTo(
  script: readonly ScriptItem[],
  item: ScriptItem,
  at: ScriptItem['at'],
): readonly ScriptItem[] {
  const others = script.filter((one) => one !== item)
  const place = others.findIndex((one) => one.at > at)
  const moved = { ...item, at, skip: 0 }
  return place === -1 ? [...others, moved] : [...others.slice(0, place), moved, ...others.slice(place)]
}
