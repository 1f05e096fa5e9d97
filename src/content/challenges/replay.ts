import { findGoalOutcome } from '#analysis/goals/attempt.ts'
import { micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { CourseChallenge } from './challenges.ts'

/**
 * The weaker goals that some challenges had before version 1.0, by challenge ID. A script that reaches a challenge's
 * current goal also reaches its former goal.
 */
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
 * Whether a validated script, handed in as homework, reaches a challenge's goal when it is replayed. Solutions in older
 * result files may act earlier than the challenge starts, or use actions that it does not offer, so neither is checked.
 * @param options.acceptsFormerGoals Whether the former goal is enough, for an assignment that may predate the change.
 */
export function solvesChallenge(
  { id, scenario, question }: CourseChallenge,
  script: readonly ScriptItem[],
  { acceptsFormerGoals = false }: { readonly acceptsFormerGoals?: boolean } = {},
): boolean {
  const formerGoal = acceptsFormerGoals ? FORMER_GOALS[id] : undefined
  const goal = formerGoal ?? question.goal
  return findGoalOutcome({ ...scenario, script }, goal, beforeEventsAt(micros(0))).kind === 'reached'
}
