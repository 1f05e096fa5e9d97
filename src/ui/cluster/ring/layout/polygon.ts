// Geometry of the outlines of sites. Polygons list their corners clockwise, as seen on the screen.

import type { RingPoint } from './glyph-metrics.ts'

/** Whether a point is inside a polygon, which need not be convex. */
export function isInsidePolygon({ x, y }: RingPoint, polygon: readonly RingPoint[]): boolean {
  let isInside = false
  for (const [i, a] of polygon.entries()) {
    const b = cornerAt(polygon, i + 1)
    if (a.y > y !== b.y > y && x < a.x + ((b.x - a.x) * (y - a.y)) / (b.y - a.y)) isInside = !isInside
  }
  return isInside
}

/** Moves every edge of a polygon inward by `distance`. Drops corners that are too close together for that. */
export function insetPolygon(polygon: readonly RingPoint[], distance: number): RingPoint[] {
  const corners = polygon.filter(
    (corner, i) => distanceBetween(corner, cornerAt(polygon, i + 1)) > 2 * distance,
  )
  return corners.map((corner, i) => {
    const [a, b] = [
      directionTo(cornerAt(corners, i - 1), corner),
      directionTo(corner, cornerAt(corners, i + 1)),
    ]
    // The limit keeps a very sharp corner from moving far.
    const miter = distance / Math.max(0.1, 1 + a.x * b.x + a.y * b.y)
    return { x: corner.x - (a.y + b.y) * miter, y: corner.y + (a.x + b.x) * miter }
  })
}

/** Returns the SVG path of a polygon whose corners are rounded off within `radius`. */
export function formatRoundedPolygon(polygon: readonly RingPoint[], radius: number): string {
  const format = ({ x, y }: RingPoint) => `${x.toFixed(1)} ${y.toFixed(1)}`
  const corners = polygon.map((corner, i) => {
    const toward = (other: RingPoint) =>
      format(moveBy(corner, directionTo(corner, other), Math.min(radius, distanceBetween(corner, other) / 2)))
    return `${toward(cornerAt(polygon, i - 1))}Q${format(corner)} ${toward(cornerAt(polygon, i + 1))}`
  })
  return `M${corners.join('L')}Z`
}

/** Returns the distance between two points. */
export const distanceBetween = (a: RingPoint, b: RingPoint): number => Math.hypot(b.x - a.x, b.y - a.y)

/** Returns the unit vector from one point to another. */
export function directionTo(from: RingPoint, to: RingPoint): RingPoint {
  const length = distanceBetween(from, to) || 1
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
}

/** Returns the point at `distance` from `start` along a unit vector. */
export const moveBy = (start: RingPoint, direction: RingPoint, distance: number): RingPoint => ({
  x: start.x + direction.x * distance,
  y: start.y + direction.y * distance,
})

/** Returns a corner by an index that wraps around. */
export const cornerAt = (polygon: readonly RingPoint[], index: number): RingPoint =>
  polygon.at(index % polygon.length) as RingPoint
