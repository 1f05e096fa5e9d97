import { dequal } from 'dequal'
import { t } from '#core/i18n/translate.ts'
import { encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { serializeEditJournal, serializeScenarioCompact } from '#services/persistence/scenario-repository.ts'
import { currentUrlFragment, replaceUrlFragment } from '#services/routing/navigation.ts'
import { COMPARISON_LINK_SEPARATOR } from '#services/routing/routes.ts'
import { type ComparisonOptions, endComparison, showToast, uiStore } from '#services/ui-state/ui-store.ts'
import type { RunComparison } from './comparison.ts'
import { getStorageKey, readSavedComparison, type SavedComparison, savedComparisons } from './persistence.ts'

/**
 * Saves the comparison's variant and its undo history in session storage, for a reload and for the browser's Forward.
 * Returns a cleanup function.
 */
export function autosaveRunComparison(
  { original, variant, serializedInitialScenario, initialView }: RunComparison,
  { title }: ComparisonOptions,
): () => void {
  // A reload leaves a detour, and the place in storage is that of the interrupted run.
  if (getLessonStore(original).getState().detourFrom !== null) return () => undefined
  let key = getStorageKey()
  // An edit of the original closes the comparison, so by the last save it may be another run.
  const comparedWith = serializeRun(original)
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
      original: comparedWith,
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

/**
 * Closes a restored comparison if the user has changed the original since, which the variant would not reflect. It stays
 * in storage, so it can be reopened once that change is undone. Returns whether it was closed.
 */
export function closeIfOutdated(original: Run): boolean {
  const key = getStorageKey()
  const saved = readSavedComparison(key)
  if (saved?.original === undefined) return false
  const [before, now] = [saved.original, serializeRun(original)].map((text) => parseSimulation(text, saved))
  if (dequal(before, now)) return false
  savedComparisons.set({ ...saved, isOpen: false }, key)
  endComparison()
  showToast(
    t(/* id: comparisonOutdated */ 'The comparison cannot be reopened, because your run has changed.'),
  )
  return true
}

const serializeRun = ({ state }: Run): string =>
  serializeScenarioCompact({ ...state.getState().scenario, steps: [] })

/** Returns what decides a serialized scenario's history. Parsing makes two versions' formats comparable. */
function parseSimulation(text: string, { begun }: SavedComparison) {
  const parsed = parseEditJournal(text, begun)
  if (!parsed.ok) return null
  const { seed, servers, settings, initial, script } = parsed.edits.scenario
  return { seed, servers, settings, initial, script }
}

function removeComparisonFromUrl(): void {
  const [originalLink = '', variantLink] = currentUrlFragment().split(COMPARISON_LINK_SEPARATOR)
  if (variantLink !== undefined) replaceUrlFragment(originalLink)
}
