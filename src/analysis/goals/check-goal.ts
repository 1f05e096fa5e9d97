import { dequal } from 'dequal'
import { type Micros, micros } from '#core/base/ids.ts'
import { type GoalMove, type GoalQuestion, groupMovesByClick, listScriptUpTo } from '#core/scenario/goal.ts'
import { afterEventsAt, type StoredPosition } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { findAttemptStart, findGoalOutcome, findNextPause, withGoalMoves } from './attempt.ts'
import { isMoveAllowed } from './controls.ts'
import { createRandomAttempt } from './random-attempts.ts'

/** Something that is wrong with a goal. `solution` is 0 for its solution, and from 1 on for `alsoSolvedBy`. */
export type GoalProblem =
  | { readonly kind: 'noControls' }
  | { readonly kind: 'reachedByWaiting'; readonly at: Micros }
  | { readonly kind: 'notAllowed'; readonly solution: number; readonly act: Intervention }
  | { readonly kind: 'notReached'; readonly solution: number }
  /** The solution works only if a move is made while the cluster is playing. */
  | { readonly kind: 'needsTiming'; readonly solution: number }
  /** The scene's script acts before the solution has reached the goal, so the two would tell different stories. */
  | { readonly kind: 'scriptInterferes'; readonly at: Micros }
  | { readonly kind: 'notImpossible'; readonly moves: readonly GoalMove[] }

/**
 * Checks that a goal step can be played as its author intends, and returns what is wrong.
 * @param scene The step's scenario, whose script includes the solution.
 * @param randomAttempts How many random attempts an impossible goal must withstand. Each takes about 10 ms.
 */
export function findGoalProblems(
  scene: SimulationConfig,
  step: StoredPosition,
  question: GoalQuestion,
  randomAttempts = 20,
): GoalProblem[] {
  const play = (moves: readonly GoalMove[]) =>
    findGoalOutcome(withGoalMoves(scene, step, moves), question.goal, step)
  if (question.allow.length + question.buttons.length === 0) return [{ kind: 'noControls' }]
  const waiting = play([])
  if (waiting.kind === 'reached') return [{ kind: 'reachedByWaiting', at: waiting.at }]
  const solutions = [question.solution, ...question.alsoSolvedBy]
  const notAllowed = solutions.flatMap((moves, solution) =>
    groupMovesByClick(moves).flatMap(({ acts: [act, reverse] }) => {
      // A goal's button for a link cannot cut only one direction.
      const isOneWay = act.kind === 'Cut' && reverse === undefined
      const isAllowed = isMoveAllowed(isOneWay ? { ...question, allow: [] } : question, act)
      return isAllowed ? [] : [{ kind: 'notAllowed', solution, act } as const]
    }),
  )
  if (notAllowed.length > 0) return notAllowed
  if (question.isImpossible) {
    const attempts = Array.from({ length: randomAttempts }, (_, n) =>
      createRandomAttempt(scene, step, question, n),
    )
    const moves = [...solutions, ...attempts].find((attempt) => play(attempt).kind === 'reached')
    return moves === undefined ? [] : [{ kind: 'notImpossible', moves }]
  }
  return solutions.flatMap((moves, solution): GoalProblem[] => {
    const outcome = play(moves)
    if (outcome.kind !== 'reached') return [{ kind: 'notReached', solution }]
    if (solution === 0 && !hasSameScriptUpTo(scene, withGoalMoves(scene, step, moves), outcome.at))
      return [{ kind: 'scriptInterferes', at: outcome.at }]
    return canBePlayedAtPauses(scene, step, question, moves) ? [] : [{ kind: 'needsTiming', solution }]
  })
}

const hasSameScriptUpTo = (a: SimulationConfig, b: SimulationConfig, at: Micros): boolean =>
  dequal(listScriptUpTo(a.script, afterEventsAt(at)), listScriptUpTo(b.script, afterEventsAt(at)))

/** Limits the search, which has two choices for each wait. */
const MAX_PLAYTHROUGHS = 64

/**
 * Whether a user who acts only while the player waits can follow the moves to the goal. In place of each wait, they
 * stop at the last pause before it ends or the first one after.
 */
function canBePlayedAtPauses(
  scene: SimulationConfig,
  step: StoredPosition,
  question: GoalQuestion,
  moves: readonly GoalMove[],
): boolean {
  const clicks = groupMovesByClick(moves)
  const start = findAttemptStart(scene, step)
  let playthroughs = 0
  function play(script: readonly ScriptItem[], lastMoveAt: Micros, pausedAt: Micros, i: number): boolean {
    const setup = { ...scene, script }
    const move = clicks[i]
    if (move === undefined) {
      playthroughs++
      return findGoalOutcome(setup, question.goal, start).kind === 'reached'
    }
    let [before, after] = [pausedAt, pausedAt]
    while (after < lastMoveAt + move.wait)
      [before, after] = [after, findNextPause(setup, after, question, 'play')]
    return [...new Set([after, before])].some((at) => {
      if (playthroughs >= MAX_PLAYTHROUGHS) return false
      const acts = move.acts.filter((act) => act !== undefined)
      // The move comes after every event that the pause shows.
      const next = [...script, ...acts.map((act) => ({ at, skip: Number.MAX_SAFE_INTEGER, act }))]
      return play(next, at, findNextPause({ ...scene, script: next }, at, question, 'move'), i + 1)
    })
  }
  return play(listScriptUpTo(scene.script, step), step.at, micros(step.at), 0)
}
