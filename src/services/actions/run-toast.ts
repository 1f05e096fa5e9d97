import type { Run } from '#engine/client/run/run.ts'
import { setToast, showToast, type ToastMessage, uiStore } from '../ui-state/ui-store.ts'

/** Shows a toast whose action applies to the run as it is now. An edit or another scenario dismisses it. */
export function showToastUntilRunChanges(run: Run, text: string, action: ToastMessage['action']): void {
  showToast(text, 'plain', action)
  const { toast } = uiStore.getState()
  const unsubscribe = run.state.subscribe(({ operations }, before) => {
    if (operations === before.operations) return
    unsubscribe()
    if (uiStore.getState().toast === toast) setToast(null)
  })
}
