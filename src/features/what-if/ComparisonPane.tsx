import { Network, Scale, Scissors, Terminal, Undo2, Users } from 'lucide-react'
import { useCallback, useMemo } from 'react'
import { getScenarioForExport } from '../../engine/client/run/view-state.ts'
import { ClusterStage } from '../../ui/cluster/stage/ClusterStage.tsx'
import type { StageLayout } from '../../ui/cluster/stage/layout/stage-layout.ts'
import { Timeline } from '../../ui/cluster/timeline/Timeline.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { PanelErrorBoundary } from '../../ui/errors/boundaries.tsx'
import type { FeatureSlotProps } from '../../ui/extensions/registry.ts'
import { useMediaQuery } from '../../ui/hooks/browser.ts'
import { useRunState } from '../../ui/hooks/run-context.ts'
import { useComparedRunOutcomeText, useRunComparison, useWhatIfChangeSummary } from './hooks.ts'
import { StageDifferenceMarkers } from './StageDifferenceMarkers.tsx'
import { discardWhatIfScenario, keepWhatIfScenario } from './state/actions.ts'
import { InterventionDragHandles, TimelineDifferenceMarkers } from './timeline-overlays.tsx'

/** Shows the cluster, timeline and outcome of the original run (`side` 0) or the what-if run (`side` 1). */
export function ComparisonPane({
  side,
  onExplore,
}: { side: 0 | 1 } & Pick<FeatureSlotProps['comparisonView'], 'onExplore'>) {
  const comparison = useRunComparison()
  const isVariant = side === 1
  const name = isVariant ? 'What if' : 'As it is'
  const { text, originalText } = useWhatIfChangeSummary()
  // The breakpoint at which what-if.css stacks the two runs.
  const isNarrow = useMediaQuery('(max-width: 640px), (max-width: 900px) and (orientation: portrait)')
  const marks = useCallback(
    (layout: StageLayout) => <StageDifferenceMarkers layout={layout} side={side} />,
    [side],
  )
  const sideBySide = useMemo(
    () => ({
      name: isVariant ? 'other' : 'own',
      label: `Cluster, ${name.toLowerCase()}`,
      isEditable: isVariant,
      marks,
    }),
    [isVariant, marks, name],
  )
  return (
    <section className="what-if-side" aria-label={name}>
      <header className="what-if-header">
        <h2>{name}</h2>
        <span className="what-if-change">{isVariant ? text : originalText}</span>
        {isVariant && <InterventionToolbar />}
        {onExplore === null ? (
          <Button
            small
            className="what-if-keep"
            aria-label={`Keep “${name}”`}
            onClick={() => (isVariant ? keepWhatIfScenario(comparison) : discardWhatIfScenario())}
          >
            Keep this
          </Button>
        ) : (
          isVariant && (
            <Button
              small
              className="what-if-keep"
              onClick={() => onExplore(getScenarioForExport(comparison.variant))}
            >
              Try it yourself
            </Button>
          )
        )}
      </header>
      <div className="what-if-stage">
        <ClusterStage sideBySide={sideBySide} />
      </div>
      {/* Narrow screens show only the variant's timeline, which has the drag handles. */}
      {(isVariant || !isNarrow) && (
        <div className="what-if-time">
          <PanelErrorBoundary name="The timeline">
            <Timeline label={`Timeline, ${name.toLowerCase()}`}>
              <TimelineDifferenceMarkers />
              {isVariant && <InterventionDragHandles />}
            </Timeline>
          </PanelErrorBoundary>
        </div>
      )}
      <OutcomeCaption side={side} />
    </section>
  )
}

/**
 * The `[headline, detail]` captions of the original and what-if panes, shown until the user makes a change.
 */
const PLACEHOLDERS = [
  ['This side stays as it is.', ''],
  ['Try something here.', 'Click a server, a message, or a tool above.'],
] as const

function OutcomeCaption({ side }: { side: 0 | 1 }) {
  const outcome = useComparedRunOutcomeText(side)
  const { text } = useWhatIfChangeSummary()
  const [first, rest] = text === '' ? PLACEHOLDERS[side] : outcome
  return (
    <p className="what-if-caption">
      <b>{first}</b> {rest}
    </p>
  )
}

/** Buttons that change the what-if run: undo, partition, client command, membership, network and rules. */
function InterventionToolbar() {
  const canUndo = useRunState(({ undoable }) => undoable.length > 0)
  return (
    <span className="what-if-tools" role="toolbar" aria-label="Try">
      {canUndo && (
        <CommandButton command="page.undo" small variant="quiet" iconOnly>
          <Undo2 aria-hidden="true" />
        </CommandButton>
      )}
      <CommandButton command="tool.partition" small variant="quiet" label="Partition">
        <Scissors aria-hidden="true" />
      </CommandButton>
      <CommandButton command="tool.command" small variant="quiet" label="Client command">
        <Terminal aria-hidden="true" />
      </CommandButton>
      <CommandButton command="tool.members" small variant="quiet" label="Members">
        <Users aria-hidden="true" />
      </CommandButton>
      <CommandButton command="dialog.settings" small variant="quiet" label="Network">
        <Network aria-hidden="true" />
      </CommandButton>
      <CommandButton command="dialog.rules" small variant="quiet" label="Rules">
        <Scale aria-hidden="true" />
      </CommandButton>
    </span>
  )
}
