import type { Lesson } from '../lessons/lesson.ts'
import { toStandaloneLesson } from '../lessons/scenario-lesson.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '../library/library.ts'

/**
 * The library's scenarios that have steps, as lessons with the scenario's ID, so that a user's lesson can include their
 * steps.
 */
export const LIBRARY_LESSONS: readonly Lesson[] = SCENARIO_LIBRARY.map(toLibraryLesson).filter(
  ({ steps }) => steps.length > 0,
)

function toLibraryLesson({ id, title, description, scenario, steps: stepDetails }: LibraryEntry): Lesson {
  const lesson = toStandaloneLesson(id, scenario)
  // A scenario cannot store its steps' IDs, titles and assertions, so the library keeps them in a parallel list.
  const steps = lesson.steps.map((step, i) => ({ ...step, ...stepDetails[i] }))
  return { ...lesson, title, description, steps }
}
