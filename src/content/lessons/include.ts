import type { BuiltInId, Lesson, LessonStep } from './lesson.ts'

/**
 * Returns the steps of a built-in lesson as another lesson includes them. They keep their translation, and their
 * section is the title of the lesson that they come from.
 */
export const includeSteps = (
  { id, title, sources, isDeck = false, steps }: Lesson,
  kind: BuiltInId['kind'] = 'lesson',
): LessonStep[] =>
  steps.map((step, i) => ({
    ...step,
    id: `${id}_${step.id}`.slice(-60).replace(/^[^A-Za-z]+/, ''),
    section: title,
    // A step that is itself included refers to its original.
    origin: step.origin ?? {
      kind,
      id,
      title,
      isDeck,
      ...(sources && { sources }),
      step,
      stepNumber: i + 1,
    },
  }))

/** Returns the `#` heading that a step is written under. An included step that has none shows its origin's title. */
export const getWrittenSection = ({ section, origin }: LessonStep): string =>
  section === origin?.title ? '' : section

/** Puts a step under the `#` heading `section`, which may be empty. */
export function moveToSection(step: LessonStep, section: string): LessonStep {
  const shown = section || (step.origin?.title ?? '')
  return shown === step.section ? step : { ...step, section: shown }
}

/** Returns `id`, with a number after it if one of `steps` has it already. */
export function makeUniqueStepId(id: string, steps: readonly Pick<LessonStep, 'id'>[]): string {
  const taken = new Set(steps.map((step) => step.id))
  const stem = id.replace(/-\d+$/, '').slice(0, 55)
  let unique = id
  for (let number = 2; taken.has(unique); number++) unique = `${stem}-${number}`
  return unique
}
