import type { ReactNode } from 'react'
import { configurationSource } from '../../../analysis/queries/cluster.ts'
import type { ServerId } from '../../../core/base/ids.ts'
import type { Selection } from '../../../core/scenario/scenario.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { standingOf } from '../selectors/members.ts'
import type { Layout } from './geometry.ts'
import { Links } from './Links.tsx'
import { ServerGlyph } from './ServerGlyph.tsx'

interface Props {
  layout: Layout
  /** The least size of words, in CSS pixels. */
  words: number
  servers: Frame['servers']
  cuts: Frame['cuts']
  selection: Selection | null
  /** While a partition is drawn: the group of each server, by id − 1. */
  groups: readonly number[]
  /** Servers chosen as an answer. */
  chosen?: readonly number[]
  /** The ids of servers that the words speak of: the others step back. */
  lit?: string
  /** Of which of several stages. */
  of?: string | undefined
  /** Terms are written into the cells of logs: their colours do not tell them. */
  isBlack?: boolean
  onPick: (id: number) => void
  /** What else stands on the picture. */
  children?: ReactNode
}

/** The picture of the cluster: servers on their ring and the links between them. */
export function Cluster({
  layout,
  words,
  servers,
  cuts,
  selection,
  groups,
  chosen,
  lit = '',
  of,
  isBlack = false,
  onPick,
  children,
}: Props) {
  const lights = lit.split(' ').filter(Boolean).map(Number)
  const tail = layout.tail
  const speaker = configurationSource(servers)
  const round = speaker?.office?.change?.round ?? 0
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
        const place = layout.servers[i]
        if (place === undefined) return null
        return (
          <ServerGlyph
            key={server.id}
            server={server}
            place={place}
            scale={layout.scale}
            {...standingOf(servers, server)}
            round={round}
            selected={
              (selection?.kind === 'server' && selection.server === server.id) ||
              chosen?.includes(server.id) === true
            }
            light={lights.length === 0 ? 'plain' : lights.includes(server.id) ? 'lit' : 'aside'}
            vote={openVoteOf(server, servers)}
            group={groups[i] === undefined ? null : 'ABC'.charAt(groups[i])}
            tail={tail}
            words={words}
            of={of}
            isBlack={isBlack}
            onPick={onPick}
          />
        )
      })}
      {children}
    </svg>
  )
}

/** Whom a follower has voted for, while that election is undecided. */
export function openVoteOf(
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
