import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { getOpenScenarioId, openScenario } from '#services/persistence/open-scenario.ts'
import { navigate } from '#services/routing/navigation.ts'
import { parseRoute, type Route } from '#services/routing/routes.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import type { LessonEndAction } from '#ui/lesson/navigation/StepNavigation.tsx'
import { simulatorBackLinkStore } from '#ui/lesson/use-open-in-simulator.ts'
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

/** Returns an action that goes back to the page that opened the scenario, or `null` if no other page did. */
export function useBackToPreviousPageAction(): LessonEndAction | null {
  const run = useRun()
  const { from: previousPageFragment, scenarioId } = useStore(simulatorBackLinkStore)
  // The link back belongs to one scenario, and is hidden once the user has opened another.
  const isLinkedScenario = useRunState(() => getOpenScenarioId(run) === scenarioId)
  if (previousPageFragment === null || !isLinkedScenario) return null
  const onSelect = () => {
    simulatorBackLinkStore.setState({ from: null })
    navigate(previousPageFragment)
  }
  return { label: BACK_LABELS[parseRoute(previousPageFragment).kind] ?? t('Back to the lesson'), onSelect }
}

const BACK_LABELS: Partial<Record<Route['kind'], string>> = {
  assignment: t('Back to the assignment'),
  board: t('Back to the logs'),
  experiments: t('Back to the experiment'),
  practice: t('Back to the exercise'),
}
