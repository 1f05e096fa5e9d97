// How the fields of a goal are written. See docs/lessons.md.

import { dequal } from 'dequal'
import { micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import {
  chooseGoalTime,
  GOAL_CONTROLS,
  type GoalControl,
  type GoalMove,
  type GoalQuestion,
  groupMovesByClick,
  scheduleGoalMoves,
} from '#core/scenario/goal.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { conditionsSyntax } from './claims.ts'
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
  readonly goal?: ClusterConditions
  readonly allow?: readonly (GoalControl | Intervention)[]
  readonly solution?: readonly GoalMove[]
  readonly alsoSolvedBy?: readonly (readonly GoalMove[])[]
  readonly impossible?: boolean
}

const controlNameSyntax = choiceSyntax(GOAL_CONTROLS)

/** One word names a kind of action, and anything longer is a specific one. */
const controlSyntax: Syntax<GoalControl | Intervention> = {
  read: (node) =>
    (typeof node.value === 'string' && !node.value.includes(' ')
      ? controlNameSyntax
      : interventionSyntax
    ).read(node),
  write: (control) => (typeof control === 'string' ? control : interventionSyntax.write(control)),
}

/** Actions with waits between them. `cut-link S1 S2` and `restore-link S1 S2` act on both directions, as a link's button does. */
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
      const isLink = /^(cut|restore)-link /.test(text)
      const act = interventionSyntax.read(isLink ? { ...item, value: text.replace('-link', '') } : item)
      moves.push({ wait, act })
      wait = micros(0)
      if (isLink && (act.kind === 'Cut' || act.kind === 'Mend'))
        moves.push({ wait, act: { ...act, from: act.to, to: act.from } })
    }
    return moves
  },
  write: (moves) =>
    groupMovesByClick(moves).flatMap(({ wait, acts: [act, reverse] }) => {
      const written = interventionSyntax.write(act)
      return [
        ...(wait > 0 ? [`wait ${timeSyntax.write(wait)}`] : []),
        reverse === undefined ? written : `${written}`.replace(' ', '-link '),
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
    allow: allow.filter((control) => typeof control === 'string'),
    buttons: allow.filter((control) => typeof control !== 'string'),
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

/** Lists the script items that a step adds to its scene, which continues from the solution to its goal. */
export const listSolutionItems = ({ at, question }: ScenarioStep) =>
  question?.kind === 'goal' ? scheduleGoalMoves(at, question.solution) : []

/** Returns a scene without the items that `step` adds to it, or `null` if the scene lacks any of them. */
export function omitSolution(scene: Scenario, step: ScenarioStep): Scenario | null {
  let { script } = scene
  for (const item of listSolutionItems(step)) {
    const index = script.findLastIndex((other) => dequal(other, item))
    if (index === -1) return null
    script = script.toSpliced(index, 1)
  }
  return script === scene.script ? scene : { ...scene, script }
}
