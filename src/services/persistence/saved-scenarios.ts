// Lists and deletes saved scenarios, for the Scenarios dialog.

import type { Run } from '#engine/client/run/run.ts'
import { listRetiredScenarios } from '../compatibility/retired-storage.ts'
import { getOpenScenarioId, warnIfSaveFails } from './open-scenario.ts'
import type { StoredDocumentListing } from './repository.ts'
import { warnIfDeletionFails } from './save-warning.ts'
import { type SavedScenario, scenarioRepository } from './scenario-repository.ts'
import { removeScenarioFromSessionStorage } from './tab-state.ts'

/**
 * Lists the saved scenarios except the open one. If storage is slow, resolves to a partial list and later
 * passes the full one to `onLate`.
 */
export async function listSavedScenariosExceptOpen(
  run: Run,
  onLate?: (contents: StoredDocumentListing<SavedScenario>) => void,
): Promise<StoredDocumentListing<SavedScenario>> {
  const withoutOpen = (all: StoredDocumentListing<SavedScenario>) => ({
    ...all,
    records: all.records.filter(({ id }) => id !== getOpenScenarioId(run)),
    // Scenarios in a storage format that is no longer read can still be downloaded as raw data.
    unreadable: [...all.unreadable, ...listRetiredScenarios()],
  })
  return withoutOpen(await scenarioRepository.all((all) => onLate?.(withoutOpen(all))))
}

/** Deletes a saved scenario. Resolves to false, after a warning, if storage rejects the deletion. */
export function deleteSavedScenario(id: string): Promise<boolean> {
  removeScenarioFromSessionStorage(id)
  return warnIfDeletionFails(scenarioRepository.remove(id))
}

/** Undoes `deleteSavedScenario`. Works until the page is closed. */
export const restoreDeletedScenario = ({ id }: SavedScenario): void =>
  void warnIfSaveFails(id, scenarioRepository.restore(id))
