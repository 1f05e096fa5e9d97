import { groupMovesByClick, listScriptUpTo } from '#core/scenario/goal.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { LessonState } from '#services/lesson-player/lesson-state.ts'
import { getCurrentStep } from '#services/lesson-player/lesson-state.ts'

/** Lists what the user has done toward the current goal, in order. */
export function listAttemptMoves({ lesson, index, opened }: LessonState): Intervention[] {
  const step = lesson.steps[index]
  if (opened === null || !step?.scene) return []
  const start = listScriptUpTo(step.scene.script, step).length
  return opened.scenario.script.slice(start).map(({ act }) => act)
}

/** Stands in for the length of a solution that is not known. */
const TYPICAL_MOVE_COUNT = 6

/**
 * Whether to remind the user of Reset, because they may be at a dead end: they have made as many moves as the solution
 * or, at some point, another kind of move.
 */
export function mayNeedReset(state: LessonState, clickCount: number): boolean {
  const question = getCurrentStep(state)?.question
  if (question?.kind !== 'goal') return false
  const solution = question.isImpossible ? [] : question.solution
  if (solution.length === 0) return clickCount >= TYPICAL_MOVE_COUNT
  return (
    clickCount >= groupMovesByClick(solution).length ||
    listAttemptMoves(state).some(({ kind }, i) => kind !== solution[i]?.act.kind)
  )
}
