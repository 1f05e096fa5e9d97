// A lesson can include a step of a built-in lesson by reference, and still change its words or its picture. The lesson
// then stores only those changes, the overrides, so that the rest of the step stays up to date.

import { dequal } from 'dequal'
import type { Question } from '#core/scenario/step.ts'
import type { LessonStep } from './lesson.ts'

/** The words of a multiple-choice option that differ from the original's. */
export interface OptionOverrides {
  readonly text?: string
  readonly reply?: string
}

/** What a lesson changes in an included step, apart from its speaker notes. The fields are named as in Markdown. */
export interface StepOverrides {
  readonly title?: string
  readonly text?: string
  /** What the question asks. */
  readonly question?: string
  /** The explanation of a question that has no options. */
  readonly reply?: string
  /** The changed options of a multiple-choice question, by their 1-based numbers. */
  readonly options?: readonly (readonly [number, OptionOverrides])[]
  /** The pictures to show. */
  readonly focus?: LessonStep['shows']
  /** The servers, entries and messages to emphasize. */
  readonly highlight?: LessonStep['targets']
  /** The details to leave out of the picture. */
  readonly omit?: NonNullable<LessonStep['omits']>
  /** The answer to "Why?". */
  readonly reason?: NonNullable<LessonStep['reason']>
}

/** Returns a step with its overrides applied. Overrides for a question or an option that it lacks are ignored. */
export function applyOverrides(step: LessonStep, overrides: StepOverrides): LessonStep {
  const {
    title = step.title,
    text = step.text,
    focus = step.shows,
    highlight = step.targets,
    omit,
    reason,
  } = overrides
  const question = step.question && rewordQuestion(step.question, overrides)
  return {
    ...step,
    title,
    text,
    question,
    shows: focus,
    targets: highlight,
    ...(omit && { omits: omit }),
    ...(reason && { reason }),
  }
}

function rewordQuestion(original: Question, { question, reply, options }: StepOverrides): Question {
  if (question === undefined && reply === undefined && options === undefined) return original
  const text = question ?? original.text
  if (original.kind !== 'choice') return { ...original, text, reply: reply ?? original.reply }
  const changesByNumber = new Map(options)
  return {
    ...original,
    text,
    options: original.options.map((option, i) => ({ ...option, ...changesByNumber.get(i + 1) })),
  }
}

/** Returns how an included step differs from its original. The result is empty if the step is not included. */
export const findOverrides = (step: LessonStep): StepOverrides => {
  const original = step.origin?.step ?? step
  const options = listOptions(step).flatMap((option, i) => {
    const changed = pickChanged(option, listOptions(original)[i])
    return Object.keys(changed).length === 0 ? [] : [[i + 1, changed] as const]
  })
  return {
    ...pickChanged(getOverridableFields(step), getOverridableFields(original)),
    ...(options.length > 0 && { options }),
  }
}

const getOverridableFields = ({ title, text, question, shows, targets, omits = [], reason }: LessonStep) => ({
  title,
  text,
  ...(question && { question: question.text }),
  ...(question && 'reply' in question && { reply: question.reply }),
  focus: shows,
  highlight: targets,
  omit: omits,
  ...(reason && { reason }),
})

const listOptions = ({ question }: LessonStep) => (question?.kind === 'choice' ? question.options : [])

/** Returns the fields whose values differ from those in `original`. */
const pickChanged = <Fields extends object>(fields: Fields, original: Fields | undefined): Partial<Fields> =>
  Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => !dequal(value, original?.[name as keyof Fields])),
  ) as Partial<Fields>

/**
 * Whether overrides can express all that has changed in an included step. If they cannot, as after a change to its run
 * or its correct answer, the lesson needs its own copy of the step.
 */
export function canStayIncluded(step: LessonStep): boolean {
  if (step.origin === undefined) return false
  // Apply the overrides to the original, and see whether that yields the step. The following fields never require a
  // copy, so both sides of the comparison get the same values for them.
  const { id, section, notes, origin, omits } = step
  const rebuilt = applyOverrides(origin.step, findOverrides(step))
  return dequal({ ...rebuilt, id, section, notes, origin, omits }, { ...step, omits })
}
