import type { LessonStep } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { LessonText } from '#services/lessons/lesson-links.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { closeDialog, showToast } from '#services/ui-state/ui-store.ts'
import { insertSteps } from '../model/edits.ts'
import { EditorSession } from './editor-session.ts'

/**
 * Inserts the steps that were made from a simulator run into a lesson, as one undoable edit, and opens the editor at
 * the first of them. A lesson that is not saved yet is saved. If the lesson would get too long or unreadable, a toast
 * says so and nothing changes.
 * @param index The number of the lesson's steps that come before the run.
 */
export function addRunToLesson(steps: readonly LessonStep[], lesson: LessonText, index: number): void {
  const session = new EditorSession(lesson)
  if (!session.edit((draft) => insertSteps(draft, steps, index))) return
  const addedMessage = t(
    '{count, plural, one {The run is now slide {first}.} other {The run is now slides {first} to {last}.}}',
    {
      count: steps.length,
      first: index + 1,
      last: index + steps.length,
    },
  )
  closeDialog()
  navigate(lessonEditorUrlFragment(session.save(), index + 1))
  // The session's notice says which of the built-in steps that the lesson includes have changed in an app update. Show
  // it here, because the edit has marked those changes as seen, so the editor will not mention them.
  showToast(joinSentences(addedMessage, session.state.getState().notice))
}
