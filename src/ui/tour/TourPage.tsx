import { ChevronLeft, Image, Printer } from 'lucide-react'
import { useEffect } from 'react'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { getCurrentScenario } from '../../engine/client/run/current-view.ts'
import { currentFragment, navigate } from '../../services/routing/navigation.ts'
import { handoutUrlFragment } from '../../services/routing/routes.ts'
import { revealAnswerOrAdvanceTour } from '../../services/tour/questions.ts'
import {
  getCurrentTourPart,
  jumpToTourStep,
  returnToTourStep,
  stepTour,
  type TourPartWithScenes,
} from '../../services/tour/tour.ts'
import { endComparison } from '../../services/ui-state/page.ts'
import { LogMatrix } from '../cluster/logs/LogMatrix.tsx'
import { ClusterStage } from '../cluster/stage/ClusterStage.tsx'
import { Timeline } from '../cluster/timeline/Timeline.tsx'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { useFocusRecovery } from '../components/focus.ts'
import { ToastRegion } from '../components/Notice.tsx'
import { PanelErrorBoundary } from '../errors/Area.tsx'
import { FeatureSlot, restoreFeatureSession } from '../extensions/registry.ts'
import { RunContext, useRun } from '../hooks/run-context.ts'
import { useIsTourSuspended, useTour } from '../hooks/use-tour.ts'
import { isButtonActivationKey, isKeyEventWithin, useKeyboardCommands } from '../keyboard/use-commands.ts'
import { ActiveDialog } from '../workspace/Dialogs.tsx'
import { WorkspaceModeSwitch } from '../workspace/Workspace.tsx'
import { StepPanel } from './StopPanel.tsx'
import { useOpenInSimulator } from './use-explore.ts'
import { useTourRun } from './use-tour-run.ts'
import type { TourEndAction } from './Ways.tsx'
import './lesson.css'

interface Props {
  /** The tour's parts in order. Must be memoized, because a new array restarts the tour. */
  readonly parts: readonly TourPartWithScenes[]
  /** The step to start at. This and the step passed to `onStepChange` are 1-based. */
  readonly initialStep: number
  readonly onStepChange: (step: number, isLast: boolean) => void
  /** The label and URL fragment of the header's back button. */
  readonly home: { readonly label: string; readonly fragment: string }
  readonly endAction: TourEndAction | null
}

interface ActiveTourProps extends Props {
  readonly onExplore: (scenario: Scenario) => void
}

/**
 * Plays a lesson or lecture step by step, in normal or present mode. Uses a separate run, so the user's
 * scenario is unaffected.
 */
export function TourPage(props: Props) {
  const run = useTourRun(props.parts, props.initialStep)
  const explore = useOpenInSimulator()
  if (run === null) return <div className="lesson" aria-busy="true" />
  return (
    <RunContext value={run}>
      <ActiveTour {...props} onExplore={explore} />
    </RunContext>
  )
}

function ActiveTour(props: ActiveTourProps) {
  const { onStepChange, endAction } = props
  const index = useTour((tour) => tour.index)
  const count = useTour((tour) => tour.entries.length)
  useEffect(() => {
    // Do not carry over a comparison from another page.
    endComparison()
    restoreFeatureSession()
    return () => endComparison()
  }, [])
  useFocusRecovery()
  useEffect(() => {
    if (index >= 0) onStepChange(index + 1, index === count - 1)
  }, [onStepChange, index, count])
  return (
    <WorkspaceModeSwitch endAction={endAction} onExplore={props.onExplore}>
      <TourLayout {...props} />
    </WorkspaceModeSwitch>
  )
}

const LESSON_COMMANDS = {
  only: ['presentation.toggle', 'dialog.join', 'dialog.picture'],
  bindings: [
    { id: 'tour.next', run: revealAnswerOrAdvanceTour },
    { id: 'tour.back', run: (run) => stepTour(run, -1) },
    { id: 'tour.goToStop', run: (run, digit) => void jumpToTourStep(run, Number(digit) - 1) },
  ],
  focusOwnsKey: (event) => isButtonActivationKey(event) || isKeyEventWithin(event, 'input, [role=slider]'),
} satisfies Parameters<typeof useKeyboardCommands>[0]

function TourLayout({ home, endAction, onExplore }: ActiveTourProps) {
  const title = useTour((tour) => getCurrentTourPart(tour).title)
  const index = useTour((tour) => tour.index)
  const count = useTour((tour) => tour.entries.length)
  const shows = useTour((tour) => tour.entries[tour.index]?.step.shows ?? NO_VIEWS)
  const run = useRun()
  useKeyboardCommands(LESSON_COMMANDS)
  // Discard any edits that were made in present mode.
  const isSuspended = useIsTourSuspended()
  useEffect(() => {
    if (isSuspended) void returnToTourStep(run)
  }, [run, isSuspended])
  const openInSimulator = () => onExplore({ ...getCurrentScenario(run), stops: [] })
  return (
    <div className="lesson" data-timeline={shows.includes('timeline') ? '' : undefined}>
      <header className="lesson-header">
        <Button variant="quiet" label={home.label} onClick={() => navigate(home.fragment)}>
          <ChevronLeft aria-hidden="true" />
        </Button>
        <h1>{title}</h1>
        <ToastRegion />
        <span className="lesson-count">
          {index + 1} / {count}
        </span>
        <FeatureSlot name="tourToolbar" />
        <CommandButton command="dialog.picture" variant="quiet" className="lesson-export" iconOnly>
          <Image aria-hidden="true" />
        </CommandButton>
        <Button
          variant="quiet"
          className="lesson-print"
          label="Print as a hand-out"
          onClick={() => navigate(handoutUrlFragment(currentFragment()))}
        >
          <Printer aria-hidden="true" />
        </Button>
        <Button variant="quiet" onClick={openInSimulator}>
          Try it yourself
        </Button>
        <CommandButton command="presentation.toggle">Present</CommandButton>
      </header>
      <main className="lesson-main">
        <div className="lesson-stage">
          <ClusterStage isLesson />
        </div>
        <div className="lesson-side">
          {shows.includes('logs') && (
            <div className="lesson-logs">
              <PanelErrorBoundary name="The log view">
                <LogMatrix plain />
              </PanelErrorBoundary>
            </div>
          )}
          <StepPanel endAction={endAction} onTry={openInSimulator} />
        </div>
      </main>
      {shows.includes('timeline') && (
        <footer className="lesson-time">
          <PanelErrorBoundary name="The timeline">
            <Timeline />
          </PanelErrorBoundary>
        </footer>
      )}
      <ActiveDialog />
    </div>
  )
}

const NO_VIEWS: readonly string[] = []
