import { memo, type ReactNode } from 'react'
import { findServerWithCurrentMembership } from '#analysis/queries/cluster.ts'
import { listPartitionSides } from '#analysis/queries/partition.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { Frame, LeaderViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { termColor } from '../../../components/format.ts'
import { getMembershipStatus } from '../../selectors/members.ts'
import { cutLinkMarkHalfLength, getCutLinkMarkPosition, getScaleOfCutLinkMarks } from '../layout/cut-marks.ts'
import {
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
  type StagePoint,
} from '../layout/glyph-metrics.ts'
import { getNodePosition, type StageLayout } from '../layout/stage-layout.ts'
import { PartitionSides } from './PartitionSides.tsx'
import { CROWN_SVG_PATH, ServerGlyph } from './ServerGlyph.tsx'
import { SiteLabels, SiteOutlines } from './SiteGlyphs.tsx'

interface Props {
  layout: StageLayout
  /** The smallest font size for labels, in CSS pixels. */
  minFontSize: number
  servers: Frame['servers']
  cuts: Frame['cuts']
  selection: SelectedServerOrMessage | null
  /** Each server's group while the user builds a partition, indexed by ID − 1. */
  groups: readonly number[]
  /** Servers chosen as the answer to a quiz question. */
  chosen?: readonly number[]
  /** Space-separated IDs of the servers to highlight. The others are dimmed. */
  highlighted?: string
  /** A prefix that keeps DOM IDs unique when a page has several cluster diagrams. */
  stageId?: string | undefined
  /** Prints term numbers in the log cells, for output without color. */
  isMonochrome?: boolean
  onPick: (id: number) => void
  selectedSite?: string | null
  /** Handles a click on a site's name. Without it, the names are not interactive. */
  onPickSite?: ((site: string) => void) | undefined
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
  selectedSite = null,
  onPickSite,
  children,
}: Props) {
  const highlightedIds = highlighted.split(' ').filter(Boolean).map(Number)
  const tail = layout.tail
  const source = findServerWithCurrentMembership(servers)
  const round = source?.leaderState?.change?.round ?? 0
  const down = servers.filter((server) => server.state === 'down').map((server) => server.id)
  const sides = listPartitionSides({ servers, cuts })
  return (
    <svg className="stage-svg" width={layout.width} height={layout.height}>
      <title>{t('The servers and the links between them')}</title>
      <SiteOutlines layout={layout} selected={selectedSite} />
      <Links
        layout={layout}
        down={down.join(' ')}
        cuts={cuts.map(([from, to]) => `${from}>${to}`).join(' ')}
      />
      {sides.length > 0 && (
        <PartitionSides layout={layout} minFontSize={minFontSize} sides={sides} cuts={cuts} />
      )}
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
            vote={findVoteInUndecidedElection(server, servers)}
            group={groups[i] === undefined ? null : 'ABC'.charAt(groups[i])}
            tail={tail}
            minFontSize={minFontSize}
            stageId={stageId}
            isMonochrome={isMonochrome}
            onPick={onPick}
          />
        )
      })}
      <SiteLabels layout={layout} selected={selectedSite} onPick={onPickSite} />
      {children}
    </svg>
  )
}

/**
 * Returns the server that a follower voted for if it is still a candidate in the same term, otherwise `null`.
 */
export function findVoteInUndecidedElection(
  { role, state, votedFor, currentTerm }: Frame['servers'][number],
  servers: Frame['servers'],
): ServerId | null {
  if (role !== 'follower' || state === 'down') return null
  const isOpen = servers.some(
    (server) =>
      server.id === votedFor &&
      server.role === 'candidate' &&
      server.state !== 'down' &&
      server.currentTerm === currentTerm,
  )
  return isOpen ? votedFor : null
}

interface LinksProps {
  layout: StageLayout
  /** Space-separated IDs of crashed servers. */
  down: string
  /** The cut link directions, as space-separated server ID pairs such as `1>2 2>1`. */
  cuts: string
}

/** Draws a line between each pair of servers: dotted if either has crashed, and with a bar across it if cut. */
const Links = memo(function Links({ layout, down, cuts }: LinksProps) {
  const crashed = new Set(down.split(' ').map(Number))
  const cut = new Set(cuts.split(' '))
  const pairs = layout.servers.flatMap((a, i) =>
    layout.servers.slice(i + 1).map((b, k) => ({ a, b, from: i + 1, to: i + 2 + k })),
  )
  return (
    <g className="links">
      {pairs.map(({ a, b, from, to }) => {
        const forward = cut.has(`${from}>${to}`)
        const backward = cut.has(`${to}>${from}`)
        const state = forward && backward ? 'cut' : crashed.has(from) || crashed.has(to) ? 'off' : ''
        return (
          <g key={`${from}-${to}`}>
            <line className={`link ${state}`} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
            {(forward || backward) && (
              <CutMark
                a={a}
                b={b}
                at={getCutLinkMarkPosition(layout, from, to)}
                forward={forward}
                backward={backward}
                scale={layout.scale}
              />
            )}
          </g>
        )
      })}
    </g>
  )
})

/** Draws a bar across a cut link. A one-way cut gets a bar on one side only, with an arrowhead. */
function CutMark({
  a,
  b,
  at,
  forward,
  backward,
  scale,
}: {
  a: StagePoint
  b: StagePoint
  /** Where the bar crosses the link, as a fraction of the way from point `a` to point `b`. */
  at: number
  forward: boolean
  backward: boolean
  scale: number
}) {
  const angle = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI
  const both = forward && backward
  // Messages curve to their right, so those from a to b pass at positive y in the link's coordinates.
  const low = both ? -cutLinkMarkHalfLength(a, b) : forward ? 2 : -26
  const high = both ? cutLinkMarkHalfLength(a, b) : forward ? 26 : -2
  const side = forward ? 13 : -13
  const head = forward ? 'M-15 -4l6 4-6 4' : 'M15 -4l-6 4 6 4'
  return (
    <g
      transform={`translate(${a.x + (b.x - a.x) * at} ${a.y + (b.y - a.y) * at}) rotate(${angle}) scale(${getScaleOfCutLinkMarks(scale)})`}
    >
      <line className="partition" x1={0} x2={0} y1={low} y2={high} />
      {!both && <path className="partition-arrow" transform={`translate(0 ${side})`} d={head} />}
    </g>
  )
}

interface TransferArrowProps {
  readonly leader: ServerViewModel
  readonly transfer: NonNullable<LeaderViewModel['transfer']>
  readonly layout: StageLayout
}

/**
 * Draws an arrow from the leader to its transfer target, which gets a hollow crown (Thesis §3.10). The arrow
 * turns solid once TimeoutNow is sent.
 */
export function LeadershipTransferArrow({ leader, transfer, layout }: TransferArrowProps) {
  const [from, to] = [getNodePosition(layout, leader.id), getNodePosition(layout, transfer.to)]
  const { scale } = layout
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length]
  const start = clearanceFromServer(dx, dy, scale)
  const end = Math.max(start + 2 * ARROWHEAD_PX, length - clearanceFromServer(-dx, -dy, scale))
  const stroke = { stroke: termColor(leader.currentTerm) }
  return (
    <g className="transfer" data-notified={transfer.told}>
      <g transform={`translate(${from.x} ${from.y}) rotate(${angle})`} style={stroke}>
        <path className="transfer-path" d={`M${start} 0H${end}`} />
        <path d={`M${end - ARROWHEAD_PX} -7l${ARROWHEAD_PX} 7-${ARROWHEAD_PX} 7`} />
      </g>
      <g transform={`translate(${to.x} ${to.y}) scale(${scale})`}>
        <path transform={`translate(-13 ${-SERVER_DISC_RADIUS - 28})`} d={CROWN_SVG_PATH} style={stroke} />
      </g>
    </g>
  )
}

const ARROWHEAD_PX = 9
/** Half the width of a server's role label during a leadership transfer. */
const LABEL_HALF_WIDTH_EM = 5.6

/**
 * Returns how far from a server's center an arrow must start to avoid the server's disc, log and label. The
 * unit vector (`dx`, `dy`) is the arrow's direction.
 */
function clearanceFromServer(dx: number, dy: number, scale: number): number {
  const size = roleLabelFontSize(scale, MIN_FONT_SIZE_PX)
  const disc = (SERVER_DISC_RADIUS + 12) * scale
  if (dy <= 0) return disc
  const bottom = (roleLabelBaseline(size) + 8) * scale
  const side = LABEL_HALF_WIDTH_EM * size * scale
  // A shallow arrow passes above the label box. A steeper one exits through its side or bottom.
  const passesAboveLabel = Math.abs(dx) * (SERVER_DISC_RADIUS + 11) * scale > dy * side
  return passesAboveLabel ? disc : Math.max(disc, Math.min(bottom / dy, side / Math.abs(dx)))
}
