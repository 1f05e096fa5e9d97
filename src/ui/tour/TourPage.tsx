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
import { LogMatrix } from '../cluster/logs/Logs.tsx'
import { ClusterStage } from '../cluster/stage/Stage.tsx'
import { Timeline } from '../cluster/timeline/Timeline.tsx'
import { Button } from '../components/Button.tsx'
import { CommandButton } from '../components/CommandButton.tsx'
import { useFocus } from '../components/focus.ts'
import { Notice } from '../components/Notice.tsx'
import { Area } from '../errors/Area.tsx'
import { restoreFeatureSession, Slot } from '../extensions/registry.ts'
import { RunContext, useRun } from '../hooks/run-context.ts'
import { useIsAway, useTour } from '../hooks/use-tour.ts'
import { isKeyWithin, pressesButton, useCommands } from '../keyboard/use-commands.ts'
import { OpenDialog } from '../workspace/Dialogs.tsx'
import { Workspace } from '../workspace/Workspace.tsx'
import { StopPanel } from './StopPanel.tsx'
import { useExplore } from './use-explore.ts'
import { useTourRun } from './use-tour-run.ts'
import type { Onward } from './Ways.tsx'
import './lesson.css'

interface Props {
  /** The tour's parts in order. Must be memoized, because a new array restarts the tour. */
  readonly acts: readonly TourPartWithScenes[]
  /** The step to start at. This and the step passed to `onStepChange` are 1-based. */
  readonly stop: number
  readonly onStop: (stop: number, isLast: boolean) => void
  /** The label and URL fragment of the header's back button. */
  readonly home: { readonly label: string; readonly address: string }
  readonly onward: Onward | null
}

interface OpenProps extends Props {
  readonly onExplore: (scenario: Scenario) => void
}

/**
 * Plays a lesson or lecture step by step, in normal or present mode. Uses a separate run, so the user's
 * scenario is unaffected.
 */
export function TourPage(props: Props) {
  const run = useTourRun(props.acts, props.stop)
  const explore = useExplore()
  if (run === null) return <div className="lesson" aria-busy="true" />
  return (
    <RunContext value={run}>
      <Open {...props} onExplore={explore} />
    </RunContext>
  )
}

function Open(props: OpenProps) {
  const { onStop, onward } = props
  const index = useTour((tour) => tour.index)
  const count = useTour((tour) => tour.entries.length)
  useEffect(() => {
    // Do not carry over a comparison from another page.
    endComparison()
    restoreFeatureSession()
    return () => endComparison()
  }, [])
  useFocus()
  useEffect(() => {
    if (index >= 0) onStop(index + 1, index === count - 1)
  }, [onStop, index, count])
  return (
    <Workspace onward={onward} onExplore={props.onExplore}>
      <Desk {...props} />
    </Workspace>
  )
}

const LESSON_COMMANDS = {
  only: ['presentation.toggle', 'dialog.join', 'dialog.picture'],
  bindings: [
    { id: 'tour.next', run: revealAnswerOrAdvanceTour },
    { id: 'tour.back', run: (run) => stepTour(run, -1) },
    { id: 'tour.goToStop', run: (run, digit) => void jumpToTourStep(run, Number(digit) - 1) },
  ],
  focusOwnsKey: (event) => pressesButton(event) || isKeyWithin(event, 'input, [role=slider]'),
} satisfies Parameters<typeof useCommands>[0]

function Desk({ home, onward, onExplore }: OpenProps) {
  const title = useTour((tour) => getCurrentTourPart(tour).title)
  const index = useTour((tour) => tour.index)
  const count = useTour((tour) => tour.entries.length)
  const shows = useTour((tour) => tour.entries[tour.index]?.step.shows ?? NOTHING)
  const run = useRun()
  useCommands(LESSON_COMMANDS)
  // Discard any edits that were made in present mode.
  const isAway = useIsAway()
  useEffect(() => {
    if (isAway) void returnToTourStep(run)
  }, [run, isAway])
  const takeOver = () => onExplore({ ...getCurrentScenario(run), stops: [] })
  return (
    <div className="lesson" data-timeline={shows.includes('timeline') ? '' : undefined}>
      <header className="lesson-head">
        <Button look="quiet" label={home.label} onClick={() => navigate(home.address)}>
          <ChevronLeft aria-hidden="true" />
        </Button>
        <h1>{title}</h1>
        <Notice />
        <span className="lesson-count">
          {index + 1} / {count}
        </span>
        <Slot name="tourToolbar" />
        <CommandButton command="dialog.picture" look="quiet" className="lesson-picture" iconOnly>
          <Image aria-hidden="true" />
        </CommandButton>
        <Button
          look="quiet"
          className="lesson-print"
          label="Print as a hand-out"
          onClick={() => navigate(handoutUrlFragment(currentFragment()))}
        >
          <Printer aria-hidden="true" />
        </Button>
        <Button look="quiet" onClick={takeOver}>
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
              <Area name="The log view">
                <LogMatrix plain />
              </Area>
            </div>
          )}
          <StopPanel onward={onward} onTry={takeOver} />
        </div>
      </main>
      {shows.includes('timeline') && (
        <footer className="lesson-time">
          <Area name="The timeline">
            <Timeline />
          </Area>
        </footer>
      )}
      <OpenDialog />
    </div>
  )
}

const NOTHING: readonly string[] = []
