import { decodeBookmark, type Encoded, encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { serializeEditJournal } from '#services/persistence/scenario-repository.ts'
import {
  COMPARISON_STORAGE_KEY,
  currentNonScenarioUrlFragment,
  safeSessionStorage,
} from '#services/persistence/tab-state.ts'
import {
  currentUrlFragment,
  getHistoryEntryScenarioId,
  replaceUrlFragment,
} from '#services/routing/navigation.ts'
import { COMPARISON_LINK_SEPARATOR } from '#services/routing/routes.ts'
import { type ComparisonOptions, startComparison, uiStore } from '#services/ui-state/ui-store.ts'
import type { RunComparison } from './comparison.ts'

/** A comparison as it is stored. */
interface SavedComparison {
  /** The `currentLocationKey` at the time of saving. */
  readonly place: string
  /** JSON lines: first the variant's initial scenario, then one line for each edit. */
  readonly journal: string
  /** The playback position and selection at the time of saving. */
  readonly view: Encoded<ScenarioViewState>
  /** The playback position and selection when the comparison began. */
  readonly begun: Encoded<ScenarioViewState>
  readonly title?: string | undefined
}

/** Identifies the open scenario and route. A saved comparison is restored only if this key matches. */
const currentLocationKey = (): string => `${getHistoryEntryScenarioId()} ${currentNonScenarioUrlFragment()}`

/**
 * Saves the comparison's variant and its undo history in session storage, to survive a reload. It does not save the
 * original. Returns a cleanup function.
 */
export function autosaveRunComparison(
  { variant, serializedInitialScenario, initialView }: RunComparison,
  { title }: ComparisonOptions,
): () => void {
  const save = () => {
    const journal = serializeEditJournal(serializedInitialScenario, variant.state.getState().operations)
    const saved: SavedComparison = {
      place: currentLocationKey(),
      journal,
      view: encodeBookmark(getViewStateToSave(variant)),
      begun: encodeBookmark(initialView),
      title,
    }
    safeSessionStorage.set(COMPARISON_STORAGE_KEY, JSON.stringify(saved))
  }
  save()
  const cleanups = [
    variant.state.subscribe(({ operations }, before) => {
      if (operations !== before.operations) save()
    }),
    uiStore.subscribe(({ mode }) => {
      if (mode.comparison === null) clearSavedComparison()
    }),
  ]
  addEventListener('pagehide', save)
  return () => {
    for (const cleanup of cleanups) cleanup()
    removeEventListener('pagehide', save)
  }
}

/** Removes the saved what-if comparison from session storage and from the URL. */
function clearSavedComparison(): void {
  safeSessionStorage.remove(COMPARISON_STORAGE_KEY)
  const [originalLink = '', variantLink] = currentUrlFragment().split(COMPARISON_LINK_SEPARATOR)
  if (variantLink !== undefined) replaceUrlFragment(originalLink)
}

/** Reopens the what-if comparison saved for the current scenario and route. Resolves to false if there is none. */
export async function restoreSavedRunComparison(): Promise<boolean> {
  const saved = readSavedComparison()
  if (saved === null) return false
  const { place, journal, view, begun, title } = saved
  const initialView = decodeBookmark(begun) as ScenarioViewState
  const { parseEditJournal } = await import('#services/persistence/journal.ts')
  const parsed = parseEditJournal(journal, view)
  if (place !== currentLocationKey() || !parsed.ok) return false
  const [serializedInitialScenario = ''] = journal.split('\n', 1)
  startComparison({
    ...(title !== undefined && { title }),
    savedState: { serializedInitialScenario, edits: parsed.edits, initialView },
  })
  return true
}

/** Returns the stored comparison, or `null` if there is none or it is malformed. */
function readSavedComparison(): SavedComparison | null {
  try {
    const stored = JSON.parse(safeSessionStorage.get(COMPARISON_STORAGE_KEY) ?? 'null')
    return typeof stored?.journal === 'string' && Number.isFinite(stored.begun?.at) ? stored : null
  } catch {
    return null
  }
}
