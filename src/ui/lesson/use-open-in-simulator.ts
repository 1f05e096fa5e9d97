import type { Scenario } from '#core/scenario/scenario.ts'
import { autoplay } from '#services/actions/playback.ts'
import { openScenario } from '#services/persistence/open-scenario.ts'
import { startExcursion } from '#services/routing/navigation.ts'
import { SIMULATOR_URL_FRAGMENT } from '#services/routing/routes.ts'
import { useRun } from '../components/hooks/run-context.ts'

/** Returns a function that opens a scenario in the main simulator, as an excursion from the current page. */
export function useOpenInSimulator(): (scenario: Scenario) => void {
  const mainRun = useRun()
  return (scenario) => {
    startExcursion(SIMULATOR_URL_FRAGMENT)
    void openScenario(mainRun, scenario)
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
