import { ChevronLeft, ChevronRight, Pause, Play, Undo2 } from 'lucide-react'
import { useStore } from 'zustand'
import { isPresenting, useUiState } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { SimulationClock } from '../../ui/components/Clock.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { formatMillis } from '../../ui/components/format.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'
import { seekToDifference } from './state/differences.ts'
import { hasRunEnded } from './state/pair.ts'
import '../../ui/cluster/playback/playback-bar.css'
import { useRunComparison, useRunDifferences } from './use-pair.ts'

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
