import { type ReactNode, useCallback } from 'react'
import { findServerWithCurrentMembership } from '#analysis/queries/cluster.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerPair } from '#engine/client/run/state.ts'
import { applyStageToolToServer, applyStageToolToSite } from '#services/selection/selection.ts'
import {
  chooseTourAnswer,
  isServerChoiceQuestion,
  isTourAwaitingServerClick,
} from '#services/tour/questions.ts'
import { getTourStore, isAtTourStep } from '#services/tour/tour.ts'
import { reducedMotionQuery } from '../../../hooks/browser.ts'
import { useRun, useRunState } from '../../../hooks/run-context.ts'
import { useTour } from '../../../hooks/use-tour.ts'
import { serializeHighlightedServers, useHighlightTargets } from '../../caption/highlights.ts'
import { isSameMessageId } from '../../selectors/messages.ts'
import { useServersSelectorIgnoringTimers } from '../../selectors/stable-servers.ts'
import { messageProgressFraction, quantizeMessageProgress } from '../canvas/message-glyphs.ts'
import { pointOnMessagePath, type StageLayout } from '../layout/stage-layout.ts'
import { LiveClientGlyphs } from './ClientGlyphs.tsx'
import { ClusterDiagram, LeadershipTransferArrow } from './ClusterDiagram.tsx'
import { LinkHighlight } from './LinkHighlight.tsx'

/** Configures a stage that is shown next to another for comparison. */
export interface SideBySideStageOptions {
  /** A unique prefix for the DOM IDs in this stage. */
  readonly name: string
  readonly label: string
  /** Whether the user can intervene in this run. */
  readonly isEditable: boolean
  /** Renders SVG content over the servers. */
  readonly marks: (layout: StageLayout) => ReactNode
}

interface Props {
  readonly layout: StageLayout
  /** The smallest font size for labels, in CSS pixels. */
  readonly minFontSize: number
  readonly isLesson: boolean
  readonly sideBySide: SideBySideStageOptions | null
  /** The link that a click would cut or restore. */
  readonly hoveredLink?: ServerPair | null
}

/** Connects the cluster diagram to the current run, adding clients, highlights and click handling. */
export function LiveClusterDiagram({ layout, minFontSize, isLesson, sideBySide, hoveredLink = null }: Props) {
  const run = useRun()
  const servers = useRunState(useServersSelectorIgnoringTimers())
  const cuts = useRunState(({ frame }) => frame?.cuts)
  const selection = useRunState((state) => state.selection)
  const selectedLink = useRunState((state) => (state.selection === null ? state.selectedLink : null))
  const selectedSite = useRunState((state) => (state.selection === null ? state.selectedSite : null))
  const pickSite = useCallback((site: string) => applyStageToolToSite(run, site), [run])
  const groups = useRunState((state) => state.draftPartition)
  const chosen = useTour((tour) => (isServerChoiceQuestion(tour) ? tour.chosenAnswers : NO_SERVERS))
  const targets = useHighlightTargets()
  // Side-by-side stages have no caption, so nothing is highlighted.
  const highlights = sideBySide === null ? targets : NO_TARGETS
  const source = findServerWithCurrentMembership(servers)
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
      stageId={sideBySide?.name}
      selectedSite={selectedSite}
      onPickSite={isLesson || sideBySide?.isEditable === false ? undefined : pickSite}
      onPick={(id) =>
        isLesson || isAwaitingServerAnswer(run) ? chooseTourAnswer(run, id) : applyStageToolToServer(run, id)
      }
    >
      {highlights.map(
        (target) =>
          target.kind === 'link' && (
            <LinkHighlight
              key={`${target.from}-${target.to}`}
              layout={layout}
              link={[target.from, target.to]}
              kind="tour"
            />
          ),
      )}
      {selectedLink !== null && <LinkHighlight layout={layout} link={selectedLink} kind="selected" />}
      {hoveredLink !== null && <LinkHighlight layout={layout} link={hoveredLink} kind="hovered" />}
      <HighlightedMessages layout={layout} targets={highlights} />
      {sideBySide?.marks(layout)}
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

/** Circles the highlighted messages. Highlights appear only while paused, so the circles need no animation. */
function HighlightedMessages({
  layout,
  targets,
}: {
  layout: StageLayout
  targets: readonly HighlightTarget[]
}) {
  const run = useRun()
  const names = targets.flatMap((target) => (target.kind === 'message' ? [target.message] : []))
  const frame = useRunState((state) => (names.length === 0 ? null : state.frame))
  if (frame === null) return null
  const reducedMotion = reducedMotionQuery().matches
  return frame.inFlightMessages
    .filter((flight) => names.some((name) => isSameMessageId(name, flight.name)))
    .map((flight) => {
      const { from, to } = flight.message
      const along = messageProgressFraction(flight, run.player.now)
      const { x, y } = pointOnMessagePath(
        layout,
        from,
        to,
        reducedMotion ? quantizeMessageProgress(along) : along,
      )
      return (
        <circle
          key={Object.values(flight.name).join()}
          className="message-highlight"
          cx={x}
          cy={y}
          r={16 * Math.max(0.8, layout.scale)}
        />
      )
    })
}
