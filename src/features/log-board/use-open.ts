import type { Scenario } from '../../core/scenario/scenario.ts'
import { setPlaying } from '../../services/actions/navigate.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useOpenInSimulator } from '../../ui/tour/use-explore.ts'

/**
 * Returns a function that opens a scenario in the workspace: paused if it has a tour, and playing otherwise.
 */
export function useOpenInWorkspace(): (scenario: Scenario) => void {
  const run = useRun()
  const explore = useOpenInSimulator()
  return (scenario) => {
    explore(scenario)
    setPlaying(run, scenario.stops.length === 0)
  }
}
