import { dequal } from 'dequal'
import { type Micros, micros } from '#core/base/ids.ts'
import type { GoalMove, GoalQuestion } from '#core/scenario/goal.ts'
import { groupMovesByClick, listScriptUpTo } from '#core/scenario/goal-moves.ts'
import { afterEventsAt, type StoredPosition } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { findAttemptStart, findGoalOutcome, findNextPause, withGoalMoves } from './attempt.ts'
import { isMoveAllowed } from './controls.ts'
import { createRandomAttempt } from './random-attempts.ts'

/**
 * Something that is wrong with a goal. `solution` numbers the author's solutions: 0 is the main one, and the
 * alternatives in `alsoSolvedBy` follow from 1 on.
 */
export type GoalProblem =
  | { readonly kind: 'noControls' }
  | { readonly kind: 'reachedByWaiting'; readonly at: Micros }
  | { readonly kind: 'notAllowed'; readonly solution: number; readonly act: Intervention }
  | { readonly kind: 'notReached'; readonly solution: number }
  /** The solution works only if a move is made while the cluster is playing. */
  | { readonly kind: 'needsTiming'; readonly solution: number }
  /** The scenario's script departs from the main solution before the goal is reached. */
  | { readonly kind: 'scriptInterferes'; readonly at: Micros }
  /** The goal is marked as impossible, but these moves reach it. */
  | { readonly kind: 'notImpossible'; readonly moves: readonly GoalMove[] }

/**
 * Checks that a goal step can be played as its author intends, and returns what is wrong. It simulates the author's
 * solutions, which must work and be playable with the controls on offer.
 * @param scene The step's scenario, whose script includes the solution.
 * @param randomAttempts How many random attempts an impossible goal must withstand. Each takes about 10 ms.
 */
export function findGoalProblems(
  scene: SimulationConfig,
  stepPosition: StoredPosition,
  question: GoalQuestion,
  randomAttempts = 20,
): GoalProblem[] {
  const play = (moves: readonly GoalMove[]) =>
    findGoalOutcome(withGoalMoves(scene, stepPosition, moves), question.goal, stepPosition)
  if (question.allow.length + question.buttons.length === 0) return [{ kind: 'noControls' }]

  const withoutMoves = play([])
  if (withoutMoves.kind === 'reached') return [{ kind: 'reachedByWaiting', at: withoutMoves.at }]

  const solutions = [question.solution, ...question.alsoSolvedBy]
  const notAllowed = solutions.flatMap((moves, solutionIndex) =>
    listForbiddenMoves(question, moves).map(
      (act): GoalProblem => ({ kind: 'notAllowed', solution: solutionIndex, act }),
    ),
  )
  if (notAllowed.length > 0) return notAllowed

  if (question.isImpossible) {
    const attempts = Array.from({ length: randomAttempts }, (_, n) =>
      createRandomAttempt(scene, stepPosition, question, n),
    )
    const moves = [...solutions, ...attempts].find((attempt) => play(attempt).kind === 'reached')
    return moves === undefined ? [] : [{ kind: 'notImpossible', moves }]
  }

  return solutions.flatMap((moves, solutionIndex): GoalProblem[] => {
    const outcome = play(moves)
    if (outcome.kind !== 'reached') return [{ kind: 'notReached', solution: solutionIndex }]
    const isMainSolution = solutionIndex === 0
    if (isMainSolution && !hasSameScriptUpTo(scene, withGoalMoves(scene, stepPosition, moves), outcome.at))
      return [{ kind: 'scriptInterferes', at: outcome.at }]
    return canBePlayedAtPauses(scene, stepPosition, question, moves)
      ? []
      : [{ kind: 'needsTiming', solution: solutionIndex }]
  })
}

/** Lists the moves that the goal offers no control or button for. */
function listForbiddenMoves(question: GoalQuestion, moves: readonly GoalMove[]): Intervention[] {
  const buttonsOnly = { allow: [], buttons: question.buttons }
  // A click is usually one move. It is two if it cuts or restores a link: one for each direction.
  return groupMovesByClick(moves).flatMap(({ acts: [act, oppositeDirection] }) => {
    // The general control for links cuts both directions, so a one-way cut needs a button of its own.
    const isOneWayCut = act.kind === 'Cut' && oppositeDirection === undefined
    return isMoveAllowed(isOneWayCut ? buttonsOnly : question, act) ? [] : [act]
  })
}

const hasSameScriptUpTo = (a: SimulationConfig, b: SimulationConfig, at: Micros): boolean =>
  dequal(listScriptUpTo(a.script, afterEventsAt(at)), listScriptUpTo(b.script, afterEventsAt(at)))

/** How many ways of timing a solution's moves `canBePlayedAtPauses` tries. Each move can double their number. */
const MAX_PLAYTHROUGHS = 64
/** A `skip` that places an intervention after all the other events at its time. */
const AFTER_ALL_EVENTS = Number.MAX_SAFE_INTEGER

/** A solution that has been played up to some click. */
interface PartialPlaythrough {
  /** The script, including the clicks so far. */
  readonly script: readonly ScriptItem[]
  /** When the latest click was made, or the step began. The next click's `wait` counts from here. */
  readonly lastMoveAt: Micros
  /** Where playback has paused after that. */
  readonly pausedAt: Micros
  /** The index of the next click. */
  readonly clickIndex: number
}

/**
 * Whether a user who acts only while playback is paused can follow the moves to the goal. A move's exact
 * time rarely falls on a pause, so the search tries both the first pause at or after that time and the one
 * before.
 */
function canBePlayedAtPauses(
  scene: SimulationConfig,
  stepPosition: StoredPosition,
  question: GoalQuestion,
  moves: readonly GoalMove[],
): boolean {
  const clicks = groupMovesByClick(moves)
  const start = findAttemptStart(scene, stepPosition)
  let playthroughs = 0

  /** Whether the remaining clicks can reach the goal. */
  function canFinish({ script, lastMoveAt, pausedAt, clickIndex }: PartialPlaythrough): boolean {
    const setup = { ...scene, script }
    const click = clicks[clickIndex]
    if (click === undefined) {
      playthroughs++
      return findGoalOutcome(setup, question.goal, start).kind === 'reached'
    }
    // Press Play until the time of the click is reached.
    let pauseBefore = pausedAt
    let pauseAfter = pausedAt
    while (pauseAfter < lastMoveAt + click.wait) {
      pauseBefore = pauseAfter
      pauseAfter = findNextPause(setup, pauseAfter, question, 'play')
    }
    return [...new Set([pauseAfter, pauseBefore])].some((at) => {
      if (playthroughs >= MAX_PLAYTHROUGHS) return false
      const acts = click.acts.filter((act) => act !== undefined)
      const nextScript = [...script, ...acts.map((act) => ({ at, skip: AFTER_ALL_EVENTS, act }))]
      // Playback may run on by itself after a move.
      const nextPause = findNextPause({ ...scene, script: nextScript }, at, question, 'move')
      return canFinish({
        script: nextScript,
        lastMoveAt: at,
        pausedAt: nextPause,
        clickIndex: clickIndex + 1,
      })
    })
  }
  return canFinish({
    script: listScriptUpTo(scene.script, stepPosition),
    lastMoveAt: stepPosition.at,
    pausedAt: micros(stepPosition.at),
    clickIndex: 0,
  })
}
