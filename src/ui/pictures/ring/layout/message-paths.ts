// Where a message travels on the ring. A place on its path is a *fraction*, from 0 at the sender to 1 at the recipient.
//
// A node is a server or a client, given by its address.

import { least, sum } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import type { Point, Size } from '../../common/geometry.ts'
import {
  boxAround,
  boxesOverlap,
  distanceBetween,
  formatPoint,
  lerp,
  lerpPoint,
  moveBy,
} from '../../common/geometry.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { getCrownBox } from './glyph-metrics.ts'
import { findCrossing } from './polygon.ts'
import { areSeparated, getClientBox, getNodePosition, type RingLayout, type Wall } from './ring-layout.ts'
import { countCrossings, distanceToNode } from './spots.ts'

/** A quadratic Bézier curve between the centers of two nodes. It is straight along a link. */
export interface MessagePath {
  readonly start: Point
  readonly control: Point
  readonly end: Point
}

/** Whether either node is a client. Clients have higher addresses than servers. */
const hasClientEnd = (layout: RingLayout, from: number, to: number): boolean =>
  getClientBox(layout, Math.max(from, to)) !== undefined

/** The distance from the disc of another server at which a curved path counts as clear of it, in ems. */
const WANTED_CLEARANCE_EM = { withClient: 3, betweenServers: 1 } as const
/** How far a path's control point may lie to either side, as a fraction of its length, straightest first. */
const BENDS = [0, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45, 0.6, -0.6, 0.8, -0.8]
/** The fractions of a path at which its clearance is measured. */
const SAMPLE_FRACTIONS = [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8]

/**
 * Returns the path between two nodes. A client's path, or one toward a wall, bends to get around other servers. It
 * takes the slightest bend that has the wanted clearance, or else the bend with the most clearance.
 */
function getMessagePath(layout: RingLayout, from: number, to: number): MessagePath {
  const [start, end] = [getNodePosition(layout, from), getNodePosition(layout, to)]
  const middle = lerpPoint(start, end, 0.5)
  const hasClient = hasClientEnd(layout, from, to)
  if (!hasClient && !areSeparated(layout, from, to)) return { start, control: middle, end }

  // A message that a wall will stop never meets the servers beyond the wall.
  const mustAvoid = (id: number) => id !== from && id !== to && (hasClient || !areSeparated(layout, from, id))
  const serversToAvoid = layout.servers.filter((_, i) => mustAvoid(i + 1))
  const clearanceEm = hasClient ? WANTED_CLEARANCE_EM.withClient : WANTED_CLEARANCE_EM.betweenServers
  const wantedClearance = layout.radius + clearanceEm * layout.fontSize
  const length = distanceBetween(start, end) || 1
  // The normal is the same in both directions, so that a client's request and its reply take the same curve.
  const sign = from < to ? 1 : -1
  const normal = { x: (sign * (start.y - end.y)) / length, y: (sign * (end.x - start.x)) / length }
  const candidates = BENDS.map((bend) => {
    const path = { start, control: moveBy(middle, normal, bend * length), end }
    // A message between two sides must run into the wall, and not around its end.
    const missesWall = !hasClient && listWallCrossings(layout.walls, path).length === 0
    if (missesWall) return { path, clearance: 0 }
    return { path, clearance: Math.min(wantedClearance, measureClearance(layout, path, serversToAvoid)) }
  })
  return candidates.reduce((best, next) => (next.clearance > best.clearance ? next : best)).path
}

/**
 * Returns how close a path comes to the center of any of `servers`, or to an edge of the pane. A distance to an edge
 * has a server's radius added, which makes it comparable with a distance to a center.
 */
function measureClearance(layout: RingLayout, path: MessagePath, servers: readonly Point[]): number {
  const distances = SAMPLE_FRACTIONS.flatMap((fraction) => {
    const point = pointOnPath(path, fraction)
    // A path may come one em closer to the top edge than to the other edges, but must not cross it.
    const toTop = point.y < 0 ? -Infinity : point.y + layout.fontSize
    const toEdges = [point.x, layout.width - point.x, toTop, layout.height - point.y]
    return [
      ...servers.map((center) => distanceBetween(point, center)),
      ...toEdges.map((distance) => distance + layout.radius),
    ]
  })
  return Math.min(...distances)
}

/** Returns the point at a fraction (0 to 1) of a path. */
export const pointOnPath = ({ start, control, end }: MessagePath, fraction: number): Point =>
  lerpPoint(lerpPoint(start, control, fraction), lerpPoint(control, end, fraction), fraction)

/** Returns the part of a path between two fractions, which is itself a quadratic Bézier curve. */
export function slicePath(path: MessagePath, startFraction: number, endFraction: number): MessagePath {
  // De Casteljau's construction: the new control point lies on the path's tangent at `startFraction`.
  const tangentStart = lerpPoint(path.start, path.control, startFraction)
  const tangentEnd = lerpPoint(path.control, path.end, startFraction)
  return {
    start: pointOnPath(path, startFraction),
    control: lerpPoint(tangentStart, tangentEnd, endFraction),
    end: pointOnPath(path, endFraction),
  }
}

/** Returns a path as SVG path data. */
export const formatPath = ({ start, control, end }: MessagePath): string =>
  `M${formatPoint(start)}Q${formatPoint(control)} ${formatPoint(end)}`

/** A cut link is drawn with a bar across it. The bar may be at these fractions from the lower server ID, best first. */
const BAR_FRACTIONS = [0.5, 0.42, 0.58, 0.38, 0.62]
/**
 * To score a place for the bar, squares of these sizes are centered on it, and the links through each are counted. So a
 * link that passes nearby counts once, and one that passes very near counts twice.
 */
const BAR_CLEARANCES_PX = [8, 3]

/**
 * Returns the fraction of the way from `from` to `to` at which a bar marks their link as cut. It is the middle, unless
 * another link crosses there and would seem to be cut too, as on any ring of 4, 6 or 8 servers.
 */
export function findBarFraction(layout: RingLayout, from: number, to: number): number {
  if (from > to) return 1 - findBarFraction(layout, to, from)
  const [start, end] = [getNodePosition(layout, from), getNodePosition(layout, to)]
  const links = layout.servers.flatMap((a, i) =>
    layout.servers.flatMap((b, k) => (k > i && !areSeparated(layout, i + 1, k + 1) ? { a, b } : [])),
  )
  const countLinksAt = (fraction: number) =>
    sum(BAR_CLEARANCES_PX, (size) =>
      countCrossings(links, boxAround(lerpPoint(start, end, fraction), { width: size, height: size })),
    )
  return least(BAR_FRACTIONS, countLinksAt) as number
}

/** The part of a path along which a box can move without covering either end. */
export interface Track {
  readonly path: MessagePath
  /** The fraction of the path at which the box has just left the sender. */
  readonly startFraction: number
  /**
   * The fraction at which the box reaches the recipient. It is below `startFraction` if the box does not fit in
   * between.
   */
  readonly endFraction: number
  /** The fractions at which the path meets a wall, in ascending order. */
  readonly wallFractions: readonly number[]
  /** The fraction at which a cut stops a message: at the first wall, at the link's bar, or halfway to a client. */
  readonly cutAt: number
}

/** The two ends of a message's path, and the servers that are drawn with a leader's crown above them. */
export interface Route {
  readonly from: number
  readonly to: number
  readonly crowned: readonly number[]
}

const getTrackCache = memoizeByObject((_: RingLayout) => new Map<string, Track>())

/** Returns the track of a message of the given size. Tracks are cached per layout. */
export function getTrack(layout: RingLayout, route: Route, size: Size): Track {
  const { from, to, crowned } = route
  const cache = getTrackCache(layout)
  const key = [from, to, size.width, size.height, crowned.includes(from), crowned.includes(to)].join()
  const track = cache.get(key) ?? computeTrack(layout, route, size)
  cache.set(key, track)
  return track
}

/** The ends of a track are found to within this fraction of its path. */
const TRACK_PRECISION = 0.005
/** The search for an end first takes strides that are this many times as long. */
const COARSE_STRIDE_FACTOR = 8
/** A box that is nearer than this to a node counts as covering it. */
const MIN_NODE_GAP_PX = 1

function computeTrack(layout: RingLayout, { from, to, crowned }: Route, size: Size): Track {
  const path = getMessagePath(layout, from, to)
  // Slides the box from a node's end of the path to the first fraction at which it is clear of the node and its crown.
  // `fineStride` is positive from the sender's end (0), and negative from the recipient's end (1).
  const findExit = (node: number, start: number, fineStride: number) => {
    const crown = crowned.includes(node) ? getCrownBox(getNodePosition(layout, node), layout.radius) : null
    const coversNode = (fraction: number) => {
      const box = boxAround(pointOnPath(path, fraction), size)
      return (
        distanceToNode(layout, node, box) < MIN_NODE_GAP_PX || (crown !== null && boxesOverlap(box, crown))
      )
    }
    let fraction = start
    const advanceWhileCovering = (stride: number) => {
      while (Math.abs(fraction - start) < 1 && coversNode(fraction + stride)) fraction += stride
    }
    advanceWhileCovering(COARSE_STRIDE_FACTOR * fineStride)
    advanceWhileCovering(fineStride)
    // `fraction` is now the last place that covers the node, so the exit is one stride farther.
    return clamp(fraction + fineStride, 0, 1)
  }
  const wallFractions = listWallCrossings(layout.walls, path)
  return {
    path,
    startFraction: findExit(from, 0, TRACK_PRECISION),
    endFraction: findExit(to, 1, -TRACK_PRECISION),
    wallFractions,
    cutAt: wallFractions[0] ?? (hasClientEnd(layout, from, to) ? 0.5 : findBarFraction(layout, from, to)),
  }
}

/**
 * Returns the fraction of its path that a message has reached at a `progress` from 0 (sent) to 1 (arrived). A message
 * that does not fit between its nodes stays midway.
 */
export const fractionOnTrack = ({ startFraction, endFraction }: Track, progress: number): number =>
  startFraction > endFraction ? (startFraction + endFraction) / 2 : lerp(startFraction, endFraction, progress)

/** A curved path is searched as this many straight segments. */
const SEGMENTS = 12

/** Lists the fractions (0 to 1) of a path at which it meets a wall, in ascending order. */
function listWallCrossings(walls: readonly Wall[], path: MessagePath): number[] {
  const crossings: number[] = []
  for (const wall of walls)
    for (let i = 0; i < SEGMENTS; i++) {
      const segment = { a: pointOnPath(path, i / SEGMENTS), b: pointOnPath(path, (i + 1) / SEGMENTS) }
      const fractionOfSegment = findCrossing(segment, wall)
      if (fractionOfSegment !== null) crossings.push((i + fractionOfSegment) / SEGMENTS)
    }
  return crossings.sort((first, second) => first - second)
}
