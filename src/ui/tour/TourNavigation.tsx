import { ChevronLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import {
  getOpenGoal,
  hasUnrevealedAnswer,
  isAwaitingAnswer,
  revealAnswerOrAdvanceTour,
} from '#services/tour/questions.ts'
import { isPredictionStep } from '#services/tour/step-details.ts'
import { finishTour, goToAdjacentTourStep, type Tour } from '#services/tour/tour.ts'
import { Button } from '../components/Button.tsx'
import { useRun } from '../hooks/run-context.ts'
import { useIsAtTourStep, useTour, useTourStepIndex } from '../hooks/use-tour.ts'
import { TourProgress } from './TourProgress.tsx'
import './tour-step.css'

/** Explains why a question that requires an answer cannot be checked yet. */
export const ANSWER_REQUIRED_MESSAGE = t('Answer the question first.')

/** The label and handler of the button shown after a tour's last step, such as "Next lesson". */
export interface TourEndAction {
  readonly label: string
  readonly onSelect: () => void
}

/** What a tour's page decides about its navigation. */
export interface TourNavigationProps {
  /** Replaces Next at the last step. */
  readonly endAction: TourEndAction | null
  /** Whether a summary comes between the last step and `endAction`. */
  readonly hasSummary?: boolean
  /** Whether a solution is shown only after the user has entered an answer. */
  readonly requiresAnswer?: boolean
  /** The index of the last step that the progress bar leads to. By default, it leads to all. */
  readonly lastOpenStep?: number | undefined
  /** Replaces Back and the progress bar, for an exercise. */
  readonly seriesButtons?: ReactNode
  readonly hotkey?: string | undefined
}

/** A tour's Back and Next buttons, and its progress. */
export function TourNavigation({
  endAction,
  hasSummary = false,
  requiresAnswer = false,
  lastOpenStep = Number.POSITIVE_INFINITY,
  seriesButtons,
  hotkey,
}: TourNavigationProps) {
  const run = useRun()
  const stepIndex = useTourStepIndex()
  const isAtStep = useIsAtTourStep()
  const count = useTour((tour) => tour.entries.length)
  const isAnimating = useTour((tour) => tour.isAnimating)
  const nextLabel = useNextButtonLabel()
  const isFinished = useTour((tour) => tour.isFinished)
  const hasTask = useTour(
    (tour) => hasUnrevealedAnswer(tour) || tour.entries[tour.index]?.step.question?.kind === 'do',
  )
  // The picture is then the thing to click.
  const isTrying = useTour(
    (tour) =>
      getOpenGoal(tour) !== null ||
      (isAwaitingAnswer(tour) && tour.entries[tour.index]?.step.question?.kind === 'decide'),
  )
  const isBlocked = useTour(isAwaitingAnswer) && requiresAnswer && isAtStep
  const isOver = stepIndex === count - 1 && !isAnimating && !(isAtStep && hasTask)
  return (
    <div className="step-nav">
      {seriesButtons ?? (
        <>
          <Button
            variant="quiet"
            disabled={stepIndex < 0 || (stepIndex === 0 && isAtStep)}
            onClick={() => goToAdjacentTourStep(run, -1)}
          >
            <ChevronLeft aria-hidden="true" /> {tInContext('previous step', 'Back')}
          </Button>
          <TourProgress lastOpenStep={lastOpenStep} />
        </>
      )}
      {isOver && hasSummary && !isFinished ? (
        <Button variant="primary" onClick={() => finishTour(run)} hotkey={hotkey}>
          {t('Finish lesson')}
        </Button>
      ) : isOver ? (
        // Show "The end" only while the playhead is actually at the last step.
        (isAtStep || endAction !== null) && (
          <Button
            variant="primary"
            className={isTrying ? 'task-skip' : undefined}
            disabled={endAction === null}
            singleClick
            onClick={endAction?.onSelect}
          >
            {endAction?.label ?? t('The end')}
          </Button>
        )
      ) : (
        <Button
          variant="primary"
          className={isTrying ? 'task-skip' : undefined}
          disabledReason={isBlocked ? ANSWER_REQUIRED_MESSAGE : null}
          onClick={() => revealAnswerOrAdvanceTour(run)}
          hotkey={hotkey}
        >
          {isBlocked ? t('Check answer') : nextLabel}
        </Button>
      )}
    </div>
  )
}

/** Returns the current label of the tour's forward button, such as "Next", "Check answer" or "Skip ahead". */
export function useNextButtonLabel(): string {
  const isAtStep = useIsAtTourStep()
  return useTour((tour) => getNextLabel(tour, isAtStep))
}

/** Returns the label that `useNextButtonLabel` has for a tour in this state. */
export function getNextLabel(tour: Tour, isAtStep: boolean): string {
  const { entries, index, isAnimating, isAnswerRevealed, chosenAnswers } = tour
  const question = entries[index]?.step.question ?? null
  if (isAnimating || tour.attempt?.phase === 'showing') return t('Skip ahead')
  if (!isAtStep || question === null) return t('Next')
  if (question.kind === 'do') return question.button
  if (isAnswerRevealed) return t('Next')
  if (question.kind === 'what if') return t('Compare runs')
  if (question.kind === 'goal') return question.isImpossible ? t('Give up') : t('Show me')
  if (question.kind === 'majorities') return t('Pick for me')
  const isGuess = isPredictionStep(tour) && question.kind !== 'decide'
  return chosenAnswers.length === 0 || isGuess ? t('Show answer') : t('Check answer')
}
