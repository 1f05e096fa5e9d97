// Geometry of the outlines of sites. Polygons list their corners clockwise, as seen on the screen.

import type { Point } from '../../scene/geometry.ts'
import { directionTo, distanceBetween, formatPoint, moveBy } from '../../scene/geometry.ts'

/** Whether a point is inside a polygon, which need not be convex. */
export function isInsidePolygon({ x, y }: Point, polygon: readonly Point[]): boolean {
  let isInside = false
  for (const [i, a] of polygon.entries()) {
    const b = cornerAt(polygon, i + 1)
    if (a.y > y !== b.y > y && x < a.x + ((b.x - a.x) * (y - a.y)) / (b.y - a.y)) isInside = !isInside
  }
  return isInside
}

/** Moves every edge of a polygon inward by `distance`. Drops corners that are too close together for that. */
export function insetPolygon(polygon: readonly Point[], distance: number): Point[] {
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
export function formatRoundedPolygon(polygon: readonly Point[], radius: number): string {
  const corners = polygon.map((corner, i) => {
    const toward = (other: Point) =>
      formatPoint(
        moveBy(corner, directionTo(corner, other), Math.min(radius, distanceBetween(corner, other) / 2)),
      )
    return `${toward(cornerAt(polygon, i - 1))}Q${formatPoint(corner)} ${toward(cornerAt(polygon, i + 1))}`
  })
  return `M${corners.join('L')}Z`
}

/** Returns a corner by an index that wraps around. */
export const cornerAt = (polygon: readonly Point[], index: number): Point =>
  polygon.at(index % polygon.length) as Point
