// Reads and writes the URL fragment and the browser's history. The fragment selects the page. A history
// entry's state can also hold the ID of the open scenario, under the key `whitewater`, so that Back can
// return to a scenario that has no URL of its own. The entry of an **excursion**, such as a lesson opened from
// "Why?", holds the fragment that it came `from`. Present mode and dialogs get entries too: see overlay-history.ts.
// Entries are read and written through storage/history-entry.ts, so the address bar can be a moment behind.
//
// A saved web page shows the short fragment `#/page` in place of its document's long one. This module converts between
// the two, so the rest of the app sees only the long one.

import { unwrapJoinLink } from '../compatibility/addresses.ts'
import {
  flushEntries,
  goBack,
  noteArrival,
  notePageStart,
  pushEntry,
  readEntry,
  readHash,
  replaceEntry,
} from '../storage/history-entry.ts'
import { expandPageFragment, shortenPageFragment } from './page-document.ts'
import { isPresentLink, unwrapPresentLink } from './present-links.ts'
import { parseRoute, type Route, SIMULATOR_URL_FRAGMENT } from './routes.ts'

/** One browser navigation: a page load, a followed link, an edited URL, or Back or Forward. */
export interface BrowserNavigation {
  readonly route: Route
  /** The ID of the scenario recorded in the browser history entry, or null if the entry is new. */
  readonly scenarioId: string | null
  /** Aborted by the next navigation and by `cancelNavigation`. Check it after every `await`. */
  readonly signal: AbortSignal
}

type NavigationListener = (navigation: BrowserNavigation, hasFragmentChanged: boolean) => void

/** What overlay-history.ts, which is not part of the main script, needs to hear from this module. */
interface HistoryObserver {
  /** Called after the current entry was written, or another one became current. */
  onEntryChange(): void
  /** Called first on `popstate`. Returns true if the page stays, so that there is no navigation to report. */
  handlePopState(): boolean
}

let observer: HistoryObserver | undefined
const listeners = new Set<NavigationListener>()
let navigationAbortController = new AbortController()
/** The fragment after the latest navigation or update, for detecting whether the next navigation changes it. */
let lastFragment = ''

/**
 * Returns the URL fragment, including its `#`, in its long form. It is empty if there is none, or outside a
 * browser.
 */
export const currentUrlFragment = (): string => expandPageFragment(readFragment())

/** Returns the current entry's fragment, without the prefix of a present link, or the `/join` of older QR codes. */
const readFragment = (): string => unwrapPresentLink(unwrapJoinLink(readHash()))

/** Returns the route of the current URL, including changes made by `replaceUrlFragment`. */
export const currentRoute = (): Route => parseRoute(currentUrlFragment())

/** If the address is a present link, replaces it with the ordinary one and returns true. */
export function takePresentLink(): boolean {
  if (!isPresentLink(readHash())) return false
  replaceEntry({ href: withFragment(currentUrlFragment()) })
  return true
}

/** Returns the id of the scenario recorded in the current history entry, or null if there is none. */
export function getHistoryEntryScenarioId(): string | null {
  const id: unknown = readEntry().state?.whitewater
  return typeof id === 'string' ? id : null
}

/** Removes the scenario's ID from the current history entry, so that the next scenario reuses the entry. */
export const clearHistoryEntryScenarioId = (): void => updateEntry({ whitewater: null })

/** Returns what the current history entry shows over its page: `presentation`, `comparison`, a dialog's ID, or nothing. */
export const getHistoryEntryOverlay = (): string | undefined => readEntry().state?.overlay

/** Sets the only observer of the browser's history. */
export function observeHistory(newObserver: HistoryObserver): void {
  observer = newObserver
}

/** Returns the text of the course search recorded in the current history entry, or an empty string. */
export const getHistoryEntryQuery = (): string => String(readEntry().state?.query ?? '')

/** Records the text of a course search, so that Back returns to its results. */
export function setHistoryEntryQuery(query: string): void {
  if (query !== getHistoryEntryQuery()) updateEntry({ query })
}

/** Returns the route, scenario ID and abort signal of the current browser history entry. */
export const currentBrowserNavigation = (): BrowserNavigation => ({
  route: currentRoute(),
  scenarioId: getHistoryEntryScenarioId(),
  signal: navigationAbortController.signal,
})

/**
 * Calls `listener` after each navigation, and returns a function that unsubscribes.
 * The fragment does not always change: Back can lead to another scenario at the same URL.
 */
export function onNavigation(listener: NavigationListener): () => void {
  if (listeners.size === 0) {
    notePageStart()
    lastFragment = currentUrlFragment()
    // Browsers fire popstate for new fragments as well as for Back and Forward, so hashchange is not needed.
    addEventListener('popstate', handlePopState)
  }
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

function handlePopState(): void {
  noteArrival()
  if (!observer?.handlePopState()) reportNavigation()
}

function reportNavigation(): void {
  cancelNavigation()
  const navigation = currentBrowserNavigation()
  const hasFragmentChanged = currentUrlFragment() !== lastFragment
  noteEntryChange()
  for (const listener of listeners) listener(navigation, hasFragmentChanged)
}

function noteEntryChange(): void {
  lastFragment = currentUrlFragment()
  observer?.onEntryChange()
}

/** Changes some fields of the current entry's state, and its URL if one is given. */
export function updateEntry(fields: object, href = readEntry().href): void {
  replaceEntry({ state: { ...readEntry().state, ...fields }, href })
  // `lastFragment` stays, because the `popstate` of a navigation just before may be yet to come.
  observer?.onEntryChange()
}

/** Adds an entry. It takes the place of an overlay's, so that Back does not open that again, unless it holds the user's work. */
function addEntry(state: object | null, fragment: string): void {
  const isKept = [undefined, 'comparison'].includes(getHistoryEntryOverlay())
  const entry = { state, href: withFragment(fragment) }
  if (isKept) pushEntry(entry)
  else replaceEntry(entry)
}

/** Aborts whatever the latest navigation is still loading. */
export function cancelNavigation(): void {
  navigationAbortController.abort()
  navigationAbortController = new AbortController()
}

/**
 * Returns the absolute URL of this page with another fragment. A relative URL would not work in a page that a
 * mail client or course site opens as `blob:` or `about:srcdoc`.
 */
const withFragment = (fragment: string): string =>
  readEntry().href.replace(/#.*/s, '') + shortenPageFragment(fragment)

/** Navigates to a fragment. With `replace`, Back skips the current entry. */
export function navigate(fragment: string, { replace = false } = {}): void {
  const hasOverlay = getHistoryEntryOverlay() !== undefined
  // The browser would leave an overlay's entry behind, or drop the state that ties it to the entry below.
  if (!hasOverlay && navigateInBrowser(fragment, replace)) return
  const state = hasOverlay ? { ...readEntry().state, whitewater: null } : null
  if (replace) replaceEntry({ state, href: withFragment(fragment) })
  else if (fragment !== currentUrlFragment()) addEntry(null, fragment)
  else return
  reportNavigation()
}

/** Returns false if the browser refuses. Firefox and Chromium count a new fragment toward their limit on writes. */
function navigateInBrowser(fragment: string, replace: boolean): boolean {
  if (!flushEntries()) return false
  const { href } = location
  const isSame = href === withFragment(fragment)
  try {
    if (replace) location.replace(withFragment(fragment))
    else location.hash = shortenPageFragment(fragment)
  } catch {
    return false
  }
  return isSame || location.href !== href
}

/** Navigates to a fragment in a new entry, which remembers the current page. */
export function startExcursion(fragment: string): void {
  const from = currentRoute().kind === 'cluster' ? SIMULATOR_URL_FRAGMENT : currentUrlFragment()
  addEntry({ from, fromState: isFramed() ? readEntry().state : null }, fragment)
  reportNavigation()
}

/** Returns the fragment of the page that the current excursion came from, or `undefined` if this is none. */
export const getExcursionOrigin = (): string | undefined => readEntry().state?.from

/**
 * Returns to the entry from which the excursion started. Going back could move a frame's parent, and would end a
 * presentation, so these get a new entry instead.
 */
export function endExcursion(): void {
  const overlay = getHistoryEntryOverlay()
  if (!isFramed() && overlay !== 'presentation') return goBack(overlay ? 2 : 1)
  addEntry(readEntry().state.fromState, readEntry().state.from)
  reportNavigation()
}

/** Whether the app is inside another page. */
export const isFramed = (): boolean => window.parent !== window.self

/** Does what the browser's Back button does. */
export const navigateBack = (): void => goBack()

/** Updates the URL to match what is already shown, such as a lesson step, without notifying navigation listeners. */
export function replaceUrlFragment(fragment: string): void {
  if (readFragment() !== shortenPageFragment(fragment)) replaceEntry({ href: withFragment(fragment) })
  noteEntryChange()
}

/** Pushes or replaces a browser history entry for a scenario, without notifying navigation listeners. */
export function writeBrowserHistoryEntry(
  mode: 'push' | 'replace',
  scenarioId: string,
  fragment: string,
): void {
  if (mode === 'replace') updateEntry({ whitewater: scenarioId }, withFragment(fragment))
  else addEntry({ whitewater: scenarioId }, fragment)
  noteEntryChange()
}

/**
 * Whether the page is the simulator itself, where the user may open another scenario. A lesson, a lecture or
 * an embed in another site plays scenarios that must not be replaced.
 */
export const isStandaloneSimulator = (): boolean => currentRoute().kind === 'cluster' && !isEmbedded()

/** Whether this is the player that other sites embed. */
export const isEmbedded = (): boolean => 'embedded' in document.documentElement.dataset
