// The notices for a link that opens something other than what its author saw, for example because the step that it
// names no longer exists. A notice is an empty string if there is nothing to report, so that the results can be passed
// to `joinSentences`.

import type { Lesson } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeOlderEngine, type Scenario } from '#core/scenario/scenario.ts'
import type { LinkedScenarioSource } from '../routing/routes.ts'

/** Returns the step that is shown for a link to `stepNumber`: the nearest of steps 1 to `stepCount`. */
export const clampStepNumber = (stepNumber: number, stepCount: number): number =>
  Math.max(1, Math.min(stepNumber, stepCount))

/**
 * Returns the notice that a link's step (1-based) does not exist, if so. Step 1 never gets a notice, because
 * it is the default for links that name no step.
 */
export function describeMissingStep(stepNumber: number, stepCount: number): string {
  const shown = clampStepNumber(stepNumber, stepCount)
  if (shown === stepNumber) return ''
  return stepCount === 0
    ? t('This scenario has no steps, so there is no step {stepNumber}.', { stepNumber })
    : t('There is no step {stepNumber}, so this link opens step {shown} of {stepCount}.', {
        stepNumber,
        shown,
        stepCount,
      })
}

/**
 * Returns the notice for a link to a scenario: a built-in one lacks the step, or an encoded one was made with
 * an older version of the simulation engine.
 */
export const describeScenarioLinkChanges = (source: LinkedScenarioSource, scenario: Scenario): string =>
  source.kind === 'library'
    ? describeMissingStep(source.stepNumber, scenario.steps.length)
    : describeOlderEngine(scenario)

/** Returns the notice for a link to a step (1-based) of a lesson. */
export const describeLessonLinkChanges = ({ notice = '', steps }: Lesson, stepNumber: number): string =>
  joinSentences(notice, describeMissingStep(stepNumber, steps.length))

/** Says that the second scenario of a comparison link cannot be opened. `reason` is a sentence. */
export const describeMissingComparison = (reason: string): string =>
  joinSentences(t('Only one of the two scenarios could be opened.'), reason)
