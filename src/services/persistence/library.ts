import { SCENARIO_LIBRARY_CHAPTERS } from '#content/library/entry.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '#content/library/library.ts'
import { t } from '#core/i18n/translate.ts'

const MAX_SEED = 0xffff_ffff

interface LibraryGroup {
  readonly name: string
  readonly entries: readonly LibraryEntry[]
}

/** The built-in scenarios, grouped by chapter. */
export const SCENARIO_LIBRARY_GROUPS: readonly LibraryGroup[] = SCENARIO_LIBRARY_CHAPTERS.map((name) => ({
  name: t(name),
  entries: SCENARIO_LIBRARY.filter(({ chapter }) => chapter === name),
}))

/** Returns the built-in scenario with this id, if there is one. */
export const findLibraryEntry = (id: string): LibraryEntry | undefined =>
  SCENARIO_LIBRARY.find((entry) => entry.id === id)

/**
 * Some built-in scenarios are variants of one setup, and name one of them as their baseline. Lists the
 * variants whose baseline is `entry`, in library order and without `entry` itself.
 */
export const listLibraryVariants = (entry: LibraryEntry): readonly LibraryEntry[] =>
  SCENARIO_LIBRARY.filter((other) => other !== entry && other.variantGroup?.baselineId === entry.id)

/** Parses user input as a decimal seed from 0 to 2³² − 1. Returns `null` if it is invalid. */
export function parseSeedInput(text: string): number | null {
  const trimmed = text.trim()
  return /^\d+$/.test(trimmed) && Number(trimmed) <= MAX_SEED ? Number(trimmed) : null
}
