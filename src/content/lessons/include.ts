import type { BuiltInId, Lesson, LessonStep } from './lesson.ts'

/**
 * Returns the steps of a built-in lesson as another lesson includes them. They keep their translation, and their
 * section is the title of the lesson that they come from.
 */
export const includeSteps = (
  { id, title, sources, steps }: Lesson,
  kind: BuiltInId['kind'] = 'lesson',
): LessonStep[] =>
  steps.map((step, i) => ({
    ...step,
    id: `${id}_${step.id}`.slice(-60).replace(/^[^A-Za-z]+/, ''),
    section: title,
    // A step that is itself included refers to its original.
    origin: step.origin ?? { kind, id, title, ...(sources && { sources }), step, stepNumber: i + 1 },
  }))

/** Whether two steps are included from the same lesson, or are both the lesson's own. */
export const haveSameOrigin = ({ origin: a }: LessonStep, { origin: b }: LessonStep): boolean =>
  a?.kind === b?.kind && a?.id === b?.id

/** Returns the `#` heading that a step is written under. An included step that has none shows its origin's title. */
export const getWrittenSection = ({ section, origin }: LessonStep): string =>
  section === origin?.title ? '' : section

/** Puts a step under the `#` heading `section`, which may be empty. */
export function moveToSection(step: LessonStep, section: string): LessonStep {
  const shown = section || (step.origin?.title ?? '')
  return shown === step.section ? step : { ...step, section: shown }
}
