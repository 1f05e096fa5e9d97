import type { Bug } from '#core/scenario/bugs/bug.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { goToAdjacentStep } from '#services/lesson-player/lesson-state.ts'
import { getOpenScenarioId, openScenario } from '#services/persistence/open-scenario.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { closeDialog, isPresenting, notifyChunkLoadError, useUiState } from '#services/ui-state/ui-store.ts'
import { simulatorBackLinkStore } from '../../components/hooks/simulator-back-link.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { prepareWayBack } from './way-back.ts'

/**
 * Saves the open scenario, opens the demonstration of a bug in its place with a way back, and plays it to its outcome.
 */
export async function playDemonstration(run: Run, bug: Bug): Promise<void> {
  const module = await import('#content/algorithm/demonstrations/explain-demonstration.ts').catch(
    notifyChunkLoadError,
  )
  if (!module) return
  closeDialog()
  pausePlayback(run)
  const action = prepareWayBack(run)
  const opened = openScenario(run, module.explainDemonstration(bug))
  const demonstrationId = getOpenScenarioId(run)
  simulatorBackLinkStore.setState({ action, scenarioId: demonstrationId })
  await opened
  // Play on to the demonstration's next step, unless the user has opened something else meanwhile.
  if (getOpenScenarioId(run) === demonstrationId) goToAdjacentStep(run, 1)
}

/**
 * Whether a demonstration may replace the open scenario. It may not in a lesson or an embedded simulator, during a
 * side-by-side comparison, or while the scenario's steps are being presented as slides.
 */
export function useCanPlayDemonstration(): boolean {
  const isComparing = useUiState(({ mode }) => mode.comparison !== null)
  const presenting = useUiState(isPresenting)
  // The index of the current step is -1 if the scenario has no steps.
  const hasSteps = useLessonState(({ index }) => index >= 0)
  return isStandaloneSimulator() && !isComparing && !(presenting && hasSteps)
}
