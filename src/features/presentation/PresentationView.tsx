import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getGoalPlayer } from '#services/goals/goal-player.ts'
import { isScreenBlank, useUiState } from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '#ui/cluster/caption/ScreenReaderAnnouncer.tsx'
import { MIN_PRESENTATION_FONT_SIZE_PX } from '#ui/cluster/ring/layout/ring-layout.ts'
import { ViolationBanner } from '#ui/cluster/safety/ViolationBanner.tsx'
import { Timeline } from '#ui/cluster/timeline/Timeline.tsx'
import { Button } from '#ui/components/Button.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { DebuggerCaption, DebuggerPane } from '#ui/debugger/DebuggerPane.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { FeatureSlot } from '#ui/extensions/registry.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useCurrentStep, useIsLessonSuspended, useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { ExperimentStep } from '#ui/lesson/layout/ExperimentStep.tsx'
import type { LessonEndAction } from '#ui/lesson/navigation/StepNavigation.tsx'
import { usePresentationZoom, usePresenterActivity } from '#ui/presentation/hooks.ts'
import { PresentationBlackout } from '#ui/presentation/PresentationBlackout.tsx'
import { preloadSlideParts } from '#ui/slide/preload-slide-parts.ts'
import { DialogAndFileDropOverlays } from '#ui/workspace/Workspace.tsx'
import { returnToSlide } from './control/navigation.ts'
import { getShownAnswers } from './control/shown-answers.ts'
import { useIdling } from './control/use-idling.ts'
import { PresentationFooter } from './PresentationFooter.tsx'
import { isOutsideSteps, PresentedSlide, showsCluster } from './slides/PresentedSlide.tsx'
import { useSpeakerWindowConnection } from './speaker/connection.ts'
import { usePresentationCommands } from './use-presentation-commands.ts'
import '#ui/presentation/presentation-ring.css'
import '#ui/presentation/presentation-dialogs.css'
import './presentation.css'

/** Shows the run as slides for a projector, above controls that fade while the presenter uses only a clicker. */
export function PresentationView({ endAction }: { endAction: LessonEndAction | null }) {
  usePresentationZoom()
  const run = useRun()
  useEffect(() => {
    getGoalPlayer(run)
    getShownAnswers(run)
  }, [run])
  const step = useCurrentStep()
  const hasCluster = useLessonState(showsCluster)
  const typed = usePresentationCommands({ hasCluster })
  const hasSpeaker = useSpeakerWindowConnection()
  const activity = usePresenterActivity()
  const isBlank = useUiState(isScreenBlank)
  useIdling(hasCluster)
  // An experiment has its own main landmark.
  const Main = useLessonState(isOutsideSteps) || step?.experiment === undefined ? 'main' : 'div'
  return (
    <div className="presentation" data-activity={hasSpeaker && activity === 'pointer' ? 'idle' : activity}>
      <Main className="presentation-slide">
        <LiveSlide />
        {hasCluster && <ScreenReaderAnnouncer />}
      </Main>
      <PresentationFooter typedStep={typed} hasCluster={hasCluster} endAction={endAction} />
      <LessonPreloader />
      <ToastRegion />
      <DialogAndFileDropOverlays />
      {isBlank && <PresentationBlackout />}
    </div>
  )
}

/** Loads what later steps need, so that the lecture can finish without a connection or a service worker. */
function LessonPreloader() {
  useEffect(() => void preloadSlideParts(), [])
  const hasExperiment = useLessonState((state) =>
    (state.detourFrom ?? state).lesson.steps.some(({ experiment }) => experiment !== undefined),
  )
  return hasExperiment && <FeatureSlot name="experimentPreloader" />
}

/** The slide with what only the audience window has: live experiments, the debugger and the timeline. */
function LiveSlide() {
  const step = useCurrentStep()
  return (
    <PresentedSlide
      minFontSize={MIN_PRESENTATION_FONT_SIZE_PX}
      eventText={<EventText />}
      picture={step?.experiment === undefined ? undefined : <ExperimentStep source={step.experiment} />}
    >
      {step?.scene !== null && (
        <div className="presentation-pane" data-side-dialog-container>
          <DebuggerPane />
        </div>
      )}
      {step?.shows.includes('timeline') && (
        <div className="presentation-time">
          <PanelErrorBoundary name={t('The timeline')}>
            <Timeline />
          </PanelErrorBoundary>
        </div>
      )}
    </PresentedSlide>
  )
}

/** The details of the latest event, or why the run has stopped, and the way back to a lesson that has been left. */
function EventText() {
  const run = useRun()
  const isSuspended = useIsLessonSuspended()
  const hasEnded = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? frame?.violation ?? replayMismatchWarning) !== null,
  )
  return (
    <>
      <DebuggerCaption hasHeadline={false} />
      {hasEnded && (
        <ToastErrorBoundary>
          <ViolationBanner />
        </ToastErrorBoundary>
      )}
      {isSuspended && (
        <Button className="presenter-only" onClick={() => returnToSlide(run)}>
          {t('Back to the lesson')}
        </Button>
      )}
    </>
  )
}
