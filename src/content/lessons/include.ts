import type { BuiltInId, Lesson, LessonStep } from './lesson.ts'

const MAX_STEP_ID_LENGTH = 60
/** The part of an ID's length that is reserved for a suffix such as `-2`. */
const ID_SUFFIX_LENGTH = 5

/**
 * Returns the steps of a built-in lesson as another lesson includes them, by reference instead of as copies. They keep
 * their translation, and their section is the title of the lesson that they come from.
 */
export const includeSteps = (
  { id, title, sources, isDeck = false, steps }: Lesson,
  kind: BuiltInId['kind'] = 'lesson',
): LessonStep[] =>
  steps.map((step, i) => ({
    ...step,
    id: createIncludedStepId(id, step.id),
    section: title,
    // If the built-in lesson has itself included this step, the step keeps its first origin.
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

/** Joins the two IDs, and cuts the start off the result until it is short enough and begins with a letter. */
const createIncludedStepId = (lessonId: string, stepId: string): string =>
  `${lessonId}_${stepId}`.slice(-MAX_STEP_ID_LENGTH).replace(/^[^A-Za-z]+/, '')

/**
 * Returns the `#` heading that a step is under in the Markdown, or an empty string if there is none. That can differ
 * from `section`, because an included step without a heading has its origin's title as its section.
 */
export const getWrittenSection = ({ section, origin }: LessonStep): string =>
  section === origin?.title ? '' : section

/** Puts a step under the `#` heading `section`, which may be empty. */
export function moveToSection(step: LessonStep, section: string): LessonStep {
  const shownSection = section || (step.origin?.title ?? '')
  return shownSection === step.section ? step : { ...step, section: shownSection }
}

/** Returns `id`, with a number after it if one of `steps` has it already. */
export function makeUniqueStepId(id: string, steps: readonly Pick<LessonStep, 'id'>[]): string {
  const takenIds = new Set(steps.map((step) => step.id))
  const stem = id.replace(/-\d+$/, '').slice(0, MAX_STEP_ID_LENGTH - ID_SUFFIX_LENGTH)
  let unique = id
  for (let number = 2; takenIds.has(unique); number++) unique = `${stem}-${number}`
  return unique
}
