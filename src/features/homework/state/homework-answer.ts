// Keeps a student's homework answers in localStorage, and guards against losing them if that is blocked or
// full. The student can then keep them only in the result file, which is what they hand in to the teacher.

import { t } from '#core/i18n/translate.ts'
import { setHasVolatileWork } from '#services/ui-state/language-switch.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { studentWork } from './stored-values.ts'

/** Reads a piece of a student's work by its whole key, which is also the name of its program or attempt. */
export const readWork = (key: string): unknown => studentWork.get(studentWork.findId(key))

/** Returns false if the value is kept only in memory. */
export const writeWork = (key: string, value: unknown): boolean =>
  studentWork.set(value, studentWork.findId(key))

/** Canceling `beforeunload` makes the browser ask the user whether to leave the page. */
const confirmLeaving = (event: Event) => event.preventDefault()

/**
 * Saves an answer, a challenge's solution or checked code as JSON under `key`. If the browser can keep it
 * only in memory, warns the user, and asks for confirmation before the page closes, until
 * `markHomeworkSavedToFile` is called.
 */
export function saveHomeworkAnswer(key: string, answer: object): void {
  if (writeWork(key, answer)) return
  setHasVolatileWork('answers', true)
  addEventListener('beforeunload', confirmLeaving)
  showToast(
    t('This browser cannot store your answers. Save your result file before you close or reload the page.'),
    'bad',
  )
}

/** Lets the page close or reload without confirmation, because the student can continue from a result file. */
export function markHomeworkSavedToFile(): void {
  setHasVolatileWork('answers', false)
  removeEventListener('beforeunload', confirmLeaving)
}
