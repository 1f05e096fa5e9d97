import { type Micros, micros, millis } from '../base/ids.ts'
import { beforeEventsAt, type StoredPosition } from '../simulation/history/position.ts'
import type { Intervention, ScriptItem } from '../simulation/model/script.ts'
import type { ClusterConditions } from './conditions.ts'

/** A task in which the user acts on the live cluster until `goal` holds. Any way of reaching it counts. */
export interface GoalQuestion {
  readonly kind: 'goal'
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
  /** Other ways, which are only checked. */
  readonly alsoSolvedBy: readonly (readonly GoalMove[])[]
  /** Whether the user is meant to try and fail. */
  readonly isImpossible: boolean
  readonly hints: readonly string[]
  /** Shown once the goal is reached, or when the user gives up on an impossible one. */
  readonly reply: string
}

/** An intervention, and the time since the previous one or since the step, in µs. */
export interface GoalMove {
  readonly wait: Micros
  readonly act: Intervention
}

/** The kinds of action that a goal can allow. Share URLs store the position, so only append to this list. */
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
] as const

export type GoalControl = (typeof GOAL_CONTROLS)[number]

/** The key that the `write` and `read` controls use. */
export const GOAL_KEY = 'x'

/** Groups moves as the user makes them: one click cuts or restores both directions of a link. */
export function groupMovesByClick(moves: readonly GoalMove[]) {
  const clicks: { readonly wait: Micros; readonly acts: [Intervention, Intervention?] }[] = []
  for (const { wait, act } of moves) {
    const acts = clicks.at(-1)?.acts
    if (wait === 0 && acts?.length === 1 && isOtherDirection(acts[0], act)) acts[1] = act
    else clicks.push({ wait, acts: [act] })
  }
  return clicks
}

const isOtherDirection = (a: Intervention, b: Intervention): boolean =>
  (a.kind === 'Cut' || a.kind === 'Mend') && b.kind === a.kind && a.from === b.to && a.to === b.from

/** Returns the pace that suits a solution: `manual` if two of its moves are so close that they would be a race. */
export const chooseGoalTime = (solution: readonly GoalMove[]): GoalQuestion['time'] =>
  groupMovesByClick(solution).some(({ wait }, i) => i > 0 && wait < millis(100)) ? 'manual' : 'auto'

/** Turns moves into script items. They start 1 µs after the step, so that the step shows the cluster without them. */
export function scheduleGoalMoves(stepAt: Micros, moves: readonly GoalMove[]): ScriptItem[] {
  let at = stepAt + 1
  return moves.map(({ wait, act }) => {
    at += wait
    return { ...beforeEventsAt(micros(at)), act }
  })
}

/** Returns the part of a script that has run at a step. An attempt at the step's goal starts from it. */
export const listScriptUpTo = (script: readonly ScriptItem[], { at, skip }: StoredPosition): ScriptItem[] =>
  script.filter((item) => item.at < at || (item.at === at && (skip === null || item.skip < skip)))
