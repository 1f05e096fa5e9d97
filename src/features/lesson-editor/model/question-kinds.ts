// Changing the kind of a step's question, in a way that changing it back reverses.

import { hasWrittenAnswer } from '#content/lessons/incomplete-questions.ts'
import { isSameScene, type LessonStep } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'
import { type DecisionChoice, listDecisionChoices } from './decisions.ts'
import { isSameMoment } from './edits.ts'

/** What the form offers for a step: a kind of question, or none. */
export type QuestionKind = Question['kind'] | 'none'

/** A step as it last was with each kind of question that it has had, the latest last. */
export type FormerSteps = readonly LessonStep[]

/** An option that has yet to be written. */
export const BLANK_OPTION = { text: '', reply: '' }

/** Returns the kind of a step's question. */
export const getQuestionKind = ({ question }: LessonStep): QuestionKind => question?.kind ?? 'none'

/** Adds a step to its former ones, in place of any with the same kind of question. */
export const addFormerStep = (former: FormerSteps, step: LessonStep): FormerSteps => [
  ...former.filter((other) => getQuestionKind(other) !== getQuestionKind(step)),
  step,
]

/**
 * Returns the change that gives a step another kind of question: the one that it last had of that kind, or a new one.
 * Returns `null` if there is no such question to ask.
 */
export function changeQuestionKind(
  step: LessonStep,
  kind: QuestionKind,
  former: FormerSteps,
): Partial<LessonStep> | null {
  const earlier = former.find((other) => getQuestionKind(other) === kind)
  // An included step that is changed back becomes a reference again.
  const reference = earlier?.origin && { origin: earlier.origin }
  if (kind === 'decide') {
    const choice = chooseDecision(step, earlier)
    return choice && { ...choice, ...reference }
  }
  const question = earlier?.question ?? createQuestion(kind)
  const change = {
    ...(step.question?.kind === 'decide' && findOwnMoment(step, former)),
    question,
    ...reference,
  }
  return earlier && isAnswerOutdated(earlier, { ...step, ...change })
    ? { ...change, needsReview: true }
    : change
}

/** Whether a former step has a written answer that was not confirmed for the run and moment that `step` shows. */
function isAnswerOutdated(earlier: LessonStep, step: LessonStep): boolean {
  if (step.scene === null || !hasWrittenAnswer(earlier)) return false
  return earlier.needsReview || !isSameMoment(earlier, step) || !isSameScene(earlier.scene, step.scene)
}

/** Lists the decisions that a step can ask about. They follow the moment that it had before a decision moved it. */
export function listDecisions(step: LessonStep, former: FormerSteps): DecisionChoice[] {
  const start = step.question?.kind === 'decide' ? { ...step, ...findOwnMoment(step, former) } : step
  return step.scene === null ? [] : listDecisionChoices(step.scene, start)
}

/**
 * Returns the moment and picture that a step had before it asked for a decision, if they are known. In the same run, it
 * then needs a review only if it did before.
 */
function findOwnMoment({ scene }: LessonStep, former: FormerSteps): Partial<LessonStep> | undefined {
  const step = former.findLast((other) => getQuestionKind(other) !== 'decide')
  if (step === undefined) return undefined
  const { at, skip, stage, targets, shows, needsReview = false } = step
  return {
    at,
    skip,
    targets,
    shows,
    ...(stage && { stage }),
    ...(isSameScene(step.scene, scene) && { needsReview }),
  }
}

/** Returns the decision that a step asked about earlier, as far as it still happens. Otherwise, returns the first. */
function chooseDecision(step: LessonStep, earlier: LessonStep | undefined): DecisionChoice | null {
  const asked = earlier?.question?.kind === 'decide' ? earlier.question : null
  if (earlier && asked && earlier.at >= step.at && isSameScene(earlier.scene, step.scene)) {
    const { at, skip, targets, shows } = earlier
    return { at, skip, targets, shows, question: asked }
  }
  const choices = listDecisions(step, [])
  const same = choices.find(
    ({ question }) => question.server === asked?.server && question.decision === asked.decision,
  )
  if (same === undefined || asked === null) return choices[0] ?? null
  return { ...same, question: { ...same.question, text: asked.text, reply: asked.reply } }
}

function createQuestion(kind: QuestionKind): Question | null {
  if (kind === 'choice') return { kind, text: '', options: [BLANK_OPTION, BLANK_OPTION], right: 0 }
  return kind === 'winners' ? { kind, text: t('Who can win an election now?'), reply: '' } : null
}
