// A run's queue of one-click actions, and the ways to cancel them. `quick-actions.ts` fills it and works it off.

import { createStore } from 'zustand/vanilla'
import { currentLeader } from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { addToToast, uiStore } from '../ui-state/ui-store.ts'
import { undoEdit } from './edit.ts'
import { type DirectedAction, getPlanStore, isInsidePlan, isPlanUnderWay } from './plan-state.ts'
import { pausePlayback, resumePlayback } from './playback.ts'

/** A one-click action that may have to wait. One without arguments is just its name, unless it is directed. */
export type QuickAction = PlainAction | DirectedAction | ServerAction

/** The one-click actions that take no arguments. */
export type PlainAction = 'send' | 'sendToMajority' | 'retry' | 'crashLeader' | 'split' | 'heal'
/** These wait only for a plan. */
type ServerAction = { readonly kind: 'restart' | 'sendTo'; readonly server: ServerId }

/** Returns the name of an action, without its arguments. */
export const getActionKind = (action: QuickAction) => (typeof action === 'string' ? action : action.kind)

/** The kinds of `DirectedAction`. */
export const DIRECTED_KINDS = ['elect', 'splitVote', 'crashDuringWrite']

/** Whether an action names an outcome. */
export const isDirected = (action: QuickAction): action is DirectedAction =>
  DIRECTED_KINDS.includes(getActionKind(action))

/** Counts the waiting actions that no button shows: the directed ones, and those ahead of them. */
export const countHiddenActions = ({ actions }: WaitingActions): number =>
  actions.findLastIndex(isDirected) + 1

/** Whether an action sends a command that has not been sent before, to whichever server leads. */
export const sendsNewCommand = (action: unknown): boolean => action === 'send' || action === 'sendToMajority'

/** Lists the waiting actions that a click could repeat by mistake. After a directed action, the cluster will be another. */
export const listRepeatableActions = (queue: WaitingActions): readonly QuickAction[] =>
  queue.actions.slice(countHiddenActions(queue))

/**
 * Drops the actions that are waiting, and returns whether there were any.
 * @param isRequested Whether the user has asked for just that. Otherwise, a toast tells them.
 */
export function cancelWaitingActions(run: Run, { isRequested = false } = {}): boolean {
  const store = getWaitingActionsStore(run)
  const wasWaiting = store.getState().actions.length > 0
  if (wasWaiting) store.setState({ actions: [] })
  if (wasWaiting && !isRequested) notifyActionsCanceled()
  return wasWaiting
}

/** Tells the user that some of their clicks will not happen. */
export function notifyActionsCanceled(): void {
  const text = t(/* id: waitingActionsCanceled */ 'Actions that were still waiting have been canceled.')
  if (!uiStore.getState().toast?.text.includes(text)) addToToast(text)
}

/** Takes back the user's last click. That is the newest waiting action, or else the last edit. */
export function undoLastClick(run: Run): void {
  const store = getWaitingActionsStore(run)
  const { actions } = store.getState()
  if (actions.length > 0) store.setState({ actions: actions.slice(0, -1) })
  else undoEdit(run)
}

/** Drops the latest click on an action that is waiting. The others stay in the queue. */
export function cancelWaitingAction(run: Run, action: QuickAction): void {
  getWaitingActionsStore(run).setState(({ actions }) => ({
    actions: actions.filter((_, i) => i !== actions.lastIndexOf(action)),
  }))
}

/** A run's queue of one-click actions. */
export interface WaitingActions {
  /** In the order in which they are to be performed. */
  readonly actions: readonly QuickAction[]
  /** The number of events that had happened when the newest one was requested. */
  readonly requestedAtEventCount: number
  /** The command that Retry offered when it was last pressed. It may offer another by the time that it is performed. */
  readonly commandToRetry?: KeyValueCommand | null
  /** The serial number of the last command that was clicked before Heal. Waiting for later ones might never end. */
  readonly lastSerialBeforeHeal?: number
}

/** The runs that have waiting actions. Each change of a queue notifies the subscribers. */
export const waitingRunsStore = createStore<{ readonly runs: readonly Run[] }>(() => ({ runs: [] }))

/** Returns the store of a run's waiting actions. Rewinding, undoing, opening a scenario or closing the run cancels them. */
export const getWaitingActionsStore = memoizePerRun((run) => {
  const store = createStore<WaitingActions>(() => ({ actions: [], requestedAtEventCount: 0 }))
  store.subscribe(({ actions }) => {
    const isWaiting = actions.length > 0
    run.player.setClickWaiting(isWaiting)
    const others = waitingRunsStore.getState().runs.filter((other) => other !== run)
    waitingRunsStore.setState({ runs: isWaiting ? [...others, run] : others })
  })
  run.onDropQueuedActions = (wereAny) => {
    getPlanStore(run).setState({ plan: null })
    if (!cancelWaitingActions(run) && wereAny) notifyActionsCanceled()
  }
  run.state.subscribe((state, before) => {
    const { actions, requestedAtEventCount } = store.getState()
    if (actions.length > 0 && areActionsObsolete(state, before, requestedAtEventCount))
      cancelWaitingActions(run)
  })
  return store
})

/** Whether the user has left the situation in which the actions were requested, or the run has ended. */
function areActionsObsolete(state: RunState, before: RunState, requestedAtEventCount: number): boolean {
  const hasUndone = state.redoable.length > before.redoable.length
  if (hasUndone) return true
  const { frame } = state
  if (frame === null) return false
  const hasRewound = frame.eventCount < requestedAtEventCount
  return hasRewound || frame.end !== null
}

/** Whether the user has asked for something that has yet to happen, so that the cluster on screen will not last. */
export const hasUnfinishedActions = (run: Run): boolean =>
  getWaitingActionsStore(run).getState().actions.length > 0 || isPlanUnderWay(run)

/** Whether there is a leader or, if actions are unfinished, whether there should be one after them. */
export function expectsLeader(run: Run): boolean {
  const last = getWaitingActionsStore(run)
    .getState()
    .actions.findLast((action) => action === 'crashLeader' || isDirected(action) || sendsNewCommand(action))
  if (last !== undefined) return sendsNewCommand(last) || getActionKind(last) === 'elect'
  if (isInsidePlan(run) && getPlanStore(run).getState().plan?.rest === null) return true
  return currentLeader(run.state.getState().frame?.servers ?? []) !== null
}

/** Makes playback go on for a waiting action, also past the end of a step forward or of a link's walkthrough. */
export function letTimeRun(run: Run): void {
  if (run.state.getState().stepping !== null) pausePlayback(run)
  if (!isInsidePlan(run)) run.player.setLimit(null)
  resumePlayback(run)
}
