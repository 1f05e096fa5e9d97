import { sanitizeDisplayName } from '#core/base/visible.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { LinkOptions } from '#core/scenario/scenario-codec.ts'
import { differsFromOriginal } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { getEnteredIntroduction } from '../persistence/open-scenario.ts'
import type { LinkIntroductionDraft } from '../persistence/scenario-repository.ts'
import { isDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { chooseLeadIn } from './lead-in.ts'
import { getLinkIntroductionStore } from './link-state.ts'
import { fetchStateHash } from './open-link.ts'
import { getSharedName } from './shared-name.ts'

/** The draft of a plain link, which opens directly at the shared position, with no title or note. */
export const NO_INTRODUCTION: LinkIntroductionDraft = { title: '', note: '', opening: 'moment' }

/**
 * Returns the introduction that the run's links carry: the one that the user has entered, or else the title and note
 * that the run was received with. Those are passed on only while they are on screen and the run is unedited, because
 * they may not be true of another version.
 */
export function getIntroductionDraft(run: Run): LinkIntroductionDraft {
  const entered = getEnteredIntroduction(run)
  if (entered !== undefined) return entered
  const received = getLinkIntroductionStore(run).getState().introduction
  if (received === null || differsFromOriginal(run.state.getState())) return NO_INTRODUCTION
  return { ...NO_INTRODUCTION, title: received.title, note: received.note }
}

/** Returns an introduction as a link to the displayed position stores it. */
export const toLinkOptions = (run: Run, { title, note, opening }: LinkIntroductionDraft): LinkOptions => ({
  title: sanitizeDisplayName(title),
  note: sanitizeDisplayName(note),
  ...(opening === 'leadIn' && { leadIn: chooseLeadIn(run) }),
  ...(opening === 'summary' && { opensSummary: true }),
})

/**
 * Resolves to a URL fragment that reproduces the run's scenario, beat, selection, answers and speed, and opens the
 * debugger if it is open now. It includes a hash of the simulation's state, with which the recipient's
 * browser checks that its replay matches.
 */
export async function encodeRunLink(run: Run, draft = getIntroductionDraft(run)): Promise<string> {
  const scenario = await waitForScenarioToExport(run)
  const { autoRate } = run.state.getState()
  const options = {
    opensDebugger: isDebuggerOpen(run),
    ...toLinkOptions(run, draft),
    // The default speed is left out of the link.
    ...(autoRate !== 1 && { autoRate }),
  }
  const stateHash = await fetchStateHash(run, scenario.view)
  return encodeScenarioLink({ ...scenario, name: getSharedName(run) }, stateHash, options)
}

/** Copies text to the clipboard and resolves to whether that worked. Call it synchronously from a user gesture. */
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

/**
 * Copies `text` by selecting it, for when the Clipboard API fails or, over plain HTTP, is missing. Returns
 * true on success.
 */
function copyBySelection(text: string): boolean {
  const field = document.createElement('textarea')
  field.value = text
  field.className = 'visually-hidden'
  // An open dialog traps focus, so the field must be inside it.
  const container = document.querySelector('[role="dialog"]') ?? document.body
  const previouslyFocused = document.activeElement
  container.append(field)
  field.select()
  const isCopied = document.execCommand('copy')
  field.remove()
  if (previouslyFocused instanceof HTMLElement) previouslyFocused.focus()
  return isCopied
}
