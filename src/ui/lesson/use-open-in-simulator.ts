import { createStore } from 'zustand/vanilla'
import type { Scenario } from '#core/scenario/scenario.ts'
import { autoplay } from '#services/actions/playback.ts'
import { getOpenScenarioId, openScenario } from '#services/persistence/open-scenario.ts'
import { clearHistoryEntryScenarioId, currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { useRun } from '../hooks/run-context.ts'

/** The target of the simulator's button that returns to the page from which the user came. */
export const simulatorBackLinkStore = createStore<{
  /** The URL fragment of that page, or `null` if there is none. */
  readonly from: string | null
  /** The ID of the scenario that the page opened. The button is shown only with that scenario. */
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
    // Make the new scenario reuse this history entry. Otherwise, the browser's Back button would first show the
    // simulator's previous scenario.
    clearHistoryEntryScenarioId()
    void openScenario(mainRun, scenario)
    simulatorBackLinkStore.setState({ from, scenarioId: getOpenScenarioId(mainRun) })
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
