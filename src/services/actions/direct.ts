// Carries out a directed action: plans it on a copy of the simulation, and adds the plan to the script as one edit.
// The planners and their simulator are on the page, so that the worker, which the home page needs, is without them.

import { SimulationForkPoint } from '#analysis/ask/forked-simulation.ts'
import { planCrashDuringWrite } from '#analysis/directing/crash-during-write.ts'
import { planElection } from '#analysis/directing/elect.ts'
import type { Plan, PlanRefusal } from '#analysis/directing/plan.ts'
import { planSplitVote } from '#analysis/directing/split-vote.ts'
import { describePlanOutcome, describePlanRefusal } from '#content/narration/plans.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { afterEventsAt, getWorldPosition } from '#core/simulation/history/position.ts'
import { isInitialSettingsChange, type ScriptItem } from '#core/simulation/model/script.ts'
import type { EditOperation } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { copySimulation } from './copy-simulation.ts'
import { editScenario, isScriptFull, notifyDiscarded, truncateSteps } from './edit.ts'
import { followPlan } from './follow-plan.ts'
import type { DirectedAction } from './plan-state.ts'
import { showToastUntilRunChanges } from './run-toast.ts'
import { suggestCommand } from './suggestions.ts'
import { cancelWaitingActions, notifyActionsCanceled } from './waiting-actions.ts'

/** An action's turn in the queue. */
interface Turn {
  /** The run's edits when the turn came. One more, while this code loads, cancels the action. */
  readonly operations: readonly EditOperation[]
  /** Asks for the action once more, at the position that is displayed then. */
  readonly requestAgain: () => void
}

/** Plans an action at the displayed position, and plays it. If it has no plan, a toast says why. */
export async function direct(
  run: Run,
  action: DirectedAction,
  { operations, requestAgain }: Turn,
): Promise<void> {
  await run.player.settled()
  const { scenario, frame } = run.state.getState()
  if (frame === null || frame.end !== null) return notifyActionsCanceled()
  const at = micros(Math.floor(run.player.now))
  // Settings that change at time 0 are in effect before their items have run, so those count as past.
  const pending = scenario.script.slice(frame.interventionCount)
  const past = [
    ...scenario.script.slice(0, frame.interventionCount),
    ...pending.filter(isInitialSettingsChange),
  ]
  const later = pending.filter((item) => !isInitialSettingsChange(item))
  if (run.keepsLaterInterventions && later.length > 0) return offerLaterStart(run, requestAgain)

  const setup = { ...scenario, script: past }
  const state = await copySimulation(run, setup, frame.eventCount)
  const current = run.state.getState()
  if (current.operations !== operations || current.frame?.eventCount !== frame.eventCount)
    return notifyActionsCanceled()
  const fork = new SimulationForkPoint(setup, state, at)
  const plan = planAction(fork, action, scenario)
  if ('refusal' in plan) return refuse(run, plan)
  if (isScriptFull(past.length + plan.script.length)) return void cancelWaitingActions(run)
  addPlan(run, fork, plan)
  notifyDiscarded(run, scenario, later.length)
  followPlan(run, { from: at, until: plan.until, rest: describePlanOutcome(plan.outcome) })
}

function planAction(
  fork: SimulationForkPoint,
  action: DirectedAction,
  scenario: Scenario,
): Plan | PlanRefusal {
  switch (action.kind) {
    case 'elect':
      return planElection(fork, action.server)
    case 'splitVote':
      return planSplitVote(fork)
    case 'crashDuringWrite':
      return planCrashDuringWrite(fork, { recipients: action.recipients, command: suggestCommand(scenario) })
  }
}

/** Replaces the script's future by a plan. Playback goes to its first beat, and tells the others in turn. */
function addPlan(run: Run, { setup, state, at }: SimulationForkPoint, { script }: Plan): void {
  const { steps, script: oldScript } = run.state.getState().scenario
  const shown = getWorldPosition(state, at)
  const isOfFirstBeat = (item?: ScriptItem) => item?.at === at && item.act.kind === script[0]?.act.kind
  const after = { at, skip: shown.skip + [...script, undefined].findIndex((item) => !isOfFirstBeat(item)) }
  const items: ScriptItem[] = [...setup.script, ...script]
  const keptCount = run.state.getState().frame?.interventionCount ?? 0
  editScenario(run, { ...run.player.getBookmark(), ...shown }, after, (draft) => {
    draft.script.splice(keptCount, oldScript.length, ...(items.slice(keptCount) as typeof draft.script))
    draft.steps = truncateSteps(steps, shown, shown.skip) as typeof draft.steps
  })
}

/** The actions that wait behind a refused one were chosen for a cluster that there will not be. */
function refuse(run: Run, why: PlanRefusal): void {
  showToast(describePlanRefusal(why))
  if (why.refusal !== 'isLeader') cancelWaitingActions(run)
}

function offerLaterStart(run: Run, requestAgain: () => void): void {
  const lastAt = run.state.getState().scenario.script.at(-1)?.at ?? micros(0)
  const text = t('Later interventions are kept here, so this action can start only after the last one.')
  showToastUntilRunChanges(run, text, {
    label: t('Start it there'),
    run: () => void run.player.seek(afterEventsAt(lastAt)).then(requestAgain),
  })
  cancelWaitingActions(run)
}
