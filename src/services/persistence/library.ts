import { LIBRARY_CHAPTERS } from '../../content/library/entry.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '../../content/library/library.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/fresh.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'

interface LibraryGroup {
  readonly name: string
  readonly entries: readonly LibraryEntry[]
}

/** The built-in scenarios, by what they are about. */
export const libraryGroups: readonly LibraryGroup[] = LIBRARY_CHAPTERS.map((name) => ({
  name,
  entries: SCENARIO_LIBRARY.filter(({ chapter }) => chapter === name),
}))

export const libraryEntry = (id: string): LibraryEntry | undefined =>
  SCENARIO_LIBRARY.find((entry) => entry.id === id)

/** The scenario that comes after one in the library; `null` after the last, and after any that is not from there. */
export function nextInLibrary(name: string): LibraryEntry | null {
  const place = SCENARIO_LIBRARY.findIndex(({ scenario }) => scenario.name === name)
  return place === -1 ? null : (SCENARIO_LIBRARY[place + 1] ?? null)
}

/** A cluster with the usual settings and nothing in its script. */
export function newCluster(servers: number, seed: number): Scenario {
  return {
    ...DEFAULT_SCENARIO,
    name: servers === 1 ? 'A single server' : `A cluster of ${servers}`,
    servers,
    seed,
  }
}

/** The seed that the viewer typed; `null` if it is not one. */
export function seedFrom(text: string): number | null {
  const plain = text.trim()
  return /^\d+$/.test(plain) && Number(plain) <= 0xffff_ffff ? Number(plain) : null
}
