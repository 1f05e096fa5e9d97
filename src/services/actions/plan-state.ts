// What the first screen must know of directed actions: which there are, and whether one's plan is playing.
// `direct.ts` makes the plans, and loads when it is first needed.

import { createStore } from 'zustand/vanilla'
import type { OutcomeText } from '#content/narration/plans.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'

/** An action that names an outcome, and leaves its causes to a planner. */
export type DirectedAction =
  | { readonly kind: 'elect'; readonly server: ServerId }
  | { readonly kind: 'splitVote' }
  | { readonly kind: 'crashDuringWrite'; readonly recipients: readonly ServerId[] }

/** A plan that is in the script. It is not saved, so in a link or after a reload its interventions are like any others. */
export interface PlayingPlan {
  readonly from: Micros
  /** The time of the outcome. The plan ends 1 µs later, so that playback first holds at the outcome's beat. */
  readonly until: Micros
  /** The caption at which playback rests, or `null` if it plays on. */
  readonly rest: OutcomeText | null
}

interface PlanState {
  /** The latest plan, until the script changes or playback goes past its end. */
  readonly plan: PlayingPlan | null
  /** Whether other actions must wait although no plan plays: one is being made, or its outcome is being read. */
  readonly isBusy: boolean
}

/** Returns the store of a run's plan. */
export const getPlanStore = memoizePerRun(() => createStore<PlanState>(() => ({ plan: null, isBusy: false })))

/** Whether playback is between the start of a plan and its end. */
export function isInsidePlan(run: Run): boolean {
  const { plan } = getPlanStore(run).getState()
  const now = Math.floor(run.player.now)
  return plan !== null && plan.from <= now && now <= plan.until
}

/** Whether a one-click action must wait for a plan. */
export const isPlanUnderWay = (run: Run): boolean => getPlanStore(run).getState().isBusy || isInsidePlan(run)

/** Returns the caption of a plan's rest if its outcome is on screen, or else `null`. */
export function findPlanRest(run: Run): OutcomeText | null {
  const { plan } = getPlanStore(run).getState()
  const { frame, stage } = run.state.getState()
  if (plan === null || frame === null || stage !== undefined || !run.isCurrentFrame(frame)) return null
  return run.player.now >= plan.until && frame.nextEventAt > plan.until ? plan.rest : null
}
