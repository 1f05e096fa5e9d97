import { COURSE_INDEX, loadBuiltInLesson } from '#content/built-in/lesson-index.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { RouteOfKind } from '../routing/routes.ts'

/**
 * Resolves to the built-in, saved or encoded lesson with this ID, or to an error message. Rejects if the lesson, or
 * the parser that only a written one needs, cannot be downloaded.
 */
export const loadLesson = async (id: string): Promise<Lesson | string> =>
  (await loadBuiltInLesson(id)) ?? (await import('./lesson-links.ts')).loadWrittenLesson(id)

/** Returns a lesson with its number in the course before its title. The introduction and outages have none. */
export function withCourseNumber(lesson: Lesson): Lesson {
  const number = COURSE_INDEX.findIndex(({ id }) => id === lesson.id)
  return number > 0 && lesson.chapter !== 'Outages'
    ? { ...lesson, title: `${number} · ${lesson.title}` }
    : lesson
}

/** Returns the 1-based step that a link to a lesson opens, with a notice if the lesson has no step with the link's ID. */
export function resolveLessonStep(
  lesson: Lesson,
  route: Pick<RouteOfKind<'lesson'>, 'stepNumber' | 'stepId'> & { readonly id?: string },
): { readonly stepNumber: number; readonly notice: string } {
  const { id = lesson.id, stepNumber, stepId } = route
  // A step of a replaced lesson means nothing in its successor.
  if (lesson.formerIds?.includes(id)) return { stepNumber: 1, notice: '' }
  if (stepId === undefined) return { stepNumber, notice: '' }
  // An address loses its final underscores, which are usually Markdown.
  const exact = lesson.steps.findIndex(({ id }) => id === stepId)
  const index = exact === -1 ? lesson.steps.findIndex(({ id }) => id?.replace(/_+$/, '') === stepId) : exact
  if (index !== -1) return { stepNumber: index + 1, notice: '' }
  return {
    stepNumber: 1,
    notice: t('There is no step “{stepId}”, so this link opens the first step.', { stepId }),
  }
}
