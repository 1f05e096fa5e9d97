import type { LibraryEntry } from '../../../content/library/library.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { setPlaying } from '../../../services/actions/navigate.ts'
import { openAnother } from '../../../services/persistence/current.ts'
import { libraryEntry } from '../../../services/persistence/library.ts'
import { startComparison } from '../../../services/ui-state/page.ts'

/** The scenario that another one is a variant of; `null` if it is none, or the first itself. */
export const firstOfPair = ({ id, pair }: LibraryEntry): LibraryEntry | null =>
  pair === null || pair.of === id ? null : (libraryEntry(pair.of) ?? null)

/** Opens two scenarios of the library side by side, and plays them. */
export function comparePair(run: Run, first: LibraryEntry, other: LibraryEntry): void {
  void openAnother(run, first.scenario)
  setPlaying(run, true)
  startComparison({ scenario: other.scenario })
}
