import { useStore } from 'zustand'
import { findNextLibraryEntry } from '../../services/persistence/library.ts'
import { openScenario } from '../../services/persistence/open-scenario.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { parseRoute } from '../../services/routing/routes.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import type { TourEndAction } from '../../ui/tour/TourNavigation.tsx'
import { returnPageStore } from '../../ui/tour/use-open-in-simulator.ts'

/**
 * Returns what to offer after a tour's last step: the next library scenario, else a return to the previous
 * page, else `null`.
 */
export function useTourEndAction(): TourEndAction | null {
  const run = useRun()
  const back = useReturnAction()
  // An edited scenario is no longer part of the library's sequence.
  const next = useRunState(({ scenario, undoable }) =>
    undoable.length > 0 ? null : findNextLibraryEntry(scenario.name),
  )
  if (next === null) return back
  return { label: `Next: ${next.title}`, onSelect: () => void openScenario(run, next.scenario) }
}

/**
 * Returns an action that goes back to the lesson or log board from which the scenario was opened, or `null`
 * if there is none.
 */
export function useReturnAction(): TourEndAction | null {
  const from = useStore(returnPageStore, (state) => state.from)
  if (from === null) return null
  const onSelect = () => {
    returnPageStore.setState({ from: null })
    navigate(from)
  }
  return { label: parseRoute(from).kind === 'board' ? 'Back to the logs' : 'Back to the lesson', onSelect }
}
