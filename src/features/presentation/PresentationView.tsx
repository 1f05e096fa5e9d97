import { useEffect } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { isTextStep } from '#content/lessons/lesson.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { getGoalPlayer } from '#services/goals/goal-player.ts'
import { isScreenBlank, useUiState } from '#services/ui-state/ui-store.ts'
import { useEventHeadline } from '#ui/cluster/caption/EventCaption.tsx'
import { ScreenReaderAnnouncer } from '#ui/cluster/caption/ScreenReaderAnnouncer.tsx'
import { ViolationBanner } from '#ui/cluster/safety/ViolationBanner.tsx'
import { MIN_PRESENTATION_FONT_SIZE_PX } from '#ui/cluster/stage/layout/stage-layout.ts'
import { Timeline } from '#ui/cluster/timeline/Timeline.tsx'
import { Button } from '#ui/components/Button.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { DebuggerCaption, DebuggerPane } from '#ui/debugger/DebuggerPane.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import {
  useCurrentStep,
  useIsLessonSuspended,
  useLessonState,
  useShowsStep,
} from '#ui/hooks/use-lesson-state.ts'
import { ExperimentStep } from '#ui/lesson/ExperimentStep.tsx'
import type { LessonEndAction } from '#ui/lesson/StepNavigation.tsx'
import { TextSlide } from '#ui/lesson/TextSlide.tsx'
import { usePresentationZoom, usePresenterActivity } from '#ui/presentation/hooks.ts'
import { PresentationBlackout } from '#ui/presentation/PresentationBlackout.tsx'
import { Slide } from '#ui/slide/Slide.tsx'
import { DialogAndFileDropOverlays } from '#ui/workspace/Workspace.tsx'
import { returnToSlide } from './control/navigation.ts'
import { PresentationFooter } from './PresentationFooter.tsx'
import { useSpeakerWindowConnection } from './speaker/connection.ts'
import { TitleSlideView } from './TitleSlideView.tsx'
import { usePresentationCommands } from './use-presentation-commands.ts'
import '#ui/presentation/presentation-stage.css'
import '#ui/presentation/presentation-dialogs.css'
import './presentation.css'

const END_TITLE = t('The end')

/** Shows the run as slides for a projector, above controls that fade while the presenter uses only a clicker. */
export function PresentationView({ endAction }: { endAction: LessonEndAction | null }) {
  usePresentationZoom()
  const run = useRun()
  useEffect(() => void getGoalPlayer(run), [run])
  const { lesson, isAtTitle, isFinished } = useLessonState(
    useShallow(({ lesson, isAtTitle, isFinished }) => ({ lesson, isAtTitle, isFinished })),
  )
  const step = useCurrentStep()
  // The user's own scenario stays in view, to go on with.
  const isAtEnd = isFinished && !explainsScenario(lesson)
  const hasCluster = step?.scene !== null && !isAtTitle && !isAtEnd
  const typed = usePresentationCommands({ hasCluster })
  const hasSpeaker = useSpeakerWindowConnection()
  const activity = usePresenterActivity()
  const isBlank = useUiState(isScreenBlank)
  // An experiment has its own main landmark.
  const Main = step?.experiment === undefined || isAtTitle || isAtEnd ? 'main' : 'div'
  return (
    <div className="presentation" data-activity={hasSpeaker && activity === 'pointer' ? 'idle' : activity}>
      <Main className="presentation-slide">
        {isAtTitle ? <TitleSlideView {...lesson} /> : isAtEnd ? <EndSlide /> : <LiveSlide />}
        {hasCluster && <ScreenReaderAnnouncer />}
      </Main>
      <PresentationFooter typedStep={typed} hasCluster={hasCluster} endAction={endAction} />
      <ToastRegion />
      <DialogAndFileDropOverlays />
      {isBlank && <PresentationBlackout />}
    </div>
  )
}

/** The current step's slide. Away from the steps, the latest event takes the place of its words. */
function LiveSlide() {
  const step = useCurrentStep()
  const isSeeking = useLessonState((state) => state.isSeeking)
  const isAway = !useShowsStep() && !isSeeking
  const isFinished = useLessonState((state) => state.isFinished)
  const replacement = isAway
    ? { title: <EventTitle />, text: <EventText /> }
    : isFinished
      ? { title: <h2>{END_TITLE}</h2>, text: null }
      : undefined
  return (
    <Slide
      minFontSize={MIN_PRESENTATION_FONT_SIZE_PX}
      replacement={replacement}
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
    </Slide>
  )
}

function EventTitle() {
  const headline = useEventHeadline()
  return headline !== '' && <h2>{headline}</h2>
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

/** Follows the last step. It has the lesson's recap, unless that step is a summary of its own. */
function EndSlide() {
  const { title, recap } = useLessonState((state) => state.lesson)
  const step = useCurrentStep()
  if (recap.length === 0 || (step !== undefined && isTextStep(step)))
    return <TitleSlideView title={END_TITLE} description={title} />
  return (
    <Slide
      minFontSize={MIN_PRESENTATION_FONT_SIZE_PX}
      replacement={{ title: <h2>{END_TITLE}</h2>, text: null }}
      picture={<TextSlide step={{ title: '', text: recap.map((line) => `- ${line}`).join('\n') }} />}
    />
  )
}
