import { type Micros, micros, millis } from '../base/ids.ts'
import { beforeEventsAt, type StoredPosition } from '../simulation/history/position.ts'
import type { Intervention, ScriptItem } from '../simulation/model/script.ts'
import type { ClusterConditions } from './conditions.ts'

/**
 * A task in a lesson, such as "make S4 the leader", in which the user acts on the live cluster until `goal` holds. Any
 * way of reaching it counts.
 */
export interface GoalQuestion {
  readonly kind: 'goal'
  /** The task, as the user reads it. */
  readonly text: string
  readonly goal: ClusterConditions
  /** The kinds of action that the user may apply to any server, link or message. */
  readonly allow: readonly GoalControl[]
  /** Specific actions, each of which gets a button. */
  readonly buttons: readonly Intervention[]
  /** With `auto`, the cluster reacts after each move. With `manual`, time stands still until the user presses Play. */
  readonly time: 'auto' | 'manual'
  /** One way to reach the goal, from which the lesson continues. For an impossible goal, an attempt that fails. */
  readonly solution: readonly GoalMove[]
  /** Other solutions. Checking a lesson verifies that they reach the goal, but the lesson does not play them. */
  readonly alsoSolvedBy: readonly (readonly GoalMove[])[]
  /** Whether the user is meant to try and fail. */
  readonly isImpossible: boolean
  readonly hints: readonly string[]
  /** Shown once the goal is reached, or when the user gives up on an impossible one. */
  readonly reply: string
}

/** One action of a solution. */
export interface GoalMove {
  /** The time since the previous move, or since the step if this move is the first. */
  readonly wait: Micros
  readonly act: Intervention
}

/** The kinds of action that a goal can allow. Share URLs store an index into this list, so only append to it. */
export const GOAL_CONTROLS = [
  'crash',
  'restart',
  'pause',
  'time-out',
  'isolate',
  'cut-link',
  'partition',
  'heal',
  'write',
  'read',
  'drop',
  'delay',
  'duplicate',
  'deliver',
  'set-timer',
] as const

export type GoalControl = (typeof GOAL_CONTROLS)[number]

/** The key that the `write` and `read` controls use. */
export const GOAL_KEY = 'x'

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

/** Whether a script item comes before a position. */
function hasRunAt(item: ScriptItem, { at, skip }: StoredPosition): boolean {
  if (item.at !== at) return item.at < at
  return skip === null || item.skip < skip
}
