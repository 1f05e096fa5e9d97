// The room for the status chips, which lie over the top right corner of the ring's pane.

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

/** The share of its height or width that the ring may give up, and the steps in which it does. */
const COMPRESSION = { max: 0.4, step: 0.01 } as const

/**
 * Compresses the ring downward or to the left, as little as it takes to get every server out from under the chips. Each
 * keeps room for a crown, so that an election moves nothing. Returns the centers unchanged if no compression is enough.
 */
export function moveClearOfChips(servers: Point[], radius: number, chips: Box): Point[] {
  const isClear = (at: Point) =>
    distanceToBox(at, chips) >= getOuterRadius(radius) && !boxesOverlap(getCrownBox(at, radius), chips)
  // A lone server has no width to give up, so it moves toward the edge.
  const left = servers.length > 1 ? Math.min(...servers.map(({ x }) => x)) : 0
  const bottom = Math.max(...servers.map(({ y }) => y))
  for (let share = 0; share <= COMPRESSION.max; share += COMPRESSION.step) {
    const lower = servers.map(({ x, y }) => ({ x, y: lerp(y, bottom, share) }))
    const narrower = servers.map(({ x, y }) => ({ x: lerp(x, left, share), y }))
    const clear = [lower, narrower].find((ring) => ring.every(isClear))
    if (clear !== undefined) return clear
  }
  return servers
}
