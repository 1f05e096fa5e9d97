import type { ReactNode } from 'react'
import { findConfigurationSource } from '../../../analysis/queries/cluster.ts'
import type { ServerId } from '../../../core/base/ids.ts'
import type { ScenarioSelection } from '../../../core/scenario/scenario.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { getMembershipStatus } from '../selectors/members.ts'
import type { StageLayout } from './geometry.ts'
import { Links } from './Links.tsx'
import { ServerGlyph } from './ServerGlyph.tsx'

interface Props {
  layout: StageLayout
  /** In CSS pixels. */
  minFontSize: number
  servers: Frame['servers']
  cuts: Frame['cuts']
  selection: ScenarioSelection | null
  /** Each server's group while the user builds a partition, indexed by ID − 1. */
  groups: readonly number[]
  /** Servers chosen as the answer to a quiz question. */
  chosen?: readonly number[]
  /** Space-separated IDs of the servers to highlight. The others are dimmed. */
  highlighted?: string
  /** Keeps element IDs unique when a page has several stages. */
  stageId?: string | undefined
  /** Prints term numbers in the log cells, for output without color. */
  isMonochrome?: boolean
  onPick: (id: number) => void
  /** SVG content drawn over the servers. */
  children?: ReactNode
}

/**
 * The SVG diagram of the servers and their links. It depends only on its props, so image export can use it
 * too.
 */
export function ClusterDiagram({
  layout,
  minFontSize,
  servers,
  cuts,
  selection,
  groups,
  chosen,
  highlighted = '',
  stageId,
  isMonochrome = false,
  onPick,
  children,
}: Props) {
  const highlightedIds = highlighted.split(' ').filter(Boolean).map(Number)
  const tail = layout.tail
  const source = findConfigurationSource(servers)
  const round = source?.leaderState?.change?.round ?? 0
  const down = servers.filter((server) => server.state === 'down').map((server) => server.id)
  return (
    <svg className="stage-svg" width={layout.width} height={layout.height}>
      <title>The servers and the links between them</title>
      <Links
        layout={layout}
        down={down.join(' ')}
        cuts={cuts.map(([from, to]) => `${from}>${to}`).join(' ')}
      />
      {servers.map((server, i) => {
        const position = layout.servers[i]
        if (position === undefined) return null
        return (
          <ServerGlyph
            key={server.id}
            server={server}
            position={position}
            scale={layout.scale}
            {...getMembershipStatus(servers, server)}
            round={round}
            selected={
              (selection?.kind === 'server' && selection.server === server.id) ||
              chosen?.includes(server.id) === true
            }
            emphasis={
              highlightedIds.length === 0
                ? 'plain'
                : highlightedIds.includes(server.id)
                  ? 'highlighted'
                  : 'dimmed'
            }
            vote={findVoteInOpenElection(server, servers)}
            group={groups[i] === undefined ? null : 'ABC'.charAt(groups[i])}
            tail={tail}
            minFontSize={minFontSize}
            stageId={stageId}
            isMonochrome={isMonochrome}
            onPick={onPick}
          />
        )
      })}
      {children}
    </svg>
  )
}

/**
 * Returns the server that a follower voted for if it is still a candidate in the same term, otherwise `null`.
 */
export function findVoteInOpenElection(
  { role, state, votedFor, currentTerm }: Frame['servers'][number],
  servers: Frame['servers'],
): ServerId | null {
  if (role !== 'follower' || state === 'down') return null
  const isOpen = servers.some(
    (one) =>
      one.id === votedFor &&
      one.role === 'candidate' &&
      one.state !== 'down' &&
      one.currentTerm === currentTerm,
  )
  return isOpen ? votedFor : null
}
