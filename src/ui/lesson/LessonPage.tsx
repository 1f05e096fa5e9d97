// `LessonPage` creates the lesson's run, `ActiveLesson` reports the user's progress and chooses between present mode
// and the ordinary page, and `LessonView` draws the ordinary page.

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { hasCredits, type Lesson } from '#content/lessons/lesson.ts'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { needsCaption } from '#services/lesson-player/current-step.ts'
import { createLessonRun } from '#services/lesson-player/detour.ts'
import {
  endDetour,
  getLessonStore,
  isPlayingWithCaptions,
  returnToStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { reviseLesson } from '#services/lesson-player/revise-lesson.ts'
import { type LessonAnswers, listLessonPoints } from '#services/lessons/grading.ts'
import { navigate } from '#services/routing/navigation.ts'
import { keepDetourInHistory } from '#services/routing/overlay-history.ts'
import { experimentUrlFragment } from '#services/routing/routes.ts'
import { describeLessonLinkChanges } from '#services/sharing/link-notices.ts'
import { closeDialog, endComparison, isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { EventCaption } from '../caption/EventCaption.tsx'
import { LazyScreenReaderAnnouncer } from '../caption/LazyScreenReaderAnnouncer.tsx'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '../components/errors/boundaries.tsx'
import { getShortcutHint } from '../components/extensions/command-table.ts'
import { restoreFeatureView } from '../components/extensions/registry.ts'
import { usePageTitle } from '../components/hooks/browser.ts'
import { RunContext, useRun } from '../components/hooks/run-context.ts'
import { useAnnouncedText } from '../components/hooks/use-announced-text.ts'
import {
  useCurrentStep,
  useIsDetour,
  useIsLessonSuspended,
  useLessonState,
} from '../components/hooks/use-lesson-state.ts'
import { useNotice } from '../components/hooks/use-notice.ts'
import { useWayBack } from '../components/hooks/use-way-back.ts'
import { useFocusRecovery } from '../components/keyboard/focus.ts'
import { lazyComponent, lazyPane } from '../components/lazy/lazy-component.tsx'
import { WithServerNames } from '../components/WithServerNames.tsx'
import { DebuggerPane, WhyOutsidePane } from '../debugger/DebuggerPane.tsx'
import { LoadingPage } from '../workspace/LoadingPage.tsx'
import { BackToSummaryButton } from '../workspace/SummaryButton.tsx'
import { ActiveDialog, DisplayModeRouter } from '../workspace/Workspace.tsx'
import { EditLessonButton, LessonMenu, type OpenAction } from './LessonMenu.tsx'
import { LessonSummary } from './LessonSummary.tsx'
import { ExperimentStep } from './layout/ExperimentStep.tsx'
import { LessonLayout } from './layout/LessonLayout.tsx'
import { type HomeLink, PlayerFrame } from './layout/PlayerFrame.tsx'
import { TitlePage } from './layout/TitlePage.tsx'
import {
  getPermissions,
  isExercise,
  type LessonMode,
  type LessonPermissions,
  STEP_LOCKED_MESSAGE,
} from './lesson-mode.ts'
import {
  type LessonEndAction,
  StepNavigation,
  type StepNavigationProps,
} from './navigation/StepNavigation.tsx'
import { DEFAULT_SHUFFLE_SEED, ShuffleSeedContext, useLessonAnswers } from './question/lesson-answers.ts'
import { BackButton } from './step/BackButton.tsx'
import { StepContent } from './step/StepContent.tsx'
import { StepPanel } from './step/StepPanel.tsx'
import { useLessonKeys } from './use-lesson-keys.ts'
import { useOpenInSimulator } from './use-open-in-simulator.ts'
import { useEnforcedPermissions } from './use-permissions.ts'
import './layout/lesson.css'
import './step/step-panel.css'

const Timeline = lazyPane(() => import('../debugger/timeline/Timeline.tsx').then((module) => module.Timeline))

const ShareDialog = lazyComponent(
  () => import('./ShareLessonDialog.tsx').then((module) => module.ShareLoadedLessonDialog),
  { onCancel: closeDialog },
)

interface Props {
  /** Must keep its identity, because another object restarts the lesson. */
  readonly lesson: Lesson
  /** An edited version of `lesson`, which takes over at the current step. */
  readonly revision?: Lesson | undefined
  readonly mode: LessonMode
  /** The 1-based step to start at. `onStepChange` uses the same numbering. */
  readonly initialStep: number
  /** Whether a start at step 1 opens that step, and not the title slide before it. */
  readonly skipsTitleSlide?: boolean
  /**
   * Called when a step is shown. `address` names the step in a URL (see `getStepAddress`), and is `null` on the
   * title slide.
   */
  readonly onStepChange: (step: number, address: string | number | null) => void
  readonly home: HomeLink
  /** What the forward button does at the end of the lesson. With `null`, it is disabled and says "The end". */
  readonly endAction: LessonEndAction | null
  /** The answers submitted so far. They are shown at their steps, and scored in the summary. */
  readonly answers?: LessonAnswers
  /** Called when a graded question that is not in `answers` is answered. `chosen` ignores any shuffling. */
  readonly onAnswer?: (questionId: string, chosen: readonly number[]) => void
  /** A sentence to show when the lesson opens, along with those of `describeLessonLinkChanges`. */
  readonly notice?: string
}

interface ActiveLessonProps extends Props {
  /** Opens a scenario in the main simulator. */
  readonly onExplore: (scenario: Scenario) => void
}

/**
 * Plays a lesson step by step, in normal or present mode. Uses a separate run, so the user's
 * scenario is unaffected.
 */
export function LessonPage(props: Props) {
  const { lesson, revision, mode, initialStep, skipsTitleSlide, notice = '' } = props
  // Keep the first value, because `initialStep` may change as the user moves on, which must not restart the lesson.
  const [firstStep] = useState(() => findFirstStep(props))
  const mayOpenTitleSlide = mode.kind === 'reading' && !skipsTitleSlide
  const run = useLessonRun(lesson, firstStep, mayOpenTitleSlide)
  useEffect(() => (run && revision ? reviseLesson(run, revision) : undefined), [run, revision])
  usePageTitle((revision ?? lesson).title)
  const openInSimulator = useOpenInSimulator()
  const lockNotice = firstStep < initialStep ? STEP_LOCKED_MESSAGE : ''
  useNotice(joinSentences(notice, lockNotice, describeLessonLinkChanges(lesson, firstStep)))
  const detourRun = useUiState(({ detour }) => detour?.run)
  if (run === null) return <LoadingPage />
  const shuffleSeed = mode.kind === 'assignedLesson' ? mode.shuffleSeed : DEFAULT_SHUFFLE_SEED
  return (
    <RunContext value={detourRun ?? run}>
      <ShuffleSeedContext value={shuffleSeed}>
        <ActiveLesson {...props} lesson={revision ?? lesson} onExplore={openInSimulator} />
      </ShuffleSeedContext>
    </RunContext>
  )
}

/** Returns the 1-based step to start at: the requested one or, if homework still locks that, the last unlocked one. */
function findFirstStep({ lesson, mode, answers, initialStep }: Props): number {
  const { lastUnlockedIndex } = getPermissions(mode, { lesson, index: 0 }, answers)
  return Math.min(initialStep, lastUnlockedIndex + 1)
}

/** Enforces the permissions, reports steps and answers to the caller, and shows the view for the display mode. */
function ActiveLesson(props: ActiveLessonProps) {
  const { onStepChange } = props
  const run = useRun()
  const isDetour = useIsDetour()
  useEffect(() => (isDetour ? keepDetourInHistory(() => endDetour(run)) : undefined), [run, isDetour])
  const hasOwnRun = useUiState(({ detour }) => detour !== null)
  const wayBack = useWayBack()
  const endAction = isDetour ? wayBack : (props.endAction ?? wayBack)
  const index = useLessonState((state) => state.index)
  const address = useLessonState((state) =>
    state.isAtTitle ? null : getStepAddress(state.lesson, state.index),
  )
  useEffect(() => {
    // Do not carry over a side-by-side comparison of two runs from another page.
    endComparison()
    void restoreFeatureView()
    return () => endComparison()
  }, [])
  const permissions = useEnforcedPermissions(props.mode, props.answers)
  const hasLessonStarted = index >= 0
  const isStepAllowed = index <= permissions.lastAllowedIndex
  const shouldReportStep = hasLessonStarted && isStepAllowed && !isDetour
  // Only homework forbids present mode.
  const isHomework = !permissions.canPresent
  useFocusRecovery()
  useLessonAnswers(props.answers, props.onAnswer)
  useEffect(() => {
    if (shouldReportStep) onStepChange(index + 1, address)
  }, [onStepChange, index, address, shouldReportStep])
  return (
    // A view keeps some state of its own, which must not carry over to another run.
    <WithServerNames key={hasOwnRun ? 'detour' : 'lesson'}>
      <DisplayModeRouter endAction={endAction} onExplore={props.onExplore} isHomework={isHomework}>
        <LessonView {...props} endAction={endAction} permissions={permissions} />
      </DisplayModeRouter>
    </WithServerNames>
  )
}

interface LessonViewProps extends ActiveLessonProps {
  readonly permissions: LessonPermissions
}

/** The page outside present mode. */
function LessonView({
  lesson,
  mode,
  permissions,
  home,
  endAction,
  onExplore,
  answers = {},
}: LessonViewProps) {
  const { canSkipQuestions, canUseTools, canCopy, lastUnlockedIndex } = permissions
  const isDetour = useIsDetour()
  // During a detour, this differs from `lesson`: it has the detour's title and steps.
  const shownLesson = useLessonState((state) => state.lesson)
  const exerciseMode = isExercise(mode) && !isDetour ? mode : null
  const index = useLessonState((state) => state.index)
  const experiment = useCurrentStep()?.experiment
  const summary = useSummary(mode, answers)
  const hasSummary = summary !== undefined
  const showsSummary = useLessonState((state) => state.isFinished) && hasSummary
  const hasTitleSlide = mode.kind === 'reading' && !isDetour && hasCredits(shownLesson)
  const showsTitleSlide = useLessonState((state) => state.isAtTitle) && hasTitleSlide
  useLessonKeys(permissions, { hasSummary, hasTitleSlide })
  useDiscardPresenterEdits()
  const navigation: StepNavigationProps = {
    endAction,
    requiresAnswer: !canSkipQuestions,
    lastUnlockedIndex,
    hasTitleSlide,
    hotkey: getShortcutHint('step.next'),
  }
  const stepCounter = !showsTitleSlide && `${index + 1} / ${shownLesson.steps.length}`
  const hasCaptions = useLessonState(isPlayingWithCaptions)
  const back = useWayBack()
  const wayBack = back && (
    <div className="step-header">
      <BackButton {...back} />
    </div>
  )

  function renderBody(): ReactNode {
    if (showsTitleSlide) return <TitlePage lesson={shownLesson} hotkey={navigation.hotkey} />
    if (experiment !== undefined && !showsSummary)
      return (
        <ExperimentLayout source={experiment}>
          {wayBack}
          <StepNavigation {...navigation} hasSummary={hasSummary} />
        </ExperimentLayout>
      )
    return (
      <PictureLayout canUseTools={canUseTools}>
        <StepPanel
          {...navigation}
          header={wayBack}
          whileAway={hasCaptions ? <EventCaption /> : undefined}
          banner={
            canUseTools && (
              <>
                <BackToSummaryButton />
                <WhyOutsidePane />
              </>
            )
          }
          summary={summary}
          seriesButtons={exerciseMode?.seriesButtons}
        />
      </PictureLayout>
    )
  }

  return (
    <PlayerFrame
      home={home}
      title={shownLesson.title}
      status={exerciseMode ? exerciseMode.status : stepCounter}
      tools={canUseTools && <LessonTools permissions={permissions} onExplore={onExplore} />}
    >
      {renderBody()}
      <ActiveDialog />
      {canCopy && <ShareDialogIfOpen lesson={lesson} />}
    </PlayerFrame>
  )
}

/** Returns the score and recap that follow the last step, or `undefined` if nothing does. */
function useSummary(mode: LessonMode, answers: LessonAnswers): ReactNode {
  const lesson = useLessonState((state) => state.lesson)
  const isDetour = useIsDetour()
  if (isExercise(mode) || isDetour) return undefined
  if (lesson.recap.length === 0 && listLessonPoints(lesson).length === 0) return undefined
  const { onRetry, unreadIndex } = mode.kind === 'reading' ? mode : {}
  return <LessonSummary lesson={lesson} answers={answers} onRetry={onRetry} unreadIndex={unreadIndex} />
}

/**
 * A presenter may edit a step's scenario, which suspends the lesson. The ordinary page calls this hook to undo such
 * edits once present mode has ended.
 */
function useDiscardPresenterEdits(): void {
  const run = useRun()
  const isSuspended = useIsLessonSuspended()
  useEffect(() => {
    if (isSuspended) void returnToStep(run)
  }, [run, isSuspended])
}

function LessonTools({ permissions, onExplore }: Pick<LessonViewProps, 'permissions' | 'onExplore'>) {
  const open = useOpenAction(onExplore)
  return (
    <>
      <LessonMenu permissions={permissions} open={open} />
      {open && (
        <Button variant="quiet" onClick={open.onSelect}>
          {open.label}
        </Button>
      )}
      <EditLessonButton />
      {permissions.canPresent && <CommandButton command="presentation.toggle">{t('Present')}</CommandButton>}
    </>
  )
}

/** Returns the action that opens the step's cluster or experiment on its own page, or `null` for a text step. */
function useOpenAction(onExplore: (scenario: Scenario) => void): OpenAction | null {
  const run = useRun()
  const step = useCurrentStep()
  const showsCluster = step === undefined || step.scene !== null
  if (showsCluster)
    return {
      label: t('Open in simulator'),
      onSelect: () => onExplore({ ...getScenarioForExport(run), steps: [] }),
    }
  const { experiment } = step
  if (experiment === undefined) return null
  return { label: t('Open experiment'), onSelect: () => navigate(experimentUrlFragment(experiment)) }
}

/** The step's picture, with `children` beside it. */
function PictureLayout({ canUseTools, children }: { canUseTools: boolean; children: ReactNode }) {
  const step = useCurrentStep()
  const showsCluster = step === undefined || step.scene !== null
  return (
    <main className="lesson-main">
      <LessonLayout
        isLesson
        footer={step?.shows.includes('timeline') && <LessonTimeline canSeek={canUseTools} />}
      >
        {showsCluster && canUseTools && <DebuggerPane />}
        {children}
      </LessonLayout>
      <LazyScreenReaderAnnouncer />
    </main>
  )
}

const LessonTimeline = ({ canSeek }: { canSeek: boolean }) => (
  <div className="lesson-time" inert={!canSeek}>
    <PanelErrorBoundary name={t('The timeline')}>
      <Timeline />
    </PanelErrorBoundary>
  </div>
)

/** The step's experiment, with the step's text and `children` below it. */
function ExperimentLayout({ source, children }: { source: string; children: ReactNode }) {
  const step = useCurrentStep()
  const hasText = step !== undefined && needsCaption(step)
  const text = useRef<HTMLElement>(null)
  useAnnouncedText(text, hasText)
  return (
    <>
      <ExperimentStep source={source} />
      <footer className="lesson-experiment-steps">
        {hasText && (
          <section className="step-content" aria-label={t('Current step')} ref={text}>
            <StepContent />
          </section>
        )}
        {children}
      </footer>
    </>
  )
}

function ShareDialogIfOpen({ lesson }: { lesson: Lesson }) {
  const isOpen = useUiState(({ dialog }) => dialog === 'shareLesson')
  // During a detour, share the step of the lesson from which the detour started.
  const index = useLessonState((state) => state.detourFrom?.index ?? state.index)
  if (!isOpen) return null
  return (
    <ToastErrorBoundary onError={closeDialog}>
      <ShareDialog lesson={lesson} index={index} />
    </ToastErrorBoundary>
  )
}

/** Creates a separate run for a lesson and closes it on unmount. Returns `null` until it exists. */
function useLessonRun(lesson: Lesson, initialStep: number, mayOpenTitleSlide: boolean): Run | null {
  const [run, setRun] = useState<Run | null>(null)
  useEffect(() => {
    const lessonRun = createLessonRun(lesson)
    void startLesson(lessonRun, lesson, initialStep - 1)
    // Outside present mode, only a lesson with credits (an author, a course or an image) has a title slide.
    getLessonStore(lessonRun).setState({
      isAtTitle: mayOpenTitleSlide && initialStep === 1 && (isPresenting() || hasCredits(lesson)),
    })
    // Start the animation loop, which stays paused, and then the simulation's worker.
    lessonRun.player.start()
    lessonRun.start()
    setRun(lessonRun)
    return () => {
      setRun(null)
      lessonRun.close()
    }
  }, [lesson, initialStep, mayOpenTitleSlide])
  return run
}
