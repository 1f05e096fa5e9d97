import { type ReactNode, useRef } from 'react'
import { revealAnswerOrAdvanceTour } from '../../services/tour/questions.ts'
import { getTitleIfPartStarts, returnToTourStep } from '../../services/tour/tour.ts'
import { EventCaption } from '../../ui/cluster/caption/EventCaption.tsx'
import { ViolationBanner } from '../../ui/cluster/safety/ViolationBanner.tsx'
import { ToastErrorBoundary } from '../../ui/errors/Part.tsx'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useIsAtTourStep, useIsTourSuspended, useTour } from '../../ui/hooks/use-tour.ts'
import { useShrinkTextToFit } from '../../ui/presentation/use-fit.ts'
import { TourStepContent } from '../../ui/tour/StopWords.tsx'
import type { TourEndAction } from '../../ui/tour/Ways.tsx'
import '../../ui/presentation/hall-words.css'

/** Shows the current step's text and question in large type or, between steps, the latest event. */
export function PresentationCaption({ endAction }: { endAction: TourEndAction | null }) {
  const hasEnded = useRunState(({ frame, strayed }) => (frame?.end ?? frame?.violation ?? strayed) !== null)
  const hasSteps = useTour(({ entries }) => entries.length > 0)
  const isAtStop = useIsAtTourStep()
  const isAway = useIsTourSuspended()
  const isOver = useTour((tour) => tour.isOver)
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box)
  return (
    <section className="presentation-caption" aria-label={hasSteps ? 'Story' : 'What happened'}>
      {/* Between steps, captions change too fast for a screen reader. */}
      <div
        className="presentation-caption-content"
        ref={box}
        aria-live={isAtStop || !hasSteps ? 'polite' : 'off'}
      >
        {isAway ? (
          <DetourCaption />
        ) : isOver && isAtStop ? (
          <EndCaption endAction={endAction} />
        ) : isAtStop ? (
          <StepCaption />
        ) : (
          <EventCaption />
        )}
      </div>
      {hasEnded && !isAtStop && (
        <ToastErrorBoundary>
          <ViolationBanner />
        </ToastErrorBoundary>
      )}
    </section>
  )
}

function StepCaption() {
  const run = useRun()
  const title = useTour(getTitleIfPartStarts)
  const question = useTour(({ entries, index }) => entries[index]?.step.question ?? null)
  const isAnswered = useTour((tour) => tour.isAnswered)
  return (
    <>
      {title !== '' && question === null && <h2>{title}</h2>}
      <TourStepContent />
      {question?.kind === 'do' && (
        <CaptionButton onClick={() => revealAnswerOrAdvanceTour(run)}>{question.button}</CaptionButton>
      )}
      {question?.kind === 'what if' && !isAnswered && (
        <CaptionButton onClick={() => revealAnswerOrAdvanceTour(run)}>Try it</CaptionButton>
      )}
    </>
  )
}

/** Shown while the presenter has left the tour to experiment. */
function DetourCaption() {
  const run = useRun()
  return (
    <>
      <p className="presentation-exploring">You are trying something</p>
      <EventCaption />
      <CaptionButton onClick={() => void returnToTourStep(run)}>Back to the story</CaptionButton>
    </>
  )
}

function EndCaption({ endAction }: { endAction: TourEndAction | null }) {
  return (
    <>
      <h2>The end</h2>
      {endAction !== null && <CaptionButton onClick={endAction.go}>{endAction.label}</CaptionButton>}
    </>
  )
}

const CaptionButton = ({ onClick, children }: { onClick: () => void; children: ReactNode }) => (
  <div className="question-options">
    <button type="button" className="question-option" onClick={onClick}>
      {children}
    </button>
  </div>
)
