// Finds the lesson, and the step in it, that an address such as `#/learn/<lesson>/<step>` names. Old links should keep
// working, even after an update has replaced the lesson or removed the step.

import { COURSE_INDEX, findLessonEntry, loadBuiltInLesson } from '#content/built-in/lesson-index.ts'
import { FULL_LECTURE, isDemonstration, type Lesson } from '#content/lessons/lesson.ts'
import { getStepAddress, trimStepId } from '#content/lessons/lesson-address.ts'
import { ellipsize } from '#core/base/ellipsize.ts'
import { t } from '#core/i18n/translate.ts'
import type { RouteOfKind } from '../routing/routes.ts'

/**
 * Resolves to the built-in, saved or encoded lesson or the demonstration with this ID, or to an error message. Rejects if the
 * lesson, or the parser for lessons that users write, cannot be downloaded.
 */
export const loadLesson = async (id: string): Promise<Lesson | string> =>
  (await (isDemonstration(id) ? loadDemonstration(id) : loadBuiltInLesson(id))) ??
  (await import('./lesson-links.ts')).loadWrittenLesson(id)

const loadDemonstration = async (id: string): Promise<Lesson | undefined> =>
  (await import('#content/lessons/explain-demonstration.ts')).findDemonstration(id)

/**
 * Like `loadLesson`, for a link that may name a step. The shorter built-in lectures are excerpts of the full
 * one. If the link names a step that is no longer in its lecture but is in the full one, this returns the
 * full lecture.
 */
export async function loadLinkedLesson({ id, stepId }: RouteOfKind<'lesson'>): Promise<Lesson | string> {
  const lesson = await loadLesson(id)
  if (typeof lesson === 'string' || findLessonEntry(id)?.kind !== 'lecture' || hasStep(lesson, stepId))
    return lesson
  const fullLecture = await loadBuiltInLesson(FULL_LECTURE.id)
  return fullLecture !== undefined && hasStep(fullLecture, stepId) ? fullLecture : lesson
}

/** Whether a lesson has the step that a link names by ID. True if the link names no step. */
export const hasStep = (lesson: Lesson, stepId: string | undefined): boolean =>
  stepId === undefined || findStepIndex(lesson, stepId) !== -1

/**
 * Returns the index of the step that a link names, or −1. An address loses its final underscores, so if no ID
 * matches exactly, IDs are compared without them.
 */
function findStepIndex({ steps }: Lesson, stepId: string): number {
  const exact = steps.findIndex(({ id }, i) => id === stepId || getStepAddress({ steps }, i) === stepId)
  return exact === -1 ? steps.findIndex(({ id }) => trimStepId(id) === stepId) : exact
}

/** Returns a lesson with its number in the course before its title. The introduction and outages have none. */
export function withCourseNumber(lesson: Lesson): Lesson {
  // The introduction has index 0, so the index of every other lesson is its number.
  const number = COURSE_INDEX.findIndex(({ id }) => id === lesson.id)
  const isNumbered = number > 0 && lesson.chapter !== 'Outages'
  return isNumbered ? { ...lesson, title: `${number} · ${lesson.title}` } : lesson
}

/**
 * Returns the 1-based number of the step that a link opens in `lesson`. `notice` tells the user if that step
 * is missing or has moved to the full lecture, and is otherwise empty.
 */
export function resolveLessonStep(
  lesson: Lesson,
  route: Pick<RouteOfKind<'lesson'>, 'stepNumber' | 'stepId'> & { readonly id?: string },
): { readonly stepNumber: number; readonly notice: string } {
  const { id = lesson.id, stepNumber, stepId } = route
  // The link names a lesson that this one has replaced, so its step does not apply. Start at the beginning.
  if (lesson.formerIds?.includes(id)) return { stepNumber: 1, notice: '' }
  if (stepId === undefined) return { stepNumber, notice: '' }
  const index = findStepIndex(lesson, stepId)
  if (index === -1)
    return {
      stepNumber: 1,
      notice: t('There is no step “{stepId}”, so this link opens the first step.', {
        stepId: ellipsize(stepId),
      }),
    }
  const hasMoved = lesson.id === FULL_LECTURE.id && id !== lesson.id
  return {
    stepNumber: index + 1,
    notice: hasMoved
      ? t(
          /* id: slideMovedToFullLecture */ 'The shorter lecture does not have this slide, so it opens in “{title}”.',
          { title: lesson.title },
        )
      : '',
  }
}
