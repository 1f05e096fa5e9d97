import { t } from '#core/i18n/translate.ts'
import { waitingRunsStore } from '../actions/waiting-actions.ts'
import { showToast } from '../ui-state/ui-store.ts'

/** Says that a link or a file lacks the waiting actions, which are not in the scenario yet. Empty if there are none. */
export const describeLeftOutActions = (): string =>
  waitingRunsStore.getState().runs.length > 0
    ? t(/* id: waitingActionsLeftOut */ 'Actions that are still waiting are not included.')
    : ''

/** Shows `describeLeftOutActions` in a toast. */
export function notifyIfActionsAreLeftOut(): void {
  const text = describeLeftOutActions()
  if (text !== '') showToast(text)
}
