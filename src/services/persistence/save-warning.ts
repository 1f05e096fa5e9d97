import { t } from '#core/i18n/translate.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { STORAGE_TIMEOUT_MS, withTimeout } from './database.ts'
import type { DocumentSaveResult } from './repository.ts'

/** What to say when work cannot be saved, by the reason. */
export const STORAGE_WARNINGS = {
  full: t(/* id: storageFull */ 'This browser’s storage is full. Save your work to a file before you leave.'),
  forbidden: t(
    /* id: storageUnavailable */ 'This browser cannot store your work. Save it to a file before you leave.',
  ),
  slow: t(
    /* id: storageNotResponding */ 'This browser’s storage is not responding. Save your work to a file before you leave.',
  ),
}

/**
 * Returns a function that watches a save and warns the user if it fails or hangs. The warning offers to
 * download the document, and is not repeated until a save succeeds. Closing the page with unsaved work then
 * needs confirmation.
 */
export function createSaveFailureNotifier(
  repository: { readonly hasUnsaved: boolean },
  saveToFile: (id: string) => void,
) {
  const warned = new Set<string>()
  const confirmLeaving = (event: Event) => {
    if (repository.hasUnsaved) event.preventDefault()
  }
  return async (id: string, saving: Promise<DocumentSaveResult>): Promise<DocumentSaveResult> => {
    const warn = (problem: keyof typeof STORAGE_WARNINGS) => {
      if (warned.has(id) || !repository.hasUnsaved) return
      warned.add(id)
      addEventListener('beforeunload', confirmLeaving)
      showToast(STORAGE_WARNINGS[problem], 'bad', { label: t('Save to file'), run: () => saveToFile(id) })
    }
    await withTimeout(saving, STORAGE_TIMEOUT_MS, () => warn('slow'))
    const saved = await saving
    if (saved.problem !== null) warn(saved.problem)
    else if (warned.delete(id)) showToast(t('Storage is working again, and your work has been saved.'))
    return saved
  }
}

/** Awaits the deletion of a document and returns its result. Shows a toast if it fails or hangs. */
export async function warnIfDeletionFails(deleting: Promise<boolean>): Promise<boolean> {
  await withTimeout(deleting, STORAGE_TIMEOUT_MS, () =>
    showToast(t('This browser’s storage is not responding, so what you deleted may still be stored.'), 'bad'),
  )
  const isDeleted = await deleting
  if (!isDeleted) showToast(t('This browser could not delete your work, so it is still saved.'), 'bad')
  return isDeleted
}
