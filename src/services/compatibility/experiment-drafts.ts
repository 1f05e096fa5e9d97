import { safeLocalStorage } from '../storage/safe-storage.ts'

/** Holds a JSON array of `{ file, link }`, most recently edited first. Nothing writes to it anymore. */
const STORAGE_KEY = 'whitewater.experiments'

/** Returns the drafts that the former experiment form saved, as experiment files. A damaged list counts as empty. */
export function listExperimentDrafts(): { readonly fileName: string; readonly text: string }[] {
  try {
    const stored: ({ file?: unknown } | null)[] = JSON.parse(safeLocalStorage.get(STORAGE_KEY) ?? '[]')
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
