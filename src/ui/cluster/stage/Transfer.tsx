import type { LeaderStateFrame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { termColor } from '../../components/format.ts'
import { getNodePosition, type StageLayout } from './geometry.ts'
import { MIN_FONT_SIZE_PX, roleLabelBaseline, roleLabelFontSize, SERVER_DISC_RADIUS } from './glyph-size.ts'
import { CROWN_SVG_PATH } from './ServerGlyph.tsx'

interface TransferArrowProps {
  readonly leader: ServerFrame
  readonly transfer: NonNullable<LeaderStateFrame['transfer']>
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
/** Half the width of "Leader, commands held". */
const LABEL_HALF_WIDTH_EM = 5.6

/**
 * Returns the distance from a server's center, along the unit vector (dx, dy), that clears its disc, log and
 * label.
 */
function clearanceFromServer(dx: number, dy: number, scale: number): number {
  const size = roleLabelFontSize(scale, MIN_FONT_SIZE_PX)
  const disc = (SERVER_DISC_RADIUS + 12) * scale
  if (dy <= 0) return disc
  const bottom = (roleLabelBaseline(size) + 8) * scale
  const side = LABEL_HALF_WIDTH_EM * size * scale
  // A shallow arrow passes above the label box. A steeper one exits through its side or bottom.
  const beside = Math.abs(dx) * (SERVER_DISC_RADIUS + 11) * scale > dy * side
  return beside ? disc : Math.max(disc, Math.min(bottom / dy, side / Math.abs(dx)))
}
