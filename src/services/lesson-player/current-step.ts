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

/**
 * Whether the closing slide is shown. If the steps only explain the user's own scenario, there is no closing slide, and
 * the cluster stays in view so that the presenter can go on with it.
 */
export const isAtEnd = ({ isFinished, lesson }: LessonState): boolean =>
  isFinished && !explainsScenario(lesson)

/** Whether the title slide or the closing slide takes the place of the current step. */
export const isOutsideSteps = (state: LessonState): boolean => state.isAtTitle || isAtEnd(state)

/** Whether the presented slide has a cluster to act on. */
export const showsCluster = (state: LessonState): boolean =>
  getCurrentStep(state)?.scene !== null && !isOutsideSteps(state)

/** Whether a step needs a caption beside its picture. A text-only step shows its text in place of a picture instead. */
export const needsCaption = (step: LessonStep): boolean =>
  step.question !== null || (step.text !== '' && !isTextStep(step))

/** Returns the public reports, such as an outage's postmortem, that the current step is based on, if any. */
export const getStepSources = (state: LessonState): readonly LessonSource[] | undefined =>
  getCurrentStep(state)?.origin?.sources ?? state.lesson.sources

/**
 * Lists the details, such as terms or timers, that the picture leaves out at the current step. The same array
 * is returned for as long as the step is the same.
 */
export function getOmittedDetails(state: LessonState): readonly OmittableDetail[] {
  // If the answer was revealed at the step that a detour left, the detour leaves out the same details as that step.
  const { detourFrom } = state
  const position = detourFrom?.answer.isAnswerRevealed ? detourFrom : state
  return getCurrentStep(position)?.omits ?? NO_DETAILS
}

/** One shared empty list, so that a selector's result stays the same. */
export const NO_DETAILS: readonly OmittableDetail[] = []

/**
 * Whether a record of the run describes an election timeout that the lesson's author put in the scene's script.
 * Such a timeout stands for a timer that ran out by itself, unlike one that the user forces.
 */
export function isScriptedTimeout(state: LessonState, { fact, at }: FactRecord): boolean {
  const step = getCurrentStep(state)
  if (!isForcedTimeout(fact) || !step?.scene) return false
  // Some lessons only add text to the scenario that the user has open. Their author did not write its script.
  if (explainsScenario(state.lesson)) return false
  // From a goal's time on, a forced timeout is the user's move, or one of the solution's.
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
  // For an included step, what counts is the lesson it was written for.
  const { isDeck } = step.origin ?? state.lesson
  return isDeck ? step.title : ''
}
