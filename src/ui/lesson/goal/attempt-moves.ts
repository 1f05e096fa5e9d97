import { groupMovesByClick, listOwnMoves } from '#core/scenario/goal-moves.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { LessonState } from '#services/lesson-player/lesson-state.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'

/** Lists what the user has done toward the current goal, in order. */
export function listAttemptMoves({ lesson, index, opened }: LessonState): Intervention[] {
  const step = lesson.steps[index]
  if (opened === null || !step?.scene) return []
  return listOwnMoves(opened.scenario, step.scene, step).map(({ act }) => act)
}

/** Stands in for the length of the solution if the goal is impossible, or comes without one, as in homework. */
const TYPICAL_MOVE_COUNT = 6

/**
 * Whether to remind the user of Reset, because they may be at a dead end: they have made as many moves as the
 * solution has, or one of their moves is of another kind than the solution's move in that place.
 * @param clickCount The number of edits that the user has made. Cutting both directions of a link counts as one.
 */
export function mayNeedReset(state: LessonState, clickCount: number): boolean {
  const question = getCurrentStep(state)?.question
  if (question?.kind !== 'goal') return false
  // A timer can be turned again and again, so the moves say nothing about a dead end.
  if (question.allow.includes('set-timer')) return false
  const solution = question.isImpossible ? [] : question.solution
  if (solution.length === 0) return clickCount >= TYPICAL_MOVE_COUNT
  if (clickCount >= groupMovesByClick(solution).length) return true
  return listAttemptMoves(state).some(({ kind }, i) => kind !== solution[i]?.act.kind)
}
