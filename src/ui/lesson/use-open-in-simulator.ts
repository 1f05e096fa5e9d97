import { createStore } from 'zustand/vanilla'
import type { Scenario } from '#core/scenario/scenario.ts'
import { autoplay } from '#services/actions/playback.ts'
import { getOpenScenarioId, openScenario } from '#services/persistence/open-scenario.ts'
import { clearHistoryEntryScenarioId, currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { useRun } from '../hooks/run-context.ts'

/**
 * Holds the URL fragment of the page, such as a lesson, from which the user opened the simulator, if any,
 * and the ID of the scenario that it opened. The link belongs to that scenario only.
 */
export const simulatorBackLinkStore = createStore<{
  readonly from: string | null
  readonly scenarioId?: string
}>()(() => ({ from: null }))

/**
 * Returns a function that opens a scenario in the main simulator and remembers the current page for the
 * return button.
 */
export function useOpenInSimulator(): (scenario: Scenario) => void {
  const mainRun = useRun()
  return (scenario) => {
    const from = currentUrlFragment()
    navigate('#/')
    // Otherwise, the browser's Back button would first show the simulator's previous scenario.
    clearHistoryEntryScenarioId()
    void openScenario(mainRun, scenario)
    simulatorBackLinkStore.setState({ from, scenarioId: getOpenScenarioId(mainRun) })
  }
}

/** Returns a function that opens a scenario in the simulator and starts playback unless it has steps. */
export function useOpenScenarioWithAutoplay(): (scenario: Scenario) => void {
  const run = useRun()
  const openInSimulator = useOpenInSimulator()
  return (scenario) => {
    openInSimulator(scenario)
    autoplay(run, scenario.steps.length === 0)
  }
}
