import { useEffect, useState } from 'react'
import type { LibraryEntry } from '#content/library/library.ts'
import { differsFromOriginal } from '#engine/client/run/edit-history.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { useRunState } from '#ui/components/hooks/run-context.ts'

/** Where the open scenario is in the library of built-in scenarios. */
interface LibraryPosition {
  readonly current?: LibraryEntry | undefined
  readonly next?: LibraryEntry | undefined
}

/**
 * Looks up the open scenario in the library by its name, downloading the library first if necessary. The result is
 * empty during that download, and for a scenario that is edited, is not built in or has no explanatory steps.
 */
export function useLibraryPosition(): LibraryPosition {
  const name = useRunState((state) =>
    differsFromOriginal(state) || state.scenario.steps.length === 0 ? null : state.scenario.name,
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
