// Keeps the ring of servers out from under the status chips, which lie over the top right corner of the ring's pane.

import { range, sort } from 'd3-array'
import { type Box, boxesOverlap, distanceToBox, lerp, type Point, type Size } from '../../common/geometry.ts'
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

/** Whether the chips leave a server uncovered. Every server keeps space for a crown, so that an election moves nothing. */
export const isClearOfChips = (center: Point, radius: number, chips: Box): boolean =>
  distanceToBox(center, chips) >= getOuterRadius(radius) && !boxesOverlap(getCrownBox(center, radius), chips)

/** The largest share of its height or width that the ring may lose, and the share that each attempt adds. */
const COMPRESSION = { max: 0.6, increment: 0.01 } as const

/**
 * Compresses the ring downward or to the left, as little as it takes to get every server out from under the chips.
 * @param servers The centers of the servers, whose discs have the given `radius`.
 * @returns The new centers for each direction that works, the least compressed first. If neither does, the same ones.
 */
export function listRingsClearOfChips(servers: Point[], radius: number, chips: Box): Point[][] {
  const isClear = (at: Point) => isClearOfChips(at, radius, chips)
  // A ring of one server has no width to compress, so that server moves toward the pane's left edge instead.
  const left = servers.length > 1 ? Math.min(...servers.map(({ x }) => x)) : 0
  const bottom = Math.max(...servers.map(({ y }) => y))
  const lower = (share: number) => servers.map(({ x, y }) => ({ x, y: lerp(y, bottom, share) }))
  const narrower = (share: number) => servers.map(({ x, y }) => ({ x: lerp(x, left, share), y }))
  const shares = range(0, COMPRESSION.max, COMPRESSION.increment)
  const choices = [lower, narrower].flatMap((compress) => {
    const share = shares.find((tried) => compress(tried).every(isClear))
    return share === undefined ? [] : { share, ring: compress(share) }
  })
  return choices.length === 0 ? [servers] : sort(choices, ({ share }) => share).map(({ ring }) => ring)
}
