import { arePicksComplete, completePicks, togglePick } from '#analysis/decisions/majority-picks.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { GoalQuestion } from '#core/scenario/goal.ts'
import { NO_SERVER_ANSWER, type TourStep } from '#core/scenario/tour-step.ts'
import type { Run } from '#engine/client/run/run.ts'
import { startComparison } from '../ui-state/ui-store.ts'
import {
  getTourStepPosition,
  getTourStore,
  goToAdjacentTourStep,
  isAtOrSeekingTourStep,
  jumpToTourStep,
  type Tour,
} from './tour.ts'

/**
 * Records a server id, option index or number as the user's answer to the current tour question. Toggles it
 * if the question allows several answers.
 */
export function chooseTourAnswer(run: Run, choice: number): void {
  const tour = getTourStore(run)
  const { chosenAnswers, isAnswerRevealed, entries, index, isAnimating } = tour.getState()
  const question = entries[index]?.step.question
  if (isAnswerRevealed || isAnimating || question == null || question.kind === 'what if') return
  if (question.kind === 'goal') return
  if (question.kind === 'do') return void (question.server === choice && goToAdjacentTourStep(run, 1))
  if (question.kind === 'majorities') {
    const count = countServers(run)
    const picks = togglePick(chosenAnswers, choice, count)
    return tour.setState({ chosenAnswers: picks, isAnswerRevealed: arePicksComplete(picks, count) })
  }
  const isSingleChoice =
    question.kind !== 'winners' && (question.kind !== 'servers' || question.right.length === 1)
  if (isSingleChoice) tour.setState({ chosenAnswers: [choice] })
  else if (chosenAnswers.includes(choice))
    tour.setState({ chosenAnswers: chosenAnswers.filter((other) => other !== choice) })
  else if (choice === NO_SERVER_ANSWER || chosenAnswers.includes(NO_SERVER_ANSWER))
    tour.setState({ chosenAnswers: [choice] })
  else tour.setState({ chosenAnswers: [...chosenAnswers, choice].sort((a, b) => a - b) })
}

const countServers = ({ state }: Run): number => state.getState().scenario.servers

/** Lets the user pick two other majorities. */
export const clearMajorityPicks = (run: Run): void =>
  getTourStore(run).setState({ chosenAnswers: [], isAnswerRevealed: false })

/** Handles a click on a server in the picture. It does nothing unless the current step asks for one. */
export function pickServerInTour(run: Run, server: number): void {
  if (isTourAwaitingServerClick(getTourStore(run).getState())) chooseTourAnswer(run, server)
}

/** Withdraws the user's answer to the current tour question, unless the solution is already revealed. */
export function clearTourAnswer(run: Run): void {
  const tour = getTourStore(run)
  if (!tour.getState().isAnswerRevealed) tour.setState({ chosenAnswers: [] })
}

/** Rewinds to the current step and asks its question again. Resolves when the step is displayed. */
export const retryTourQuestion = (run: Run): Promise<void> =>
  jumpToTourStep(run, getTourStore(run).getState().index, { isRetry: true })

/** Answers the current tour question and reveals the solution. It also brings back an earlier answer. */
export function submitTourAnswer(run: Run, chosenAnswers: readonly number[]): void {
  getTourStore(run).setState({ chosenAnswers })
  void revealAnswer(run)
}

/** The longest that a message takes to arrive after an answer. What other servers do meanwhile is not the subject. */
const MAX_ANSWER_PLAY_MS = 1500

/**
 * Reveals the answer to the current tour question. For "who can win?", it first simulates the elections. For
 * "what if?", it opens a side-by-side comparison. If the user was the server, it plays the server's own decision.
 */
async function revealAnswer(run: Run): Promise<void> {
  const tour = getTourStore(run)
  const { entries, index, chosenAnswers } = tour.getState()
  const step = entries[index]?.step
  if (step?.question?.kind === 'what if') {
    const { act: intervention, until, text: title } = step.question
    startComparison({ intervention, until, title })
  }
  if (step?.question?.kind === 'majorities')
    return tour.setState({
      isAnswerRevealed: true,
      chosenAnswers: completePicks(chosenAnswers, countServers(run)),
    })
  if (step?.question?.kind === 'decide') {
    tour.setState({ isAnswerRevealed: true })
    return run.player.playTo({ kind: 'time', ...step.question.until }, { maxMs: MAX_ANSWER_PLAY_MS })
  }
  if (step?.question?.kind !== 'winners') return tour.setState({ isAnswerRevealed: true })
  const found = await run.request({ kind: 'winners', position: getTourStepPosition(step) })
  if (tour.getState().index === index)
    tour.setState({
      isAnswerRevealed: true,
      chosenAnswers,
      electionForecasts: found?.electionForecasts ?? [],
    })
}

/**
 * Handles a tour's Next button: reveals the answer to an open question, skips to the end of a goal's solution, or else
 * moves to the next step. Returns false if there is nothing to do.
 */
export function revealAnswerOrAdvanceTour(run: Run): boolean {
  const tour = getTourStore(run).getState()
  if (tour.attempt?.phase === 'showing') {
    run.player.jumpToDestination()
    getTourStore(run).setState({ attempt: { ...tour.attempt, phase: 'shown' } })
    return true
  }
  if (!hasUnrevealedAnswer(tour) || !isAtOrSeekingTourStep(run, tour)) return goToAdjacentTourStep(run, 1)
  void revealAnswer(run)
  return true
}

/** Whether the current tour step has a question whose answer has not been revealed yet. */
export function hasUnrevealedAnswer({ entries, index, isAnswerRevealed }: Tour): boolean {
  const question = entries[index]?.step.question ?? null
  // Homework withholds the solution to a challenge.
  if (question?.kind === 'goal' && question.solution.length === 0 && !question.isImpossible) return false
  return question !== null && question.kind !== 'do' && !isAnswerRevealed
}

/** Returns the goal toward which the user can act on the cluster now, or `null` if there is none. */
export function getOpenGoal({ entries, index, attempt, isAnswerRevealed }: Tour): GoalQuestion | null {
  const question = entries[index]?.step.question
  return question?.kind === 'goal' && attempt !== null && !isAnswerRevealed ? question : null
}

/** Whether the current tour step asks for an answer and the user has not entered one yet. */
export const isAwaitingAnswer = (tour: Tour): boolean =>
  hasUnrevealedAnswer(tour) &&
  !tour.isAnimating &&
  tour.chosenAnswers.length === 0 &&
  tour.entries[tour.index]?.step.question?.kind !== 'goal' &&
  tour.entries[tour.index]?.step.question?.kind !== 'what if'

/** Whether the current tour step has a question that is answered by choosing servers. */
export function isServerChoiceQuestion({ entries, index }: Tour): boolean {
  const kind = entries[index]?.step.question?.kind
  return kind === 'servers' || kind === 'winners'
}

/** Whether the current tour step asks the user to click a server. */
export function isTourAwaitingServerClick(tour: Tour): boolean {
  const question = tour.entries[tour.index]?.step.question
  if (question?.kind === 'do') return question.server !== null
  return (isServerChoiceQuestion(tour) || question?.kind === 'majorities') && !tour.isAnswerRevealed
}

/**
 * Returns the servers that correctly answer the current tour question, or `null` if it is not about servers
 * or the answer is not known yet.
 */
export function getCorrectAnswerServers({
  entries,
  index,
  electionForecasts,
}: Tour): readonly ServerId[] | null {
  const question = entries[index]?.step.question
  if (question?.kind === 'servers') return question.right
  if (question?.kind !== 'winners' || electionForecasts === null) return null
  return electionForecasts.filter(({ wins }) => wins).map(({ server }) => server)
}

/** Returns the step whose text is on screen: the current one, or the one before while playback moves to a step without text. */
export function getNarratedStep({ entries, index, isAnimating }: Tour): TourStep | undefined {
  const current = entries[index]?.step
  return isAnimating && current?.text === '' ? (entries[index - 1]?.step ?? current) : current
}
