// When an author presents a lesson from the editor, ending the presentation returns to the editor, at the
// slide that was shown last. Where the presentation began is kept in sessionStorage, so that this also works
// after a reload.

import { presentedLessonStore } from '../lesson-player/outline.ts'
import { currentRoute, navigate } from '../routing/navigation.ts'
import { lessonEditorUrlFragment } from '../routing/routes.ts'
import { declareStored } from '../storage/stored-value.ts'
import { isPresenting, uiStore } from '../ui-state/ui-store.ts'

const presentedId = declareStored({ key: 'whitewater.presentedFromEditor', isPerTab: true })

/** Notes, for this tab, that the editor is about to present a saved lesson. */
export function notePresentedFromEditor(savedId: string): void {
  presentedId.set(savedId)
}

/** Opens the editor when present mode ends, if that is where it began. Returns a function that stops watching. */
export const returnToEditorAfterPresenting = (savedId: string): (() => void) =>
  uiStore.subscribe((state, before) => {
    const hasEnded = isPresenting(before) && !isPresenting(state)
    if (!hasEnded || presentedId.get() !== savedId) return
    presentedId.remove()
    const stepNumber = presentedLessonStore.getState()?.stepNumber
    if (currentRoute().kind === 'lesson')
      navigate(lessonEditorUrlFragment(savedId, stepNumber), { replace: true })
  })
