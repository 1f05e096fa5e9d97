import { openScenario } from '../../services/persistence/current.ts'
import { findNextLibraryEntry } from '../../services/persistence/library.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import type { TourEndAction } from '../../ui/tour/Ways.tsx'
import { useReturnAction } from './use-way-back.ts'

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
  return { label: `Next: ${next.title}`, go: () => void openScenario(run, next.scenario) }
}
