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
  /** The least size of words, in CSS pixels. */
  minFontSize: number
  servers: Frame['servers']
  cuts: Frame['cuts']
  selection: ScenarioSelection | null
  /** While a partition is drawn: the group of each server, by id − 1. */
  groups: readonly number[]
  /** Servers chosen as an answer. */
  chosen?: readonly number[]
  /** The ids of servers that the words speak of: the others step back. */
  highlighted?: string
  /** Of which of several stages. */
  stageId?: string | undefined
  /** Terms are written into the cells of logs: their colours do not tell them. */
  isMonochrome?: boolean
  onPick: (id: number) => void
  /** What else stands on the picture. */
  children?: ReactNode
}

/** The picture of the cluster: servers on their ring and the links between them. */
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
    <svg className="stage-picture" width={layout.width} height={layout.height}>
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
              highlightedIds.length === 0 ? 'plain' : highlightedIds.includes(server.id) ? 'lit' : 'aside'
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

/** Whom a follower has voted for, while that election is undecided. */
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
