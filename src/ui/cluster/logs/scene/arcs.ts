import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { lerp } from '../../scene/geometry.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { centerOf, clamp, type Point, type Shape } from './shapes.ts'

/** The curve on which a message travels from one row to another. It swings out to the right of a column. */
interface Arc {
  readonly from: Point
  readonly to: Point
  readonly swing: number
}

/** Plans a message's curve between the middles of two cells at a log index. */
export function planArc(layout: LogsLayout, { message }: InFlightMessage, index: number): Arc {
  const { columns, options } = layout
  const [from, to] = [message.from, message.to].map((id) =>
    centerOf(cellBox(layout, rowOf(layout, id), index)),
  )
  const start = from as Point
  const room = (columns.machines?.x ?? options.width) - 0.42 * columns.cellWidth - start.x
  const swing = columns.pitch * (0.6 + 0.5 * Math.abs(message.to - message.from))
  return { from: start, to: to as Point, swing: clamp(swing, 0, room) }
}

/** Returns the point that lies `progress` of the way along a curve, from 0 to 1. */
export const pointOnArc = ({ from, to, swing }: Arc, progress: number): Point => ({
  x: lerp(from.x, to.x, progress) + 4 * swing * progress * (1 - progress),
  y: lerp(from.y, to.y, progress),
})

/** Returns the same curve between the right edges of the two cells, where nothing covers an entry. */
export function fromEdges({ from, to, swing }: Arc, { columns }: LogsLayout): Arc {
  const shift = columns.cellWidth / 2
  return {
    from: { ...from, x: from.x + shift },
    to: { ...to, x: to.x + shift },
    swing: Math.max(0, swing - shift),
  }
}

/** The part of its curve that a message trails behind it. */
const TRAIL_LENGTH = 0.3

/** Builds the thin line behind a message. A message that stands still shows its whole curve instead. */
export function buildTrail(
  { timing }: LogsLayout,
  arc: Arc,
  { progress, term, opacity }: { progress: number; term: number; opacity: number },
): Shape {
  const [start, end] = timing.isStill ? [0, 1] : [Math.max(0, progress - TRAIL_LENGTH), progress]
  const [from, middle, to] = [
    pointOnArc(arc, start),
    pointOnArc(arc, (start + end) / 2),
    pointOnArc(arc, end),
  ]
  const d = `M${from.x} ${from.y}Q${2 * middle.x - (from.x + to.x) / 2} ${middle.y} ${to.x} ${to.y}`
  return { kind: 'path', style: 'route', d, term, opacity }
}
