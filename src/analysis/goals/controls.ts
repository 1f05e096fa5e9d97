import { dequal } from 'dequal'
import { GOAL_KEY, type GoalControl, type GoalQuestion } from '#core/scenario/goal.ts'
import type { Intervention } from '#core/simulation/model/script.ts'

/** The interventions that each control offers. One that causes a lasting fault also offers to repair it. */
const CONTROL_KINDS: Readonly<Record<GoalControl, readonly Intervention['kind'][]>> = {
  crash: ['Crash', 'Restart'],
  restart: ['Restart'],
  pause: ['Pause', 'Resume'],
  'time-out': ['TimeOut'],
  isolate: ['Isolate', 'Heal'],
  'cut-link': ['Cut', 'Mend'],
  partition: ['Partition', 'Heal'],
  heal: ['Heal'],
  write: ['Command'],
  read: ['Command'],
  drop: ['Drop'],
  delay: ['Delay'],
  duplicate: ['Duplicate'],
  deliver: ['Deliver'],
  'set-timer': ['SetTimer', 'TimeOut'],
}

/** Whether a goal's general controls offer interventions of this kind. */
export const allowsKind = ({ allow }: Pick<GoalQuestion, 'allow'>, kind: Intervention['kind']): boolean =>
  allow.some((control) => CONTROL_KINDS[control].includes(kind))

/** Whether the user can make this move, with one of the goal's buttons or general controls. */
export function isMoveAllowed(question: Pick<GoalQuestion, 'allow' | 'buttons'>, act: Intervention): boolean {
  if (question.buttons.some((button) => dequal(button, act))) return true
  if (act.kind !== 'Command') return allowsKind(question, act.kind)
  const { command, server } = act
  if (command.kind !== 'Put' && command.kind !== 'Get') return false
  // The controls can only write or read the goal's own key, at a server of the user's choice.
  const control = command.kind === 'Put' ? 'write' : 'read'
  return question.allow.includes(control) && command.key === GOAL_KEY && server !== null
}

/** The controls that apply to a message in flight. */
export const MESSAGE_CONTROLS: GoalQuestion['allow'] = ['drop', 'delay', 'duplicate', 'deliver']

/** What a view lets the user do to the cluster: any intervention of some kinds, and some specific ones. */
export interface AllowedMoves {
  readonly hasKind: (kind: Intervention['kind']) => boolean
  readonly buttons: readonly Intervention[]
  /** A presenter may do anything, but only these moves count toward the goal on the slide. */
  readonly preferred?: AllowedMoves | null
}

/** Returns a goal's limits. Those on client commands are finer, and need `isMoveAllowed`. */
export const getGoalMoves = (question: Pick<GoalQuestion, 'allow' | 'buttons'>): AllowedMoves => ({
  hasKind: (kind) => allowsKind(question, kind),
  buttons: question.buttons,
})

export const ALL_MOVES: AllowedMoves = { hasKind: () => true, buttons: [] }

export const includesMove = ({ hasKind, buttons }: AllowedMoves, move: Intervention): boolean =>
  hasKind(move.kind) || buttons.some((button) => dequal(button, move))
