import { type ReactNode, useRef } from 'react'
import { useStore } from 'zustand'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { getShownTitleSlide, titleSlideStore } from '#services/lectures/title-slide.ts'
import { revealAnswerOrAdvanceTour } from '#services/tour/questions.ts'
import { getTourStepPanels } from '#services/tour/step-panels.ts'
import { getCurrentTourPart, getTitleIfTourPartBegins, returnToTourStep } from '#services/tour/tour.ts'
import { isScreenBlank, useUiState } from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '#ui/cluster/caption/ScreenReaderAnnouncer.tsx'
import { ViolationBanner } from '#ui/cluster/safety/ViolationBanner.tsx'
import { Timeline } from '#ui/cluster/timeline/Timeline.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { DebuggerCaption } from '#ui/debugger/DebuggerPane.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useIsTourSuspended, useShowsTourStep, useTour, useTourExperiment } from '#ui/hooks/use-tour.ts'
import { useIsPointerIdle, useShrinkTextToFit } from '#ui/presentation/hooks.ts'
import { PresentationBlackout } from '#ui/presentation/PresentationControls.tsx'
import { PresentationMain } from '#ui/presentation/PresentationMain.tsx'
import { TourExperiment } from '#ui/tour/TourExperiment.tsx'
import { TourMarkupText } from '#ui/tour/TourMarkupText.tsx'
import type { TourEndAction } from '#ui/tour/TourNavigation.tsx'
import { TourSources } from '#ui/tour/TourSources.tsx'
import { TourStepContent } from '#ui/tour/TourStepContent.tsx'
import { DialogAndFileDropOverlays } from '#ui/workspace/Workspace.tsx'
import { PresentationFooter } from './PresentationFooter.tsx'
import { useSpeakerWindowConnection } from './speaker/connection.ts'
import { TitleSlideView } from './TitleSlideView.tsx'
import { usePresentationCommands } from './use-presentation-commands.ts'

/** Shows the cluster, its logs and a caption at a size that suits a projector. */
export function PresentationView({ endAction }: { endAction: TourEndAction | null }) {
  const experiment = useTourExperiment()
  const titleSlide = useStore(titleSlideStore, getShownTitleSlide)
  const hasCluster = experiment === undefined && titleSlide === null
  const typed = usePresentationCommands({ hasCluster })
  const hasSpeaker = useSpeakerWindowConnection()
  const isIdle = useIsPointerIdle()
  const isBlank = useUiState(isScreenBlank)
  const shows = useTour(getTourStepPanels)
  // Show the logs while the tour is suspended, since the presenter may send a client command.
  const isSuspended = useIsTourSuspended()
  const hasTour = useTour(({ entries }) => entries.length > 0)
  const hasTimeline = shows?.includes('timeline') === true
  return (
    <div
      className="presentation"
      data-idle={isIdle || hasSpeaker}
      data-time={hasTimeline}
      data-tour={hasTour}
    >
      {titleSlide !== null ? (
        <TitleSlideView slide={titleSlide} />
      ) : experiment !== undefined ? (
        <TourExperiment source={experiment} />
      ) : (
        <>
          <PresentationMain hasLogs={shows === null || shows.includes('logs') || isSuspended}>
            {hasTimeline && (
              <div className="presentation-time">
                <PanelErrorBoundary name={t('The timeline')}>
                  <Timeline />
                </PanelErrorBoundary>
              </div>
            )}
          </PresentationMain>
          <PresentationCaption endAction={endAction} />
          <ScreenReaderAnnouncer />
        </>
      )}
      <PresentationFooter typedStep={typed} hasCluster={hasCluster} isAtTitle={titleSlide !== null} />
      <ToastRegion />
      <DialogAndFileDropOverlays />
      {isBlank && <PresentationBlackout />}
    </div>
  )
}

/** Shows the current tour step's text and question in large type or, away from the steps, the latest event. */
function PresentationCaption({ endAction }: { endAction: TourEndAction | null }) {
  const hasEnded = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? frame?.violation ?? replayMismatchWarning) !== null,
  )
  const hasSteps = useTour(({ entries }) => entries.length > 0)
  const showsStep = useShowsTourStep()
  const isSuspended = useIsTourSuspended()
  const isOver = useTour((tour) => tour.isFinished)
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box)
  return (
    <section className="presentation-caption" aria-label={hasSteps ? t('Tour') : t('What happened')}>
      {/* `ScreenReaderAnnouncer` reads out the events. */}
      <div className="presentation-caption-content" ref={box} aria-live={showsStep ? 'polite' : 'off'}>
        {isSuspended ? (
          <DetourCaption />
        ) : isOver && showsStep ? (
          <EndCaption endAction={endAction} />
        ) : showsStep ? (
          <StepCaption />
        ) : (
          <DebuggerCaption />
        )}
      </div>
      {hasEnded && !showsStep && (
        <ToastErrorBoundary>
          <ViolationBanner />
        </ToastErrorBoundary>
      )}
    </section>
  )
}

function StepCaption() {
  const run = useRun()
  const title = useTour(getTitleIfTourPartBegins)
  const sources = useTour((tour) => getCurrentTourPart(tour).sources)
  const question = useTour(({ entries, index, isAnimating }) =>
    isAnimating ? null : (entries[index]?.step.question ?? null),
  )
  const isAnswerRevealed = useTour((tour) => tour.isAnswerRevealed)
  return (
    <>
      {title !== '' && question === null && <h2>{title}</h2>}
      <TourStepContent />
      {title !== '' && <TourSources sources={sources} isBrief />}
      {question?.kind === 'do' && (
        <CaptionButton onClick={() => revealAnswerOrAdvanceTour(run)}>{question.button}</CaptionButton>
      )}
      {question?.kind === 'what if' && !isAnswerRevealed && (
        <CaptionButton onClick={() => revealAnswerOrAdvanceTour(run)}>{t('Compare runs')}</CaptionButton>
      )}
    </>
  )
}

/** The caption shown while the presenter has left the tour to experiment, with a button to return. */
function DetourCaption() {
  const run = useRun()
  return (
    <>
      <p className="presentation-exploring">{t(/* id: leftTour */ 'You have left the tour')}</p>
      <DebuggerCaption />
      <CaptionButton onClick={() => void returnToTourStep(run)}>{t('Back to the tour')}</CaptionButton>
    </>
  )
}

function EndCaption({ endAction }: { endAction: TourEndAction | null }) {
  const recap = useTour((tour) => getCurrentTourPart(tour).lesson?.recap)
  return (
    <>
      <h2>{t('The end')}</h2>
      {recap !== undefined && (
        <p className="step-text">
          <TourMarkupText text={joinSentences(...recap)} />
        </p>
      )}
      {endAction !== null && <CaptionButton onClick={endAction.onSelect}>{endAction.label}</CaptionButton>}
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
