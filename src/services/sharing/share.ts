import { sanitizeDisplayName } from '#core/base/visible.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeSharedReplayMismatch, encodeScenarioLink } from '#core/scenario/link.ts'
import { describeOlderEngine, type Scenario, type ScenarioViewState } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { pausePlayback } from '../actions/playback.ts'
import { retryLinkInNewerVersion } from '../offline/outdated-page.ts'
import { openScenario } from '../persistence/open-scenario.ts'
import { currentBrowserNavigation } from '../routing/navigation.ts'
import type { ScenarioLink } from '../routing/routes.ts'
import { isDebuggerOpen, setDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { showToast, startComparison } from '../ui-state/ui-store.ts'
import { loadLinkedScenario } from './library-links.ts'
import {
  adoptLinkSpeed,
  chooseLeadIn,
  getLinkIntroduction,
  playUpToSharedMoment,
  showLinkIntroduction,
} from './link-introduction.ts'
import { describeMissingComparison, describeScenarioLinkChanges } from './link-notices.ts'

/** What the sender has entered to introduce a link. */
export interface LinkIntroductionDraft {
  readonly title: string
  readonly note: string
  /** Whether the link starts just before its moment and plays up to it. */
  readonly hasLeadIn: boolean
}

/** The draft of a link that just opens at its moment. */
export const NO_INTRODUCTION: LinkIntroductionDraft = { title: '', note: '', hasLeadIn: false }

/**
 * Resolves to the URL fragment of the run's scenario, position, selection and speed, which opens the debugger if it is
 * open now. It includes a state hash to verify the replay.
 */
export async function encodeRunLink(run: Run, { title, note, hasLeadIn } = NO_INTRODUCTION): Promise<string> {
  const scenario = await waitForScenarioToExport(run)
  const { autoRate } = run.state.getState()
  const options = {
    opensDebugger: isDebuggerOpen(run),
    title: sanitizeDisplayName(title),
    note: sanitizeDisplayName(note),
    ...(autoRate !== 1 && { autoRate }),
    ...(hasLeadIn && { leadIn: chooseLeadIn(run) }),
  }
  const stateHash = await fetchStateHash(run, scenario.view)
  return encodeScenarioLink(scenario, stateHash, options)
}

/** Returns the state hash at a position, or `null` if the worker is unavailable. */
async function fetchStateHash(run: Run, view: ScenarioViewState): Promise<number | null> {
  if (run.state.getState().status.kind !== 'ready') return null
  const request = { kind: 'hash', position: toRunPosition(view) } as const
  for (;;) {
    const response = await run.request(request)
    if (response?.hash !== 'later') return response?.hash ?? null
  }
}

/**
 * Copies text to the clipboard and resolves to whether that worked. Call it synchronously from a user
 * gesture.
 */
export async function copyTextToClipboard(text: Promise<string>): Promise<boolean> {
  try {
    // Safari requires the write to start during the click, so pass it the promise.
    const toBlob = (value: string) => new Blob([value], { type: 'text/plain' })
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': text.then(toBlob) })])
    return true
  } catch {
    return copyBySelection(await text)
  }
}

/** Copies `text` by selecting it, for when the Clipboard API fails or, over plain HTTP, is missing. Returns true on success. */
function copyBySelection(text: string): boolean {
  const field = document.createElement('textarea')
  field.value = text
  field.className = 'visually-hidden'
  // An open dialog traps focus, so the field must be inside it.
  const container = document.querySelector('[role="dialog"]') ?? document.body
  const focused = document.activeElement
  container.append(field)
  field.select()
  const copied = document.execCommand('copy')
  field.remove()
  if (focused instanceof HTMLElement) focused.focus()
  return copied
}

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
  if (leadIn !== null) void shown.then(() => isAtOpening(run, scenario) && playUpToSharedMoment(run, moment))
  if (stateHash !== null) void shown.then(() => checkReplay(run, scenario, { moment, stateHash }))
  await openLinkedComparison(link, currentBrowserNavigation().signal)
  return true
}

/** Shows the title and note of the link in the URL again after a reload, if it has any. */
export async function restoreLinkIntroduction(
  run: Run,
  link: ScenarioLink | null,
  signal: AbortSignal,
): Promise<void> {
  if (link?.source.kind !== 'encoded') return
  const decoded = await loadLinkedScenario(link.source)
  if (decoded.ok && !signal.aborted) showLinkIntroduction(run, getLinkIntroduction(decoded))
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
