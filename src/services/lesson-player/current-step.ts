// Selectors that tell the views what to show for the current step (page) of a lesson. A step has a text and
// usually a picture of its `scene`, which is the scenario that it shows.

import {
  isTextStep,
  type LessonSource,
  type LessonStep,
  type OmittableDetail,
} from '#content/lessons/lesson.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { isForcedTimeout } from '#core/simulation/model/facts.ts'
import { getCurrentStep, type LessonState } from './lesson-state.ts'

/** Whether the current step asks for a prediction, which is neither graded nor marked as wrong. */
export const isPredictionStep = (state: LessonState): boolean => getCurrentStep(state)?.isPrediction === true

/** Whether a step needs a caption beside its picture. A text-only step shows its text in place of a picture instead. */
export const needsCaption = (step: LessonStep): boolean =>
  step.question !== null || (step.text !== '' && !isTextStep(step))

/** Returns the public reports, such as an outage's postmortem, that the current step is based on, if any. */
export const getStepSources = (state: LessonState): readonly LessonSource[] | undefined =>
  getCurrentStep(state)?.origin?.sources ?? state.lesson.sources

/**
 * Lists the details, such as terms or timers, that the picture leaves out at the current step. During a
 * detour (an extra run) that follows up on a revealed answer, the list of the step that asked the question
 * still applies. The same array is returned for as long as the step is the same.
 */
export function getOmittedDetails(state: LessonState): readonly OmittableDetail[] {
  const { detourFrom } = state
  const position = detourFrom?.answer?.isAnswerRevealed ? detourFrom : state
  return getCurrentStep(position)?.omits ?? NO_DETAILS
}

const NO_DETAILS: readonly OmittableDetail[] = []

/**
 * Whether a record of the run describes an election timeout that the lesson's author forced. Such a timeout
 * stands for a timer that ran out by itself. That is not so for a timeout that the user forces, one in a
 * goal's solution, or one in a user's scenario that the lesson merely explains.
 */
export function isScriptedTimeout(state: LessonState, { fact, at }: FactRecord): boolean {
  const step = getCurrentStep(state)
  if (!isForcedTimeout(fact) || !step?.scene || explainsScenario(state.lesson)) return false
  const isDuringGoalAttempt = state.attempt !== null && at >= step.at
  if (isDuringGoalAttempt) return false
  return step.scene.script.some(
    (item) =>
      item.at === at && item.act.kind === 'TimeOut' && 'server' in fact && item.act.server === fact.server,
  )
}

/**
 * Returns the heading to show above the current step's text, or an empty string for none. Only a step that
 * was written as a slide and shows a cluster has one.
 */
export function getSlideHeading(state: LessonState): string {
  const step = getCurrentStep(state)
  // A step with a question gets no heading, because its title may give away the answer.
  if (!step?.scene || step.question) return ''
  // A step that is included from another lesson follows that lesson, its `origin`.
  const { isDeck } = step.origin ?? state.lesson
  return isDeck ? step.title : ''
}
