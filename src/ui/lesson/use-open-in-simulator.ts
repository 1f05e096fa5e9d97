import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { autoplay } from '#services/actions/playback.ts'
import { getOpenScenarioId, openScenario } from '#services/persistence/open-scenario.ts'
import { clearHistoryEntryScenarioId, currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { parseRoute, type Route } from '#services/routing/routes.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { simulatorBackLinkStore } from '../components/hooks/simulator-back-link.ts'

const BACK_LABELS: Partial<Record<Route['kind'], string>> = {
  assignment: t('Back to the assignment'),
  board: t('Back to the logs'),
  experiments: t('Back to the experiment'),
  practice: t('Back to the exercise'),
}

/**
 * Returns a function that opens a scenario in the main simulator and remembers the current page for the
 * return button.
 */
export function useOpenInSimulator(): (scenario: Scenario) => void {
  const mainRun = useRun()
  return (scenario) => {
    const from = currentUrlFragment()
    navigate('#/')
    // Make the new scenario reuse this history entry. Otherwise, the browser's Back button would first show the
    // simulator's previous scenario.
    clearHistoryEntryScenarioId()
    void openScenario(mainRun, scenario)
    const label = BACK_LABELS[parseRoute(from).kind] ?? t('Back to the lesson')
    const onSelect = () => {
      simulatorBackLinkStore.setState({ action: null })
      navigate(from)
    }
    simulatorBackLinkStore.setState({ action: { label, onSelect }, scenarioId: getOpenScenarioId(mainRun) })
  }
}

/** Like `useOpenInSimulator`, but also starts playback, unless the scenario has steps to go through. */
export function useOpenScenarioWithAutoplay(): (scenario: Scenario) => void {
  const run = useRun()
  const openInSimulator = useOpenInSimulator()
  return (scenario) => {
    openInSimulator(scenario)
    autoplay(run, scenario.steps.length === 0)
  }
}
