// A lesson's text holds only the current kind of each question. The others are kept in sessionStorage, so that an author
// can change back to them even after presenting or reloading.

import { declareStored } from '#services/storage/stored-value.ts'
import { type Draft, getShownStep } from '../model/edits.ts'
import { addFormerStep, type FormerSteps } from '../model/question-kinds.ts'

/** For each lesson, a list of pairs: a step's ID, and its `FormerSteps`. */
const stored = declareStored({
  key: 'whitewater.former-steps.',
  isPerTab: true,
  parse: (json) => json as [string, FormerSteps][] | null,
})

/** Returns the former steps of a lesson, by their IDs. A lesson that is not saved yet, with the ID `null`, has none. */
export const loadFormerSteps = (lessonId: string | null): Map<string, FormerSteps> =>
  new Map(stored.get(`${lessonId}`))

/** Remembers the shown step if an edit has changed its kind of question. */
export function recordFormerSteps(lessonId: string, before: Draft, after: Draft): void {
  const byStep = loadFormerSteps(lessonId)
  const step = getShownStep(before)
  const changed = getShownStep(after)
  if (step !== undefined && step.id === changed?.id && step.question?.kind !== changed.question?.kind)
    byStep.set(step.id, addFormerStep(byStep.get(step.id) ?? [], step))
  if (byStep.size === 0) return
  // A new step can get the ID of one that was deleted earlier.
  const kept = [...byStep].filter(([id]) => before.lesson.steps.some((other) => other.id === id))
  stored.set(kept, lessonId)
}
