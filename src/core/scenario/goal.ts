import type { Micros } from '../base/ids.ts'
import type { Intervention } from '../simulation/model/script.ts'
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
