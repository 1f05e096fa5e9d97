import { t } from '#core/i18n/translate.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'
import { setHasVolatileWork } from '../ui-state/language-switch.ts'
import { showToast } from '../ui-state/ui-store.ts'

/** Saves an answer or a challenge's solution as JSON. Warns if the browser can keep it only in memory. */
export function saveHomeworkAnswer(key: string, answer: readonly unknown[]): void {
  if (safeLocalStorage.set(key, JSON.stringify(answer))) return
  setHasVolatileWork('answers', true)
  showToast(
    t('This browser cannot store your answers. Save your result file before you close or reload the page.'),
    'bad',
  )
}
