import { useCallback, useMemo } from 'react'
import { getCurrentScenario } from '../../engine/client/run/current-view.ts'
import { ClusterStage } from '../../ui/cluster/stage/ClusterStage.tsx'
import type { StageLayout } from '../../ui/cluster/stage/layout/stage-layout.ts'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { PanelErrorBoundary } from '../../ui/errors/Area.tsx'
import type { FeatureSlotProps } from '../../ui/extensions/registry.ts'
import { useMediaQuery } from '../../ui/hooks/media-query.ts'
import { InterventionDragHandles } from './ChangeHandles.tsx'
import { StageDifferenceMarkers } from './DifferenceMarks.tsx'
import { TimelineDifferenceMarkers } from './LaneMarks.tsx'
import { keepOriginalScenario, keepWhatIfScenario } from './state/keep.ts'
import { InterventionToolbar } from './Tries.tsx'
import { useScenarioDiff } from './use-change.ts'
import { useOutcomeDescription } from './use-outcome.ts'
import { useRunComparison } from './use-pair.ts'

/**
 * Shows the stage, timeline and outcome of one compared run. Side 0 is the original, and side 1 the variant.
 */
export function ComparisonPane({
  side,
  onExplore,
}: { side: 0 | 1 } & Pick<FeatureSlotProps['comparisonView'], 'onExplore'>) {
  const pair = useRunComparison()
  const isOther = side === 1
  const name = isOther ? 'What if' : 'As it is'
  const { text, originalText } = useScenarioDiff()
  // The breakpoint at which what-if.css stacks the two runs.
  const isNarrow = useMediaQuery('(max-width: 640px), (max-width: 900px) and (orientation: portrait)')
  const marks = useCallback(
    (layout: StageLayout) => <StageDifferenceMarkers layout={layout} side={side} />,
    [side],
  )
  const beside = useMemo(
    () => ({
      name: isOther ? 'other' : 'own',
      label: `Cluster, ${name.toLowerCase()}`,
      isOpen: isOther,
      marks,
    }),
    [isOther, marks, name],
  )
  return (
    <section className="what-if-side" aria-label={name}>
      <header className="what-if-header">
        <h2>{name}</h2>
        <span className="what-if-change">{isOther ? text : originalText}</span>
        {isOther && <InterventionToolbar />}
        {onExplore === null ? (
          <Button
            small
            className="what-if-keep"
            aria-label={`Keep “${name}”`}
            onClick={() => (isOther ? keepWhatIfScenario(pair) : keepOriginalScenario())}
          >
            Keep this
          </Button>
        ) : (
          isOther && (
            <Button
              small
              className="what-if-keep"
              onClick={() => onExplore(getCurrentScenario(pair.variant))}
            >
              Try it yourself
            </Button>
          )
        )}
      </header>
      <div className="what-if-stage">
        <ClusterStage beside={beside} />
      </div>
      {/* Narrow screens show only the variant's timeline, which has the drag handles. */}
      {(isOther || !isNarrow) && (
        <div className="what-if-time">
          <PanelErrorBoundary name="The timeline">
            <Timeline label={`Timeline, ${name.toLowerCase()}`}>
              <TimelineDifferenceMarkers />
              {isOther && <InterventionDragHandles />}
            </Timeline>
          </PanelErrorBoundary>
        </div>
      )}
      <OutcomeCaption side={side} />
    </section>
  )
}

/** The caption for each side until the user makes a change. */
const PLACEHOLDERS = [
  ['This side stays as it is.', ''],
  ['Try something here.', 'Click a server, a message, or a tool above.'],
] as const

function OutcomeCaption({ side }: { side: 0 | 1 }) {
  const outcome = useOutcomeDescription(side)
  const { text } = useScenarioDiff()
  const [first, rest] = text === '' ? PLACEHOLDERS[side] : outcome
  return (
    <p className="what-if-caption">
      <b>{first}</b> {rest}
    </p>
  )
}
