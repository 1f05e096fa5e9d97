// Opens and leaves the Print / PDF page. That page's URL names the lesson, but not where the user came from, which may
// be the lesson's editor. So opening the page is noted in session storage, and Back then uses the browser's history.

import { safeSessionStorage } from '../persistence/tab-state.ts'
import { navigate, navigateBack } from '../routing/navigation.ts'
import { printUrlFragment } from '../routing/routes.ts'

const STORAGE_KEY = 'whitewater.printedSource'

/** Opens the print page of the lesson or scenario at the URL fragment `source`. */
export function openPrintPage(source: string): void {
  safeSessionStorage.set(STORAGE_KEY, source)
  navigate(printUrlFragment(source))
}

/** Returns to the page that called `openPrintPage`, even after a reload. If a link led here, opens `source` instead. */
export function leavePrintPage(source: string): void {
  if (safeSessionStorage.get(STORAGE_KEY) === source) navigateBack()
  else navigate(source)
}
