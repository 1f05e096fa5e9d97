import { completePicks } from '#analysis/decisions/majority-picks.ts'
import { findSolutionEnd, withGoalMoves } from '#analysis/goals/attempt.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { Run } from '#engine/client/run/run.ts'
import { addIntervention } from '../actions/edit.ts'
import { freezeRun, seekInScenario } from './frozen-run.ts'
import { attachStep, getLessonStore } from './lesson-state.ts'

/** One of the slides of a lesson. */
export interface SlidePosition {
  /** The index of the slide's step in the lesson. The recap comes after the last. */
  readonly index: number
  /** A step with a question has two slides, and a step without one has a `plain` slide. */
  readonly kind: 'plain' | 'question' | 'answer'
}

/**
 * Resolves to a frozen run in the state in which the live slide comes to rest. For an answer, that is after the
 * decision, the goal's solution or the what-if run has played. Rejects if the simulation fails.
 */
export async function freezeSlide(simulator: Run, lesson: Lesson, slide: SlidePosition): Promise<Run> {
  const { index, kind } = slide
  const step = lesson.steps[index]
  const isAnswerRevealed = kind === 'answer'
  if (!step?.scene) {
    const blank = new Run()
    attachStep(blank, { lesson, index })
    getLessonStore(blank).setState({ isAnswerRevealed })
    return blank
  }
  await seekToSlide(simulator, step.scene, step, isAnswerRevealed)
  const frozen = await freezeRun(simulator, { lesson, index })
  const store = getLessonStore(frozen)
  store.setState({ isAnswerRevealed })
  const asks = isAnswerRevealed ? step.question?.kind : undefined
  if (asks === 'majorities') store.setState({ chosenAnswers: completePicks([], step.scene.servers) })
  if (asks === 'goal')
    store.setState({ attempt: { phase: 'shown', hintCount: 0, isAtDeadEnd: false, resumeAt: null } })
  if (asks === 'winners') {
    const response = await simulator.request({ kind: 'winners', position: toRunPosition(step) })
    if (!response) throw new Error('the simulation has failed')
    store.setState({ electionForecasts: response.electionForecasts })
  }
  return frozen
}

async function seekToSlide(run: Run, scene: Scenario, step: LessonStep, isAnswer: boolean): Promise<void> {
  const { question } = step
  if (question?.kind === 'goal') {
    // The scene itself continues with the solution.
    const scenario = withGoalMoves(scene, step, isAnswer ? question.solution : [])
    return seekInScenario(run, scenario, isAnswer ? findSolutionEnd(scene, step, question) : step)
  }
  await seekInScenario(run, scene, isAnswer && question?.kind === 'decide' ? question.until : step)
  if (!isAnswer || question?.kind !== 'what if') return
  addIntervention(run, question.act)
  await run.player.seek({ kind: 'time', at: question.until })
}
