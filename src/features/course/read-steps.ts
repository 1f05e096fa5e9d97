// Remembers which steps of the course's lessons the user has seen, to tell where to continue and when a lesson has been
// read. Steps are stored by ID, so that the record survives a revision of the lesson.

import type { Lesson } from '#content/lessons/lesson.ts'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { gradeLesson } from '#services/lessons/grading.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { loadLessonAnswers } from './saved-answers.ts'
import { readSteps } from './stored-values.ts'

/** Records that the step at `index` has been shown, unless the lesson is done. */
export function markStepRead(lesson: Lesson, index: number): void {
  if (isDone(lesson)) return
  const indexes = new Set([...listReadIndexes(lesson), index])
  const { [lesson.id]: _, ...others } = readSteps.get()
  const stored = { ...others, [lesson.id]: [...indexes].map((i) => getStepAddress(lesson, i)) }
  // The user is warned of a failure once an answer or a finished lesson cannot be saved either.
  readSteps.set(stored)
}

/** Returns the index of the first step that no visit has shown, or `null` if all have been shown. */
export function findUnreadIndex(lesson: Lesson): number | null {
  const read = listReadIndexes(lesson)
  return [...lesson.steps.keys()].find((index) => !read.includes(index)) ?? null
}

/** Whether the user has begun a lesson and not finished it. */
export const canContinue = (lesson: Lesson): boolean => findIndexToContinue(lesson) > 0

/** Returns the URL fragment that continues a lesson, or starts it if it is new or done. */
export function getContinueUrlFragment(lesson: Lesson): string {
  const index = findIndexToContinue(lesson)
  return lessonUrlFragment(lesson.id, index > 0 ? getStepAddress(lesson, index) : undefined)
}

/** Returns the one of `lessons` that was read last, of those that are done or can be continued. */
export function findLastReadLesson(lessons: readonly Lesson[]): Lesson | undefined {
  return Object.keys(readSteps.get())
    .flatMap((id) => lessons.filter((lesson) => lesson.id === id))
    .findLast((lesson) => isDone(lesson) || canContinue(lesson))
}

const isDone = ({ id }: Lesson): boolean => courseProgressStore.getState().done.includes(id)

/**
 * Returns the index of the step that was new most recently, so that looking back loses nothing. From the last step, the
 * way on leads to what the lesson still needs: a step that was skipped, or else a question.
 */
function findIndexToContinue(lesson: Lesson): number {
  if (isDone(lesson)) return 0
  const read = listReadIndexes(lesson)
  // Any link to the lesson shows its first step, which therefore says nothing of the user's place.
  const reached = read.findLast((index) => index > 0) ?? 0
  if (reached < lesson.steps.length - 1) return reached
  return (
    findUnreadIndex(lesson) ??
    listQuestions(lesson).find(({ isAnswered }) => !isAnswered)?.stepIndex ??
    reached
  )
}

/** Lists the steps that have been shown. If only answers are stored, they count up to the last one with an answer. */
function listReadIndexes(lesson: Lesson): number[] {
  const stored = readSteps.get()[lesson.id]
  if (!Array.isArray(stored)) {
    const lastAnswered = listQuestions(lesson).findLast(({ isAnswered }) => isAnswered)
    return lastAnswered === undefined ? [] : [...lesson.steps.keys()].slice(0, lastAnswered.stepIndex + 1)
  }
  const addresses = lesson.steps.map((_, index) => getStepAddress(lesson, index))
  return [...new Set(stored)].filter((id) => addresses.includes(id)).map((id) => addresses.indexOf(id))
}

const listQuestions = (lesson: Lesson) => gradeLesson(lesson, loadLessonAnswers(lesson.id)).questions
