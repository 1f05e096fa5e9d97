// An assignment holds the text of the teacher's own lessons, so editing a lesson does not change a link that was sent.

import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { removeSpeakerNotes } from '#core/scenario/lesson-text.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { findSavedLesson, peekLessonTitle, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { sanitizeNameInput } from '#services/persistence/names.ts'
import type { AssignmentDefinition } from './data/assignment.ts'

/** Adds a saved lesson to a draft, in place of any with the same title. A draft without a title takes the lesson's. */
export function withOwnLesson(draft: AssignmentDefinition, id: string | null): AssignmentDefinition {
  const text = findSavedLesson(id)?.text
  if (text === undefined || !parseLessonFile(text).ok) return draft
  const title = peekLessonTitle(text)
  const others = (draft.ownLessons ?? []).filter((other) => peekLessonTitle(other) !== title)
  return {
    ...draft,
    title: draft.title || sanitizeNameInput(title),
    ownLessons: [...others, removeSpeakerNotes(text)],
  }
}

/** Lists the draft's own lessons and the other valid ones in this browser. A choice's ID is the lesson's text. */
export function listOwnLessonChoices({ ownLessons = [] }: AssignmentDefinition) {
  const saved = (savedLessonStore.getState().all ?? []).map(({ text }) => removeSpeakerNotes(text))
  return [...new Set([...ownLessons, ...saved])].flatMap((text) => {
    const parsed = parseLessonFile(text)
    if (!parsed.ok) return []
    const { title, minutes } = parsed.lesson
    const points = listGradedQuestions(parsed.lesson).length
    const detail = saved.includes(text)
      ? t('{minutes} min · {points, plural, one {# point} other {# points}}', { minutes, points })
      : t('An earlier version')
    return [{ id: text, title, detail }]
  })
}
