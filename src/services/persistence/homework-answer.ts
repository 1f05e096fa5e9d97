import { t } from '#core/i18n/translate.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'
import { setHasVolatileWork } from '../ui-state/language-switch.ts'
import { showToast } from '../ui-state/ui-store.ts'

const confirmLeaving = (event: Event) => event.preventDefault()

/**
 * Saves an answer, a challenge's solution or checked code as JSON. If the browser can keep it only in memory, warns the user, and
 * closing the page needs confirmation until `markHomeworkSavedToFile`.
 */
export function saveHomeworkAnswer(key: string, answer: object): void {
  if (safeLocalStorage.set(key, JSON.stringify(answer))) return
  setHasVolatileWork('answers', true)
  addEventListener('beforeunload', confirmLeaving)
  showToast(
    t('This browser cannot store your answers. Save your result file before you close or reload the page.'),
    'bad',
  )
}

/** Lets the page close without confirmation, because the student can continue from a result file. */
export const markHomeworkSavedToFile = (): void => removeEventListener('beforeunload', confirmLeaving)
