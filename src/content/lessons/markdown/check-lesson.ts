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
import { assertionsSyntax } from './conditions.ts'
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
 * Simulates a step. Returns one problem for each false assertion in its `expect` field, and for each flaw in its goal
 * or decision.
 * @param randomAttempts How many random attempts a goal that is marked as impossible must withstand.
 */
export function findStepProblems(step: LessonStep, randomAttempts?: number): LessonProblem[] {
  const { id: stepId, scene, assertions, question } = step
  if (scene === null) return []
  const hasAssertions = Object.keys(assertions).length > 0
  const falseAssertions = [
    ...(hasAssertions ? describeFalseAssertions(findFalseAssertions(scene, step, assertions)) : []),
    ...describeFalseAssertions(findFalseWhatIfAssertions(scene, step, assertions), 'afterWhatIf'),
  ]
  const goalProblems =
    question?.kind === 'goal' ? findGoalProblems(scene, step, question, randomAttempts) : []
  const problemIn = (field: LessonProblem['field'], sentence: string) => ({ stepId, field, sentence })
  return [
    ...falseAssertions.map((sentence) => problemIn('expect', sentence)),
    ...goalProblems.map((problem) => problemIn(getGoalField(problem), describeGoalProblem(problem))),
    ...findDecisionProblems(scene, step).map((sentence) => problemIn('decide', sentence)),
  ]
}

/**
 * Builds a decision's question again from the finished scenario, and reports any difference. The parser built it before
 * reading the later steps. Those can add actions to the scenario, such as a crash that solves a goal.
 */
function findDecisionProblems(scenario: Scenario, step: ScenarioStep): string[] {
  if (step.question?.kind !== 'decide') return []
  const rebuiltOrError = buildDecisionQuestion(scenario, step, step.question)
  if (typeof rebuiltOrError === 'string') return [rebuiltOrError]
  return dequal(rebuiltOrError, step.question) ? [] : [t('A later step’s solution changes this decision.')]
}

/** Runs a scenario up to `position`, and returns the assertions that fail there. Those in `afterWhatIf` are skipped. */
function findFalseAssertions(
  scenario: Scenario,
  position: StoredPosition,
  assertions: LessonStepAssertions,
): UnmetConditions {
  const { winners, afterWhatIf: _, ...conditions } = assertions
  const { world, unmet } = runAndCheckConditions(scenario, position, conditions)
  if (winners === undefined) return unmet
  const actual = forecastElections(scenario, world.snapshot(), position.at).flatMap(({ server, wins }) =>
    wins ? [server] : [],
  )
  return dequal(actual, winners) ? unmet : { ...unmet, winners: { claimed: winners, actual } }
}

/** If a step asks a what-if question, runs the scenario with that action added, and checks `afterWhatIf` at the end. */
function findFalseWhatIfAssertions(
  scenario: Scenario,
  { at, question }: ScenarioStep,
  assertions: LessonStepAssertions,
): UnmetConditions {
  if (question?.kind !== 'what if') return {}
  const script = [
    ...scenario.script.filter((item) => item.at <= at),
    { ...beforeEventsAt(at), act: question.act },
    ...scenario.script.filter((item) => item.at > at),
  ]
  return findFalseAssertions(
    { ...scenario, script },
    afterEventsAt(question.until),
    assertions.afterWhatIf ?? {},
  )
}

/**
 * Returns a sentence for each false assertion, which quotes it in the lesson's own syntax.
 * @param parentField The field that the assertions are nested in, if any.
 */
const describeFalseAssertions = (unmet: UnmetConditions, parentField?: string): string[] =>
  Object.entries(unmet).map(([name, { claimed, actual }]) => {
    const claim = formatAssertion(name, claimed, parentField)
    // Some conditions are simply true or false, and have no actual value to quote.
    if (actual == null)
      return t(/* id: claimDoesNotHold */ 'The step expects “{claim}”, but that is not true of the run.', {
        claim,
      })
    // A server that does not exist has the value `undefined`, which a round trip through JSON removes.
    const definedValues = JSON.parse(JSON.stringify(actual))
    return t(/* id: claimDiffers */ 'The step expects “{claim}”, but the run has “{actual}”.', {
      claim,
      actual: formatAssertion(name, definedValues, parentField),
    })
  })

/** Formats one assertion as a line of YAML, such as `leaders: [S1]` or `afterWhatIf: {committed: 2}`. */
function formatAssertion(name: string, value: unknown, parentField: string | undefined): string {
  // Assertions are always written as a map, although the type also allows a text or a list.
  const yamlMap = Object(assertionsSyntax.write({ [name]: value }))
  const data: YamlData = yamlMap[name]
  const [line = ''] = formatYamlFields(parentField ? { [parentField]: { [name]: data } } : { [name]: data })
  return line
}

/** The index of the solution in the field `solution`. Those in `alsoSolvedBy` are numbered from 1. */
const MAIN_SOLUTION_INDEX = 0

/** Returns the field that causes a problem. */
function getGoalField(problem: GoalProblem): LessonProblem['field'] {
  if ('solution' in problem) return problem.solution > MAIN_SOLUTION_INDEX ? 'alsoSolvedBy' : 'solution'
  return problem.kind === 'notImpossible' ? 'impossible' : 'goal'
}

function describeGoalProblem(problem: GoalProblem): string {
  const solutionName =
    'solution' in problem && problem.solution > MAIN_SOLUTION_INDEX
      ? `alsoSolvedBy ${problem.solution}`
      : 'solution'
  switch (problem.kind) {
    case 'noControls':
      return t('The field “{name}” is missing.', { name: 'allow' })
    case 'reachedByWaiting':
      return t('Waiting is enough to reach the goal, at {time}.', { time: describeDuration(problem.at) })
    case 'notAllowed':
      return t('“{solution}” has a move that “allow” does not offer: {move}.', {
        solution: solutionName,
        move: formatYamlLine(interventionSyntax.write(problem.act)),
      })
    case 'notReached':
      return t('“{solution}” does not reach the goal.', { solution: solutionName })
    case 'needsTiming':
      return t(
        '“{solution}” works only if a move is made while time is running. Try other waits. If one is shorter than 100 ms, time stands still between all moves.',
        { solution: solutionName },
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
