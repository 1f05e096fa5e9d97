import type { ReactNode } from 'react'
import { findConfigurationSource } from '../../../analysis/queries/cluster.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { applyToolToServer } from '../../../services/selection/tools.ts'
import {
  chooseTourAnswer,
  isServerQuestion,
  isTourAwaitingServerClick,
} from '../../../services/tour/questions.ts'
import { getTourStore, isAtTourStep } from '../../../services/tour/tour.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useTour } from '../../hooks/use-tour.ts'
import { serializeHighlightedServers, useHighlightTargets } from '../caption/spotlight.ts'
import { useStableServersSelector } from '../selectors/use-drawn-servers.ts'
import { LiveClientGlyphs } from './Clients.tsx'
import { ClusterDiagram } from './Cluster.tsx'
import type { StageLayout } from './geometry.ts'
import { HighlightedLinks } from './LitLinks.tsx'
import { HighlightedMessages } from './LitMessages.tsx'
import { LeadershipTransferArrow } from './Transfer.tsx'

/** Configures a stage that is shown next to another for comparison. */
export interface SideBySideStageOptions {
  /** A unique prefix for element IDs. `label` is the accessible name. */
  readonly name: string
  readonly label: string
  /** Whether the user can intervene in this run. */
  readonly isOpen: boolean
  /** Renders SVG content over the servers. */
  readonly marks: (layout: StageLayout) => ReactNode
}

interface Props {
  readonly layout: StageLayout
  /** In CSS pixels. */
  readonly minFontSize: number
  readonly isLesson: boolean
  readonly beside: SideBySideStageOptions | null
}

/** Connects the cluster diagram to the current run, adding clients, highlights and click handling. */
export function LiveClusterDiagram({ layout, minFontSize, isLesson, beside }: Props) {
  const run = useRun()
  const servers = useRunState(useStableServersSelector())
  const cuts = useRunState(({ frame }) => frame?.cuts)
  const selection = useRunState((state) => state.selection)
  const groups = useRunState((state) => state.groups)
  const chosen = useTour((tour) => (isServerQuestion(tour) ? tour.chosen : NO_SERVERS))
  const targets = useHighlightTargets()
  // Side-by-side stages have no caption, so nothing is highlighted.
  const highlights = beside === null ? targets : NO_TARGETS
  const source = findConfigurationSource(servers)
  return (
    <ClusterDiagram
      layout={layout}
      minFontSize={minFontSize}
      servers={servers}
      cuts={cuts ?? []}
      selection={selection}
      groups={groups}
      chosen={chosen}
      highlighted={serializeHighlightedServers(highlights)}
      stageId={beside?.name}
      onPick={(id) =>
        isLesson || isAwaitingServerAnswer(run) ? chooseTourAnswer(run, id) : applyToolToServer(run, id)
      }
    >
      <HighlightedLinks layout={layout} targets={highlights} />
      <HighlightedMessages layout={layout} targets={highlights} />
      {beside?.marks(layout)}
      {source?.leaderState?.transfer != null && (
        <LeadershipTransferArrow leader={source} transfer={source.leaderState.transfer} layout={layout} />
      )}
      <LiveClientGlyphs layout={layout} />
    </ClusterDiagram>
  )
}

/**
 * Whether clicking a server answers a quiz question. Evaluated on click, because memoized glyphs keep old
 * handlers.
 */
function isAwaitingServerAnswer(run: Run): boolean {
  const tour = getTourStore(run).getState()
  return isTourAwaitingServerClick(tour) && isAtTourStep(run, tour) && run.state.getState().tool === 'select'
}

const NO_SERVERS: readonly number[] = []
const NO_TARGETS: ReturnType<typeof useHighlightTargets> = []
