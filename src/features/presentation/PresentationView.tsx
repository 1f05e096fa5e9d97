import { type ReactNode, useRef } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { getStepSources, needsCaption } from '#services/lesson-player/current-step.ts'
import { getCurrentStep, returnToStep } from '#services/lesson-player/lesson-state.ts'
import { revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { isScreenBlank, useUiState } from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '#ui/cluster/caption/ScreenReaderAnnouncer.tsx'
import { ViolationBanner } from '#ui/cluster/safety/ViolationBanner.tsx'
import { Timeline } from '#ui/cluster/timeline/Timeline.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { DebuggerCaption } from '#ui/debugger/DebuggerPane.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import {
  useCurrentStep,
  useIsLessonSuspended,
  useLessonState,
  useShowsStep,
} from '#ui/hooks/use-lesson-state.ts'
import { useShrinkTextToFit } from '#ui/hooks/use-shrink-text-to-fit.ts'
import { ExperimentStep } from '#ui/lesson/ExperimentStep.tsx'
import { LessonSources } from '#ui/lesson/LessonSources.tsx'
import { MarkupText } from '#ui/lesson/MarkupText.tsx'
import { StepContent } from '#ui/lesson/StepContent.tsx'
import type { LessonEndAction } from '#ui/lesson/StepNavigation.tsx'
import { TextSlide } from '#ui/lesson/TextSlide.tsx'
import { useIsPointerIdle, usePresentationZoom } from '#ui/presentation/hooks.ts'
import { PresentationBlackout } from '#ui/presentation/PresentationControls.tsx'
import { PresentationMain } from '#ui/presentation/PresentationMain.tsx'
import { DialogAndFileDropOverlays } from '#ui/workspace/Workspace.tsx'
import { PresentationFooter } from './PresentationFooter.tsx'
import { useSpeakerWindowConnection } from './speaker/connection.ts'
import { TitleSlideView } from './TitleSlideView.tsx'
import { usePresentationCommands } from './use-presentation-commands.ts'

/** Shows the cluster, its logs and a caption at a size that suits a projector. */
export function PresentationView({ endAction }: { endAction: LessonEndAction | null }) {
  usePresentationZoom()
  const { lesson, isAtTitle, isFinished } = useLessonState(
    useShallow(({ lesson, isAtTitle, isFinished }) => ({ lesson, isAtTitle, isFinished })),
  )
  const step = useCurrentStep()
  // While the lesson is suspended, the cluster and its logs are shown, since the presenter may send a client command.
  const isSuspended = useIsLessonSuspended()
  const hasCluster = (step?.scene !== null || isSuspended) && !isAtTitle
  const typed = usePresentationCommands({ hasCluster })
  const hasSpeaker = useSpeakerWindowConnection()
  const isIdle = useIsPointerIdle()
  const isBlank = useUiState(isScreenBlank)
  const hasSteps = useLessonState(({ lesson }) => lesson.steps.length > 0)
  const hasTimeline = step?.shows.includes('timeline') === true
  return (
    <div
      className="presentation"
      data-idle={isIdle || hasSpeaker}
      data-time={hasTimeline}
      data-steps={hasSteps}
    >
      {isAtTitle ? (
        <TitleSlideView lesson={lesson} />
      ) : step !== undefined && !hasCluster ? (
        <>
          {step.experiment === undefined ? (
            <main className="presentation-text" aria-live="polite">
              <TextSlide key={step.id} step={step} />
            </main>
          ) : (
            <ExperimentStep source={step.experiment} />
          )}
          {(needsCaption(step) || isFinished) && <PresentationCaption endAction={endAction} />}
        </>
      ) : (
        <>
          <SlideTitle />
          <PresentationMain hasLogs={step === undefined || step.shows.includes('logs') || isSuspended}>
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
      <PresentationFooter typedStep={typed} hasCluster={hasCluster} isAtTitle={isAtTitle} />
      <ToastRegion />
      <DialogAndFileDropOverlays />
      {isBlank && <PresentationBlackout />}
    </div>
  )
}

/** Shows the current step's text and question in large type or, away from the steps, the latest event. */
function PresentationCaption({ endAction }: { endAction: LessonEndAction | null }) {
  const hasEnded = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? frame?.violation ?? replayMismatchWarning) !== null,
  )
  const hasSteps = useLessonState(({ lesson }) => lesson.steps.length > 0)
  const showsStep = useShowsStep()
  const isSuspended = useIsLessonSuspended()
  const isOver = useLessonState((state) => state.isFinished)
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box)
  return (
    <section className="presentation-caption" aria-label={hasSteps ? t('Current step') : t('What happened')}>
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

/**
 * The step's title. A question takes its place as the heading, since the title could give away the answer and the
 * picture needs the room. Away from the step, the title is hidden but keeps its room.
 */
function SlideTitle() {
  const step = useCurrentStep()
  const title = step?.question === null ? step.title : ''
  const isShown = useShowsStep()
  return (
    <div className="slide-title" aria-hidden={!isShown || undefined}>
      {title !== '' && <h2>{title}</h2>}
    </div>
  )
}

function StepCaption() {
  const run = useRun()
  const title = useLessonState(({ lesson, index }) =>
    index === 0 && explainsScenario(lesson) ? lesson.title : '',
  )
  const startsLesson = useLessonState(
    (state) => (getCurrentStep(state)?.origin?.stepNumber ?? state.index + 1) === 1,
  )
  const sources = useLessonState(getStepSources)
  const question = useLessonState((state) =>
    state.isAnimating ? null : (getCurrentStep(state)?.question ?? null),
  )
  const isAnswerRevealed = useLessonState((state) => state.isAnswerRevealed)
  return (
    <>
      {title !== '' && question === null && <h2>{title}</h2>}
      <StepContent />
      {startsLesson && <LessonSources sources={sources} isBrief />}
      {question?.kind === 'what if' && !isAnswerRevealed && (
        <CaptionButton onClick={() => revealAnswerOrAdvance(run)}>{t('Compare runs')}</CaptionButton>
      )}
    </>
  )
}

/** The caption shown while the presenter has left the lesson to experiment, with a button to return. */
function DetourCaption() {
  const run = useRun()
  return (
    <>
      <p className="presentation-exploring">{t(/* id: leftLesson */ 'You have left the lesson')}</p>
      <DebuggerCaption />
      <CaptionButton onClick={() => void returnToStep(run)}>{t('Back to the lesson')}</CaptionButton>
    </>
  )
}

function EndCaption({ endAction }: { endAction: LessonEndAction | null }) {
  const recap = useLessonState((state) => state.lesson.recap)
  return (
    <>
      <h2>{t('The end')}</h2>
      {recap.length > 0 && (
        <p className="step-text">
          <MarkupText text={joinSentences(...recap)} />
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
