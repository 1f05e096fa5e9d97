// Makes the browser's Back button close an overlay: present mode, a comparison, a dialog that covers the page, or a detour.
//
// While an overlay is open, the page has a pair of history entries: its own, and above it one that names the overlay.
// The two are one page. Whatever the app writes to either, such as a slide's address, holds for both, and moving between
// them only opens or closes the overlay. Closing it in any other way goes back, so that no dead entry is left.

import { trackWork } from '#engine/client/pending-work.ts'
import { goBack, pushEntry, readEntry, replaceEntry } from '../storage/history-entry.ts'
import { declareStored } from '../storage/stored-value.ts'
import {
  activeComparison,
  closeAllDialogs,
  type DialogId,
  isPresenting,
  isSideDialog,
  openDialog,
  startPresenting,
  stopPresenting,
  uiStore,
} from '../ui-state/ui-store.ts'
import {
  type BrowserNavigation,
  currentRoute,
  getHistoryEntryOverlay,
  isFramed,
  observeHistory,
  onNavigation,
} from './navigation.ts'
import type { Route } from './routes.ts'

interface Entry {
  readonly href: string
  /** Both entries of a pair have the same random `pair`, and only the upper one has `overlay`. */
  readonly state: { readonly pair?: number; readonly overlay?: string } | null
}

/** The dialogs that Forward opens again. Others depend on a state that may be gone, such as a selection. */
const REOPENED_DIALOGS: readonly DialogId[] = ['scenarios', 'share', 'settings', 'rules', 'help', 'shortcuts']
const PRESENTED_PAGES: readonly Route['kind'][] = [
  'cluster',
  'lesson',
  'practice',
  'board',
  'experiments',
  'build',
]
/** How long to wait for `goBack()`. A browser may drop it silently if the page navigates meanwhile. */
const BACK_TIMEOUT_MS = 1000

/** For each `pair`, whichever of its two entries was written last. */
const latestEntries = declareStored({
  key: 'whitewater.history-entry.',
  isPerTab: true,
  parse: (json) => json as Entry | null,
})
/** The entry that was current before a `popstate` event, which the browser does not tell. */
let current: Entry
/** Set while this module's own `goBack()` is under way. */
let closing: { readonly pair: number; readonly finish: () => void } | null = null
let isUpdateScheduled = false
let controls: OverlayControls
/** Whether the current entry names a comparison that has yet to reopen, which takes a download and a page to show it. */
let isAwaitingComparison = false
/** Ends the detour that a lesson's page shows, or is `null` if it shows none. */
let endDetour: (() => void) | null = null

interface OverlayControls {
  /** Closes the comparison, at the moment at which it began. */
  closeComparison(): void
  /** Reopens the comparison with its edits. */
  reopenComparison(): Promise<unknown>
}

/** From now on, keeps the overlays and the browser's history in step. */
export function keepOverlaysInHistory(overlayControls: OverlayControls): void {
  controls = overlayControls
  isAwaitingComparison = getHistoryEntryOverlay() === 'comparison'
  observeHistory({ onEntryChange, handlePopState })
  onNavigation(handleNavigation)
  uiStore.subscribe(scheduleUpdate)
  onEntryChange()
}

/** Counts a detour as open, so that Back calls `end`, until the returned function is called. */
export function keepDetourInHistory(end: () => void): () => void {
  endDetour = end
  scheduleUpdate()
  return () => {
    endDetour = null
    scheduleUpdate()
  }
}

/** Returns the overlay that is open. A comparison is part of a presentation, a dialog part of either, and a detour below all. */
function getOpenOverlay(): string | undefined {
  if (isPresenting()) return 'presentation'
  if (isAwaitingComparison || activeComparison() !== null) return 'comparison'
  return getCoveringDialog() ?? (endDetour === null ? undefined : 'detour')
}

/** Returns the open dialog, unless it is a drawer or the palette. Those cover the page only on a phone. */
function getCoveringDialog(): NonNullable<DialogId> | undefined {
  const { dialog } = uiStore.getState()
  if (dialog === null) return undefined
  const isSlight = dialog === 'palette' || isSideDialog(dialog)
  return isSlight && !matchMedia('(max-width: 700px)').matches ? undefined : dialog
}

function onEntryChange(): void {
  current = readEntry()
  const pair = current.state?.pair
  if (pair !== undefined) latestEntries.set(current, `${pair}`)
  scheduleUpdate()
}

/** Waits for the rest of the user's action, which may close a dialog and then open a scenario or follow a link. */
function scheduleUpdate(): void {
  if (activeComparison() !== null || getHistoryEntryOverlay() !== 'comparison') isAwaitingComparison = false
  // A frame shares its history with the page around it, so going back might move that page instead.
  if (isUpdateScheduled || isFramed() || getOpenOverlay() === getHistoryEntryOverlay()) return
  isUpdateScheduled = true
  void trackWork(new Promise((resolve) => setTimeout(resolve)).then(updateHistory))
}

/** Adds, renames or leaves the overlay's entry, to match what is open. */
function updateHistory(): void {
  isUpdateScheduled = false
  const overlay = getOpenOverlay()
  if (closing !== null || overlay === getHistoryEntryOverlay()) return
  if (overlay === undefined) return leaveOverlayEntry()
  const { href, state } = readEntry()
  if (getHistoryEntryOverlay() === undefined) {
    const pairState = { pair: Math.random(), ...state }
    replaceEntry({ state: pairState })
    pushEntry({ href, state: { ...pairState, overlay } })
  } else replaceEntry({ state: { ...state, overlay } })
  onEntryChange()
}

function leaveOverlayEntry(): void {
  const arrival = new Promise<void>((resolve) => {
    const finish = () => {
      clearTimeout(timer)
      closing = null
      resolve()
    }
    const timer = setTimeout(finish, BACK_TIMEOUT_MS)
    closing = { pair: readEntry().state.pair, finish }
  })
  void trackWork(arrival)
  goBack()
}

/** Brings an entry of a pair up to date. Returns true if the page stays, and at most its overlay changes. */
function handlePopState(): boolean {
  const { pair, overlay }: NonNullable<Entry['state']> = readEntry().state ?? {}
  const latest = latestEntries.get(`${pair}`)
  if (!latest) return false
  replaceEntry({ href: latest.href, state: { ...latest.state, overlay } }, { isUrgent: true })
  const isWithinPair = pair === current.state?.pair && overlay !== current.state?.overlay
  if (closing !== null && closing.pair === pair) {
    closing.finish()
    // The app has opened another page since it asked to go back, and the browser has just left that page's entry.
    if (!isWithinPair) pushEntry(current)
  } else if (isWithinPair) {
    showOverlay(overlay)
    if (isAwaitingComparison) void trackWork(controls.reopenComparison())
  } else return false
  onEntryChange()
  return true
}

/** An entry that was visited before gets its own overlay back. A presentation goes on in a new one, if it can. */
function handleNavigation({ scenarioId }: BrowserNavigation): void {
  const isNewEntry = scenarioId === null
  if (!isNewEntry) showOverlay(getHistoryEntryOverlay())
  else showOverlay(isPresenting() ? 'presentation' : undefined)
}

function showOverlay(overlay: string | undefined): void {
  if (getOpenOverlay() === 'detour') endDetour?.()
  // The end of a presentation leaves its comparison open.
  if (activeComparison() !== null && !isPresenting()) controls.closeComparison()
  isAwaitingComparison = overlay === 'comparison' && activeComparison() === null
  const dialog = REOPENED_DIALOGS.find((id) => id === overlay)
  if (dialog !== undefined) openDialog(dialog)
  else if (getCoveringDialog() !== undefined) closeAllDialogs()
  if (overlay === 'presentation' && hasPresentMode(currentRoute())) startPresenting()
  else if (isPresenting()) stopPresenting()
}

const hasPresentMode = (route: Route): boolean =>
  route.kind === 'assignment' ? route.item !== null : PRESENTED_PAGES.includes(route.kind)
