import type { Run } from '#engine/client/run/run.ts'
import { setToast, showToast, type ToastMessage, uiStore } from '../ui-state/ui-store.ts'

/**
 * Shows a toast with a button, such as Undo, that is valid only for the run as it is now. The toast is
 * dismissed as soon as the user edits the scenario or opens another one.
 */
export function showToastUntilRunChanges(run: Run, text: string, action: ToastMessage['action']): void {
  showToast(text, 'plain', action)
  const { toast } = uiStore.getState()
  const unsubscribe = run.state.subscribe(({ operations }, before) => {
    // The list of edit operations is replaced whenever a scenario is edited or opened.
    if (operations === before.operations) return
    unsubscribe()
    // Another toast may have replaced this one in the meantime, and must stay.
    if (uiStore.getState().toast === toast) setToast(null)
  })
}
