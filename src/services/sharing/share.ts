import { encodeScenarioLink, fitsShareUrlLimit, MAX_SHARE_URL_LENGTH } from '../../core/scenario/link.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { settledScenario } from '../../engine/client/run/current-view.ts'
import { positionOf, type Run } from '../../engine/client/run/run.ts'
import { pause } from '../actions/navigate.ts'
import { openAnother } from '../persistence/current.ts'
import { currentNavigation, fullAddress } from '../routing/navigation.ts'
import type { ScenarioLink } from '../routing/routes.ts'
import { openDialog, say, startComparison } from '../ui-state/page.ts'
import { reloadPage } from '../ui-state/reload.ts'
import { loadScenario } from './library-address.ts'
import { setDivergenceWarning, strayedText } from './strayed.ts'

export interface Link {
  readonly address: string
  /** Short enough to be sent around. */
  readonly fits: boolean
  readonly budget: number
}

/** A link to what is on the screen: the scenario, the moment, what is selected, and the speed. */
export async function makeLink(run: Run): Promise<Link> {
  const scenario = await settledScenario(run)
  const stateHash = await hashOf(run, scenario)
  const address = fullAddress(await encodeScenarioLink(scenario, stateHash))
  return { address, fits: fitsShareUrlLimit(address), budget: MAX_SHARE_URL_LENGTH }
}

/** The state hash at the moment that a scenario opens at; `null` if the worker cannot tell. */
async function hashOf(run: Run, scenario: Scenario): Promise<number | null> {
  if (run.state.getState().status.kind !== 'ready') return null
  const question = { kind: 'hash', position: positionOf(scenario.view) } as const
  for (;;) {
    const answer = await run.ask(question)
    if (answer?.hash !== 'later') return answer?.hash ?? null
  }
}

/** Copies, and says so or how else; true if it went well. */
export async function copyAddress(address: Promise<string>): Promise<boolean> {
  const copied = await copyText(address)
  if (copied) {
    say('Link copied')
  } else {
    openDialog('share')
    say('This browser does not let the page copy: select the link and copy it yourself.', 'bad')
  }
  return copied
}

export async function copyText(text: Promise<string>): Promise<boolean> {
  try {
    // Safari lets a page copy only straight from the click, so it is given the promise.
    const blob = text.then((it) => new Blob([it], { type: 'text/plain' }))
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])
    return true
  } catch {
    return copyBySelection(await text)
  }
}

/** For pages that are not served securely, and browsers that ask. */
function copyBySelection(text: string): boolean {
  const field = document.createElement('textarea')
  field.value = text
  field.className = 'unseen'
  // Inside an open dialog, since that keeps the focus to itself.
  const place = document.querySelector('[role="dialog"]') ?? document.body
  const focused = document.activeElement
  place.append(field)
  field.select()
  const copied = document.execCommand('copy')
  field.remove()
  if (focused instanceof HTMLElement) focused.focus()
  return copied
}

/**
 * Opens a link in `run`. Resolves to false and leaves the run unchanged if `signal` is aborted first, or if the link is
 * invalid, which is reported in a toast.
 */
export async function openLink(run: Run, link: ScenarioLink, signal?: AbortSignal): Promise<boolean> {
  const decoded = await loadScenario(link.source)
  if (signal?.aborted) return false
  if (!decoded.ok) {
    const needsReload = decoded.problem === 'newer version'
    say(decoded.sentence, 'bad', needsReload ? { label: 'Reload', run: reloadPage } : null)
    return false
  }
  const { scenario, stateHash } = decoded
  // Whoever sent it means this moment, and a story begins at rest.
  if (scenario.view.at > 0 || scenario.stops.length > 0) pause(run)
  const shown = openAnother(run, scenario, link.fragment)
  void shown.then(() => compare(run, scenario, stateHash))
  await openComparison(link, currentNavigation().signal)
  return true
}

/** Opens the second scenario of a comparison link beside the first. Does nothing for other links. */
export async function openComparison(link: ScenarioLink | null, signal: AbortSignal): Promise<void> {
  const source = link?.comparison
  if (!source) return
  const decoded = await loadScenario(source)
  if (signal.aborted) return
  if (decoded.ok) startComparison({ scenario: decoded.scenario })
  else say(`Only one of two scenarios could be opened. ${decoded.sentence}`, 'bad')
}

/** Says so if the history is not the one that the link was made from. */
async function compare(run: Run, scenario: Scenario, stateHash: number | null): Promise<void> {
  const { frame, scenario: present } = run.state.getState()
  // If the viewer has opened something else, this no longer matters: no notice, and no work for the worker.
  if (present !== scenario || frame === null || (frame.end === null && frame.time < scenario.view.at)) return
  const hash = stateHash === null ? null : await hashOf(run, scenario)
  const strayed = strayedText(scenario, stateHash, hash)
  if (run.state.getState().scenario === scenario) setDivergenceWarning(run, strayed)
}
