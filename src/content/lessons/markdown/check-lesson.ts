import { dequal } from 'dequal'
import { forecastElections } from '#analysis/ask/elections.ts'
import { findGoalProblems, type GoalProblem } from '#analysis/goals/check-goal.ts'
import { runAndCheckConditions, type UnmetConditions } from '#analysis/goals/conditions.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt, beforeEventsAt, type StoredPosition } from '#core/simulation/history/position.ts'
import { buildDecisionQuestion } from '../../decisions/decision-step.ts'
import { describeDuration } from '../../narration/sentence.ts'
import type { LessonStep, LessonStepAssertions } from '../lesson.ts'
import { claimsSyntax } from './claims.ts'
import type { StepFields } from './fields.ts'
import { GOAL_FIELD_SYNTAXES } from './goal.ts'
import { interventionSyntax } from './interventions.ts'
import { formatYamlFields, formatYamlLine, type YamlData } from './yaml.ts'

/** Something that a step says or asks for, and that its run does not bear out. */
export interface LessonProblem {
  readonly stepId: string
  /** The field of the step that is wrong. It may be one that the step lacks. */
  readonly field: keyof StepFields
  readonly sentence: string
}

/**
 * Simulates a step, and returns its false claims, and why its goal or decision cannot be played as written.
 * @param randomAttempts How many random attempts an impossible goal must withstand.
 */

export function findStepProblems(step: LessonStep, randomAttempts?: number): LessonProblem[] {
  const { id: stepId, scene, claims, question } = step
  if (scene === null) return []
  const falseClaims = [
    ...(Object.keys(claims).length === 0 ? [] : describeFalseClaims(findFalseClaims(scene, step, claims))),
    ...describeFalseClaims(findFalseWhatIfClaims(scene, step, claims), 'afterWhatIf'),
  ]
  const problems = question?.kind === 'goal' ? findGoalProblems(scene, step, question, randomAttempts) : []
  const problemIn = (field: LessonProblem['field'], sentence: string) => ({ stepId, field, sentence })
  return [
    ...falseClaims.map((sentence) => problemIn('expect', sentence)),
    ...problems.map((problem) => problemIn(getGoalField(problem), describeGoalProblem(problem))),
    ...findDecisionProblems(scene, step).map((sentence) => problemIn('decide', sentence)),
  ]
}

/** A decision is found when its step is read, but the solution of a later step's goal can still change the run. */
function findDecisionProblems(scenario: Scenario, step: ScenarioStep): string[] {
  if (step.question?.kind !== 'decide') return []
  const found = buildDecisionQuestion(scenario, step, step.question)
  if (typeof found === 'string') return [found]
  return dequal(found, step.question) ? [] : [t('A later step’s solution changes this decision.')]
}

function findFalseClaims(
  scenario: Scenario,
  position: StoredPosition,
  claims: LessonStepAssertions,
): UnmetConditions {
  const { winners, afterWhatIf: _, ...conditions } = claims
  const { world, unmet } = runAndCheckConditions(scenario, position, conditions)
  if (winners === undefined) return unmet
  const actual = forecastElections(scenario, world.snapshot()).flatMap(({ server, wins }) =>
    wins ? [server] : [],
  )
  return actual.join() === winners.join() ? unmet : { ...unmet, winners: { claimed: winners, actual } }
}

function findFalseWhatIfClaims(
  scenario: Scenario,
  { at, question }: ScenarioStep,
  claims: LessonStepAssertions,
) {
  if (question?.kind !== 'what if') return {}
  const script = [
    ...scenario.script.filter((item) => item.at <= at),
    { ...beforeEventsAt(at), act: question.act },
    ...scenario.script.filter((item) => item.at > at),
  ]
  return findFalseClaims({ ...scenario, script }, afterEventsAt(question.until), claims.afterWhatIf ?? {})
}

/** Describes claims as they are written in a lesson. `parent` is the claim that they are nested in. */
const describeFalseClaims = (unmet: UnmetConditions, parent?: string): string[] =>
  Object.entries(unmet).map(([name, { claimed, actual }]) => {
    const write = (value: unknown): YamlData => Object(claimsSyntax.write({ [name]: value }))[name]
    const format = (data: YamlData) =>
      formatYamlFields(parent ? { [parent]: { [name]: data } } : { [name]: data }).join()
    const claim = format(write(claimed))
    if (actual == null)
      return t(/* id: claimDoesNotHold */ 'The step expects “{claim}”, but that is not true of the run.', {
        claim,
      })
    // JSON leaves out the values of servers that do not exist.
    const found = JSON.parse(JSON.stringify(actual))
    return t(/* id: claimDiffers */ 'The step expects “{claim}”, but the run has “{actual}”.', {
      claim,
      actual: format(write(found)),
    })
  })

function getGoalField(problem: GoalProblem): LessonProblem['field'] {
  if ('solution' in problem) return problem.solution > 0 ? 'alsoSolvedBy' : 'solution'
  return problem.kind === 'notImpossible' ? 'impossible' : 'goal'
}

function describeGoalProblem(problem: GoalProblem): string {
  const solution =
    'solution' in problem && problem.solution > 0 ? `alsoSolvedBy ${problem.solution}` : 'solution'
  switch (problem.kind) {
    case 'noControls':
      return t('The field “{name}” is missing.', { name: 'allow' })
    case 'reachedByWaiting':
      return t('Waiting is enough to reach the goal, at {time}.', { time: describeDuration(problem.at) })
    case 'notAllowed':
      return t('“{solution}” has a move that “allow” does not offer: {move}.', {
        solution,
        move: formatYamlLine(interventionSyntax.write(problem.act)),
      })
    case 'notReached':
      return t('“{solution}” does not reach the goal.', { solution })
    case 'needsTiming':
      return t(
        '“{solution}” works only if a move is made while time is running. Try other waits. If one is shorter than 100 ms, time stands still between all moves.',
        { solution },
      )
    case 'scriptInterferes':
      return t('The scene’s script acts between this step and {time}, when the solution reaches the goal.', {
        time: describeDuration(problem.at),
      })
    case 'notImpossible':
      return t('The goal is not impossible. These moves reach it: {moves}', {
        moves: formatYamlLine(GOAL_FIELD_SYNTAXES.solution.write(problem.moves)),
      })
  }
}
