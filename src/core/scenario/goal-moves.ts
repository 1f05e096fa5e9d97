// Relates a goal's moves to the user's clicks and to the script of a run.

import { type Micros, micros, millis } from '../base/ids.ts'
import { beforeEventsAt, type StoredPosition } from '../simulation/history/position.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '../simulation/model/script.ts'
import type { GoalMove, GoalQuestion } from './goal.ts'

/** The moves that the user makes with one click. */
interface GoalClick {
  readonly wait: Micros
  readonly acts: [act: Intervention, oppositeDirection?: Intervention]
}

/** Groups moves as the user makes them: one click cuts or restores both directions of a link. */
export function groupMovesByClick(moves: readonly GoalMove[]): GoalClick[] {
  const clicks: GoalClick[] = []
  for (const { wait, act } of moves) {
    const lastActs = clicks.at(-1)?.acts
    if (wait === 0 && lastActs?.length === 1 && isOtherDirection(lastActs[0], act)) lastActs[1] = act
    else clicks.push({ wait, acts: [act] })
  }
  return clicks
}

/** Whether two interventions both cut, or both restore, the same link in opposite directions. */
const isOtherDirection = (a: Intervention, b: Intervention): boolean =>
  (a.kind === 'Cut' || a.kind === 'Mend') && b.kind === a.kind && a.from === b.to && a.to === b.from

/** Clicks that are closer together than this would be a race against the running cluster. */
const MIN_WAIT_FOR_AUTO_TIME = millis(100)

/** Returns the `time` mode that suits a solution: `manual` if any click must follow the previous one very quickly. */
export const chooseGoalTime = (solution: readonly GoalMove[]): GoalQuestion['time'] =>
  groupMovesByClick(solution).some(({ wait }, i) => i > 0 && wait < MIN_WAIT_FOR_AUTO_TIME)
    ? 'manual'
    : 'auto'

/** Turns moves into script items. They start 1 µs after the step, so that the step shows the cluster without them. */
export function scheduleGoalMoves(stepAt: Micros, moves: readonly GoalMove[]): ScriptItem[] {
  let at = stepAt + 1
  return moves.map(({ wait, act }) => {
    at += wait
    return { ...beforeEventsAt(micros(at)), act }
  })
}

/** Returns the part of a script that has run at a step's position. An attempt at the step's goal starts from there. */
export const listScriptUpTo = (script: readonly ScriptItem[], position: StoredPosition): ScriptItem[] =>
  script.filter((item) => hasRunAt(item, position))

/** Returns the user's moves in an attempt at a step's goal. They follow what the step's own `scene` has run by then. */
export const listOwnMoves = (
  attempt: SimulationConfig,
  scene: SimulationConfig,
  step: StoredPosition,
): ScriptItem[] => attempt.script.slice(listScriptUpTo(scene.script, step).length)

/** Whether a script item comes before a position. */
function hasRunAt(item: ScriptItem, { at, skip }: StoredPosition): boolean {
  if (item.at !== at) return item.at < at
  return skip === null || item.skip < skip
}
