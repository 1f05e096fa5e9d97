import { openScenario } from '../../services/persistence/current.ts'
import { findNextLibraryEntry } from '../../services/persistence/library.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import type { Onward } from '../../ui/tour/Ways.tsx'
import { useWayBack } from './use-way-back.ts'

/**
 * Returns what to offer after a tour's last step: the next library scenario, else a return to the previous
 * page, else `null`.
 */
export function useOnward(): Onward | null {
  const run = useRun()
  const back = useWayBack()
  // An edited scenario is no longer part of the library's sequence.
  const next = useRunState(({ scenario, undoable }) =>
    undoable.length > 0 ? null : findNextLibraryEntry(scenario.name),
  )
  if (next === null) return back
  return { label: `Next: ${next.title}`, go: () => void openScenario(run, next.scenario) }
}
