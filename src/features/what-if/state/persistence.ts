import { decodeBookmark, type Encoded, encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { serializeEditJournal } from '#services/persistence/scenario-repository.ts'
import { currentNonScenarioUrlFragment, safeSessionStorage } from '#services/persistence/tab-state.ts'
import {
  currentUrlFragment,
  getHistoryEntryOverlay,
  getHistoryEntryScenarioId,
  replaceUrlFragment,
} from '#services/routing/navigation.ts'
import { COMPARISON_LINK_SEPARATOR } from '#services/routing/routes.ts'
import { type ComparisonOptions, startComparison, uiStore } from '#services/ui-state/ui-store.ts'
import type { RunComparison } from './comparison.ts'

/** A comparison as it is stored. */
interface SavedComparison {
  /** False once the user has closed it. Only its own history entry reopens it then. */
  readonly isOpen: boolean
  /** JSON lines: first the variant's initial scenario, then one line for each edit. */
  readonly journal: string
  /** The playback position and selection at the time of saving. */
  readonly view: Encoded<ScenarioViewState>
  /** The playback position and selection when the comparison began. */
  readonly begun: Encoded<ScenarioViewState>
  readonly title?: string | undefined
}

const KEY_PREFIX = 'whitewater.comparison '

/** Returns the storage key of the comparison that belongs to the open scenario and route. */
const getStorageKey = (): string =>
  `${KEY_PREFIX}${getHistoryEntryScenarioId()} ${currentNonScenarioUrlFragment()}`

/**
 * Saves the comparison's variant and its undo history in session storage, for a reload and for the browser's Forward.
 * It does not save the original. Returns a cleanup function.
 */
export function autosaveRunComparison(
  { original, variant, serializedInitialScenario, initialView }: RunComparison,
  { title }: ComparisonOptions,
): () => void {
  // A reload leaves a detour, and the place in storage is that of the interrupted run.
  if (getLessonStore(original).getState().detourFrom !== null) return () => undefined
  let key = getStorageKey()
  const save = (isClosing = false) => {
    // A comparison that closes only because the user goes elsewhere is open again on their return.
    const isOpen = !isClosing || key !== getStorageKey() || uiStore.getState().detour !== null
    if (!isClosing) key = getStorageKey()
    const journal = serializeEditJournal(serializedInitialScenario, variant.state.getState().operations)
    const saved: SavedComparison = {
      isOpen,
      journal,
      view: encodeBookmark(getViewStateToSave(variant)),
      begun: encodeBookmark(initialView),
      title,
    }
    safeSessionStorage.set(key, JSON.stringify(saved))
  }
  save()
  const cleanups = [
    variant.state.subscribe(({ operations }, before) => {
      if (operations !== before.operations) save()
    }),
    uiStore.subscribe(({ mode }, before) => {
      if (mode.comparison !== null || before.mode.comparison === null) return
      save(true)
      removeComparisonFromUrl()
    }),
  ]
  const saveOnLeaving = () => save()
  addEventListener('pagehide', saveOnLeaving)
  return () => {
    for (const cleanup of cleanups) cleanup()
    removeEventListener('pagehide', saveOnLeaving)
  }
}

function removeComparisonFromUrl(): void {
  const [originalLink = '', variantLink] = currentUrlFragment().split(COMPARISON_LINK_SEPARATOR)
  if (variantLink !== undefined) replaceUrlFragment(originalLink)
}

/** Reopens the what-if comparison saved for the current scenario and route. Resolves to false if there is none. */
export async function restoreSavedRunComparison(): Promise<boolean> {
  const key = getStorageKey()
  const saved = readSavedComparison(key)
  const isWanted = () =>
    key === getStorageKey() && (saved?.isOpen || getHistoryEntryOverlay() === 'comparison')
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
function readSavedComparison(key: string): SavedComparison | null {
  const stored = (safeSessionStorage.getJson(key) ?? readOlderComparison(key)) as SavedComparison | null
  return typeof stored?.journal === 'string' && Number.isFinite(stored.begun?.at) ? stored : null
}

/** Up to version 1.6, a tab stored only its open comparison, along with the `place` that is now part of the key. */
function readOlderComparison(key: string): object | null {
  const stored = safeSessionStorage.getJson('whitewater.beside') as { readonly place?: string } | null
  return key === KEY_PREFIX + stored?.place ? { ...stored, isOpen: true } : null
}
