import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { lessonUrlFragment, type RouteOfKind } from '../routing/routes.ts'
import type { TourPartWithScenarios } from '../tour/tour.ts'

/** Returns a lesson as a tour, titled with its number in the course. The introduction and outages have none. */
export function lessonToTourPart(lesson: Lesson): TourPartWithScenarios {
  const number = COURSE_LESSONS.indexOf(lesson)
  const title = number > 0 && lesson.chapter !== 'Outages' ? `${number} · ${lesson.title}` : lesson.title
  const scenes = lesson.scenes.map(({ scenario }) => scenario)
  return {
    title,
    notes: '',
    fragment: lessonUrlFragment(lesson.id),
    scenes,
    lesson,
    sources: lesson.sources ?? [],
  }
}

/** Returns the course's lesson or challenge that has this ID, or has replaced the one that had it. */
export const findLesson = (id: string): Lesson | undefined =>
  [...COURSE_LESSONS, ...COURSE_CHALLENGES].find(
    (lesson) => lesson.id === id || lesson.formerIds?.includes(id),
  )

/** Returns the 1-based step that a link to a lesson opens, with a notice if the lesson has no step with the link's ID. */
export function resolveLessonStep(
  lesson: Lesson,
  route: Pick<RouteOfKind<'lesson'>, 'stepNumber' | 'stepId'> & { readonly id?: string },
): { readonly stepNumber: number; readonly notice: string } {
  const { id = lesson.id, stepNumber, stepId } = route
  // A step of a replaced lesson means nothing in its successor.
  if (id !== lesson.id) return { stepNumber: 1, notice: '' }
  if (stepId === undefined) return { stepNumber, notice: '' }
  const index = lesson.scenes.flatMap(({ steps }) => steps).findIndex(({ id }) => id === stepId)
  if (index !== -1) return { stepNumber: index + 1, notice: '' }
  return {
    stepNumber: 1,
    notice: t('There is no step “{stepId}”, so this link opens the first step.', { stepId }),
  }
}

/** Whether a lesson's ID holds the whole lesson, as in the link to one that a user wrote. */
export const isEncodedLesson = (id: string): boolean => /^m\d+\./.test(id)

/** The lessons that `readEmbeddedLesson` has read, by their text. One that has a mistake is `undefined`. */
export const embeddedLessons = new Map<string, Lesson | undefined>()

/**
 * Resolves to the built-in, embedded or encoded lesson with this ID, or to an error message. Rejects if the parser, which only
 * an encoded lesson needs, cannot be downloaded.
 */
export async function loadLesson(id: string): Promise<Lesson | string> {
  if (isEncodedLesson(id)) return (await import('./lesson-links.ts')).decodeLessonLink(id)
  const embedded = [...embeddedLessons.values()].find((lesson) => lesson?.id === id)
  return embedded ?? findLesson(id) ?? t(/* id: noSuchLesson */ 'There is no lesson at this address.')
}
