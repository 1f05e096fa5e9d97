import { openAnother } from '../../services/persistence/current.ts'
import { nextInLibrary } from '../../services/persistence/library.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import type { Onward } from '../../ui/tour/Ways.tsx'
import { useWayBack } from './use-way-back.ts'

/** The last stop of a scenario of the library offers the next one; that of any other leads back to where it was opened. */
export function useOnward(): Onward | null {
  const run = useRun()
  const back = useWayBack()
  // Whoever has changed a scenario tells a story of their own.
  const next = useRunState(({ scenario, undoable }) =>
    undoable.length > 0 ? null : nextInLibrary(scenario.name),
  )
  if (next === null) return back
  return { label: `Next: ${next.title}`, go: () => void openAnother(run, next.scenario) }
}
