import { findGoalOutcome } from '#analysis/goals/attempt.ts'
import { micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { CourseChallenge } from './challenges.ts'

/** The goals that some challenges had before version 1.0, by ID. Each is implied by the current one. */
const FORMER_GOALS: Readonly<Record<string, ClusterConditions>> = {
  'three-crashes': {
    happened: [
      { kind: 'crashed', server: null, servers: 3 },
      { kind: 'answered', server: null, times: 3 },
    ],
    now: ['all-answered'],
    leaders: 1,
  },
  'longer-than-the-leader': { extraEntries: { atLeast: 3 } },
  'build-figure-8': { now: ['old-entry-on-majority'] },
}

/** Whether the challenge with this ID once had a weaker goal. */
export const hasFormerGoal = (id: string): boolean => Object.hasOwn(FORMER_GOALS, id)

/**
 * Whether a validated script reaches a challenge's goal. It may act before the challenge's step and with any
 * intervention, as the solutions in older result files do.
 * @param options.acceptsFormerGoals Set it for an assignment that may have been made with the former goal.
 */
export function solvesChallenge(
  { id, scenario, question }: CourseChallenge,
  script: readonly ScriptItem[],
  { acceptsFormerGoals = false }: { readonly acceptsFormerGoals?: boolean } = {},
): boolean {
  const goal = (acceptsFormerGoals && FORMER_GOALS[id]) || question.goal
  return findGoalOutcome({ ...scenario, script }, goal, beforeEventsAt(micros(0))).kind === 'reached'
}
