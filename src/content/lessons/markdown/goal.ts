// How a goal is written in a lesson's YAML. See "Goals" in docs/lessons.md.

import { dequal } from 'dequal'
import { micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import { GOAL_CONTROLS, type GoalControl, type GoalMove, type GoalQuestion } from '#core/scenario/goal.ts'
import { chooseGoalTime, groupMovesByClick, scheduleGoalMoves } from '#core/scenario/goal-moves.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { conditionsSyntax } from './conditions.ts'
import { interventionSyntax } from './interventions.ts'
import {
  booleanSyntax,
  choiceSyntax,
  type FieldSyntaxes,
  listSyntax,
  readItems,
  type Syntax,
} from './syntax.ts'
import { timeSyntax } from './values.ts'

/** The fields of a step that describe its goal. */
export interface GoalFields {
  /** The conditions to reach. */
  readonly goal?: ClusterConditions
  /** What the learner may do: kinds of action (controls), and specific actions, which each get a button. */
  readonly allow?: readonly (GoalControl | Intervention)[]
  /** The moves that are shown to a learner who asks for the solution. */
  readonly solution?: readonly GoalMove[]
  /** Other solutions, which are only checked. */
  readonly alsoSolvedBy?: readonly (readonly GoalMove[])[]
  /** Whether the learner is meant to try and fail. */
  readonly impossible?: boolean
}

const controlNameSyntax = choiceSyntax(GOAL_CONTROLS)

/** An item of `allow`: one word for a kind of action, such as `crash`, or a specific action, such as `crash S1`. */
const controlSyntax: Syntax<GoalControl | Intervention> = {
  read(node) {
    const isOneWord = typeof node.value === 'string' && !node.value.includes(' ')
    return isOneWord ? controlNameSyntax.read(node) : interventionSyntax.read(node)
  },
  write: (control) => (typeof control === 'string' ? control : interventionSyntax.write(control)),
}

/** Turns `cut-link S1 S2` into `cut S1 S2`. */
const toOneDirection = (text: string): string => text.replace('-link', '')
/** Turns `cut S1 S2` into `cut-link S1 S2`. */
const toBothDirections = (text: string): string => text.replace(' ', '-link ')

/**
 * Actions with waits between them, such as `[crash S1, wait 200 ms, restart S1]`. `cut-link S1 S2` and
 * `restore-link S1 S2` each stand for two moves, one for each direction of the network link.
 */
const movesSyntax: Syntax<readonly GoalMove[]> = {
  read(node) {
    const moves: GoalMove[] = []
    let wait = micros(0)
    for (const item of readItems(node)) {
      const text = typeof item.value === 'string' ? item.value : ''
      if (text.startsWith('wait ')) {
        wait = micros(wait + timeSyntax.read({ ...item, value: text.slice('wait '.length) }))
        continue
      }
      const isBothDirections = /^(cut|restore)-link /.test(text)
      const act = interventionSyntax.read(isBothDirections ? { ...item, value: toOneDirection(text) } : item)
      moves.push({ wait, act })
      wait = micros(0)
      // `Mend` is the simulator's name for `restore`.
      if (isBothDirections && (act.kind === 'Cut' || act.kind === 'Mend'))
        moves.push({ wait, act: { ...act, from: act.to, to: act.from } })
    }
    return moves
  },
  // The learner cuts or restores both directions of a link with one click, and such a pair is written as one item.
  write: (moves) =>
    groupMovesByClick(moves).flatMap(({ wait, acts: [act, reverse] }) => {
      const written = interventionSyntax.write(act)
      return [
        ...(wait > 0 ? [`wait ${timeSyntax.write(wait)}`] : []),
        reverse === undefined ? written : toBothDirections(`${written}`),
      ]
    }),
}

/** The syntax of each of the `GoalFields`. */
export const GOAL_FIELD_SYNTAXES: FieldSyntaxes<GoalFields> = {
  goal: conditionsSyntax,
  allow: listSyntax(controlSyntax),
  solution: movesSyntax,
  alsoSolvedBy: listSyntax(movesSyntax),
  impossible: booleanSyntax,
}

type GoalText = Pick<GoalQuestion, 'text' | 'hints' | 'reply'>

/** Returns the goal that a step's fields describe, or `null` if they have none. */
export function readGoal(fields: GoalFields, { text, hints, reply }: GoalText): GoalQuestion | null {
  const { goal, allow = [], solution = [], alsoSolvedBy = [], impossible = false } = fields
  if (goal === undefined) return null
  return {
    kind: 'goal',
    text,
    goal,
    // The question keeps the kinds of action in `allow`, and the specific actions in `buttons`.
    allow: allow.filter((control) => typeof control === 'string'),
    buttons: allow.filter((control) => typeof control !== 'string'),
    // Whether the simulation runs by itself between moves. It does not if the solution needs moves in quick succession.
    time: chooseGoalTime(solution),
    solution,
    alsoSolvedBy,
    isImpossible: impossible,
    hints,
    reply,
  }
}

/** Returns a goal's fields, without those that have their default values. */
export const writeGoalFields = (question: GoalQuestion): GoalFields => ({
  goal: question.goal,
  allow: [...question.buttons, ...question.allow],
  ...(question.solution.length > 0 && { solution: question.solution }),
  ...(question.alsoSolvedBy.length > 0 && { alsoSolvedBy: question.alsoSolvedBy }),
  ...(question.isImpossible && { impossible: true }),
})

/**
 * Lists the moves of a step's solution as timed script items, or none if the step has no goal. They are added to the
 * step's scene, so that later steps continue from the solved goal.
 */
export const listSolutionItems = ({ at, question }: ScenarioStep) =>
  question?.kind === 'goal' ? scheduleGoalMoves(at, question.solution) : []

/** Returns a scene without the moves of `step`'s solution, or `null` if its script lacks any of them. */
export function omitSolution(scene: Scenario, step: ScenarioStep): Scenario | null {
  let { script } = scene
  for (const item of listSolutionItems(step)) {
    const index = script.findLastIndex((other) => dequal(other, item))
    if (index === -1) return null
    script = script.toSpliced(index, 1)
  }
  return script === scene.script ? scene : { ...scene, script }
}
