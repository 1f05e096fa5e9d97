import { includeSteps } from '#content/lessons/include.ts'
import type { BuiltInId, Lesson } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'

/**
 * Returns the Markdown of a user's editable copy of a built-in lesson. It refers to each original step instead of
 * repeating its text, so that the steps stay translated and up to date.
 */
export function formatBuiltInCopy(builtIn: Lesson, kind: BuiltInId['kind'] = 'lesson'): string {
  const steps = includeSteps(builtIn, kind).map((step, i) => ({
    ...step,
    // `includeSteps` puts every step in one section, named after the lesson. Restore the original sections, if any.
    section: builtIn.steps[i]?.section || step.section,
  }))
  return formatLesson({ ...builtIn, steps })
}
