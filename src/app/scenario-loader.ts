// Decides which scenario the simulator shows after a page load or a navigation.
//
// A scenario can come from three places: a link in the URL, this tab's copy in sessionStorage, or the repository of
// saved scenarios, which all tabs share. Each browser history entry records the ID of its scenario, so that a reload,
// Back and Forward can bring it back. The repository may be slow, so the app waits for it only briefly, and handles a
// late answer without replacing anything that the user has done in the meantime.

import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { offerBackup } from '#services/backup/offer-backup.ts'
import { STORAGE_TIMEOUT_MS, withTimeout } from '#services/persistence/database.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import {
  getOpenScenarioId,
  openSavedScenario,
  openSavedScenarioById,
  setReopenListener,
} from '#services/persistence/open-scenario.ts'
import { loadSavedTitle } from '#services/persistence/saved-title.ts'
import {
  catchUpScenario,
  type SavedScenario,
  scenarioRepository,
  serializeScenarioCompact,
} from '#services/persistence/scenario-repository.ts'
import { lastScenario } from '#services/persistence/startup.ts'
import {
  loadScenarioFromSessionStorage,
  replaceScenarioHistoryEntry,
  type SessionStorageScenario,
} from '#services/persistence/tab-state.ts'
import {
  type BrowserNavigation,
  currentBrowserNavigation,
  currentUrlFragment,
  onNavigation,
} from '#services/routing/navigation.ts'
import { keepOverlaysInHistory } from '#services/routing/overlay-history.ts'
import { getScenarioLink, parseRoute, type Route, type ScenarioLink } from '#services/routing/routes.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import {
  openLinkedComparison,
  openScenarioLink,
  restoreLinkIntroduction,
} from '#services/sharing/open-link.ts'
import { showAnswersOnOpening } from '#services/sharing/saved-answers.ts'
import { keepWayBackToSummary } from '#services/summary/summary-history.ts'
import { isPresenting, setToast, showToast, stopPresenting, uiStore } from '#services/ui-state/ui-store.ts'
import { restoreFeatureView } from '#ui/components/extensions/registry.ts'
import { leaveComparison } from '#ui/workspace/leave-comparison.ts'
import { guardWaitingActions } from './waiting-actions.ts'

/** How long startup waits for browser storage to return a saved scenario. */
const STARTUP_TIMEOUT_MS = 1000

/** Opens the history entry's scenario if possible, or else the one in the URL or the one that was last edited. */
export async function openInitialScenario(
  run: Run,
  { route, scenarioId, signal }: BrowserNavigation,
): Promise<void> {
  offerBackupOnLeavingPages(route)
  keepOverlaysInHistory({
    closeComparison: () => leaveComparison(run),
    reopenComparison: restoreFeatureView,
  })
  showAnswersOnOpening(run)
  const resumeWaitingActions = guardWaitingActions(run)
  setReopenListener(run, () => void trackWork(restoreLinkIntroduction(run)))
  try {
    if (scenarioId !== null && (await restoreHistoryEntry(run, scenarioId, signal)))
      return await restoreLinkedViews()
    await openLinkOrResume(run, getScenarioLink(route), signal)
  } catch {
    showToast(t('Your previous scenario could not be reopened. Look for it under Scenarios.'), 'bad')
  } finally {
    resumeWaitingActions()
    keepWayBackToSummary(run)
    // A new history entry has no scenario ID yet, so record whichever scenario is now open.
    if (scenarioId === null && !signal.aborted)
      replaceScenarioHistoryEntry(getOpenScenarioId(run), currentUrlFragment())
  }
}

/** An audience is not to see the offer, and someone who opens the lesson editor has only begun. */
function offerBackupOnLeavingPages({ kind: firstKind }: Route): void {
  let lastKind = firstKind
  onNavigation(({ route: { kind } }) => {
    if (kind !== lastKind && kind !== 'lessonEditor' && !isPresenting()) void trackWork(offerBackup())
    lastKind = kind
  })
}

/** Opens the scenario that belongs to the new URL after Back, Forward or a link pasted into the address bar. */
export async function handleNavigation(
  run: Run,
  { route, scenarioId, signal }: BrowserNavigation,
): Promise<void> {
  // A lesson's page reopens its own comparison.
  const restoreComparison = async () => void (route.kind === 'cluster' && (await restoreFeatureView()))
  if (scenarioId === getOpenScenarioId(run)) return restoreComparison()
  const link = getScenarioLink(route)
  if (scenarioId !== null && (await restoreHistoryEntry(run, scenarioId, signal))) return restoreComparison()
  if (link !== null && (await openScenarioLink(run, link, signal))) return
  // Nothing else was opened, so the history entry now refers to the scenario that is still open.
  if (!signal.aborted) replaceScenarioHistoryEntry(getOpenScenarioId(run), currentUrlFragment())
}

/**
 * After a reload, restores what was shown with the scenario. That is a feature's view, such as a what-if comparison,
 * if one was open. Otherwise, it is the comparison that comes with the link in the URL, if any.
 */
async function restoreLinkedViews(): Promise<void> {
  const { route, signal } = currentBrowserNavigation()
  if (route.kind !== 'cluster') return
  if (await restoreFeatureView()) return
  await openLinkedComparison(route.link, signal)
}

/**
 * Reopens the saved scenario that a browser history entry refers to. Resolves to whether the navigation needs no
 * further scenario: true if this one was opened, and also if the navigation was aborted in the meantime.
 */
async function restoreHistoryEntry(run: Run, id: string, signal: AbortSignal): Promise<boolean> {
  const sessionCopy = loadScenarioFromSessionStorage(id)
  if (import.meta.env.DEV && sessionCopy !== null && (await hasLibraryFileChanged(sessionCopy))) return false
  const newerCopyLookup = findNewerStoredCopy(id, sessionCopy)
  const newerCopy = await withTimeout(newerCopyLookup, STARTUP_TIMEOUT_MS, () => {
    // The repository is slow. Go on without it, and offer its copy in a toast if one arrives later.
    void newerCopyLookup.then((copy) => void (copy !== null && offerSaved(run, copy)))
    return null
  })
  if (signal.aborted) return true
  const copyToOpen = newerCopy ?? sessionCopy
  return copyToOpen !== null && reopen(run, copyToOpen)
}

const reopen = (run: Run, saved: SavedScenario): boolean =>
  openSavedScenario(run, saved, parseEditJournal(saved.journal, saved.view))

/**
 * Resolves to the repository's copy of a scenario, or to `null` if it has none that is newer than this tab's copy.
 * The tab's copy can be stale after a browser crash or an edit in another tab. If the user has added nothing to it, it is used as it is.
 */
function findNewerStoredCopy(
  id: string,
  sessionCopy: SessionStorageScenario | null,
): Promise<SavedScenario | null> {
  if (sessionCopy?.edited === false && !sessionCopy.introduction) return Promise.resolve(null)
  return scenarioRepository
    .find(id)
    .then((stored) => (sessionCopy && stored ? catchUpScenario(sessionCopy, stored) : stored))
}

/**
 * Whether a tab's copy is of a built-in scenario, is unedited, and no longer matches that scenario's file. This is
 * checked only in development: a contributor who changes the file expects a reload to show the change, whereas a user
 * expects a reload to bring back the same run.
 */
async function hasLibraryFileChanged({ edited, link, journal }: SessionStorageScenario): Promise<boolean> {
  const source = getScenarioLink(parseRoute(link ?? ''))?.source
  if (edited || source?.kind !== 'library') return false
  const current = await loadLinkedScenario(source)
  return !current.ok || !journal.startsWith(serializeScenarioCompact(current.scenario))
}

/**
 * Opens the scenario in the URL. Reopens the user's last edited scenario instead if it started from the same
 * link, or if the URL has no valid link. A present link opens its own run, whatever a rehearsal did to it.
 */
async function openLinkOrResume(run: Run, link: ScenarioLink | null, signal: AbortSignal): Promise<void> {
  if (link !== null && isPresenting()) {
    if (!(await openScenarioLink(run, link, signal)) && !signal.aborted) stopPresenting()
    return
  }
  const lookup = scenarioRepository.inProgress()
  const lastEdited = await withTimeout(lookup, STARTUP_TIMEOUT_MS, () => 'timed out' as const)
  const editedFromFragment = lastEdited === 'timed out' ? undefined : lastEdited?.link
  let isLinkOpen = false
  if (link !== null && link.fragment !== editedFromFragment)
    isLinkOpen = await openScenarioLink(run, link, signal)
  // Opening a scenario cancels the current navigation, which aborts `signal`. So if the link was opened, take a fresh
  // signal, which stays unaborted until the user moves on.
  const context = { link, isLinkOpen, signal: isLinkOpen ? currentBrowserNavigation().signal : signal }
  if (lastEdited !== 'timed out') return resumeOrOffer(run, lastEdited, context)
  warnIfSavedWorkIsLate(lookup)
  void lookup.then((lateAnswer) => resumeOrOffer(run, lateAnswer, context))
}

interface ResumeContext {
  /** The link in the URL at startup, and whether its scenario was opened. */
  readonly link: ScenarioLink | null
  readonly isLinkOpen: boolean
  /** Aborted once the user navigates or opens another scenario. */
  readonly signal: AbortSignal
}

/** Reopens the user's last edited scenario, if any. If the user has moved on since startup, only offers to open it. */
function resumeOrOffer(
  run: Run,
  lastEdited: SavedScenario | null,
  { link, isLinkOpen, signal }: ResumeContext,
): void {
  if (lastEdited === null || lastEdited.id === getOpenScenarioId(run)) return
  // The user asked for the linked scenario, so only an edited version of that same scenario may replace it.
  if (isLinkOpen && lastEdited.link !== link?.fragment) return
  const hasUserMovedOn = signal.aborted || run.state.getState().isEdited
  if (hasUserMovedOn) void offerSaved(run, lastEdited)
  else resume(run, lastEdited, link)
}

/**
 * Shows a toast that says that storage is not responding, if `lookup` is still pending after `STORAGE_TIMEOUT_MS`.
 * That is done only on the home page, and only if an earlier visit left a scenario that the user expects to see there.
 */
function warnIfSavedWorkIsLate(lookup: Promise<unknown>): void {
  const expectsSavedWork = currentUrlFragment() === '' && lastScenario.getText() !== null
  if (!expectsSavedWork) return
  void withTimeout(lookup, STORAGE_TIMEOUT_MS, () => {
    if (!uiStore.getState().toast) showToast(NOT_LOADED_MESSAGE)
  })
}

const NOT_LOADED_MESSAGE = t(
  /* id: workNotLoaded */ 'Your saved work has not loaded yet because this browser’s storage is not responding.',
)

/** Shows a toast with a button that opens a saved scenario. */
async function offerSaved(run: Run, saved: SavedScenario): Promise<void> {
  const name = await loadSavedTitle(saved)
  showToast(t('Your saved work “{name}” is now available.', { name }), 'plain', {
    label: t('Open'),
    run: () => void openSavedScenarioById(run, saved.id),
  })
}

/** Reopens a saved scenario at its latest position. If it started from `link`, offers the original in a toast. */
function resume(run: Run, saved: SavedScenario, link: ScenarioLink | null): void {
  const { toast } = uiStore.getState()
  const lastPosition = lastScenario.get()
  const hasNewerPosition = lastPosition?.id === saved.id && lastPosition.savedAt > saved.savedAt
  // The position is stored separately. If it is corrupt, the scenario itself can still be opened.
  const isOpen =
    (hasNewerPosition && reopen(run, { ...saved, view: lastPosition.view })) || reopen(run, saved)
  if (!isOpen) return
  // Opening a scenario clears the toast. Restore it, unless it says that this very scenario has not loaded.
  if (toast?.text !== NOT_LOADED_MESSAGE) setToast(toast)
  if (link !== null && saved.link === link.fragment) {
    showToast(t('You changed this scenario after you opened the link.'), 'plain', {
      label: t('Open the original'),
      run: () => void openScenarioLink(run, link),
    })
  }
}
