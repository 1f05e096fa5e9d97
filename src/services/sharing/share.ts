import { sanitizeDisplayName } from '#core/base/visible.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { isDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { chooseLeadIn } from './lead-in.ts'
import { fetchStateHash } from './open-link.ts'
import { getSharedName } from './shared-name.ts'

/** What the sender has entered to introduce a link. */
export interface LinkIntroductionDraft {
  readonly title: string
  readonly note: string
  /** Whether the link starts a little before the shared position and plays up to it. */
  readonly hasLeadIn: boolean
}

/** The draft of a plain link, which opens directly at the shared position, with no title or note. */
export const NO_INTRODUCTION: LinkIntroductionDraft = { title: '', note: '', hasLeadIn: false }

/**
 * Resolves to a URL fragment that reproduces the run's scenario, beat, selection and speed, and opens the
 * debugger if it is open now. It includes a hash of the simulation's state, with which the recipient's
 * browser checks that its replay matches.
 */
export async function encodeRunLink(run: Run, { title, note, hasLeadIn } = NO_INTRODUCTION): Promise<string> {
  const scenario = await waitForScenarioToExport(run)
  const { autoRate } = run.state.getState()
  const options = {
    opensDebugger: isDebuggerOpen(run),
    title: sanitizeDisplayName(title),
    note: sanitizeDisplayName(note),
    // The default speed is left out of the link.
    ...(autoRate !== 1 && { autoRate }),
    ...(hasLeadIn && { leadIn: chooseLeadIn(run) }),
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
