import { dequal } from 'dequal'
import { memo } from 'react'
import { hasCut } from '#analysis/queries/partition.ts'
import { serverId } from '#core/base/ids.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { DECORATIVE } from '../../../components/button-props.ts'
import type { Point } from '../../common/geometry.ts'
import { formatPoint, lerpPoint } from '../../common/geometry.ts'
import { findBarFraction } from '../layout/message-paths.ts'
import { areSeparated, type RingLayout } from '../layout/ring-layout.ts'
import type { SceneLinkLabel } from '../scene/link-labels.ts'
import { PlacedLabelGlyph } from './RingLabelGlyph.tsx'
import './ring.css'

/** The mark on a cut link scales with the servers, but not below this factor. */
const MIN_CUT_MARK_SCALE = 0.7

interface LinksProps {
  readonly layout: RingLayout
  /** The crashed servers. */
  readonly down: readonly number[]
  /** The directions in which links are cut, as `[sender, recipient]`. */
  readonly cuts: Frame['cuts']
  readonly pendingCuts: Frame['cuts']
  /** From 0 to 1. The links through a wall fade out as the wall fades in. */
  readonly wallOpacity: number
}

/**
 * Draws a line between each pair of servers: dotted if either has crashed, and with a bar across it if cut. A wall
 * replaces the links through it.
 */
export const Links = memo(function Links({ layout, down, cuts, pendingCuts, wallOpacity }: LinksProps) {
  const isCut = (from: number, to: number, among = cuts) => hasCut(among, serverId(from), serverId(to))
  const getState = (from: number, to: number) => {
    if (isCut(from, to) && isCut(to, from)) return 'cut'
    return down.includes(from) || down.includes(to) ? 'off' : 'working'
  }
  // Each pair of servers once, with their IDs and centers.
  const pairs = layout.servers.flatMap((start, i) => {
    const from = i + 1
    return layout.servers.slice(from).map((end, k) => ({ from, to: from + 1 + k, start, end }))
  })
  return (
    <g className={cuts.length > 0 ? 'links has-cuts' : 'links'}>
      {pairs.map(({ from, to, start, end }) => {
        const ends = { x1: start.x, y1: start.y, x2: end.x, y2: end.y }
        const willBeCut = isCut(from, to, pendingCuts) && isCut(to, from, pendingCuts)
        if (willBeCut !== (getState(from, to) === 'cut'))
          return (
            <line
              key={`${from}-${to}`}
              className="link"
              fontSize={layout.fontSize}
              data-pending={willBeCut ? 'cut' : 'restore'}
              {...ends}
            />
          )
        if (areSeparated(layout, from, to))
          return <line key={`${from}-${to}`} className="link cut" opacity={1 - wallOpacity} {...ends} />
        const [isCutForward, isCutBackward] = [isCut(from, to), isCut(to, from)]
        return (
          <g key={`${from}-${to}`}>
            <line className={`link ${getState(from, to)}`} {...ends} />
            {(isCutForward || isCutBackward) && (
              <CutMark
                at={lerpPoint(start, end, findBarFraction(layout, from, to))}
                from={isCutForward ? start : end}
                to={isCutForward ? end : start}
                isOneWay={isCutForward !== isCutBackward}
                scale={Math.max(MIN_CUT_MARK_SCALE, layout.scale)}
              />
            )}
          </g>
        )
      })}
    </g>
  )
}, dequal)

/** Draws the latencies of single links, each in a gap in its line. */
export const LinkLabels = ({ layout, labels }: { layout: RingLayout; labels: readonly SceneLinkLabel[] }) =>
  labels.map((placed) => (
    <g key={placed.ends.join()} className="link-latency" opacity={placed.opacity} {...DECORATIVE}>
      <rect {...placed.box} rx={0.5 * layout.fontSize} />
      <PlacedLabelGlyph placed={placed} layout={layout} />
    </g>
  ))

interface CutMarkProps {
  readonly at: Point
  /** The centers of the sender and the recipient of the direction that is cut. */
  readonly from: Point
  readonly to: Point
  readonly isOneWay: boolean
  readonly scale: number
}

/**
 * Draws a bar across a cut link. On a one-way cut, the bar sticks out on only one side, with an arrow in the blocked
 * direction. The shapes are rotated so that their x axis runs along the link.
 */
function CutMark({ at, from, to, isOneWay, scale }: CutMarkProps) {
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  return (
    <g transform={`translate(${at.x} ${at.y}) rotate(${angle}) scale(${scale})`}>
      <line className="partition" x1={0} x2={0} y1={isOneWay ? 0 : -11} y2={isOneWay ? 22 : 11} />
      {isOneWay && <path className="partition-arrow" d="M-24 12h17m-5-4.5 5 4.5-5 4.5" />}
    </g>
  )
}

/** Shades each side of a partition, and draws the walls between them. */
export const PartitionRegions = memo(function PartitionRegions({ layout }: { readonly layout: RingLayout }) {
  const { sides, fontSize } = layout
  if (sides.length === 0) return null
  return (
    <>
      {sides.map(({ servers, box }) => (
        <rect key={servers[0]} className="partition-region" {...box} rx={1.5 * fontSize} />
      ))}
      <path className="partition" d={formatWalls(layout)} />
    </>
  )
})

/** Returns the walls of a partition as SVG path data. */
export const formatWalls = ({ walls }: RingLayout): string =>
  walls.map(({ a, b }) => `M${formatPoint(a)}L${formatPoint(b)}`).join('')
