import { findGoalOutcome } from '#analysis/goals/attempt.ts'
import { micros } from '#core/base/ids.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { CourseChallenge } from './challenges.ts'

/**
 * Whether a validated script reaches a challenge's goal. It may act before the challenge's step and with any
 * intervention, as the solutions in older result files do.
 */
export const solvesChallenge = (
  { scenario, question }: CourseChallenge,
  script: readonly ScriptItem[],
): boolean =>
  findGoalOutcome({ ...scenario, script }, question.goal, { at: micros(0), skip: 0 }).kind === 'reached'
