import { clearHistoryEntryScenarioId, currentUrlFragment, navigate } from '#services/routing/navigation.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { tryLeaveComparison } from '../workspace/leave-comparison.ts'

/** Closes the dialog and opens a fragment from `parsePastedLink`. If it is the current one, it opens afresh. */
export function openPastedLink(fragment: string): void {
  closeDialog()
  if (!tryLeaveComparison()) return
  const isCurrent = fragment === currentUrlFragment()
  if (isCurrent) clearHistoryEntryScenarioId()
  navigate(fragment, { replace: isCurrent })
}
