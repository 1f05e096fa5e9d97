// Only the single-file build includes this module.

import { takeImages } from '#services/lessons/images.ts'
import { addWebPageLesson } from '#services/lessons/web-page-lessons.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import {
  currentRoute,
  currentUrlFragment,
  getHistoryEntryScenarioId,
  navigate,
  replaceUrlFragment,
} from '#services/routing/navigation.ts'
import { setPageDocument } from '#services/routing/page-document.ts'
import {
  DOCUMENT_ELEMENT_ID,
  parseWebPageDocument,
  type WebPageDocument,
} from '#services/sharing/web-page.ts'
import { isInFrame, isSandboxed, SANDBOX_WARNING } from '#services/storage/sandbox.ts'
import type { ToastMessage } from '#services/ui-state/ui-store.ts'

/**
 * Makes a saved web page start at its document, unless its URL leads elsewhere. Call it before the URL is first read.
 * If the page is embedded in a frame, this also adds global listeners that keep its links and forms working.
 * @returns An error or a warning to show to the user, or `null`.
 */
export function startAtSavedDocument(): ToastMessage | null {
  addFrameListeners()
  const json = document.getElementById(DOCUMENT_ELEMENT_ID)?.textContent
  const saved = json === undefined ? null : parseWebPageDocument(json)
  // A string is the error message for a document that cannot be read.
  if (typeof saved === 'string') return { text: saved, tone: 'bad', action: null }
  if (saved !== null) openDocument(saved)
  // An assignment's page shows its own warning about the sandbox.
  const needsWarning = isSandboxed() && currentRoute().kind !== 'assignment'
  return needsWarning ? { text: SANDBOX_WARNING, tone: 'plain', action: null } : null
}

/** Registers the document and its lessons, and points the URL at the document unless something else is open. */
function openDocument({ title, fragment, lessons }: WebPageDocument): void {
  setPageDocument({ title, fragment })
  for (const file of lessons) addWebPageLesson(takeImages(file))
  if (currentUrlFragment() === '' && !canResumeScenario()) replaceUrlFragment(fragment)
}

/**
 * Whether this tab has stored a scenario for the current history entry. The URL of an edited scenario has no
 * fragment, just like that of a newly opened page, but a reload must not replace the edits with the document.
 */
function canResumeScenario(): boolean {
  const id = getHistoryEntryScenarioId()
  return id !== null && loadScenarioFromSessionStorage(id) !== null
}

/** Takes over links and forms where an enclosing frame may break them. The listeners last as long as the page. */
function addFrameListeners(): void {
  const isSrcdocFrame = location.protocol === 'about:'
  if (isSrcdocFrame) addEventListener('click', followLinkWithinPage)
  if (isInFrame()) {
    addEventListener('click', submitOnButtonClick)
    addEventListener('keydown', submitOnEnter)
  }
}

/**
 * Follows a clicked link such as `#/learn` with the app's router. In a frame that is filled through `srcdoc`, the
 * browser would resolve the link against the outer page.
 */
function followLinkWithinPage(event: MouseEvent): void {
  const fragment = (event.target as Element).closest('a[href^="#"]')?.getAttribute('href')
  if (!fragment || event.defaultPrevented) return
  event.preventDefault()
  navigate(fragment)
}

function submitOnButtonClick(event: MouseEvent): void {
  submitEnclosingForm(event, '[type=submit]')
}

function submitOnEnter(event: KeyboardEvent): void {
  if (event.key === 'Enter' && !event.isComposing) submitEnclosingForm(event, 'input')
}

/**
 * If an event comes from a control that matches `controlSelector`, validates the control's form and fires `submit`
 * on it. The app's forms rely on that event, which the browser does not fire in a sandbox without `allow-forms`.
 */
function submitEnclosingForm(event: Event, controlSelector: string): void {
  if (event.defaultPrevented) return
  const form = (event.target as Element).closest(controlSelector)?.closest('form')
  if (!form) return
  event.preventDefault()
  if (form.reportValidity())
    form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }))
}
