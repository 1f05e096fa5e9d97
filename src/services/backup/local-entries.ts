// Reads and adds the part of a backup that comes from localStorage: the values that are declared with `backup`. Nothing
// else is written to a backup or taken from one.

import { isBackedUp } from '../storage/eviction.ts'
import { hasUnstoredValue, type StoredValue } from '../storage/stored-value.ts'

type Entries = Readonly<Record<string, string>>

/** The owners are in every layer, and most have not been loaded, so the bundler collects their declarations. */
const DECLARED: readonly StoredValue<unknown>[] = Object.values(
  import.meta.glob<Record<string, StoredValue<unknown>>>('/src/**/stored-values.ts', { eager: true }),
).flatMap((module) => Object.values(module).filter(({ backup }) => backup))

/** Finds the declaration of each entry that a backup may hold. */
const identify = (entries: Entries) =>
  Object.entries(entries).flatMap(([key, text]) =>
    DECLARED.flatMap((stored) => {
      const id = stored.findId(key)
      return id !== undefined && isBackedUp(stored, id)
        ? { stored, id, text, value: stored.fromText(text) }
        : []
    }),
  )

/** Returns the entries to back up, given the IDs of the saved lessons. What is noted about any other is left out. */
export const readLocalEntries = (lessonIds: readonly string[]): Entries =>
  Object.fromEntries(
    DECLARED.flatMap((stored) =>
      stored
        .listIds()
        .filter((id) => isBackedUp(stored, id) && (!id.startsWith('my-') || lessonIds.includes(id)))
        .map((id) => [stored.key + id, stored.getText(id) ?? '']),
    ),
  )

/** Lists the texts of the entries that are the user's work. */
export const listWorkTexts = (entries: Entries): string[] =>
  identify(entries).flatMap(({ stored, text }) => (stored.isWork ? text : []))

/** Resolves to the Markdown of the lessons that the entries hold. */
export async function listEntryLessons(entries: Entries): Promise<string[]> {
  const lists = identify(entries).map(({ stored, value }) => stored.backup?.listLessons?.(value) ?? [])
  return (await Promise.all(lists)).flat()
}

/** Adds a backup's entries to this browser's. Doing so twice changes nothing more. Returns whether all were stored. */
export function addLocalEntries(entries: Entries): boolean {
  for (const { stored, id, text, value } of identify(entries)) {
    const own = stored.getText(id)
    if (own === null) stored.setText(text, id)
    else if (own !== text && stored.merge)
      stored.setText(stored.toText(stored.merge(stored.fromText(own), value, id)), id)
  }
  return !hasUnstoredValue()
}

/** Lists the entries that `addLocalEntries` has not stored in full, because this browser's own stayed. */
export const listOverruled = (
  entries: Entries,
): { readonly stored: StoredValue<unknown>; readonly value: unknown }[] =>
  identify(entries).filter(({ stored, id, text, value }) => {
    const own = stored.getText(id)
    return own !== text && (stored.backup?.isOverruled?.(stored.fromText(own), value) ?? !stored.merge)
  })

/** Counts the assignment links among the entries, as the Teach page would list them. */
export const countAssignmentLinks = (entries: Entries): number =>
  new Set(identify(entries).flatMap(({ stored, value }) => stored.backup?.toLink?.(value) ?? [])).size

/** Lists what the entries are called, as far as they have a name. */
export const listEntryNames = (entries: Entries): string[] => [
  ...new Set(identify(entries).flatMap(({ stored }) => stored.backup?.name ?? [])),
]
