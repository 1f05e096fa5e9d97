import { cross, range } from 'd3-array'
import { dequal } from 'dequal'
import { Scissors } from 'lucide-react'
import { memo } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  type Box,
  centeredBaseline,
  centerOf,
  formatPoint,
  inflate,
  type Point,
} from '../../common/geometry.ts'
import { getNodePosition, type RingLayout } from '../layout/ring-layout.ts'
import { LINE_HEIGHT_EM, type PlacedOutcome } from './outcome-label.ts'
import './gestures.css'

const formatLines = (layout: RingLayout, links: Frame['cuts']): string =>
  links.map((link) => `M${link.map((id) => formatPoint(getNodePosition(layout, id))).join('L')}`).join('')

/** The shade around a server, and the width of the band to the others on its side, in radii. */
const SHADE_RADII = { disc: 1.4, band: 1 } as const

/** Shades each future side as one shape. Its servers need not be neighbors, so the shape follows their links. */
export const SplitOffSides = ({ layout, sides }: { layout: RingLayout; sides: Sides }) =>
  sides.map((side, i) => (
    <g key={side[0]} className="gesture-group" data-alternate={i % 2 === 1 || undefined}>
      <path d={formatLines(layout, cross(side, side))} strokeWidth={SHADE_RADII.band * layout.radius} />
      {side.map((id) => {
        const { x, y } = getNodePosition(layout, id)
        return <circle key={id} cx={x} cy={y} r={SHADE_RADII.disc * layout.radius} />
      })}
    </g>
  ))

/** Outlines the empty side that waits for a lifted server, or the side that the server is over. */
export function DropSide({ layout, box, kind }: { layout: RingLayout; box: Box; kind: 'empty' | 'target' }) {
  const { fontSize } = layout
  const { x, y } = centerOf(box)
  return (
    <g className="gesture-side" data-kind={kind}>
      <rect {...box} rx={Math.min(1.5 * fontSize, box.height / 3)} />
      {kind === 'empty' && (
        <text x={x} y={centeredBaseline(y, fontSize)} fontSize={fontSize}>
          {t('Cut off')}
        </text>
      )}
    </g>
  )
}

const POINTS_PER_PIECE = 8

/** Draws a stroke in pieces, so that each move of the pointer redraws only its end. */
export const Stroke = ({ path, opacity }: { path: readonly Point[]; opacity?: number }) => (
  <g className="gesture-stroke" opacity={opacity}>
    {range(0, path.length, POINTS_PER_PIECE).map((first) => (
      <StrokePiece key={first} points={path.slice(first, first + POINTS_PER_PIECE + 1)} />
    ))}
  </g>
)

const StrokePiece = memo(function StrokePiece({ points }: { points: readonly Point[] }) {
  return <path d={`M${points.map(formatPoint).join('L')}`} />
}, dequal)

/** Rings the fingertip at `tip`, and draws scissors in a `box` that the finger does not hide. */
export const Blade = ({ box, tip }: { box: Box; tip: Point }) => (
  <g className="gesture-blade">
    <circle cx={tip.x} cy={tip.y} r={box.width / 2} />
    <rect {...inflate(box, -box.width / 8)} rx={box.width} />
    <Scissors {...inflate(box, -box.width / 4)} />
  </g>
)

const HANDLE_RADIUS_EM = 0.6

export const TimerHandle = ({ layout, at }: { layout: RingLayout; at: Point }) => (
  <circle className="gesture-handle" cx={at.x} cy={at.y} r={HANDLE_RADIUS_EM * layout.fontSize} />
)

export function OutcomeLabel({ placed }: { placed: PlacedOutcome | null }) {
  if (placed === null) return null
  const { lines, fontSize, box, changesRun } = placed
  const { x, y } = centerOf(box)
  const getMiddle = (line: number) => y + (line - (lines.length - 1) / 2) * LINE_HEIGHT_EM * fontSize
  return (
    <g className="gesture-outcome" data-changes-run={changesRun || undefined} fontSize={fontSize}>
      <rect {...box} rx={fontSize / 2} />
      {lines.map((line, i) => (
        <text key={i} x={x} y={centeredBaseline(getMiddle(i), fontSize)}>
          {line}
        </text>
      ))}
    </g>
  )
}
