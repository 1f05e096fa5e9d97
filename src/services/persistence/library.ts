import { LIBRARY_CHAPTERS } from '../../content/library/entry.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '../../content/library/library.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'

interface LibraryGroup {
  readonly name: string
  readonly entries: readonly LibraryEntry[]
}

/** The built-in scenarios, by what they are about. */
export const LIBRARY_GROUPS: readonly LibraryGroup[] = LIBRARY_CHAPTERS.map((name) => ({
  name,
  entries: SCENARIO_LIBRARY.filter(({ chapter }) => chapter === name),
}))

export const findLibraryEntry = (id: string): LibraryEntry | undefined =>
  SCENARIO_LIBRARY.find((entry) => entry.id === id)

/** The scenario that comes after one in the library; `null` after the last, and after any that is not from there. */
export function findNextLibraryEntry(name: string): LibraryEntry | null {
  const index = SCENARIO_LIBRARY.findIndex(({ scenario }) => scenario.name === name)
  return index === -1 ? null : (SCENARIO_LIBRARY[index + 1] ?? null)
}

/** A cluster with the usual settings and nothing in its script. */
export function createBlankScenario(servers: number, seed: number): Scenario {
  return {
    ...DEFAULT_SCENARIO,
    name: servers === 1 ? 'A single server' : `A cluster of ${servers}`,
    servers,
    seed,
  }
}

/** The seed that the viewer typed; `null` if it is not one. */
export function parseSeedInput(text: string): number | null {
  const trimmed = text.trim()
  return /^\d+$/.test(trimmed) && Number(trimmed) <= 0xffff_ffff ? Number(trimmed) : null
}
