import { millis } from '#core/base/ids.ts'
import type { GoalMove, GoalQuestion } from '#core/scenario/goal.ts'
import { chooseGoalTime } from '#core/scenario/goal-moves.ts'
import type { Intervention } from '#core/simulation/model/script.ts'

/** Builds moves from interventions, with a number of milliseconds wherever there is a wait. */
export const buildMoves = (...items: readonly (Intervention | number)[]): GoalMove[] =>
  items.flatMap((act, i) => {
    const before = items[i - 1]
    return typeof act === 'number' ? [] : [{ wait: millis(typeof before === 'number' ? before : 0), act }]
  })

/** Builds a goal that allows crashes and timeouts, unless `fields` says otherwise. */
export const buildGoal = (
  fields: Partial<GoalQuestion> & Pick<GoalQuestion, 'goal' | 'solution'>,
): GoalQuestion => ({
  kind: 'goal',
  text: 'Task',
  allow: ['crash', 'time-out'],
  buttons: [],
  time: chooseGoalTime(fields.solution),
  alsoSolvedBy: [],
  isImpossible: false,
  hints: ['First hint', 'Second hint'],
  reply: 'Reply',
  ...fields,
})
