import { activeComparison, endComparison, notifyComparisonOpen } from '#services/ui-state/ui-store.ts'
import { getActiveViewRun } from '../extensions/command-table.ts'

/**
 * Ends the side-by-side comparison, if any, before the user goes elsewhere. Returns false and shows a toast
 * instead if the second run has edits, which would be lost.
 */
export function tryLeaveComparison(): boolean {
  if (activeComparison() !== null && getActiveViewRun()?.state.getState().edited) {
    notifyComparisonOpen()
    return false
  }
  endComparison()
  return true
}
