// Keeps the ring of servers out from under the status chips: the small badges, such as "Safe" or "1 bug added", that
// lie over the top right corner of the ring's pane.

import { type Box, boxesOverlap, distanceToBox, lerp, type Point, type Size } from '../../scene/geometry.ts'
import { getCrownBox, getOuterRadius } from './glyph-metrics.ts'

/** The chips' distance from the top and right edges of the ring's pane, at most. Must match `status-chips.css`. */
const CHIP_INSET_PX = 10

/** Returns the corner of a pane that the status chips cover when together they have the given size. */
export const getChipsBox = ({ width }: Size, chips: Size): Box => ({
  x: width - CHIP_INSET_PX - chips.width,
  y: 0,
  width: CHIP_INSET_PX + chips.width,
  height: CHIP_INSET_PX + chips.height,
})

/** The largest share of its height or width that the ring may lose, and the share that each attempt adds. */
const COMPRESSION = { max: 0.4, increment: 0.01 } as const

/**
 * Compresses the ring downward or to the left, as little as it takes to get every server out from under the chips.
 * Every server keeps space for the leader's crown, so that an election moves nothing.
 * @param servers The centers of the servers, whose discs have the given `radius`.
 * @returns The new centers, or the same ones if no compression is enough.
 */
export function moveClearOfChips(servers: Point[], radius: number, chips: Box): Point[] {
  const isClear = (at: Point) =>
    distanceToBox(at, chips) >= getOuterRadius(radius) && !boxesOverlap(getCrownBox(at, radius), chips)
  // A ring of one server has no width to compress, so that server moves toward the pane's left edge instead.
  const left = servers.length > 1 ? Math.min(...servers.map(({ x }) => x)) : 0
  const bottom = Math.max(...servers.map(({ y }) => y))
  for (let share = 0; share <= COMPRESSION.max; share += COMPRESSION.increment) {
    const lower = servers.map(({ x, y }) => ({ x, y: lerp(y, bottom, share) }))
    const narrower = servers.map(({ x, y }) => ({ x: lerp(x, left, share), y }))
    const clear = [lower, narrower].find((ring) => ring.every(isClear))
    if (clear !== undefined) return clear
  }
  return servers
}
