import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { showUndoToast } from './edit.ts'
import { getPlanStore, type PlayingPlan } from './plan-state.ts'
import { pausePlayback } from './playback.ts'
import { cancelWaitingActions, getWaitingActionsStore, letTimeRun } from './waiting-actions.ts'

/** How long a rest lasts at Auto speed if another action is waiting. It is for reading the caption. */
const SHORT_REST_MS = 3000

/**
 * Plays a plan that has just been added to the script, and rests at its end if it has a rest.
 * @param isQuiet Whether to say nothing if an edit ends the plan, because another window does.
 */
export function followPlan(run: Run, plan: PlayingPlan, { isQuiet = false } = {}): void {
  getPlansByScript(run).set(run.state.getState().scenario.script, { plan, isQuiet })
  watchPlan(run, plan, isQuiet)
  letTimeRun(run)
}

/** Returns the plan with which each of a run's scripts ends, and brings it back when Undo or Redo leads into it. */
const getPlansByScript = memoizePerRun((run) => {
  const plans = new WeakMap<Scenario['script'], { readonly plan: PlayingPlan; readonly isQuiet: boolean }>()
  run.state.subscribe(({ operations, scenario, positionAfterEdit: { at } }, before) => {
    if (operations === before.operations || typeof operations.at(-1) !== 'string') return
    const { plan, isQuiet = false } = plans.get(scenario.script) ?? {}
    if (plan === undefined || at < plan.from || at > plan.until + 1) return
    if (at > plan.until && plan.rest !== null) pausePlayback(run)
    // The plan that has been undone ends first.
    queueMicrotask(() => run.state.getState().scenario === scenario && watchPlan(run, plan, isQuiet))
  })
  return plans
})

/** Makes a plan the run's current one, until the script changes or playback goes past its end. */
function watchPlan(run: Run, plan: PlayingPlan, isQuiet: boolean): void {
  const store = getPlanStore(run)
  const end = beforeEventsAt(micros(plan.until + 1))
  /** Whether playback has yet to reach the end, and is limited to it. A rewind sets the limit again. */
  let hasLimit = false
  let isOutcomeShown = false
  const finish = () => store.setState({ plan: null })
  const checkPosition = () => {
    const { frame } = run.state.getState()
    // The displayed position can still be that from before the plan's edit.
    if (frame === null || !run.isCurrentFrame(frame)) return
    const now = Math.floor(run.player.now)
    isOutcomeShown = now >= plan.until && frame.nextEventAt > plan.until
    if (now > end.at) finish()
    else if (now < end.at && !hasLimit) setLimit()
    else if (now === end.at && hasLimit) arrive()
  }
  const setLimit = () => {
    hasLimit = plan.rest !== null
    if (hasLimit) run.player.setLimit(end)
  }
  const arrive = () => {
    hasLimit = false
    if (getWaitingActionsStore(run).getState().actions.length === 0) return
    store.setState({ isBusy: true })
    setTimeout(() => store.setState({ isBusy: false }), SHORT_REST_MS / run.state.getState().autoRate)
  }

  finish()
  store.setState({ plan })
  if (run.state.getState().positionAfterEdit.at < end.at) setLimit()
  const stops = [
    run.player.onTick(checkPosition),
    run.state.subscribe((state, before) => {
      if (state.operations === before.operations) return checkPosition()
      // Even renaming the scenario lifts the limit.
      if (state.scenario.script === before.scenario.script) return hasLimit && setLimit()
      const wasPlaying = plan.from <= run.player.now && run.player.now < end.at
      finish()
      if (typeof state.operations.at(-1) !== 'object' || !wasPlaying) return
      if (isOutcomeShown && plan.rest !== null) pausePlayback(run)
      // A toast that was shown now would be dismissed by the very edit that it is about.
      if (!isOutcomeShown && !isQuiet) queueMicrotask(() => reportInterruption(run))
    }),
    store.subscribe((state) => {
      if (state.plan === plan) return
      for (const stop of stops) stop()
      if (hasLimit) run.player.setLimit(null)
    }),
  ]
}

/** The actions that wait were chosen for an outcome that may now not come. */
function reportInterruption(run: Run): void {
  showUndoToast(run, t('Your change ended the previous action before it had finished.'))
  cancelWaitingActions(run)
}
