import { ChevronLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { isPredictionStep } from '#services/lesson-player/current-step.ts'
import {
  finishLesson,
  getCurrentStep,
  goToAdjacentStep,
  isAtStep,
  type LessonState,
} from '#services/lesson-player/lesson-state.ts'
import {
  getOpenGoal,
  hasUnrevealedAnswer,
  isAwaitingAnswer,
  isQuestionLoading,
  revealAnswerOrAdvance,
} from '#services/lesson-player/questions.ts'
import { returnToTitleSlide } from '#services/lesson-player/title-slide.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import {
  useIsAtStep,
  useLessonPlayback,
  useLessonState,
  useStepIndex,
} from '../../components/hooks/use-lesson-state.ts'
import { StepProgress } from './StepProgress.tsx'
import '../question/step-content.css'

/** Explains why a question that requires an answer cannot be checked yet. */
export const ANSWER_REQUIRED_MESSAGE = t('Answer the question first.')

/** The label and handler of the button shown after a lesson's last step, such as "Next lesson". */
export interface LessonEndAction {
  readonly label: string
  readonly onSelect: () => void
}

/** What a lesson's page decides about its navigation. */
export interface StepNavigationProps {
  /** Replaces Next at the last step. */
  readonly endAction: LessonEndAction | null
  /** Whether Back leads from the first step to a title slide. */
  readonly hasTitleSlide?: boolean
  /** Whether a summary comes between the last step and `endAction`. */
  readonly hasSummary?: boolean
  /** Whether a solution is shown only after the user has entered an answer. */
  readonly requiresAnswer?: boolean
  /** The index of the last unlocked step, which the progress bar can jump to. By default, all are unlocked. */
  readonly lastUnlockedIndex?: number | undefined
  /** In a series of one-step exercises, the buttons for that series. They replace Back and the progress bar. */
  readonly seriesButtons?: ReactNode
  /** The shortcut to show for the forward button. */
  readonly hotkey?: string | undefined
}

/** A lesson's Back and Next buttons, and its progress. Next also checks or reveals the answer to a question. */
export function StepNavigation({
  lastUnlockedIndex = Number.POSITIVE_INFINITY,
  seriesButtons,
  hasTitleSlide = false,
  ...forwardProps
}: StepNavigationProps) {
  return (
    <div className="step-nav">
      {seriesButtons ?? (
        <>
          <BackButton hasTitleSlide={hasTitleSlide} />
          <StepProgress lastUnlockedIndex={lastUnlockedIndex} />
        </>
      )}
      <ForwardButton {...forwardProps} />
    </div>
  )
}

function BackButton({ hasTitleSlide }: { readonly hasTitleSlide: boolean }) {
  const run = useRun()
  const stepIndex = useStepIndex()
  const isAtStep = useIsAtStep()
  // The index is that of the last step that the playhead has reached, or -1 if it is earlier in the run than all.
  const isBeforeFirstStep = stepIndex < 0
  const isAtFirstStep = stepIndex === 0 && isAtStep
  const isAtStart = isBeforeFirstStep || (isAtFirstStep && !hasTitleSlide)
  const goBack = () => {
    const hasReturnedToTitle = hasTitleSlide && returnToTitleSlide(run)
    if (!hasReturnedToTitle) goToAdjacentStep(run, -1)
  }
  return (
    <Button variant="quiet" disabled={isAtStart} onClick={goBack}>
      <ChevronLeft aria-hidden="true" /> {tInContext('previous step', 'Back')}
    </Button>
  )
}

type ForwardButtonProps = Omit<StepNavigationProps, 'lastUnlockedIndex' | 'seriesButtons' | 'hasTitleSlide'>

/**
 * Leads through the steps, then to the summary, and then to `endAction`. Each of these is a `Button` in the same
 * place, so React reuses the element, and it keeps the focus.
 */
function ForwardButton({
  endAction,
  hasSummary = false,
  requiresAnswer = false,
  hotkey,
}: ForwardButtonProps) {
  const run = useRun()
  const isAtStep = useIsAtStep()
  const isAtEnd = useIsAtEnd()
  const isFinished = useLessonState((state) => state.isFinished)
  const isLoading = useLessonPlayback(isQuestionLoading)
  const mustAnswerFirst = useLessonState(isAwaitingAnswer) && requiresAnswer && isAtStep
  const nextLabel = useLessonPlayback(getNextLabel)
  const variant = useLessonState(hasOpenTask) ? 'plain' : 'primary'
  if (!isAtEnd || isLoading)
    return (
      <Button
        variant={variant}
        className="step-forward"
        data-default-button={hotkey}
        disabled={isLoading || mustAnswerFirst}
        disabledReason={mustAnswerFirst ? ANSWER_REQUIRED_MESSAGE : null}
        onClick={() => revealAnswerOrAdvance(run)}
        hotkey={hotkey}
      >
        {mustAnswerFirst ? t('Check answer') : nextLabel}
      </Button>
    )
  if (hasSummary && !isFinished)
    return (
      <Button variant={variant} className="step-forward" onClick={() => finishLesson(run)} hotkey={hotkey}>
        {t('Finish lesson')}
      </Button>
    )
  // Show "The end" only while playback is at the last step, and not somewhere after it.
  if (endAction === null && !isAtStep) return null
  return (
    <Button
      variant={variant}
      className="step-forward"
      disabled={endAction === null}
      onClick={endAction?.onSelect}
    >
      {endAction?.label ?? t('The end')}
    </Button>
  )
}

/** Whether playback has reached the last step, and no answer is waiting to be revealed there. */
function useIsAtEnd(): boolean {
  const stepIndex = useStepIndex()
  const isAtStep = useIsAtStep()
  const lastIndex = useLessonState((state) => state.lesson.steps.length - 1)
  const isOnItsWay = useLessonState(canSkipAhead)
  const hasOpenQuestion = useLessonState(hasUnrevealedAnswer) && isAtStep
  return stepIndex === lastIndex && !isOnItsWay && !hasOpenQuestion
}

/** Whether playback is on its way to a step, to a goal or to the end of a goal's solution. */
const canSkipAhead = ({ isPlayingToStep, attempt }: LessonState): boolean =>
  isPlayingToStep || attempt?.phase === 'showing' || attempt?.goalAhead != null

/** Whether a goal or a question waits for the user. The forward button then only skips it, so it is not primary. */
const hasOpenTask = (state: LessonState): boolean => getOpenGoal(state) !== null || isAwaitingAnswer(state)

/** Returns the label of a lesson's forward button, such as "Next", "Check answer" or "Skip ahead". */
export function getNextLabel(run: Run, state: LessonState): string {
  const { isAnswerRevealed, chosenAnswers } = state
  const question = getCurrentStep(state)?.question ?? null
  if (canSkipAhead(state)) return t('Skip ahead')
  if (!isAtStep(run, state) || question === null) return t('Next')
  if (isAnswerRevealed) return t('Next')
  if (question.kind === 'what if') return t('Compare runs')
  if (question.kind === 'goal') return question.isImpossible ? t('Give up') : t('Show me')
  if (question.kind === 'majorities') return t('Pick for me')
  // A prediction's answer is shown, not checked, unless the user decides in a server's place (`decide`).
  const isUngradedGuess = isPredictionStep(state) && question.kind !== 'decide'
  return chosenAnswers.length === 0 || isUngradedGuess ? t('Show answer') : t('Check answer')
}
