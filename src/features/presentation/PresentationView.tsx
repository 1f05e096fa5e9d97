import { CornerUpLeft } from 'lucide-react'
import { useEffect } from 'react'
import { t } from '#core/i18n/translate.ts'
import { isOutsideSteps, showsCluster } from '#services/lesson-player/current-step.ts'
import { getGoalPlayer } from '#services/lesson-player/goal-player.ts'
import { isScreenBlank, useUiState } from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '#ui/caption/ScreenReaderAnnouncer.tsx'
import { Button } from '#ui/components/Button.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { FeatureSlot } from '#ui/components/extensions/registry.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useIsAwayFromSummary } from '#ui/components/hooks/use-away-from-summary.ts'
import {
  useCurrentStep,
  useIsDetour,
  useIsLessonSuspended,
  useLessonState,
} from '#ui/components/hooks/use-lesson-state.ts'
import { useWayBack } from '#ui/components/hooks/use-way-back.ts'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { DebuggerCaption, DebuggerPane, WhyOutsidePane } from '#ui/debugger/DebuggerPane.tsx'
import { ViolationBanner } from '#ui/debugger/safety/ViolationBanner.tsx'
import { Timeline } from '#ui/debugger/timeline/Timeline.tsx'
import { ExperimentStep } from '#ui/lesson/layout/ExperimentStep.tsx'
import type { LessonEndAction } from '#ui/lesson/navigation/StepNavigation.tsx'
import { preloadSlideParts } from '#ui/lesson/preload-slide-parts.ts'
import { usePresentationZoom, usePresenterActivity } from '#ui/lesson/present-mode/hooks.ts'
import { PresentationBlackout } from '#ui/lesson/present-mode/PresentationBlackout.tsx'
import { usePointerTrail } from '#ui/lesson/present-mode/pointer-trail.ts'
import { MIN_PRESENTATION_FONT_SIZE_PX } from '#ui/pictures/ring/layout/ring-layout.ts'
import { SummaryButton } from '#ui/workspace/SummaryButton.tsx'
import { BackToSharedRunButton } from '#ui/workspace/WalkthroughButtons.tsx'
import { DialogAndFileDropOverlays } from '#ui/workspace/Workspace.tsx'
import { getMainLesson, returnToPresentation } from './control/navigation.ts'
import { getShownAnswers } from './control/shown-answers.ts'
import { useIdling } from './control/use-idling.ts'
import { useUnaskedAnswers } from './control/use-unasked-answers.ts'
import { PresentationFooter } from './PresentationFooter.tsx'
import { PresentedSlide } from './slides/PresentedSlide.tsx'
import { useSpeakerWindowConnection } from './speaker/connection.ts'
import { usePresentationCommands } from './use-presentation-commands.ts'
import './presentation.css'
import '#ui/lesson/present-mode/present-mode.css'
import { keepImprovisedRuns } from '#services/lesson-player/improvised-runs.ts'

/**
 * Present mode, as the audience sees it. Shows the run as slides for a projector, above controls that fade while the
 * presenter uses only a clicker.
 */
export function PresentationView({ endAction }: { endAction: LessonEndAction | null }) {
  usePresentationZoom()
  usePointerTrail(true)
  const run = useRun()
  // Each getter creates its object on first use, and that object then watches the lesson.
  useEffect(() => {
    // Controls playback on slides that set a goal.
    getGoalPlayer(run)
    // Records the revealed answers, so that Back can show them again.
    getShownAnswers(run)
    keepImprovisedRuns(run)
  }, [run])
  const step = useCurrentStep()
  const hasCluster = useLessonState(showsCluster)
  const typedStep = usePresentationCommands({ hasCluster })
  const hasSpeakerWindow = useSpeakerWindowConnection()
  const activity = usePresenterActivity()
  const isBlank = useUiState(isScreenBlank)
  // Keep playing while the cluster only exchanges heartbeats, so that the slide does not look frozen.
  useIdling(hasCluster)
  useUnaskedAnswers()
  const isTitleOrEnd = useLessonState(isOutsideSteps)
  // An experiment renders its own <main> landmark, and a page must have only one.
  const Main = isTitleOrEnd || step?.experiment === undefined ? 'main' : 'div'
  // CSS fades the controls by this value. With a speaker window, merely moving the pointer does not bring them back.
  const effectiveActivity = hasSpeakerWindow && activity === 'pointer' ? 'idle' : activity
  return (
    <div className="presentation presentation-view" data-activity={effectiveActivity}>
      <Main>
        <LiveSlide />
        {hasCluster && <ScreenReaderAnnouncer />}
      </Main>
      <PresentationFooter typedStep={typedStep} hasCluster={hasCluster} endAction={endAction} />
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
    getMainLesson(state).lesson.steps.some(({ experiment }) => experiment !== undefined),
  )
  return hasExperiment && <FeatureSlot name="experimentPreloader" />
}

/** The slide, with the parts that the speaker window lacks: live experiments, the debugger and the timeline. */
function LiveSlide() {
  const step = useCurrentStep()
  // A run without any steps still has a simulation.
  const hasSimulation = step === undefined || step.scene !== null
  return (
    <PresentedSlide
      minFontSize={MIN_PRESENTATION_FONT_SIZE_PX}
      eventText={<EventText />}
      why={<WhyOutsidePane />}
      picture={step?.experiment === undefined ? undefined : <ExperimentStep source={step.experiment} />}
    >
      {hasSimulation && (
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

/**
 * Replaces a slide's text while the simulation is away from the slide's position. Shows the details of the latest event
 * or why the run has stopped and, if the presenter has changed the run, a button back to the lesson. During a part of the
 * summary, the way back leads there instead.
 */
function EventText() {
  const run = useRun()
  const isSuspended = useIsLessonSuspended()
  const [isDetour, wayBack] = [useIsDetour(), useWayBack()]
  const isAwayFromSummary = useIsAwayFromSummary()
  const needsBanner = useRunState(({ frame, replayMismatchWarning }) => {
    const reasonForStop = frame?.end ?? frame?.violation ?? null
    return reasonForStop !== null || replayMismatchWarning !== null
  })
  return (
    <>
      <DebuggerCaption hasHeadline={false} />
      {needsBanner && (
        <ToastErrorBoundary>
          <ViolationBanner />
        </ToastErrorBoundary>
      )}
      {isAwayFromSummary ? (
        <SummaryButton className="presentation-to-summary" hotkey="Esc" />
      ) : isSuspended ? (
        <Button hotkey="Esc" onClick={() => returnToPresentation(run)}>
          <CornerUpLeft aria-hidden="true" /> {(isDetour && wayBack?.label) || t('Back to the lecture')}
        </Button>
      ) : (
        <BackToSharedRunButton />
      )}
    </>
  )
}
