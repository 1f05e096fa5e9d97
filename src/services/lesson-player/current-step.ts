import {
  isTextStep,
  type LessonSource,
  type LessonStep,
  type OmittableDetail,
} from '#content/lessons/lesson.ts'
import { getCurrentStep, type LessonState } from './lesson-state.ts'

/** Whether the current step asks for a prediction, which is neither graded nor marked as wrong. */
export const isPredictionStep = (state: LessonState): boolean => getCurrentStep(state)?.isPrediction === true

/** Whether a step has anything to say besides its picture. The text of a text step is its picture. */
export const needsCaption = (step: LessonStep): boolean =>
  step.question !== null || (step.text !== '' && !isTextStep(step))

/** Returns the reports that the current step is modeled on, if any. */
export const getStepSources = (state: LessonState): readonly LessonSource[] | undefined =>
  getCurrentStep(state)?.origin?.sources ?? state.lesson.sources

/**
 * Lists what the current step leaves out of the picture, as does a detour that follows up on its answer. The list
 * keeps its identity while the step does.
 */
export const getOmittedDetails = (state: LessonState): readonly OmittableDetail[] =>
  getCurrentStep(state.detourFrom?.answer?.isAnswerRevealed ? state.detourFrom : state)?.omits ?? NO_DETAILS

const NO_DETAILS: readonly OmittableDetail[] = []
