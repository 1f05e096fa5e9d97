import { findGoalOutcome } from '#analysis/goals/attempt.ts'
import { micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { CourseChallenge } from './challenges.ts'

/** The goals that some challenges once had, by ID. Each is implied by the current one, and still earns the point. */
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

/**
 * Whether a validated script reaches a challenge's goal, or its former one. It may act before the challenge's step and
 * with any intervention, as the solutions in older result files do.
 */
export const solvesChallenge = (
  { id, scenario, question }: CourseChallenge,
  script: readonly ScriptItem[],
): boolean =>
  findGoalOutcome({ ...scenario, script }, FORMER_GOALS[id] ?? question.goal, { at: micros(0), skip: 0 })
    .kind === 'reached'
