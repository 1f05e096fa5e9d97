import { clearHistoryEntryScenarioId, currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { tryLeaveComparison } from '../workspace/leave-comparison.ts'

/**
 * Closes the dialog and goes to the URL fragment of a link that the user has pasted (see `parsePastedLink`). It goes
 * nowhere if that would discard edits in a side-by-side comparison of two runs.
 */
export function openPastedLink(fragment: string): void {
  closeDialog()
  if (!tryLeaveComparison()) return
  const isCurrent = fragment === currentUrlFragment()
  // To open the current link afresh, make the history entry forget which scenario it had open.
  if (isCurrent) clearHistoryEntryScenarioId()
  navigate(fragment, { replace: isCurrent })
}
