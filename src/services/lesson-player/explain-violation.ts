import { captionsToSteps } from '#content/counterexample/caption-steps.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { requestCauses } from '../actions/request-causes.ts'
import { explainWithSteps } from './lesson-state.ts'

/**
 * Explains how a safety violation came about, by starting a generated lesson with a step for each event that
 * led to it. Resolves to false, and starts nothing, if no causes are found or if the scenario changes during
 * the search.
 * @param event The index of the event in which the violation occurred.
 */
export async function explainViolation(run: Run, event: number): Promise<boolean> {
  const { scenario } = run.state.getState()
  const causes = await requestCauses(run, event, 'violation')
  const steps = captionsToSteps(causes ?? [])
  if (steps.length === 0 || run.state.getState().scenario !== scenario) return false
  await explainWithSteps(run, { name: t('How it happened'), steps })
  return true
}
