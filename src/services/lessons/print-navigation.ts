// Opens and leaves the Print / PDF page. That page's URL names the lesson, but not where the user came from, which may
// be the lesson's editor. So opening the page is noted in session storage, and Back then uses the browser's history.

import { navigate, navigateBack } from '../routing/navigation.ts'
import { printUrlFragment } from '../routing/routes.ts'
import { declareStored } from '../storage/stored-value.ts'

const printedSource = declareStored({ key: 'whitewater.printedSource', isPerTab: true })
const sourceWithNotes = declareStored({ key: 'whitewater.printedNotes', isPerTab: true })

/** Opens the print page of the lesson or scenario at the URL fragment `source`. */
export function openPrintPage(source: string, includesNotes = false): void {
  printedSource.set(source)
  sourceWithNotes.set(includesNotes ? source : '')
  navigate(printUrlFragment(source))
}

/** Whether the print page of `source` was opened to include the speaker notes. No address can ask for that. */
export const shouldPrintNotes = (source: string): boolean => sourceWithNotes.get() === source

/** Returns to the page that called `openPrintPage`, even after a reload. If a link led here, opens `source` instead. */
export function leavePrintPage(source: string): void {
  if (printedSource.get() === source) navigateBack()
  else navigate(source)
}
