import { ChevronLeft, ChevronRight, Pause, Play, Undo2, X } from 'lucide-react'
import { useStore } from 'zustand'
import { togglePlayback } from '../../services/actions/playback.ts'
import { type CommandBinding, createPresenterBindings } from '../../services/commands/command.ts'
import { CORE_COMMANDS, hasToolOrSelection } from '../../services/commands/core-commands.ts'
import { isPresenting, isScreenBlank, uiStore, useUiState } from '../../services/ui-state/ui-store.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { formatMillis } from '../../ui/components/format.ts'
import { SimulationClock } from '../../ui/components/SimulationClock.tsx'
import { ToastRegion } from '../../ui/components/ToastRegion.tsx'
import { getShortcutHint } from '../../ui/extensions/command-table.ts'
import { FeatureSlot, type FeatureSlotProps } from '../../ui/extensions/registry.ts'
import { RunContext, useRunState } from '../../ui/hooks/run-context.ts'
import { useKeyboardCommands } from '../../ui/keyboard/use-keyboard-commands.ts'
import { BlankScreen } from '../../ui/presentation/PresentationControls.tsx'
import { ActiveDialog } from '../../ui/workspace/Workspace.tsx'
import { ComparisonPane } from './ComparisonPane.tsx'
import {
  RunComparisonContext,
  useRunComparison,
  useRunDifferences,
  useScenarioDiff,
  useStartRunComparison,
} from './hooks.ts'
import { cancelComparison, seekToDifference, stepBothRuns } from './state/actions.ts'
import { hasRunEnded, type RunComparison } from './state/comparison.ts'
import { copyComparisonLink } from './state/persistence.ts'
import '../../ui/presentation/presentation-stage.css'
import '../../ui/presentation/presentation-dialogs.css'
import './what-if.css'
import '../../ui/workspace/header.css'
import '../../ui/cluster/playback/playback-bar.css'

// The presentation stylesheets are needed because this view can be presented too.

type Props = FeatureSlotProps['comparisonView']

/** Shows the current run next to a variant that the user can change, both on the same clock. */
export function WhatIfView({ whatIf, onExplore }: Props) {
  const pair = useStartRunComparison(whatIf)
  // An effect starts the comparison, so this placeholder is replaced almost immediately.
  if (pair === null) return <div className="what-if" aria-busy="true" />
  return (
    <RunComparisonContext value={pair}>
      <ComparisonLayout onExplore={onExplore} />
    </RunComparisonContext>
  )
}

function ComparisonLayout({ onExplore }: Pick<Props, 'onExplore'>) {
  const pair = useRunComparison()
  const presenting = useUiState(isPresenting)
  const isBlank = useUiState(isScreenBlank)
  useKeyboardCommands({ target: pair.variant, bindings: comparisonBindings(pair) })
  return (
    <div className={presenting ? 'what-if presenting presentation' : 'what-if'}>
      <ComparisonHeader />
      <main className="what-if-sides">
        <ComparisonPane side={0} onExplore={onExplore} />
        <RunContext value={pair.variant}>
          <ComparisonPane side={1} onExplore={onExplore} />
        </RunContext>
      </main>
      <ComparisonFooter />
      <RunContext value={pair.variant}>
        <ActiveDialog />
      </RunContext>
      {presenting && <FeatureSlot name="remoteControl" />}
      {presenting && isBlank && <BlankScreen />}
    </div>
  )
}

/** Shows the what-if question, with buttons to leave, present and share. */
export function ComparisonHeader() {
  const pair = useRunComparison()
  const { question } = useScenarioDiff()
  const title = useUiState(({ mode }) => mode.comparison?.title)
  return (
    <header className="header">
      <Button
        variant="quiet"
        label="Leave"
        hotkey={getShortcutHint('page.cancel')}
        onClick={() => cancelComparison(pair)}
      >
        <X aria-hidden="true" />
      </Button>
      <h1 className="what-if-title">{title ?? question}</h1>
      <ToastRegion />
      <nav className="header-nav" aria-label="Page">
        <CommandButton command="presentation.toggle" className="what-if-present">
          Present
        </CommandButton>
        <Button variant="primary" onClick={() => void copyComparisonLink(pair)}>
          <span>
            Share<span className="header-wide"> link</span>
          </span>
        </Button>
      </nav>
    </header>
  )
}

/** The playback controls shared by both runs. */
export function ComparisonFooter() {
  const pair = useRunComparison()
  const { original } = pair
  const playing = useRunState((state) => state.playing)
  const presenting = useUiState(isPresenting)
  const isOver = useStore(pair.variant.state, () => hasRunEnded(original) && hasRunEnded(pair.variant))
  return (
    <section className="what-if-footer transport" aria-label="Playback">
      {presenting && (
        <CommandButton command="presentation.back" variant="quiet" label="Back">
          <Undo2 aria-hidden="true" />
        </CommandButton>
      )}
      <div className="transport-main">
        <CommandButton command="time.previousEvent" variant="quiet" iconOnly>
          <ChevronLeft />
        </CommandButton>
        <CommandButton
          command="time.play"
          className="transport-play"
          label={playing ? 'Pause' : 'Play'}
          disabledReason={isOver && !playing ? 'Both runs end here: Raft rules out what happened.' : null}
        >
          {playing ? <Pause fill="currentColor" strokeWidth={0} /> : <Play fill="currentColor" />}
        </CommandButton>
        <CommandButton command="time.nextEvent" variant="quiet" iconOnly>
          <ChevronRight />
        </CommandButton>
        <SimulationClock run={pair.original} />
      </div>
      <p className="what-if-note">
        One clock and the same luck on both sides: what differs comes from the change.
      </p>
      <DifferenceButtons />
    </section>
  )
}

/** Buttons that seek to the first and the next difference. */
function DifferenceButtons() {
  const pair = useRunComparison()
  const times = useRunDifferences((compared) => compared.times)
  const now = useRunState(({ frame }) => frame?.time ?? 0)
  const next = times.find((at) => at > now)
  const [first] = times
  const goal = first !== undefined && now < first ? first : next
  return (
    <span className="what-if-jumps">
      {first !== undefined && now > first && (
        <Button variant="quiet" onClick={() => seekToDifference(pair, first)}>
          First difference
        </Button>
      )}
      <Button
        disabledReason={goal === undefined ? 'No further difference is known. Play on.' : null}
        onClick={() => goal !== undefined && seekToDifference(pair, goal)}
      >
        {goal === first ? 'First difference' : 'Next difference'}
        {goal !== undefined && <small className="tabular">{formatMillis(goal)} ms</small>}
        <ChevronRight aria-hidden="true" />
      </Button>
    </span>
  )
}

/** Sends playback commands to the original run, which owns the shared clock. All others act on the variant. */
export const comparisonBindings = (pair: RunComparison): CommandBinding[] => [
  ...createPresenterBindings(
    () => goToNextDifference(pair),
    () => cancelComparison(pair),
  ),
  { id: 'time.nextEvent', run: () => stepBothRuns(pair, 1) },
  { id: 'time.previousEvent', run: () => stepBothRuns(pair, -1) },
  ...CORE_COMMANDS.filter(({ group }) => group === 'Time').map(({ id, run }) => ({
    id,
    run: () => run?.(pair.original),
  })),
  {
    id: 'page.cancel',
    enabled: () => !hasToolOrSelection(pair.variant) && uiStore.getState().dialog === null,
    run: () => cancelComparison(pair),
  },
]

/** If no later difference is known, toggles playback, which finds more. */
function goToNextDifference(pair: RunComparison): void {
  const next = pair.compared.getState().times.find((at) => at > pair.original.player.now)
  if (next === undefined) togglePlayback(pair.original)
  else seekToDifference(pair, next)
}
