// The one line that stands for all the cut links of a partition.

import type { Point } from '../../scene/geometry.ts'
import { distanceBetween, lerpPoint } from '../../scene/geometry.ts'
import { type MessagePath, pointOnPath, slicePath } from './message-paths.ts'
import { getNodePosition, type RingLayout } from './ring-layout.ts'

/** A curve that crosses every link between the two sides of a partition, and no other link. */
export type Wall = MessagePath

/** How far the wall may bend from the smaller side toward the nearest link of the larger one, the least first. */
const BULGES = { aroundOne: [0.1, 0.25, 0.4, 0.55, 0.7], aroundSeveral: [0.1, 0.25, 0.4] } as const
/** The least room between a server and the wall, in ems. */
const CLEARANCE_EM = 0.8
const SEGMENTS = 16

/** How far the wall extends past the outermost links, in server radii. */
const OVERHANG_RADII = 0.5

/**
 * Lays out the wall between two arcs that make up the ring, each listed clockwise. It bends no more than it must
 * to clear the servers, because messages pass on the links behind it. Returns `null` if it cannot clear them.
 */
export function layOutWall(layout: RingLayout, a: readonly number[], b: readonly number[]): Wall | null {
  const [small, large] = a.length <= b.length ? [a, b] : [b, a]
  if (large.length < 2) return null
  const between = (one = 0, other = 0) =>
    lerpPoint(getNodePosition(layout, one), getNodePosition(layout, other), 0.5)
  const [start, end] = [between(small.at(-1), large[0]), between(large.at(-1), small[0])]
  const bulges =
    small.length === large.length ? [0] : small.length === 1 ? BULGES.aroundOne : BULGES.aroundSeveral
  const overhang = (OVERHANG_RADII * layout.radius) / distanceBetween(start, end)
  const room = layout.radius + CLEARANCE_EM * layout.fontSize
  for (const bulge of bulges) {
    const control = lerpPoint(lerpPoint(start, end, 0.5), between(large[0], large.at(-1)), 2 * bulge)
    const path = slicePath({ start, control, end }, -overhang, 1 + overhang)
    const points = listPoints(path)
    if (layout.servers.every((at) => points.every((point) => distanceBetween(at, point) > room))) return path
  }
  return null
}

/** Returns the fraction of a straight link at which it meets a wall, or `null` if there is none or it does not. */
export function findWallCrossing(
  wall: Wall | null,
  { start, end }: Pick<MessagePath, 'start' | 'end'>,
): number | null {
  const points = wall === null ? [] : listPoints(wall)
  for (const [i, b] of points.entries()) {
    const a = points[i - 1]
    if (a === undefined || getSide(start, end, a) > 0 === getSide(start, end, b) > 0) continue
    const [before, after] = [getSide(a, b, start), getSide(a, b, end)]
    if (before > 0 !== after > 0) return before / (before - after)
  }
  return null
}

const listPoints = (path: MessagePath): Point[] =>
  Array.from({ length: SEGMENTS + 1 }, (_, i) => pointOnPath(path, i / SEGMENTS))

/** Returns a number whose sign tells on which side of the line from `a` to `b` a point is, and whose size how far. */
const getSide = (a: Point, b: Point, { x, y }: Point): number =>
  (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x)
