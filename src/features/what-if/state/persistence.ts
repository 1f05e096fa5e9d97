// Reopens a stored comparison. Every start of the app runs this, so the code that saves one is in `autosave.ts`.

import { decodeBookmark, type Encoded } from '#core/scenario/bookmark-codec.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { currentNonScenarioUrlFragment } from '#services/persistence/tab-state.ts'
import { getHistoryEntryOverlay, getHistoryEntryScenarioId } from '#services/routing/navigation.ts'
import { declareStored } from '#services/storage/stored-value.ts'
import { startComparison, uiStore } from '#services/ui-state/ui-store.ts'

/** A comparison as it is stored. */
export interface SavedComparison {
  /** False once the user has closed it. Only its own history entry or a request reopens it then. */
  readonly isOpen: boolean
  /** JSON lines: first the variant's initial scenario, then one line for each edit. */
  readonly journal: string
  /** The playback position and selection at the time of saving. */
  readonly view: Encoded<ScenarioViewState>
  /** The playback position and selection when the comparison began. */
  readonly begun: Encoded<ScenarioViewState>
  readonly title?: string | undefined
  /** The original's scenario, serialized on one line. Absent up to version 2.0. */
  readonly original?: string
}

const parse = (json: unknown) => json as (SavedComparison & { readonly place?: string }) | null

/** This tab's comparisons, by `getStorageKey`. */
export const savedComparisons = declareStored({ key: 'whitewater.comparison ', isPerTab: true, parse })
const olderComparison = declareStored({ key: 'whitewater.beside', isPerTab: true, parse })

/** Returns the storage key of the comparison that belongs to the open scenario and route. */
export const getStorageKey = (): string => `${getHistoryEntryScenarioId()} ${currentNonScenarioUrlFragment()}`

/** Reopens the what-if comparison saved for the current scenario and route. Resolves to false if there is none. */
export async function restoreSavedRunComparison({ isRequested = false } = {}): Promise<boolean> {
  const key = getStorageKey()
  const saved = readSavedComparison(key)
  const isWanted = () =>
    key === getStorageKey() && (isRequested || saved?.isOpen || getHistoryEntryOverlay() === 'comparison')
  if (saved === null || !isWanted() || uiStore.getState().detour !== null) return false
  const { journal, view, begun, title } = saved
  const initialView = decodeBookmark(begun) as ScenarioViewState
  const { parseEditJournal } = await import('#services/persistence/journal.ts')
  const parsed = parseEditJournal(journal, view)
  if (!isWanted() || !parsed.ok) return false
  const [serializedInitialScenario = ''] = journal.split('\n', 1)
  startComparison({
    ...(title !== undefined && { title }),
    savedState: { serializedInitialScenario, edits: parsed.edits, initialView },
  })
  return true
}

/** Returns the stored comparison, or `null` if there is none or it is malformed. */
export function readSavedComparison(key: string): SavedComparison | null {
  const stored = savedComparisons.get(key) ?? readOlderComparison(key)
  return typeof stored?.journal === 'string' && Number.isFinite(stored.begun?.at) ? stored : null
}

/** Up to version 1.6, a tab stored only its open comparison, along with the `place` that is now part of the key. */
function readOlderComparison(key: string): SavedComparison | null {
  const stored = olderComparison.get()
  return stored?.place === key ? { ...stored, isOpen: true } : null
}
