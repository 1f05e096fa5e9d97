import { type ReactNode, useEffect, useState } from 'react'
import { type Lesson, listScenes } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { needsCaption } from '#services/lesson-player/current-step.ts'
import {
  endDetour,
  finishLesson,
  getLessonStore,
  returnToStep,
  startLesson,
} from '#services/lesson-player/lesson-state.ts'
import { isAwaitingAnswer, revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { type LessonAnswers, listLessonPoints } from '#services/lessons/grading.ts'
import { navigate } from '#services/routing/navigation.ts'
import { experimentUrlFragment } from '#services/routing/routes.ts'
import { describeLessonLinkChanges } from '#services/sharing/link-notices.ts'
import {
  activeComparison,
  closeDialog,
  endComparison,
  isPresenting,
  openDialog,
  showToast,
  stopPresenting,
  useUiState,
} from '#services/ui-state/ui-store.ts'
import { LazyScreenReaderAnnouncer } from '../cluster/caption/LazyScreenReaderAnnouncer.tsx'
import { WithServerNames } from '../cluster/WithServerNames.tsx'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { DEBUGGER_BINDINGS, DebuggerPane } from '../debugger/DebuggerPane.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '../errors/boundaries.tsx'
import { getShortcutHint } from '../extensions/command-table.ts'
import { restoreFeatureViewAfterReload } from '../extensions/registry.ts'
import { RunContext, useRun } from '../hooks/run-context.ts'
import { useCurrentStep, useIsLessonSuspended, useLessonState } from '../hooks/use-lesson-state.ts'
import { useNotice } from '../hooks/use-notice.ts'
import { useFocusRecovery } from '../keyboard/focus.ts'
import {
  isButtonActivationKey,
  isKeyEventInsideElement,
  type KeyboardOptions,
  useKeyboardCommands,
} from '../keyboard/use-keyboard-commands.ts'
import { lazyComponent } from '../lazy/lazy-component.tsx'
import { ActiveDialog, DisplayModeRouter } from '../workspace/Workspace.tsx'
import {
  BackToExperimentButton,
  ExperimentStep,
  experimentControlOwnsKey,
  useDetourEndLabel,
} from './ExperimentStep.tsx'
import { LessonLayout } from './LessonLayout.tsx'
import { LessonMenu } from './LessonMenu.tsx'
import { LessonSummary } from './LessonSummary.tsx'
import { ShuffleSeedContext, useLessonAnswers } from './lesson-answers.ts'
import { type HomeLink, PlayerFrame } from './PlayerFrame.tsx'
import { StepContent } from './StepContent.tsx'
import { ANSWER_REQUIRED_MESSAGE, type LessonEndAction, StepNavigation } from './StepNavigation.tsx'
import { StepPanel } from './StepPanel.tsx'
import { STEP_BINDINGS } from './step-keys.ts'
import { useOpenInSimulator } from './use-open-in-simulator.ts'

const Timeline = lazyComponent(() =>
  import('../cluster/timeline/Timeline.tsx').then((module) => module.Timeline),
)

const ShareDialog = lazyComponent(
  () => import('./ShareLessonDialog.tsx').then((module) => module.ShareLoadedLessonDialog),
  { onCancel: closeDialog },
)

interface Props {
  /** Must keep its identity, because another object restarts the lesson. */
  readonly lesson: Lesson
  /** The 1-based step to start at. `onStepChange` uses the same numbering. */
  readonly initialStep: number
  readonly onStepChange: (step: number, isLast: boolean) => void
  readonly home: HomeLink
  readonly endAction: LessonEndAction | null
  /** The answers submitted so far. If given, they are shown at their steps and scored after the last one. */
  readonly answers?: LessonAnswers
  /** Called when a graded question that is not in `answers` is answered. Options are in authored order. */
  readonly onAnswer?: (questionId: string, chosen: readonly number[]) => void
  /** Discards `answers`. If given, the score comes with a "Try again" button. */
  readonly onRetry?: () => void
  /** Determines the order in which a lesson's multiple-choice options are shown. Defaults to 0. */
  readonly shuffleSeed?: number
  /** A sentence to show when the lesson opens, along with those of `describeLessonLinkChanges`. */
  readonly notice?: string
  /** Set if the lesson is the one step of an exercise. It then shows its place in a series, and has no summary. */
  readonly exercise?: {
    readonly status: ReactNode
    readonly seriesButtons: ReactNode
    readonly isAssigned: boolean
  }
}

/** Whether the answers are scored and cannot be discarded, as in an assignment. */
const hasSingleAttempt = ({ answers, onRetry, exercise }: Props): boolean =>
  exercise?.isAssigned ?? (answers !== undefined && onRetry === undefined)

interface ActiveLessonProps extends Props {
  readonly onExplore: (scenario: Scenario) => void
}

/**
 * Plays a lesson step by step, in normal or present mode. Uses a separate run, so the user's
 * scenario is unaffected.
 */
export function LessonPage(props: Props) {
  const run = useLessonRun(props.lesson, props.initialStep, props.exercise === undefined)
  const explore = useOpenInSimulator()
  useNotice(joinSentences(props.notice ?? '', describeLessonLinkChanges(props.lesson, props.initialStep)))
  if (run === null) return <div className="lesson" aria-busy="true" />
  return (
    <RunContext value={run}>
      <ShuffleSeedContext value={props.shuffleSeed ?? 0}>
        <ActiveLesson {...props} onExplore={explore} />
      </ShuffleSeedContext>
    </RunContext>
  )
}

function ActiveLesson(props: ActiveLessonProps) {
  const { onStepChange } = props
  const run = useRun()
  const detourEndLabel = useDetourEndLabel()
  const isDetour = detourEndLabel !== null
  const endAction = isDetour ? { label: detourEndLabel, onSelect: () => endDetour(run) } : props.endAction
  const index = useLessonState((state) => state.index)
  const count = useLessonState((state) => state.lesson.steps.length)
  useEffect(() => {
    // Do not carry over a comparison from another page.
    endComparison()
    restoreFeatureViewAfterReload()
    return () => endComparison()
  }, [])
  // Present mode shows a solution without using up the attempt.
  const mustStopPresenting =
    useUiState((state) => isPresenting(state) && activeComparison(state) === null) && hasSingleAttempt(props)
  useEffect(() => {
    if (mustStopPresenting) stopPresenting()
  }, [mustStopPresenting])
  useFocusRecovery()
  useLessonAnswers(props.answers, props.onAnswer)
  useEffect(() => {
    if (index >= 0 && !isDetour) onStepChange(index + 1, index === count - 1)
  }, [onStepChange, index, count, isDetour])
  return (
    <WithServerNames>
      <DisplayModeRouter endAction={endAction} onExplore={props.onExplore}>
        <LessonView {...props} endAction={endAction} />
      </DisplayModeRouter>
    </WithServerNames>
  )
}

const CLUSTER_COMMANDS = {
  only: ['presentation.toggle', 'dialog.qrCode', 'dialog.export'],
  bindings: [...DEBUGGER_BINDINGS, ...STEP_BINDINGS],
  focusOwnsKey: (event) =>
    isButtonActivationKey(event) ||
    isKeyEventInsideElement(event, 'input, [role=slider]') ||
    (/^(Arrow|Home|End)/.test(event.key) && isKeyEventInsideElement(event, '[role=tab], .state-table')),
} satisfies KeyboardOptions

const TEXT_COMMANDS = {
  ...CLUSTER_COMMANDS,
  only: ['presentation.toggle', 'dialog.qrCode'],
  bindings: STEP_BINDINGS,
} satisfies KeyboardOptions

const EXPERIMENT_COMMANDS = { ...TEXT_COMMANDS, focusOwnsKey: experimentControlOwnsKey }

const SHARE_BINDING = { id: 'dialog.shareLesson', run: () => openDialog('shareLesson') } as const

/** In a lesson that is scored, going past the last step shows the score. */
function createScoredLessonCommands(commands: KeyboardOptions, requiresAnswer: boolean): KeyboardOptions {
  const next = (run: Run) => {
    if (requiresAnswer && isAwaitingAnswer(getLessonStore(run).getState())) showToast(ANSWER_REQUIRED_MESSAGE)
    else if (!revealAnswerOrAdvance(run)) finishLesson(run)
  }
  const { only = [], bindings = [] } = commands
  const others = bindings.filter(({ id }) => id !== 'step.next')
  const allowed = only.filter((id) => !requiresAnswer || id === 'dialog.export')
  return { ...commands, only: allowed, bindings: [...others, { id: 'step.next', run: next }] }
}

function LessonView(props: ActiveLessonProps) {
  const { home, endAction, onExplore, answers, onRetry } = props
  const isDetour = useLessonState((state) => state.detourFrom !== null)
  const exercise = isDetour ? undefined : props.exercise
  const title = useLessonState((state) => state.lesson.title)
  const index = useLessonState((state) => state.index)
  const count = useLessonState((state) => state.lesson.steps.length)
  const step = useCurrentStep()
  const hasTimeline = step?.shows.includes('timeline') === true
  const run = useRun()
  const experiment = step?.experiment
  const hasCluster = step?.scene !== null
  const hasText = step !== undefined && needsCaption(step)
  const lesson = useLessonState((state) => state.lesson)
  const hasSummary =
    !exercise && !isDetour && answers && (lesson.recap.length > 0 || listLessonPoints(lesson).length > 0)
  const summary = hasSummary ? (
    <LessonSummary lesson={lesson} answers={answers} onRetry={onRetry} />
  ) : undefined
  const showsSummary = useLessonState((state) => state.isFinished) && summary !== undefined
  // Without a second attempt, one key press too many must not cost the point.
  const requiresAnswer = hasSingleAttempt(props)
  // Later steps give the answer away.
  const lastOpenStep = requiresAnswer
    ? listLessonPoints(lesson).find(({ id, stepIndex }) => stepIndex >= index && !answers?.[id])?.stepIndex
    : undefined
  const commands = hasCluster
    ? CLUSTER_COMMANDS
    : experiment === undefined
      ? TEXT_COMMANDS
      : EXPERIMENT_COMMANDS
  const allowsSolutions = !requiresAnswer && !props.exercise
  const keys: KeyboardOptions =
    summary || (exercise && requiresAnswer) ? createScoredLessonCommands(commands, requiresAnswer) : commands
  useKeyboardCommands(
    allowsSolutions ? { ...keys, bindings: [...(keys.bindings ?? []), SHARE_BINDING] } : keys,
  )
  const isSharing = useUiState(({ dialog }) => dialog === 'shareLesson')
  // Discard any edits that were made in present mode.
  const isSuspended = useIsLessonSuspended()
  useEffect(() => {
    if (isSuspended) void returnToStep(run)
  }, [run, isSuspended])
  const open = hasCluster
    ? {
        label: t('Open in simulator'),
        onSelect: () => onExplore({ ...getScenarioForExport(run), steps: [] }),
      }
    : experiment === undefined
      ? null
      : { label: t('Open experiment'), onSelect: () => navigate(experimentUrlFragment(experiment)) }
  return (
    <PlayerFrame
      home={home}
      title={title}
      status={exercise ? exercise.status : `${index + 1} / ${count}`}
      // Each of the tools would give away the answer to an assigned exercise.
      tools={
        !(exercise && requiresAnswer) && (
          <>
            <BackToExperimentButton />
            <LessonMenu hasCluster={hasCluster} allowsSolutions={allowsSolutions} open={open} />
            {open && (
              <Button variant="quiet" onClick={open.onSelect}>
                {open.label}
              </Button>
            )}
            {!requiresAnswer && <CommandButton command="presentation.toggle">{t('Present')}</CommandButton>}
          </>
        )
      }
    >
      {experiment === undefined || showsSummary ? (
        <main className="lesson-main">
          <LessonLayout isLesson footer={hasTimeline && <LessonTimeline />}>
            {hasCluster && <DebuggerPane />}
            <StepPanel
              endAction={endAction}
              summary={summary}
              seriesButtons={exercise?.seriesButtons}
              requiresAnswer={requiresAnswer}
              lastOpenStep={lastOpenStep}
              hotkey={getShortcutHint('step.next')}
            />
          </LessonLayout>
          <LazyScreenReaderAnnouncer />
        </main>
      ) : (
        <>
          <ExperimentStep source={experiment} />
          <footer className="lesson-experiment-steps">
            {hasText && (
              <section className="step-content" aria-label={t('Current step')} aria-live="polite">
                <StepContent />
              </section>
            )}
            <StepNavigation
              endAction={endAction}
              requiresAnswer={requiresAnswer}
              hasSummary={summary !== undefined}
              lastOpenStep={lastOpenStep}
              hotkey={getShortcutHint('step.next')}
            />
          </footer>
        </>
      )}
      <ActiveDialog />
      {isSharing && allowsSolutions && (
        <ToastErrorBoundary onError={closeDialog}>
          <ShareDialog lesson={props.lesson} />
        </ToastErrorBoundary>
      )}
    </PlayerFrame>
  )
}

const LessonTimeline = () => (
  <div className="lesson-time">
    <PanelErrorBoundary name={t('The timeline')}>
      <Timeline />
    </PanelErrorBoundary>
  </div>
)

/** Creates a separate run for a lesson and closes it on unmount. Returns `null` until it exists. */
function useLessonRun(lesson: Lesson, step: number, hasTitleSlide: boolean): Run | null {
  const [run, setRun] = useState<Run | null>(null)
  // Later changes to the step must not restart the lesson.
  const [initialStep] = useState(step)
  useEffect(() => {
    // Given a copy, the lesson opens the scene again at its step. That is then the first frame that the worker sends.
    const lessonRun = new Run({ ...(listScenes(lesson)[0] ?? DEFAULT_SCENARIO) })
    pausePlayback(lessonRun)
    void startLesson(lessonRun, lesson, initialStep - 1)
    getLessonStore(lessonRun).setState({ isAtTitle: hasTitleSlide && isPresenting() && initialStep === 1 })
    lessonRun.player.start()
    lessonRun.start()
    setRun(lessonRun)
    return () => {
      setRun(null)
      lessonRun.close()
    }
  }, [lesson, initialStep, hasTitleSlide])
  return run
}
