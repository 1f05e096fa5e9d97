import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeSharedReplayMismatch } from '#core/scenario/link.ts'
import { describeOlderEngine, type Scenario, type ScenarioViewState } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '../actions/playback.ts'
import { retryLinkInNewerVersion } from '../offline/outdated-page.ts'
import { openScenario } from '../persistence/open-scenario.ts'
import { currentBrowserNavigation } from '../routing/navigation.ts'
import type { ScenarioLink } from '../routing/routes.ts'
import { setDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { notifyChunkLoadError, showToast, startComparison } from '../ui-state/ui-store.ts'
import { loadLinkedScenario } from './library-links.ts'
import {
  adoptLinkSpeed,
  getLinkIntroduction,
  offerWalkthrough,
  playUpToSharedMoment,
  showLinkIntroduction,
} from './link-introduction.ts'
import { describeMissingComparison, describeScenarioLinkChanges } from './link-notices.ts'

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
  const moment = decoded.scenario.view
  const introduction = getLinkIntroduction(decoded)
  const { leadIn } = introduction
  const scenario = leadIn === null ? decoded.scenario : { ...decoded.scenario, view: leadIn.from }
  if (decoded.opensDebugger) setDebuggerOpen(run, true)
  adoptLinkSpeed(run, decoded)
  // Stay at the shared position or step.
  if (moment.at > 0 || scenario.steps.length > 0) pausePlayback(run)
  const shown = openScenario(run, scenario, link.fragment)
  setReplayMismatchWarning(run, describeScenarioLinkChanges(link.source, scenario) || null)
  showLinkIntroduction(run, introduction)
  if (link.source.kind === 'encoded' && link.comparison === null) void offerWalkthrough(run, moment)
  if (leadIn !== null) void shown.then(() => isAtOpening(run, scenario) && playUpToSharedMoment(run, moment))
  if (stateHash !== null) void shown.then(() => checkReplay(run, scenario, { moment, stateHash }))
  await openLinkedComparison(link, currentBrowserNavigation().signal)
  return true
}

/** Shows the title and note of the link in the URL, and offers its walkthrough, after a reload or Back. */
export async function restoreLinkIntroduction(
  run: Run,
  link: ScenarioLink | null,
  signal: AbortSignal,
): Promise<void> {
  if (link?.source.kind !== 'encoded') return
  const decoded = await loadLinkedScenario(link.source)
  if (!decoded.ok || signal.aborted) return
  showLinkIntroduction(run, getLinkIntroduction(decoded))
  if (link.comparison === null) void restoreWalkthrough(run, decoded.scenario.view)
}

/** A recipient who reloads in the middle of the walkthrough still stops at its end. */
async function restoreWalkthrough(run: Run, moment: ScenarioViewState): Promise<void> {
  await offerWalkthrough(run, moment)
  if (run.player.now < moment.at)
    await trackWork(import('./link-walkthrough.ts')).then(
      ({ followWalkthrough }) => followWalkthrough(run),
      notifyChunkLoadError,
    )
}

/** Opens the second scenario of a comparison link beside the first. Does nothing for other links. */
export async function openLinkedComparison(link: ScenarioLink | null, signal: AbortSignal): Promise<void> {
  const source = link?.comparison
  if (!source) return
  const decoded = await loadLinkedScenario(source)
  if (signal.aborted) return
  if (!decoded.ok) return showToast(describeMissingComparison(decoded.sentence), 'bad')
  startComparison({ scenario: decoded.scenario })
  // A comparison does not show the run's own warning.
  const notice = describeScenarioLinkChanges(source, decoded.scenario)
  if (notice !== '') showToast(notice)
}

/** Whether the run has reached the position at which `scenario` opens, and the user has not moved on. */
function isAtOpening(run: Run, scenario: Scenario): boolean {
  const { frame, scenario: current } = run.state.getState()
  return current === scenario && frame !== null && (frame.end !== null || frame.time >= scenario.view.at)
}

/** Shows a warning if the replayed state does not match the hash in the link. */
async function checkReplay(
  run: Run,
  scenario: Scenario,
  { moment, stateHash }: { moment: ScenarioViewState; stateHash: number },
): Promise<void> {
  if (!isAtOpening(run, scenario)) return
  const hash = await fetchStateHash(run, moment)
  if (hash === null || hash === stateHash || run.state.getState().scenario !== scenario) return
  setReplayMismatchWarning(
    run,
    joinSentences(describeSharedReplayMismatch(moment.at), describeOlderEngine(scenario)),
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
    if (response?.hash !== 'later') return response?.hash ?? null
  }
}
