import { useEffect, useState } from 'react'
import type { LibraryEntry } from '#content/library/library.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { useRunState } from '#ui/hooks/run-context.ts'

/**
 * Returns the open scenario's library entry and the one after it. Both are missing for an edited scenario or one
 * that is not built in, and until the library has loaded, which it does when a scenario has steps.
 */
export function useLibraryPosition(): Partial<Record<'current' | 'next', LibraryEntry | undefined>> {
  const name = useRunState(({ scenario, undoable }) =>
    undoable.length > 0 || scenario.steps.length === 0 ? null : scenario.name,
  )
  const [library, setLibrary] = useState<readonly LibraryEntry[]>([])
  useEffect(() => {
    if (name === null) return
    import('#content/library/library.ts')
      .then(({ SCENARIO_LIBRARY }) => setLibrary(SCENARIO_LIBRARY))
      .catch(notifyChunkLoadError)
  }, [name])
  const index = library.findIndex(({ scenario }) => scenario.name === name)
  return index === -1 ? {} : { current: library[index], next: library[index + 1] }
}
