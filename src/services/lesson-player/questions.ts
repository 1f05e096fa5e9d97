// Records the user's answer to the question at a lesson's current step, and reveals the solution.

import { arePicksComplete, completePicks, togglePick } from '#analysis/decisions/majority-picks.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { NO_SERVER_ANSWER } from '#core/scenario/step.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '../actions/playback.ts'
import { startComparison } from '../ui-state/ui-store.ts'
import {
  getCurrentStep,
  getLessonStore,
  goToAdjacentStep,
  isAtOrSeekingStep,
  isAtStep,
  jumpToStep,
  type LessonState,
} from './lesson-state.ts'

/**
 * Records a server id, option index or number as the user's answer to the current question. Toggles it
 * if the question allows several answers.
 */
export function chooseAnswer(run: Run, choice: number): void {
  const store = getLessonStore(run)
  const { chosenAnswers, isAnswerRevealed, lesson, index, isPlayingToStep } = store.getState()
  const question = lesson.steps[index]?.question
  if (isAnswerRevealed || isPlayingToStep || question == null) return
  if (question.kind === 'what if' || question.kind === 'goal') return
  if (question.kind === 'majorities') {
    const count = countServers(run)
    const picks = togglePick(chosenAnswers, choice, count)
    return store.setState({ chosenAnswers: picks, isAnswerRevealed: arePicksComplete(picks, count) })
  }
  const allowsSeveral =
    question.kind === 'winners' || (question.kind === 'servers' && question.right.length !== 1)
  store.setState({ chosenAnswers: allowsSeveral ? toggleServerChoice(chosenAnswers, choice) : [choice] })
}

/** Adds a server to a sorted answer, or removes it. "None of them" and the servers exclude each other. */
function toggleServerChoice(chosen: readonly number[], choice: number): number[] {
  if (chosen.includes(choice)) return chosen.filter((other) => other !== choice)
  if (choice === NO_SERVER_ANSWER || chosen.includes(NO_SERVER_ANSWER)) return [choice]
  return [...chosen, choice].sort((a, b) => a - b)
}

const countServers = ({ state }: Run): number => state.getState().scenario.servers

/** Lets the user pick two other majorities. */
export const clearMajorityPicks = (run: Run): void =>
  getLessonStore(run).setState({ chosenAnswers: [], isAnswerRevealed: false })

/** Handles a click on a server in the picture. It does nothing unless the current step asks for one. */
export function pickServerAsAnswer(run: Run, server: number): void {
  if (isAwaitingServerClick(getLessonStore(run).getState())) chooseAnswer(run, server)
}

/** Withdraws the user's answer to the current question, unless the solution is already revealed. */
export function clearAnswer(run: Run): void {
  const store = getLessonStore(run)
  if (!store.getState().isAnswerRevealed) store.setState({ chosenAnswers: [] })
}

/** Rewinds to the current step and asks its question again. Resolves when the step is displayed. */
export const retryQuestion = (run: Run): Promise<void> =>
  jumpToStep(run, getLessonStore(run).getState().index, { isRetry: true })

/** Answers the current question and reveals the solution. Also used to restore an earlier answer. */
export function submitAnswer(run: Run, chosenAnswers: readonly number[]): void {
  getLessonStore(run).setState({ chosenAnswers })
  void revealAnswer(run)
}

/**
 * After a `decide` question is answered, playback takes at most this long to deliver the message to the real
 * server.
 */
const MAX_ANSWER_PLAY_MS = 1500

/**
 * Reveals the answer to the current question. For `winners`, it first simulates the elections. For `what if`,
 * it opens a side-by-side comparison. For `decide`, it plays the real server's decision.
 */
async function revealAnswer(run: Run): Promise<void> {
  const store = getLessonStore(run)
  const { lesson, index, chosenAnswers } = store.getState()
  const step = lesson.steps[index]
  switch (step?.question?.kind) {
    case 'what if': {
      const { act: intervention, until, text: title } = step.question
      startComparison({ intervention, until, title })
      return store.setState({ isAnswerRevealed: true })
    }
    case 'majorities':
      return store.setState({
        isAnswerRevealed: true,
        chosenAnswers: completePicks(chosenAnswers, countServers(run)),
      })
    case 'decide':
      store.setState({ isAnswerRevealed: true })
      return run.player.playTo(toRunPosition(step.question.until), { maxMs: MAX_ANSWER_PLAY_MS })
    case 'winners':
      return revealElectionWinners(run, step)
    default:
      return store.setState({ isAnswerRevealed: true })
  }
}

/**
 * Simulates an election for each server, and then reveals who wins. It also restores the submitted answer, in
 * case the user has changed it during the simulation.
 */
async function revealElectionWinners(run: Run, step: LessonStep): Promise<void> {
  const store = getLessonStore(run)
  const { chosenAnswers } = store.getState()
  const response = await run.request({ kind: 'winners', position: toRunPosition(step) })
  if (getCurrentStep(store.getState()) === step)
    store.setState({
      isAnswerRevealed: true,
      chosenAnswers,
      electionForecasts: response?.electionForecasts ?? [],
    })
}

/**
 * Handles a lesson's Next button: reveals the answer to an open question, skips to the end of a goal's
 * solution or of a successful attempt, or else moves to the next step. Returns false if there is nothing to do.
 * A press before a question is shown is ignored, because it would forfeit the question.
 */
export function revealAnswerOrAdvance(run: Run): boolean {
  const state = getLessonStore(run).getState()
  if (state.attempt?.phase === 'showing') {
    run.player.skipToDestination()
    getLessonStore(run).setState({ attempt: { ...state.attempt, phase: 'shown' } })
    return true
  }
  if (state.attempt?.goalAhead) {
    pausePlayback(run)
    void run.player.seek(state.attempt.goalAhead)
    return true
  }
  if (isQuestionLoading(run, state)) return true
  if (!hasUnrevealedAnswer(state) || !isAtStep(run, state)) return goToAdjacentStep(run, 1)
  void revealAnswer(run)
  return true
}

/** Whether the current step has a question whose answer has not been revealed yet. */
export function hasUnrevealedAnswer({ lesson, index, isAnswerRevealed }: LessonState): boolean {
  const question = lesson.steps[index]?.question ?? null
  // In homework, a goal comes without its solution, so there is nothing to reveal.
  if (question?.kind === 'goal' && question.solution.length === 0 && !question.isImpossible) return false
  return question !== null && !isAnswerRevealed
}

/** Whether playback is still jumping to a step with an unanswered question, as after a reload. */
export function isQuestionLoading(run: Run, state: LessonState): boolean {
  if (!hasUnrevealedAnswer(state) || state.isPlayingToStep) return false
  return state.isSeeking || (isAtOrSeekingStep(run, state) && !isAtStep(run, state))
}

/** Whether a run's lesson is at, or moving to, a step with an unanswered question. */
export function isQuestionOpen(run: Run): boolean {
  const state = getLessonStore(run).getState()
  return hasUnrevealedAnswer(state) && (state.isPlayingToStep || state.isSeeking || isAtStep(run, state))
}

/** Whether the picture must avoid giving away the current question's answer. A goal has no answer to give away. */
export const isAnswerWithheld = (state: LessonState): boolean =>
  hasUnrevealedAnswer(state) && getCurrentStep(state)?.question?.kind !== 'goal'

/** Returns the goal toward which the user can act on the cluster now, or `null` if there is none. */
export function getOpenGoal({ lesson, index, attempt, isAnswerRevealed }: LessonState): GoalQuestion | null {
  const question = lesson.steps[index]?.question
  return question?.kind === 'goal' && attempt !== null && !isAnswerRevealed ? question : null
}

/** Whether the current step asks for an answer and the user has not entered one yet. */
export const isAwaitingAnswer = (state: LessonState): boolean =>
  hasUnrevealedAnswer(state) &&
  !state.isPlayingToStep &&
  state.chosenAnswers.length === 0 &&
  getCurrentStep(state)?.question?.kind !== 'goal' &&
  getCurrentStep(state)?.question?.kind !== 'what if'

/** Whether the current step has a question that is answered by choosing servers. */
export function isServerChoiceQuestion({ lesson, index }: LessonState): boolean {
  const kind = lesson.steps[index]?.question?.kind
  return kind === 'servers' || kind === 'winners'
}

/** Whether the current step asks the user to click a server. */
export function isAwaitingServerClick(state: LessonState): boolean {
  const question = getCurrentStep(state)?.question
  return (isServerChoiceQuestion(state) || question?.kind === 'majorities') && !state.isAnswerRevealed
}

/**
 * Returns the servers that correctly answer the current question, or `null` if it is not about servers
 * or the answer is not known yet.
 */
export function getCorrectAnswerServers({
  lesson,
  index,
  electionForecasts,
}: LessonState): readonly ServerId[] | null {
  const question = lesson.steps[index]?.question
  if (question?.kind === 'servers') return question.right
  if (question?.kind !== 'winners' || electionForecasts === null) return null
  return electionForecasts.filter(({ wins }) => wins).map(({ server }) => server)
}

/**
 * Returns the step whose text is on screen. That is the current step, except that the previous step's text
 * stays while playback moves to a step without text.
 */
export function getNarratedStep({ lesson, index, isPlayingToStep }: LessonState): LessonStep | undefined {
  const current = lesson.steps[index]
  const previous = lesson.steps[index - 1]
  const isMovingToStepWithoutText = isPlayingToStep && current?.text === ''
  return isMovingToStepWithoutText && previous?.scene ? previous : current
}
