import type { Scenario } from '../../core/scenario/scenario.ts'
import { openAnother } from '../../services/persistence/current.ts'
import { excursion, visit } from '../../services/routing/routes.ts'
import { useRun } from '../hooks/run-context.ts'

/** Lets the viewer try what was shown, in their own cluster: a button there leads back to the same stop. */
export function useExplore(): (scenario: Scenario) => void {
  const own = useRun()
  return (scenario) => {
    excursion.setState({ from: location.hash })
    visit('#/')
    void openAnother(own, scenario)
  }
}
