// Earlier versions saved some work in localStorage, in formats that this version cannot open. That work is
// never deleted. These functions list it, so that the user can download it.

import { safeLocalStorage } from '../storage/safe-storage.ts'

/** A localStorage key (`id`) and its unparsed value (`entry`). */
interface StoredText {
  readonly id: string
  readonly entry: string
}

/** Lists what remains of the scenarios that were saved before they moved to IndexedDB. */
export const listRetiredScenarios = (): StoredText[] => readKeys(['whitewater.current', 'whitewater.shelf'])

/** Lists all the homework in this browser, including the answers to assignments that no longer open. */
export const listStoredHomework = (): StoredText[] =>
  readKeys(safeLocalStorage.keys().filter((key) => key.startsWith('whitewater.homework.')))

const readKeys = (keys: readonly string[]): StoredText[] =>
  keys.flatMap((id) => {
    const entry = safeLocalStorage.get(id)
    return entry === null ? [] : [{ id, entry }]
  })

/** Holds a JSON array of `{ file, link }`, most recently edited first. Nothing writes to it anymore. */
const EXPERIMENT_DRAFTS_KEY = 'whitewater.experiments'

/** Returns the drafts that the former experiment form saved, as experiment files. A damaged list counts as empty. */
export function listExperimentDrafts(): { readonly fileName: string; readonly text: string }[] {
  try {
    const stored: ({ file?: unknown } | null)[] = JSON.parse(
      safeLocalStorage.get(EXPERIMENT_DRAFTS_KEY) ?? '[]',
    )
    return stored
      .flatMap((entry) => entry?.file ?? [])
      .map((file, i) => ({
        fileName: `draft-${i + 1}.experiment.json`,
        text: `${JSON.stringify(file, null, 2)}\n`,
      }))
  } catch {
    return []
  }
}
