import type { Run } from '#engine/client/run/run.ts'
import { activeComparison, endComparison, notifyComparisonOpen } from '#services/ui-state/ui-store.ts'
import { executeUiCommand, getActiveViewRun } from '../components/extensions/command-table.ts'

/**
 * Ends the "What if" comparison, if one is open, before the user goes elsewhere. If the variant has edits, which would
 * be lost, shows a toast instead. Returns whether the user may leave.
 */
export function tryLeaveComparison(): boolean {
  // During a comparison, the run that the view controls is the variant.
  if (activeComparison() !== null && getActiveViewRun()?.state.getState().isEdited) {
    notifyComparisonOpen()
    return false
  }
  endComparison()
  return true
}

/** Ends the comparison, if one is open, and returns the original run to the moment at which it began. */
export function leaveComparison(run: Run): void {
  executeUiCommand(run, 'whatIf.leave')
  // Its view may still be loading.
  endComparison()
}
