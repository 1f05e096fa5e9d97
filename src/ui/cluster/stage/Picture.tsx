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

export interface SideBySideStageOptions {
  /** Tells the two apart: to the page, and to people. */
  readonly name: string
  readonly label: string
  /** Whether anything can be done to this cluster. */
  readonly isOpen: boolean
  /** Drawn over the servers. */
  readonly marks: (layout: StageLayout) => ReactNode
}

interface Props {
  readonly layout: StageLayout
  /** The least size of words, in CSS pixels. */
  readonly minFontSize: number
  readonly isLesson: boolean
  readonly beside: SideBySideStageOptions | null
}

/** The servers of the run in view, and all that stands still around them. */
export function LiveClusterDiagram({ layout, minFontSize, isLesson, beside }: Props) {
  const run = useRun()
  const servers = useRunState(useStableServersSelector())
  const cuts = useRunState(({ frame }) => frame?.cuts)
  const selection = useRunState((state) => state.selection)
  const groups = useRunState((state) => state.groups)
  const chosen = useTour((tour) => (isServerQuestion(tour) ? tour.chosen : NO_SERVERS))
  const targets = useHighlightTargets()
  // Two runs have no such words.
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

/** Whether a click on a server is an answer just now. A server that has not changed is not drawn anew to know it. */
function isAwaitingServerAnswer(run: Run): boolean {
  const tour = getTourStore(run).getState()
  return isTourAwaitingServerClick(tour) && isAtTourStep(run, tour) && run.state.getState().tool === 'select'
}

const NO_SERVERS: readonly number[] = []
const NO_TARGETS: ReturnType<typeof useHighlightTargets> = []
