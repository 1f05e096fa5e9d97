import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import {
  describeSharedReplayMismatch,
  encodeScenarioLink,
  fitsShareUrlLimit,
  MAX_SHARE_URL_LENGTH,
} from '#core/scenario/link.ts'
import { describeOlderEngine, type Scenario } from '#core/scenario/scenario.ts'
import { type Run, viewStateToSeekPosition } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { pausePlayback } from '../actions/playback.ts'
import { openScenario } from '../persistence/open-scenario.ts'
import { currentBrowserNavigation, toAbsoluteUrl } from '../routing/navigation.ts'
import type { ScenarioLink } from '../routing/routes.ts'
import { isDebuggerOpen, setDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { openDialog, showToast, startComparison } from '../ui-state/ui-store.ts'
import { loadLinkedScenario } from './library-links.ts'
import { describeMissingComparison, describeScenarioLinkChanges } from './link-notices.ts'

/** A shareable URL that encodes a scenario, and whether it is within the recommended length. */
export interface ShareLink {
  readonly url: string
  /** Whether `url` has at most `maxLength` characters. */
  readonly fits: boolean
  readonly maxLength: number
}

/**
 * Creates a link to the run's scenario, position, selection and speed, which opens the debugger if it is open now.
 * It includes a state hash to verify the replay.
 */
export async function createShareLink(run: Run): Promise<ShareLink> {
  const scenario = await waitForScenarioToExport(run)
  const stateHash = await fetchStateHash(run, scenario)
  const url = toAbsoluteUrl(
    await encodeScenarioLink(scenario, stateHash, { opensDebugger: isDebuggerOpen(run) }),
  )
  return { url, fits: fitsShareUrlLimit(url), maxLength: MAX_SHARE_URL_LENGTH }
}

/** Returns the state hash at the scenario's opening position, or `null` if the worker is unavailable. */
async function fetchStateHash(run: Run, scenario: Scenario): Promise<number | null> {
  if (run.state.getState().status.kind !== 'ready') return null
  const request = { kind: 'hash', position: viewStateToSeekPosition(scenario.view) } as const
  for (;;) {
    const response = await run.request(request)
    if (response?.hash !== 'later') return response?.hash ?? null
  }
}

/**
 * Copies a URL and confirms with a toast. If the browser refuses, opens the share dialog for manual copying
 * and resolves to false.
 */
export async function copyLinkToClipboard(url: Promise<string>): Promise<boolean> {
  const copied = await copyTextToClipboard(url)
  if (copied) {
    showToast(t('Link copied'))
  } else {
    openDialog('share')
    showToast(t('The browser blocked access to the clipboard. Select the link and copy it manually.'), 'bad')
  }
  return copied
}

/**
 * Copies text to the clipboard and resolves to whether that worked. Call it synchronously from a user
 * gesture.
 */
export async function copyTextToClipboard(text: Promise<string>): Promise<boolean> {
  try {
    // Safari requires the write to start during the click, so pass it the promise.
    const blob = text.then((value) => new Blob([value], { type: 'text/plain' }))
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])
    return true
  } catch {
    return copyBySelection(await text)
  }
}

/** Copies `text` by selecting it, for when the Clipboard API fails. Returns true on success. */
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
 * An invalid link also shows a toast.
 */
export async function openScenarioLink(run: Run, link: ScenarioLink, signal?: AbortSignal): Promise<boolean> {
  const decoded = await loadLinkedScenario(link.source)
  if (signal?.aborted) return false
  if (!decoded.ok) {
    const needsReload = decoded.problem === 'newer version'
    showToast(decoded.sentence, 'bad', needsReload ? { label: t('Reload'), run: reloadPage } : null)
    return false
  }
  const { scenario, stateHash } = decoded
  if (decoded.opensDebugger) setDebuggerOpen(run, true)
  // Stay at the shared position or tour step.
  if (scenario.view.at > 0 || scenario.stops.length > 0) pausePlayback(run)
  const shown = openScenario(run, scenario, link.fragment)
  setReplayMismatchWarning(run, describeScenarioLinkChanges(link.source, scenario) || null)
  if (stateHash !== null) void shown.then(() => checkReplay(run, scenario, stateHash))
  await openLinkedComparison(link, currentBrowserNavigation().signal)
  return true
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

/** Shows a warning if the replayed state does not match the hash in the link. */
async function checkReplay(run: Run, scenario: Scenario, stateHash: number): Promise<void> {
  const { frame, scenario: current } = run.state.getState()
  // Skip the check if the user has moved on.
  if (current !== scenario || frame === null || (frame.end === null && frame.time < scenario.view.at)) return
  const hash = await fetchStateHash(run, scenario)
  if (hash === null || hash === stateHash || run.state.getState().scenario !== scenario) return
  setReplayMismatchWarning(
    run,
    joinSentences(describeSharedReplayMismatch(scenario.view.at), describeOlderEngine(scenario)),
  )
}

/** Shows a warning that the run may differ from what its author saw; null dismisses it. */
export function setReplayMismatchWarning(run: Run, warning: string | null): void {
  run.state.setState({ replayMismatchWarning: warning })
}
