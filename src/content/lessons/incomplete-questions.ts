// The editor saves a question at every key press, so a lesson can hold one that its author has not finished.

import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import type { Lesson, LessonStep } from './lesson.ts'

/** The fewest options that make a choice. */
export const MIN_QUESTION_OPTIONS = 2

/** The first thing that a question lacks. */
export interface QuestionGap {
  /** The index of the option to write, or `null` for the question's own text. */
  readonly option: number | null
  /** Tells the author what to write. */
  readonly advice: string
}

/** Returns what must be written before a question can be asked, or `null`. A spare option is no gap: it is never shown. */
export function findQuestionGap(question: Question | null): QuestionGap | null {
  if (question === null) return null
  if (isBlank(question)) return { option: null, advice: t('Write what you ask.') }
  if (question.kind !== 'choice') return null
  const { options, right } = question
  if (right !== null && isBlank(options[right]))
    return { option: right, advice: t('Write the correct answer, or mark another option as correct.') }
  const blankCount = options.filter(isBlank).length
  if (options.length - blankCount >= MIN_QUESTION_OPTIONS) return null
  return { option: Math.max(0, options.findIndex(isBlank)), advice: t('Write at least two options.') }
}

const isBlank = (part: { readonly text: string } | undefined): boolean => !part?.text.trim()

/** Whether the author wrote the answer to a step's question, so that it does not follow a change to the run or moment. */
export function hasWrittenAnswer({ question, assertions }: LessonStep): boolean {
  if (question?.kind === 'winners') return assertions.winners !== undefined
  return question !== null && question.kind !== 'decide' && 'right' in question && question.right !== null
}

/** Tells the author how to confirm or change a written answer that is marked for review. */
export const CHECK_ANSWER_ADVICE = t(
  'Check the answer, and then choose “It fits”. If the form has no field for the answer, change it in the Markdown.',
)

/** A question with a gap or an unconfirmed answer, in its lesson. */
export interface IncompleteQuestion extends QuestionGap {
  readonly stepIndex: number
  /** Names the step, and gives the advice. */
  readonly message: string
}

/** Returns a lesson's first question with a gap or with a written answer that is marked for review, or `null`. */
export function findIncompleteQuestion({ steps }: Pick<Lesson, 'steps'>): IncompleteQuestion | null {
  for (const [stepIndex, step] of steps.entries()) {
    const number = stepIndex + 1
    const report = (problem: string, gap: QuestionGap) => ({
      ...gap,
      stepIndex,
      message: joinSentences(problem, gap.advice),
    })
    const gap = findQuestionGap(step.question)
    if (gap !== null) return report(t('The question on slide {number} is incomplete.', { number }), gap)
    if (step.needsReview && hasWrittenAnswer(step))
      return report(t('The answer on slide {number} was written for another run or moment.', { number }), {
        option: null,
        advice: CHECK_ANSWER_ADVICE,
      })
  }
  return null
}

/** Removes the questions that have no written option, at which a reader would be stuck. Their steps stay. */
export const omitEmptyQuestions = <Written extends Lesson>(lesson: Written): Written => ({
  ...lesson,
  steps: lesson.steps.map((step) =>
    step.question?.kind === 'choice' && step.question.options.every(isBlank)
      ? { ...step, question: null }
      : step,
  ),
})
