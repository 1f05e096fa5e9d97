// Makes frozen runs of a lesson's slides, for exporting them and for the speaker's preview of the next one. A step has
// the fields of a position in its scene, so it can be passed wherever a position is expected.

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
  /** The index of the slide's step in the lesson. The index after the last step stands for the lesson's recap. */
  readonly index: number
  /** A step with a question has two slides, and a step without one has a `plain` slide. */
  readonly kind: 'plain' | 'question' | 'answer'
}

/**
 * Resolves to a frozen run that looks as the live slide does once it has finished playing. Rejects if the
 * simulation fails.
 * @param simulator A live run in which to simulate the slide's scenario. Its scenario and position are
 * changed.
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
  // Some kinds of question need more state to show their answer.
  const answeredKind = isAnswerRevealed ? step.question?.kind : undefined
  // Start from no picks, and let `completePicks` make them all.
  if (answeredKind === 'majorities') store.setState({ chosenAnswers: completePicks([], step.scene.servers) })
  // Set the state in which the author's solution has been shown.
  if (answeredKind === 'goal')
    store.setState({
      attempt: { phase: 'shown', hintCount: 0, isAtDeadEnd: false, goalAhead: null, resumeAt: null },
    })
  // The answer comes from simulating each server's election.
  if (answeredKind === 'winners') {
    const response = await simulator.request({ kind: 'winners', position: toRunPosition(step) })
    if (!response) throw new Error('the simulation has failed')
    store.setState({ electionForecasts: response.electionForecasts })
  }
  return frozen
}

/**
 * Seeks to what a slide shows. That is the step's own position, except for three kinds of answer: the end of
 * a goal's solution, the server's decision in a `decide` question, and the outcome of a `what if` question's
 * action.
 */
async function seekToSlide(run: Run, scene: Scenario, step: LessonStep, isAnswer: boolean): Promise<void> {
  const { question } = step
  if (question?.kind === 'goal') {
    // After the step, the scene's script holds the moves that solve the goal. `withGoalMoves` replaces that
    // part of the script: with no moves for the question's slide, and with the solution for the answer's.
    const moves = isAnswer ? question.solution : []
    const scenario = withGoalMoves(scene, step, moves)
    return seekInScenario(run, scenario, isAnswer ? findSolutionEnd(scene, step, question) : step)
  }
  if (isAnswer && question?.kind === 'decide') return seekInScenario(run, scene, question.until)
  await seekInScenario(run, scene, step)
  if (!isAnswer || question?.kind !== 'what if') return
  addIntervention(run, question.act)
  await run.player.seek({ kind: 'time', at: question.until })
}
