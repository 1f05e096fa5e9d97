// How Next, Back and jumps move through a lesson in present mode. They come from a clicker, the keyboard, the outline
// or the speaker window.
//
// Two things can temporarily take a slide's place: a detour, and a comparison of two runs. A scenario from the
// simulator can be presented too. Its steps then form a lesson that explains the scenario.

import { useEffect, useEffectEvent, useMemo } from 'react'
import { flushSync } from 'react-dom'
import type { Lesson } from '#content/lessons/lesson.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { stepPlayback } from '#services/actions/playback.ts'
import { cancelWaitingActions, getWaitingActionsStore } from '#services/actions/waiting-actions.ts'
import { stepLessonOrPlayback } from '#services/commands/core-commands.ts'
import { interruptWithDetour } from '#services/lesson-player/detour.ts'
import {
  type DetourStyle,
  endDetour,
  finishLesson,
  getCurrentStep,
  getLessonStore,
  getReachedStepIndex,
  goToAdjacentStep,
  isAtOrSeekingStep,
  isLessonSuspended,
  jumpToStep,
  type LessonPosition,
  type LessonState,
  returnToStep,
} from '#services/lesson-player/lesson-state.ts'
import { buildOutline, type PresentedLesson, presentedLessonStore } from '#services/lesson-player/outline.ts'
import { hasUnrevealedAnswer, revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { leaveTitleSlide, returnToTitleSlide } from '#services/lesson-player/title-slide.ts'
import { setSelection } from '#services/selection/selection.ts'
import { isAwayFromSummary, openSummary } from '#services/summary/open-summary.ts'
import { activeComparison, closeDialog, uiStore } from '#services/ui-state/ui-store.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { getNextLabel } from '#ui/lesson/navigation/StepNavigation.tsx'
import { findAdjacentPage, LAST_PAGE, type SlidePage, showSlidePage } from '#ui/lesson/slide/slide-pages.ts'
import { turnSummaryPage } from '#ui/summary/turn-page.ts'
import { leaveComparison } from '#ui/workspace/leave-comparison.ts'
import { getShownAnswers } from './shown-answers.ts'
import { showsAnswerUnasked } from './use-unasked-answers.ts'

/** Handles the "Next" command: reveals the slide's answer, or else moves to the next step. */
export function advancePresentation(run: Run): void {
  if (moveInSummary(run, 1)) return
  if (leaveTitleSlide(run)) return
  if (hasDepartedFromSlide(run)) return returnToSlide(run)
  if (turnSlidePage(run, 1)) return
  if (revealAnswerOrAdvance(run)) return
  // No step is ahead. At the last step, finish the lesson but stay on its page, so that one press too many does not
  // take the audience elsewhere. Anywhere else, advance the simulation as the Step forward button does.
  const isAtLastStep = isAtOrSeekingStep(run, getLessonStore(run).getState())
  if (isAtLastStep) finishLesson(run)
  else void stepPlayback(run, 1)
}

/** Handles the "Back" command, which retraces what "Next" has shown, answers included, back to the title slide. */
export function goBackInPresentation(run: Run): void {
  if (moveInSummary(run, -1)) return
  if (hasDepartedFromSlide(run)) return returnToSlide(run)
  if (turnSlidePage(run, -1)) return
  // A long slide is entered at its end, so it has to be rendered first.
  flushSync(() => goToPreviousSlide(run))
  showSlidePage(findPresentedSlide(), LAST_PAGE)
}

function goToPreviousSlide(run: Run): void {
  const state = getLessonStore(run).getState()
  if (goBackThroughAnswer(run, state)) return
  if (!explainsScenario(state.lesson)) {
    const hasReturnedToTitle = returnToTitleSlide(run)
    if (hasReturnedToTitle) return
  }
  // Both calls go to the previous step. If there is none, `stepLessonOrPlayback` rewinds the simulation instead.
  const hasNoSimulation = getCurrentStep(state)?.scene === null
  if (hasNoSimulation) goToAdjacentStep(run, -1)
  else stepLessonOrPlayback(run, -1)
}

/** Turns a page of the open summary, returns to it from one of its parts, or closes a QR code. Returns false elsewhere. */
function moveInSummary(run: Run, direction: 1 | -1): boolean {
  if (uiStore.getState().dialog === 'qrCode') closeDialog()
  else if (isSummaryOpen()) turnSummaryPage(direction)
  else if (isAwayFromSummary(run)) openSummary(run)
  else return false
  return true
}

/** Shows the next or previous page of a slide whose text does not fit. Returns false if there is none. */
function turnSlidePage(run: Run, direction: 1 | -1): boolean {
  const page = findSlidePage(run, direction)
  if (page !== null) showSlidePage(findPresentedSlide(), page)
  return page !== null
}

function findSlidePage(run: Run, direction: 1 | -1): SlidePage | null {
  const { isPlayingToStep, isAnswerRevealed, isFinished } = getLessonStore(run).getState()
  if (isPlayingToStep || hasDepartedFromSlide(run)) return null
  // The text above a question has been shown before its answer.
  const showsAnswer = isAnswerRevealed && !isFinished
  return findAdjacentPage(findPresentedSlide(), direction, showsAnswer ? ['caption'] : ['text', 'caption'])
}

/** Returns the element of the slide that the audience sees, or an empty stand-in if something has taken its place. */
export const findPresentedSlide = (): ParentNode =>
  document.querySelector('.presentation-view .slide') ?? new DocumentFragment()

const isSummaryOpen = (): boolean => uiStore.getState().dialog === 'summary'

/** Goes from an answer to its question, or from the slide after an answer to that answer. Returns false elsewhere. */
function goBackThroughAnswer(run: Run, state: LessonState): boolean {
  const { lesson, index, isFinished, isAnswerRevealed, isPlayingToStep } = state
  if (!isPlayingToStep && !isAtOrSeekingStep(run, state)) return false
  if (isAnswerRevealed && !isFinished && !showsAnswerUnasked(state)) {
    // Jumping to the current step resets its question.
    void jumpToStep(run, index)
    return true
  }
  if (index === state.detourFrom?.entryIndex) return false
  // On the closing slide, `index` is still that of the last step.
  const previousIndex = isFinished ? index : index - 1
  const previousStep = lesson.steps[previousIndex]
  const answer = previousStep && getShownAnswers(run).get(previousStep)
  if (!answer?.isAnswerRevealed) return false
  void jumpToStep(run, previousIndex, answer)
  return true
}

/** A slide that a presentation is about to show. Plain data, which can be sent to another window. */
export interface UpcomingSlide {
  /** The 0-based index of the step. */
  readonly index: number
  /** Whether the slide shows the step, the step with its answer revealed, or the end of the lesson. */
  readonly kind: 'step' | 'answer' | 'end'
  /** Whether `index` is that of the step to which a detour returns. */
  readonly endsDetour?: true
  /** Set if this is a further page of the current slide. */
  readonly page?: SlidePage
}

/** Predicts the slide that `advancePresentation` will lead to. Returns `null` if there is no further one. */
export function getUpcomingSlide(run: Run): UpcomingSlide | null {
  const state = getLessonStore(run).getState()
  const { lesson, index, isAnswerRevealed, detourFrom } = state
  const page = findSlidePage(run, 1)
  if (page !== null)
    return { index, kind: state.isFinished ? 'end' : isAnswerRevealed ? 'answer' : 'step', page }
  if (lesson.steps.length === 0 || state.isFinished) return null
  if (nextShowsCurrentStep(run, state)) return { index, kind: isAnswerRevealed ? 'answer' : 'step' }
  if (hasUnrevealedAnswer(state) && isAtOrSeekingStep(run, state)) return { index, kind: 'answer' }
  // The reached step is the current one, or the last one that playback has passed if it has moved elsewhere.
  const nextIndex = getReachedStepIndex(run, state) + 1
  if (nextIndex < lesson.steps.length) return { index: nextIndex, kind: 'step' }
  if (detourFrom === null) return { index, kind: 'end' }
  // A detour from the user's own run returns to no slide.
  if (getCurrentStep(detourFrom) === undefined) return null
  return {
    index: detourFrom.index,
    kind: detourFrom.answer.isAnswerRevealed ? 'answer' : 'step',
    endsDetour: true,
  }
}

/** Whether "Next" shows the current step, because something else covers it or playback has yet to get there. */
function nextShowsCurrentStep(run: Run, state: LessonState): boolean {
  const comparison = activeComparison()
  if (comparison !== null) {
    // Revealing the answer to a "what if" question opens a comparison, with the question's text as its title. From that
    // comparison, Next goes on to the following step. From any other, it returns to the current step.
    return comparison.title === undefined || comparison.title !== getCurrentStep(state)?.question?.text
  }
  const { isAtTitle, isPlayingToStep, attempt } = state
  // The presenter can try a goal, or play its solution.
  const isPlayingGoalSolution = attempt?.phase === 'showing'
  return isAtTitle || isPlayingToStep || isPlayingGoalSolution || hasDepartedFromSlide(run)
}

/** Returns what `advancePresentation` will do, as the label of its button. */
export function getPresentationNextLabel(run: Run): string {
  const state = getLessonStore(run).getState()
  if (isSummaryOpen() || uiStore.getState().dialog === 'qrCode') return t('Continue')
  if (isAwayFromSummary(run)) return t('Back to the summary')
  if (activeComparison() !== null) return t('Back to the lecture')
  if (state.isAtTitle) return t('Start')
  if (findSlidePage(run, 1) !== null) return t('Continue')
  return hasDepartedFromSlide(run) ? t('Back to the lecture') : getNextLabel(run, state)
}

/**
 * Whether the presenter has acted on a slide's cluster, has begun to, or has played it to another position. Next and
 * Back then both return to the slide, so that no slide is skipped.
 */
function hasDepartedFromSlide(run: Run): boolean {
  const state = getLessonStore(run).getState()
  if (state.lesson.steps.length === 0) return false
  // An action has begun if the presenter has picked a tool, such as Crash, or if the action is waiting for a leader.
  const hasBegunAction =
    run.state.getState().tool !== 'select' || getWaitingActionsStore(run).getState().actions.length > 0
  const isAttemptingGoal = state.attempt?.phase === 'trying'
  const hasEditedScenario = isLessonSuspended(run, state)
  return hasBegunAction || hasPlayedAwayFromStep(run, state) || hasEditedScenario || isAttemptingGoal
}

function hasPlayedAwayFromStep(run: Run, state: LessonState): boolean {
  // A scenario's own steps are only bookmarks in its run, so the presenter is free to play past them.
  if (explainsScenario(state.lesson)) return false
  const { isPlayingToStep, isSeeking } = state
  // A pause, such as for "Why?", leaves a transition unfinished.
  const isMovingToStep =
    isSeeking || (isPlayingToStep && (run.state.getState().playing || run.player.isSeeking()))
  return !isMovingToStep && !isAtOrSeekingStep(run, state)
}

/** Whether the presenter is away from the presentation's own slide, so that `returnToPresentation` has something to do. */
export const isAwayFromPresentation = (run: Run): boolean =>
  hasDepartedFromSlide(run) || getLessonStore(run).getState().detourFrom !== null

/** Returns to the presentation's own slide, from a detour or from acting on its cluster. */
export function returnToPresentation(run: Run): void {
  cancelWaitingActions(run)
  if (!endDetour(run)) returnToSlide(run)
}

/** Shows the current slide as it was before the presenter acted on its cluster. */
function returnToSlide(run: Run): void {
  cancelWaitingActions(run)
  setSelection(run, null)
  void returnToStep(run)
}

/** Jumps to a step (1-based) of the presentation, out of any title slide, comparison or detour. */
export function goToPresentationStep(run: Run, stepNumber: number): void {
  leaveComparison(run)
  const mainRun = uiStore.getState().detour?.interrupted ?? run
  endDetour(run)
  void jumpToStep(mainRun, stepNumber - 1)
}

/** Returns the lesson being presented and the index of its current step, even during a detour. */
export const getMainLesson = (state: LessonState): LessonPosition => state.detourFrom ?? state

/** Returns the number of the presentation's current step, starting at 1. It is 0 on the title slide. */
export const getPresentedStepNumber = (state: LessonState): number =>
  state.isAtTitle ? 0 : getMainLesson(state).index + 1

/** Shows another lesson from one of its steps (1-based), and then returns to the slide. */
export function showDetour(run: Run, lesson: Lesson, stepNumber: number, style: DetourStyle): void {
  leaveComparison(run)
  void interruptWithDetour(run, lesson, stepNumber - 1, style)
}

/** While mounted, offers the run's lesson to the outline, the command palette and the dialogs, which move through it. */
export function useOfferPresentedLesson(moves: Pick<PresentedLesson, 'goToStep' | 'showDetour'>): void {
  const lesson = useLessonState((state) => getMainLesson(state).lesson)
  const stepNumber = useLessonState(getPresentedStepNumber)
  const goToStep = useEffectEvent(moves.goToStep)
  const showDetour = useEffectEvent(moves.showDetour)
  const sections = useMemo(() => buildOutline(lesson), [lesson])
  useEffect(() => {
    presentedLessonStore.setState({ sections, stepNumber, goToStep, showDetour }, true)
    return () => presentedLessonStore.setState(null, true)
  }, [sections, stepNumber])
}
