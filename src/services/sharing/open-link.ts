// Opens a link to a scenario in the simulator. A link either names a built-in scenario, or contains a
// scenario and a position in its run. The recipient's browser simulates up to that position. If the link has a
// hash of the sender's state, the result is checked against it.

import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeSharedReplayMismatch } from '#core/scenario/link.ts'
import { describeOlderEngine, type Scenario, type ScenarioViewState } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { getOriginalScenario } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getViewStateToSave } from '#engine/client/run/view-state.ts'
import { editScenario, redoEdit, undoEdit } from '../actions/edit.ts'
import { pausePlayback } from '../actions/playback.ts'
import { retryLinkInNewerVersion } from '../offline/outdated-page.ts'
import { getOpenScenarioLink, openScenario } from '../persistence/open-scenario.ts'
import { currentBrowserNavigation } from '../routing/navigation.ts'
import type { ScenarioLink } from '../routing/routes.ts'
import { resetRingTool, setSelection } from '../selection/selection.ts'
import { setDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { showToast, startComparison } from '../ui-state/ui-store.ts'
import { loadLinkedScenario } from './library-links.ts'
import {
  adoptLinkSpeed,
  describeMissingStage,
  getLinkIntroduction,
  openOnSummary,
  playUpToSharedMoment,
  showLinkIntroduction,
} from './link-introduction.ts'
import { describeMissingComparison, describeScenarioLinkChanges } from './link-notices.ts'
import { findWayToOwnVersion, hasLeftSharedRun } from './link-state.ts'
import { offerWalkthrough } from './link-walkthrough.ts'
import { showSavedAnswers } from './saved-answers.ts'

/**
 * Opens a linked scenario. Resolves to false, changing nothing, if loading is aborted or the link is invalid.
 * An invalid link also shows a toast, unless the page reloads in a newer version.
 */
export async function openScenarioLink(run: Run, link: ScenarioLink, signal?: AbortSignal): Promise<boolean> {
  const decoded = await loadLinkedScenario(link.source)
  if (!decoded.ok && !signal?.aborted) await retryLinkInNewerVersion()
  if (signal?.aborted) return false
  if (!decoded.ok) {
    const needsReload = decoded.problem === 'newer version'
    showToast(decoded.sentence, 'bad', needsReload ? { label: t('Reload'), run: reloadPage } : null)
    return false
  }

  const { stateHash } = decoded
  const sharedView = decoded.scenario.view
  const introduction = getLinkIntroduction(decoded)
  const { leadIn } = introduction
  const scenario = leadIn === null ? decoded.scenario : { ...decoded.scenario, view: leadIn.from }
  if (decoded.opensDebugger) setDebuggerOpen(run, true)
  adoptLinkSpeed(run, decoded)
  // Pause, so that playback stays at the shared position or at a step of the scenario.
  if (sharedView.at > 0 || scenario.steps.length > 0) pausePlayback(run)
  const displayed = openScenario(run, scenario, link.fragment)

  setReplayMismatchWarning(run, describeScenarioLinkChanges(link.source, scenario) || null)
  showLinkIntroduction(run, introduction)
  if (link.source.kind === 'encoded' && link.comparison === null) void offerWalkthrough(run, sharedView)
  if (decoded.opensSummary && leadIn === null && link.comparison === null) openOnSummary(run)
  void displayed.then(() => {
    if (!hasReachedOpeningPosition(run, scenario)) return
    if (leadIn !== null) return playUpToSharedMoment(run, sharedView)
    const notice = link.comparison === null ? describeMissingStage(run, sharedView) : ''
    if (notice !== '') showToast(notice)
  })
  if (stateHash !== null) void displayed.then(() => checkReplay(run, scenario, { sharedView, stateHash }))
  await openLinkedComparison(link, currentBrowserNavigation().signal)
  return true
}

/**
 * Takes back all edits of a run that came from a link, and pauses at the shared position. That is itself one edit, so
 * Undo brings back the user's version.
 */
export async function returnToSharedRun(run: Run): Promise<void> {
  const link = getOpenScenarioLink(run)
  const { openCount } = run.state.getState()
  const decoded = link && (await trackWork(loadLinkedScenario(link.source)))
  if (run.state.getState().openCount !== openCount || !hasLeftSharedRun(run)) return
  const original = getOriginalScenario(run.state.getState())
  const sharedView = decoded?.ok ? decoded.scenario.view : original.view
  run.dropQueuedActions()
  pausePlayback(run)
  editScenario(run, getViewStateToSave(run), sharedView, (draft) => void Object.assign(draft, original))
  resetRingTool(run)
  setSelection(run, sharedView.selection)
  void showSavedAnswers(run, sharedView)
  if (link?.source.kind === 'encoded') await offerWalkthrough(run, sharedView)
}

/** Undoes or redoes edits until the run is the user's own version again. Does nothing if it has none to return to. */
export function returnToOwnVersion(run: Run): void {
  const way = findWayToOwnVersion(run)
  if (way === null) return
  pausePlayback(run)
  const undoOrRedo = way.operation === 'undo' ? undoEdit : redoEdit
  for (let i = 0; i < way.count; i++) undoOrRedo(run)
}

/** Shows the title and note of the scenario's link, and offers its walkthrough, once it has been reopened. */
export async function restoreLinkIntroduction(run: Run): Promise<void> {
  const { openCount } = run.state.getState()
  const link = getOpenScenarioLink(run)
  if (link?.source.kind !== 'encoded') return
  const decoded = await loadLinkedScenario(link.source)
  if (!decoded.ok || run.state.getState().openCount !== openCount) return
  showLinkIntroduction(run, getLinkIntroduction(decoded))
  if (link.comparison === null) void offerWalkthrough(run, decoded.scenario.view)
}

/** Opens the second scenario of a comparison link beside the first. Does nothing for other links. */
export async function openLinkedComparison(link: ScenarioLink | null, signal: AbortSignal): Promise<void> {
  const source = link?.comparison
  if (!source) return
  const decoded = await loadLinkedScenario(source)
  if (signal.aborted) return
  if (!decoded.ok) return showToast(describeMissingComparison(decoded.sentence), 'bad')
  startComparison({ scenario: decoded.scenario, isShared: true })
  // Use a toast, because the side-by-side view does not display a run's `replayMismatchWarning`.
  const notice = describeScenarioLinkChanges(source, decoded.scenario)
  if (notice !== '') showToast(notice)
}

/**
 * Whether `scenario` is still open and unedited, and its run has reached the position at which it opens, or
 * has ended before it.
 */
function hasReachedOpeningPosition(run: Run, scenario: Scenario): boolean {
  const { frame, scenario: current } = run.state.getState()
  if (current !== scenario || frame === null) return false
  const hasRunEnded = frame.end !== null
  return hasRunEnded || frame.time >= scenario.view.at
}

/** Shows a warning if the replayed state does not match the hash in the link. */
async function checkReplay(
  run: Run,
  scenario: Scenario,
  { sharedView, stateHash }: { sharedView: ScenarioViewState; stateHash: number },
): Promise<void> {
  if (!hasReachedOpeningPosition(run, scenario)) return
  const hash = await fetchStateHash(run, sharedView)
  if (hash === null || hash === stateHash || run.state.getState().scenario !== scenario) return
  setReplayMismatchWarning(
    run,
    joinSentences(describeSharedReplayMismatch(sharedView.at), describeOlderEngine(scenario)),
  )
}

/** Shows a warning that the run may differ from what its author saw; null dismisses it. */
export function setReplayMismatchWarning(run: Run, warning: string | null): void {
  run.state.setState({ replayMismatchWarning: warning })
}

/** Returns the state hash at a position, or `null` if the worker is unavailable. */
export async function fetchStateHash(run: Run, view: ScenarioViewState): Promise<number | null> {
  if (run.state.getState().status.kind !== 'ready') return null
  const request = { kind: 'hash', position: toRunPosition(view) } as const
  for (;;) {
    const response = await run.request(request)
    // The worker answers `later` if it ran out of time. Repeating the request continues its work.
    if (response?.hash !== 'later') return response?.hash ?? null
  }
}
