import { captionsToSteps } from '#content/counterexample/caption-steps.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { requestCauses } from '../actions/request-causes.ts'
import { explainWithSteps } from './lesson-state.ts'

/**
 * Starts a lesson that goes through the causes of the violation at event index `event`. Resolves to false if they are
 * unknown or the scenario changed meanwhile.
 */
export async function explainViolation(run: Run, event: number): Promise<boolean> {
  const { scenario } = run.state.getState()
  const steps = captionsToSteps((await requestCauses(run, event, 'violation')) ?? [])
  if (steps.length === 0 || run.state.getState().scenario !== scenario) return false
  await explainWithSteps(run, { name: t('How it happened'), steps })
  return true
}
