import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { getOpenScenarioId, openScenario } from '#services/persistence/open-scenario.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { simulatorBackLinkStore } from '#ui/components/hooks/simulator-back-link.ts'
import type { LessonEndAction } from '#ui/lesson/navigation/StepNavigation.tsx'
import { useLibraryPosition } from './use-library-position.ts'

/**
 * Returns the action of the button on a scenario's last step: open the next library scenario or, failing that, go back
 * to the previous page. Returns `null` if neither applies.
 */
export function useLessonEndAction(): LessonEndAction | null {
  const run = useRun()
  const back = useBackToPreviousPageAction()
  const { next } = useLibraryPosition()
  if (next === undefined) return back
  return {
    label: t('Next: {title}', { title: next.title }),
    onSelect: () => void openScenario(run, next.scenario),
  }
}

/** Returns an action that goes back to the page or the run that opened the scenario, or `null` if none did. */
export function useBackToPreviousPageAction(): LessonEndAction | null {
  const run = useRun()
  const { action, scenarioId } = useStore(simulatorBackLinkStore)
  // The link back belongs to one scenario, and is hidden once the user has opened another.
  const isLinkedScenario = useRunState(() => getOpenScenarioId(run) === scenarioId)
  return isLinkedScenario ? action : null
}
