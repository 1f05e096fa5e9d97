// Only the single-file build has this module.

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
import {
  DOCUMENT_ELEMENT_ID,
  parseWebPageDocument,
  type WebPageDocument,
} from '#services/sharing/web-page.ts'
import { isInFrame, isSandboxed, SANDBOX_WARNING } from '#services/storage/sandbox.ts'
import type { ToastMessage } from '#services/ui-state/ui-store.ts'

/**
 * Makes a saved web page start at its document, unless its URL leads elsewhere. Call it before the URL is first read.
 * @returns What the user must be told, if anything.
 */
export function startAtSavedDocument(): ToastMessage | null {
  if (location.protocol === 'about:') addEventListener('click', followLinkWithinPage)
  if (isInFrame()) for (const type of ['click', 'keydown'] as const) addEventListener(type, submitByScript)
  const json = document.getElementById(DOCUMENT_ELEMENT_ID)?.textContent
  const saved = json === undefined ? null : parseWebPageDocument(json)
  if (typeof saved === 'string') return { text: saved, tone: 'bad', action: null }
  if (saved !== null) openDocument(saved)
  // An assignment's page says so itself.
  const needsWarning = isSandboxed() && currentRoute().kind !== 'assignment'
  return needsWarning ? { text: SANDBOX_WARNING, tone: 'plain', action: null } : null
}

function openDocument({ fragment, lessons }: WebPageDocument): void {
  for (const file of lessons) addWebPageLesson(takeImages(file))
  if (currentUrlFragment() === '' && !canResumeScenario()) replaceUrlFragment(fragment)
}

/** An edited scenario has no fragment either, and a reload must not replace it. */
function canResumeScenario(): boolean {
  const id = getHistoryEntryScenarioId()
  return id !== null && loadScenarioFromSessionStorage(id) !== null
}

/** In a frame that is filled through `srcdoc`, the browser would resolve `#/learn` against the outer page. */
function followLinkWithinPage(event: MouseEvent): void {
  const fragment = (event.target as Element).closest('a[href^="#"]')?.getAttribute('href')
  if (!fragment || event.defaultPrevented) return
  event.preventDefault()
  navigate(fragment)
}

/** A sandbox without `allow-forms` does not even fire `submit`, although the app's forms send nothing anywhere. */
function submitByScript(event: MouseEvent | KeyboardEvent): void {
  const isEnter = 'key' in event && event.key === 'Enter' && !event.isComposing
  if (event.defaultPrevented || (event.type === 'keydown' && !isEnter)) return
  const form = (event.target as Element).closest(isEnter ? 'input' : '[type=submit]')?.closest('form')
  if (!form) return
  event.preventDefault()
  if (form.reportValidity())
    form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }))
}
