import { findIncludable } from '#content/built-in/find-includable.ts'
import { findDemonstration } from '#content/lessons/explain-demonstration.ts'
import { BLANK_LESSON, BLANK_STEP, type BuiltInId, type Lesson } from '#content/lessons/lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'

/** Returns a built-in lesson, demonstration or library scenario as a lesson, which a detour can play. */
export function findExample({ kind, id }: BuiltInId): Lesson {
  const lesson = findIncludable({ kind, id }) ?? findDemonstration(id)
  if (lesson !== undefined) return lesson
  // What remains is a scenario without steps.
  const { title = '', description = '', scenario = null } = SCENARIO_LIBRARY.find((it) => it.id === id) ?? {}
  return {
    ...BLANK_LESSON,
    id,
    title,
    steps: [{ ...BLANK_STEP, id, title, text: description, scene: scenario }],
  }
}
