import { ExternalLink, Pause, Play, RotateCcw } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { useStore } from 'zustand'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { getWhyStore } from '#services/actions/why.ts'
import { getSlideHeading, needsCaption } from '#services/lesson-player/current-step.ts'
import { isLiveGoalStep } from '#services/lesson-player/lesson-state.ts'
import { getLinkIntroductionStore } from '#services/sharing/link-state.ts'
import { playWalkthrough } from '#services/sharing/link-walkthrough.ts'
import { ScreenReaderAnnouncer } from '#ui/caption/ScreenReaderAnnouncer.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { PanelErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { FeatureSlot } from '#ui/components/extensions/registry.ts'
import { getDebuggerStore } from '#ui/components/hooks/debugger-state.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useAnnouncedText } from '#ui/components/hooks/use-announced-text.ts'
import {
  useCurrentStep,
  useLessonState,
  useShowsDecisionBoard,
  useShowsStep,
} from '#ui/components/hooks/use-lesson-state.ts'
import { useKeyboardCommands } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { SeekBar } from '#ui/controls/playback/SeekBar.tsx'
import { StepButton } from '#ui/controls/playback/StepButton.tsx'
import { SINGLE_EVENT_BINDINGS, usePrefersSingleEvents } from '#ui/controls/playback/step-commands.ts'
import {
  DebuggerButton,
  DebuggerCaption,
  DebuggerPane,
  useDebuggerTab,
  WhyOutsidePane,
} from '#ui/debugger/DebuggerPane.tsx'
import { GoalBar } from '#ui/lesson/goal/GoalBar.tsx'
import { listGoalMenuItems } from '#ui/lesson/goal/goal-actions.ts'
import { TextSlide } from '#ui/lesson/layout/TextSlide.tsx'
import { useStepPane } from '#ui/lesson/layout/use-step-pane.ts'
import { StepNavigation } from '#ui/lesson/navigation/StepNavigation.tsx'
import { StepContent } from '#ui/lesson/step/StepContent.tsx'
import { LazyCloseUp, useCloseUp } from '#ui/pictures/close-up/use-close-up.ts'
import { LogsOrDecision } from '#ui/pictures/decision/LogsOrDecision.tsx'
import { RingPane } from '#ui/pictures/ring/RingPane.tsx'
import { LinkNote } from '#ui/workspace/LinkNote.tsx'
import { EmbedSummary } from './EmbedSummary.tsx'
import type { EmbedContent } from './embed-content.ts'
import type { EmbedOptions } from './options.ts'
import '#ui/workspace/stacked-panes.css'
import './embed.css'

interface Props {
  readonly content: EmbedContent
  readonly options: EmbedOptions
  /** URL of the same content in the full application. */
  readonly fullAppUrl: string
}

/** An embed's compact player: the ring and a caption, with optional logs, debugger pane and playback controls. */
export function EmbeddedPlayer({ content, options, fullAppUrl }: Props) {
  const run = useRun()
  const step = useCurrentStep()
  // This is also true if there is no step, as in a plain scenario.
  const hasCluster = step?.scene !== null
  const layout = useLayout(hasCluster, options)
  // Whether the ring or the logs best show what is happening. If the logs do, a narrow iframe gives them more space.
  const subjectPane = useStepPane()
  useLayoutEffect(() => getDebuggerStore(run).setState({ tab: options.panel }), [run, options.panel])
  if (content.comparison !== null)
    return (
      <div className="embed-comparison">
        <FeatureSlot name="comparisonView" whatIf={content.comparison} onExplore={null} />
        <FeatureSlot name="help" />
        <ToastRegion />
      </div>
    )
  const summary = content.linkOptions.opensSummary && <EmbedSummary />
  return (
    <div className="embed-page">
      <LinkNote hasButtons={options.hasControls} />
      <main className={`embed stacked-panes ${layout}`} data-subject-pane={subjectPane}>
        <MainPanes step={step} layout={layout} hasControls={options.hasControls} />
        {(hasCluster || needsCaption(step)) && <EmbedCaption />}
        <ScreenReaderAnnouncer />
        <FeatureSlot name="help" />
        <ToastRegion />
        {options.hasControls ? (
          <Footer hasCluster={hasCluster} summary={summary} fullAppUrl={fullAppUrl} />
        ) : (
          summary && <footer className="embed-footer summary-only">{summary}</footer>
        )}
      </main>
    </div>
  )
}

/** The CSS class that arranges the player. The default layout, with only the ring or a close-up, needs none. */
type LayoutClass = 'without-cluster' | 'with-debugger' | 'with-decision' | 'with-logs' | ''

/**
 * Chooses the layout. An open debugger takes the place of the logs. A step that asks the learner to decide for a server
 * shows a decision board in the log pane. The learner answers on that board, so it is shown even if the embed hides the
 * logs, and it takes the ring's space too.
 */
function useLayout(hasCluster: boolean, { hasLogs }: EmbedOptions): LayoutClass {
  const hasDebugger = useDebuggerTab() !== null
  const hasDecision = useShowsDecisionBoard()
  const closeUp = useCloseUp()
  // A link can ask about an entry or a state machine, which only the logs show.
  const isAboutLogs = useStore(
    getWhyStore(useRun()),
    ({ subject }) => subject?.kind === 'entry' || (subject?.kind === 'server' && subject.part !== undefined),
  )
  if (!hasCluster) return 'without-cluster'
  if (hasDebugger) return 'with-debugger'
  if (hasDecision) return 'with-decision'
  return (hasLogs || isAboutLogs) && closeUp.ring === undefined ? 'with-logs' : ''
}

interface MainPanesProps {
  readonly step: LessonStep | undefined
  readonly layout: LayoutClass
  readonly hasControls: boolean
}

/** Everything but the caption and the footer. */
function MainPanes({ step, layout, hasControls }: MainPanesProps) {
  if (step?.scene === null) return <SlideWithoutCluster step={step} />
  if (layout === 'with-decision') return <LogPane />
  return <Cluster hasLogPane={layout === 'with-logs'} hasControls={hasControls} />
}

/** The ring, the debugger if it is open, and the logs. Without a log pane, the ring draws the end of each log. */
function Cluster({ hasLogPane, hasControls }: { hasLogPane: boolean; hasControls: boolean }) {
  const closeUp = useCloseUp().ring
  return (
    <>
      <div className="embed-ring">
        <PanelErrorBoundary name={t('The cluster')}>
          {closeUp ? (
            <LazyCloseUp id={closeUp} />
          ) : (
            <RingPane isLesson listAllowedMenuItems={listGoalMenuItems} showsLogs={!hasLogPane} />
          )}
        </PanelErrorBoundary>
      </div>
      <DebuggerPane hasControls={hasControls} />
      {hasLogPane && <LogPane />}
    </>
  )
}

function LogPane() {
  const closeUp = useCloseUp().logs
  return (
    <div className="embed-logs">
      <PanelErrorBoundary name={t('The log view')}>
        {closeUp ? <LazyCloseUp id={closeUp} /> : <LogsOrDecision />}
      </PanelErrorBoundary>
    </div>
  )
}

interface FooterProps {
  readonly hasCluster: boolean
  readonly summary: ReactNode
  readonly fullAppUrl: string
}

function Footer({ hasCluster, summary, fullAppUrl }: FooterProps) {
  const hasSteps = useLessonState((state) => state.lesson.steps.length > 0)
  return (
    <footer className="embed-footer">
      {hasSteps ? <StepButtons /> : <PlaybackButtons />}
      {summary}
      {hasCluster && <DebuggerButton />}
      <a
        className="button quiet icon"
        href={fullAppUrl}
        target="_blank"
        rel="noreferrer"
        title={t('Open in Whitewater')}
      >
        <ExternalLink aria-hidden="true" />
        <span className="visually-hidden">{t('Open in Whitewater')}</span>
      </a>
    </footer>
  )
}

const SlideWithoutCluster = ({ step }: { step: LessonStep }) =>
  step.experiment === undefined ? (
    <TextSlide key={step.id} step={step} />
  ) : (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: It scrolls in a low frame.
    <div className="embed-experiment" tabIndex={0}>
      <h2>{step.title}</h2>

      <FeatureSlot key={step.experiment} name="experimentFigure" source={step.experiment} />
    </div>
  )

/** Shows the step's text while playback is at a step or heading for it, and otherwise describes the run's events. */
function EmbedCaption(): ReactNode {
  const showsStep = useShowsStep()
  const hasGoal = useLessonState(isLiveGoalStep)
  const heading = useLessonState(getSlideHeading)
  const isLoading = useRunState(({ frame }) => frame === null)
  const caption = useRef<HTMLElement>(null)
  useAnnouncedText(caption, showsStep)
  return (
    <section className="embed-caption" aria-label={tInContext('heading', 'Now')} ref={caption}>
      {showsStep && heading && <h2 className="embed-heading">{heading}</h2>}
      {showsStep ? <StepContent controls={hasGoal && <GoalBar />} /> : !isLoading && <DebuggerCaption />}
      <WhyOutsidePane />
    </section>
  )
}

/** The commands whose shortcuts work in an embed, besides the help. */
const WHY_COMMANDS = ['time.why', 'cluster.selectMessage', 'page.cancel'] as const

function StepButtons() {
  useKeyboardCommands({ only: WHY_COMMANDS })
  return <StepNavigation endAction={null} />
}

/** An embed without steps also has the shortcuts of playback. */
const PLAYBACK_COMMANDS = [
  'time.play',
  'time.stepForward',
  'time.stepBack',
  'time.nextEvent',
  'time.previousEvent',
  ...WHY_COMMANDS,
] as const

function PlaybackButtons() {
  useKeyboardCommands({
    only: PLAYBACK_COMMANDS,
    bindings: usePrefersSingleEvents() ? SINGLE_EVENT_BINDINGS : [],
  })
  const playing = useRunState((state) => state.playing)
  const cannotAdvance = useRunState(({ frame }) => frame === null || frame.end !== null)
  const run = useRun()
  const hasWalkthrough = useStore(getLinkIntroductionStore(run), (link) => link.walkthroughEnd !== null)
  return (
    <div className="embed-steps">
      {hasWalkthrough && (
        <Button
          className="embed-replay"
          title={t('Play from the start')}
          singleClick
          onClick={() => playWalkthrough(run)}
        >
          <RotateCcw aria-hidden="true" /> <span>{t('Play from the start')}</span>
        </Button>
      )}
      <StepButton direction={-1} />
      <CommandButton command="time.play" hideShortcut variant="primary" disabled={cannotAdvance && !playing}>
        {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}{' '}
        {playing ? t('Pause') : t('Play')}
      </CommandButton>
      <StepButton direction={1} />
      <SeekBar />
    </div>
  )
}
