import type { Lesson } from '../lessons/lesson.ts'
import { toLesson } from '../lessons/scenario-lesson.ts'
import { SCENARIO_LIBRARY } from '../library/library.ts'

/** The library's scenarios that have steps, as lessons with the scenario's ID. */
export const LIBRARY_LESSONS: readonly Lesson[] = SCENARIO_LIBRARY.flatMap(
  ({ id, title, description, scenario, steps: details }) => {
    const lesson = toLesson(scenario)
    const scene = { ...scenario, name: '', steps: [] }
    const steps = lesson.steps.map((step, i) => ({ ...step, ...details[i], scene }))
    return steps.length === 0 ? [] : [{ ...lesson, id, title, description, steps }]
  },
)
