import type { Scenario } from '../../core/scenario/scenario.ts'
import { setPlaying } from '../../services/actions/navigate.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useOpenInSimulator } from '../../ui/tour/use-explore.ts'

/** Opens a run in the viewer's own cluster: a story at rest, anything else playing. */
export function useOpenInWorkspace(): (scenario: Scenario) => void {
  const run = useRun()
  const explore = useOpenInSimulator()
  return (scenario) => {
    explore(scenario)
    setPlaying(run, scenario.stops.length === 0)
  }
}
