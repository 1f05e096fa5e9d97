// An action that waits, such as a command during an election, is not in the scenario yet. So whatever saves or copies
// the scenario would leave it out without a word.

import type { Run } from '#engine/client/run/run.ts'
import { isPlanUnderWay } from '#services/actions/plan-state.ts'
import { isQuickAction, restoreWaitingActions } from '#services/actions/quick-actions.ts'
import {
  getWaitingActionsStore,
  notifyActionsCanceled,
  type WaitingActions,
  waitingRunsStore,
} from '#services/actions/waiting-actions.ts'
import { getOpenScenarioId } from '#services/persistence/open-scenario.ts'
import { notifyIfActionsAreLeftOut } from '#services/sharing/waiting-notice.ts'
import { declareStored } from '#services/storage/stored-value.ts'
import { type DialogId, uiStore } from '#services/ui-state/ui-store.ts'

const stored = declareStored({
  key: 'whitewater.waitingActions',
  isPerTab: true,
  parse: (json) => json as SavedActions | null,
})

/** These copy the run. So does Share, which has the notice in its own text. */
const COPYING_DIALOGS: readonly (DialogId | null)[] = ['qrCode', 'export']

/** What was waiting when the page was left. */
interface SavedActions {
  readonly scenarioId: string
  /** The queue of the simulator's run. */
  readonly queue: WaitingActions
  /** Whether there were actions that cannot be resumed: those of a lesson or a comparison, or behind a seek or a plan. */
  readonly hasOthers: boolean
}

/**
 * Keeps waiting actions across a reload, has the browser ask before the tab closes, and says that a copy lacks them.
 * @param run The simulator's run.
 * @returns A function to call once the first scenario is open. It resumes what waited before a reload, or says that it cannot.
 */
export function guardWaitingActions(run: Run): () => void {
  const saved = stored.get()
  stored.remove()
  // What was saved for the next page must not change as this one is torn down.
  let isPageShown = true
  waitingRunsStore.subscribe(({ runs }) => {
    if (isPageShown) save(run)
    if (runs.length > 0) addEventListener('beforeunload', confirmLeaving)
    else removeEventListener('beforeunload', confirmLeaving)
  })
  addEventListener('pagehide', () => {
    isPageShown = false
    save(run, run.hasQueuedActions())
  })
  addEventListener('pageshow', () => {
    isPageShown = true
  })
  uiStore.subscribe(({ dialog }, before) => {
    if (dialog !== before.dialog && COPYING_DIALOGS.includes(dialog)) notifyIfActionsAreLeftOut()
  })
  return () => {
    if (saved !== null && !resume(run, saved)) notifyActionsCanceled()
  }
}

const confirmLeaving = (event: Event): void => event.preventDefault()

function save(run: Run, hasQueuedActions = false): void {
  const waiting = getWaitingActionsStore(run).getState()
  // After a reload, a plan is ordinary script, and nothing would wait for its end.
  const waitsForPlan = waiting.actions.length > 0 && isPlanUnderWay(run)
  const queue = waitsForPlan ? { ...waiting, actions: [] } : waiting
  const hasOthers =
    hasQueuedActions || waitsForPlan || waitingRunsStore.getState().runs.some((other) => other !== run)
  const saved: SavedActions = { scenarioId: getOpenScenarioId(run), queue, hasOthers }
  if (hasOthers || queue.actions.length > 0) stored.set(saved)
  else stored.remove()
}

/** Puts saved actions back into the run's queue, and returns whether that was all of them. */
function resume(run: Run, { scenarioId, queue, hasOthers }: SavedActions): boolean {
  try {
    if (scenarioId !== getOpenScenarioId(run) || !queue.actions.every(isQuickAction)) return false
    const store = getWaitingActionsStore(run)
    // The position is not on screen yet, so an earlier frame must not count as a rewind.
    restoreWaitingActions(run, { ...queue, requestedAtEventCount: 0 })
    void run.player.settled().then(() => {
      store.setState({ requestedAtEventCount: run.state.getState().frame?.eventCount ?? 0 })
    })
    return !hasOthers
  } catch {
    return false
  }
}
