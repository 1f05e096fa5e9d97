import { t } from '#core/i18n/translate.ts'
import { waitingRunsStore } from '../actions/quick-actions.ts'
import { showToast } from '../ui-state/ui-store.ts'

/** Says that a link or a file lacks the waiting actions, if there are any. They are not in the scenario yet. */
export function notifyIfActionsAreLeftOut(): void {
  if (waitingRunsStore.getState().runs.length > 0)
    showToast(t(/* id: waitingActionsLeftOut */ 'Actions that are still waiting are not included.'))
}
