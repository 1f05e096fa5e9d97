// Polygon geometry, mainly for the outline around a site. A polygon lists its corners clockwise, as seen on the screen,
// where y grows downward.

import { polygonContains } from 'd3-polygon'
import type { Point } from '../../common/geometry.ts'
import { directionTo, distanceBetween, formatPoint, moveBy } from '../../common/geometry.ts'

/** Whether a point is inside a polygon, which need not be convex. */
export const isInsidePolygon = (point: Point, polygon: readonly Point[]): boolean =>
  polygonContains(
    polygon.map(({ x, y }) => [x, y]),
    [point.x, point.y],
  )

/** The straight line from `a` to `b`. */
interface Segment {
  readonly a: Point
  readonly b: Point
}

/**
 * Returns the fraction of a segment at which it crosses another, or `null` if it does not. A path whose corner lies
 * exactly on `other` crosses it in only one of its segments.
 */
export function findCrossing(segment: Segment, other: Segment): number | null {
  const before = getSignedOffset(other, segment.a)
  const after = getSignedOffset(other, segment.b)
  if (!haveOppositeSigns(before, after)) return null
  const passesBetweenEnds = haveOppositeSigns(
    getSignedOffset(segment, other.a),
    getSignedOffset(segment, other.b),
  )
  return passesBetweenEnds ? before / (before - after) : null
}

/** Zero counts as negative. */
const haveOppositeSigns = (a: number, b: number): boolean => Math.min(a, b) <= 0 && Math.max(a, b) > 0

/** Returns a multiple of a point's distance from a segment's line. Its sign tells the two sides apart. */
const getSignedOffset = ({ a, b }: Segment, { x, y }: Point): number =>
  (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x)

/** This lower bound keeps `insetPolygon` from moving a very sharp corner far. */
const MIN_MITER_DIVISOR = 0.1

/** Moves every edge of a polygon inward by `distance`. Drops corners that are too close together for that. */
export function insetPolygon(polygon: readonly Point[], distance: number): Point[] {
  const corners = polygon.filter(
    (corner, i) => distanceBetween(corner, cornerAt(polygon, i + 1)) > 2 * distance,
  )
  return corners.map((corner, i) => {
    const incoming = directionTo(cornerAt(corners, i - 1), corner)
    const outgoing = directionTo(corner, cornerAt(corners, i + 1))
    // As in a miter join, the corner moves along the sum of its edges' inward normals, times distance / (1 + cos θ),
    // where θ is the angle by which the outline turns.
    const onePlusCosine = 1 + incoming.x * outgoing.x + incoming.y * outgoing.y
    const miter = distance / Math.max(MIN_MITER_DIVISOR, onePlusCosine)
    return {
      x: corner.x - (incoming.y + outgoing.y) * miter,
      y: corner.y + (incoming.x + outgoing.x) * miter,
    }
  })
}

/** Returns the SVG path of a polygon whose corners are rounded off within `radius`. */
export function formatRoundedPolygon(polygon: readonly Point[], radius: number): string {
  const corners = polygon.map((corner, i) => {
    const formatPointToward = (neighbor: Point) => {
      const distance = Math.min(radius, distanceBetween(corner, neighbor) / 2)
      return formatPoint(moveBy(corner, directionTo(corner, neighbor), distance))
    }
    const curveStart = formatPointToward(cornerAt(polygon, i - 1))
    const curveEnd = formatPointToward(cornerAt(polygon, i + 1))
    return `${curveStart}Q${formatPoint(corner)} ${curveEnd}`
  })
  return `M${corners.join('L')}Z`
}

/** Returns a corner by an index that wraps around. */
export const cornerAt = (polygon: readonly Point[], index: number): Point =>
  polygon.at(index % polygon.length) as Point

/**
 * Returns the point at a fraction of a clockwise turn from the top of the unit circle.
 * @param shift Moves it by up to this many turns toward the top or bottom or, if negative, toward the sides. That
 * keeps points from crowding at the pointed ends when the circle is stretched into a flat ellipse.
 */
export function pointOnCircle(turn: number, shift = 0): Point {
  // This wave is 0 at the top, right, bottom and left, and changes its sign at each.
  const wave = Math.sin(4 * Math.PI * turn)
  const angle = 2 * Math.PI * (turn - shift * wave)
  return { x: Math.sin(angle), y: -Math.cos(angle) }
}

/** Returns the least distance between any two points. */
export const measureSpacing = (points: readonly Point[]): number =>
  Math.min(...points.flatMap((a, i) => points.slice(i + 1).map((b) => distanceBetween(a, b))))
