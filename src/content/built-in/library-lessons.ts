import type { Lesson } from '../lessons/lesson.ts'
import { toLesson } from '../lessons/scenario-lesson.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '../library/library.ts'

/**
 * The library's scenarios that have steps, as lessons with the scenario's ID, so that a user's lesson can include their
 * steps.
 */
export const LIBRARY_LESSONS: readonly Lesson[] = SCENARIO_LIBRARY.map(toLibraryLesson).filter(
  ({ steps }) => steps.length > 0,
)

function toLibraryLesson({ id, title, description, scenario, steps: stepDetails }: LibraryEntry): Lesson {
  const lesson = toLesson(scenario)
  // The title and the steps belong to the lesson, not the scene.
  const scene = { ...scenario, name: '', steps: [] }
  // A scenario cannot store its steps' IDs, titles and assertions, so the library keeps them in a parallel list.
  const steps = lesson.steps.map((step, i) => ({ ...step, ...stepDetails[i], scene }))
  return { ...lesson, id, title, description, steps }
}
