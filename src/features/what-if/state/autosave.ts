import { encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { serializeEditJournal } from '#services/persistence/scenario-repository.ts'
import { currentUrlFragment, replaceUrlFragment } from '#services/routing/navigation.ts'
import { COMPARISON_LINK_SEPARATOR } from '#services/routing/routes.ts'
import { type ComparisonOptions, uiStore } from '#services/ui-state/ui-store.ts'
import type { RunComparison } from './comparison.ts'
import { getStorageKey, type SavedComparison, savedComparisons } from './persistence.ts'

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
    savedComparisons.set(saved, key)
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
