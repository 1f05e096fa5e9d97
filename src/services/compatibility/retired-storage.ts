// Earlier versions saved some work in localStorage, in formats that this version cannot open. That work is
// never deleted. These functions list it, so that the user can download it.

import { toFields, toList } from '../storage/merges.ts'
import { declareStored, type StoredValue } from '../storage/stored-value.ts'

/** A localStorage key (`id`) and its unparsed value (`entry`). */
interface StoredText {
  readonly id: string
  readonly entry: string
}

const retiredScenarios = ['whitewater.current', 'whitewater.shelf'].map((key) => declareStored({ key }))

/** Lists what remains of the scenarios that were saved before they moved to IndexedDB. */
export const listRetiredScenarios = (): StoredText[] => retiredScenarios.flatMap(listStoredTexts)

/** Lists what is stored under a declaration, for the user to download. */
export const listStoredTexts = <T>(stored: StoredValue<T>): StoredText[] =>
  stored.listIds().map((id) => ({ id: stored.key + id, entry: stored.getText(id) ?? '' }))

/** A list of `{ file, link }`, most recently edited first. */
const experimentDrafts = declareStored({ key: 'whitewater.experiments', parse: toList })

/** Returns the drafts that the former experiment form saved, as experiment files. A damaged list counts as empty. */
export const listExperimentDrafts = (): { readonly fileName: string; readonly text: string }[] =>
  experimentDrafts
    .get()
    .flatMap((entry) => toFields(entry)['file'] ?? [])
    .map((file, i) => ({
      fileName: `draft-${i + 1}.experiment.json`,
      text: `${JSON.stringify(file, null, 2)}\n`,
    }))
