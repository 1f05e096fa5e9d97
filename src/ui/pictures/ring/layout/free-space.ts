// Places boxes on a ring that has sites: the sites' names, the latencies between them and the clients. The search is
// greedy. Each box takes the candidate position with the lowest cost, and the boxes that come later avoid it.

import type { Point, Size } from '../../common/geometry.ts'
import { type Box, centerOf } from '../../common/geometry.ts'
import type { CenteredBox } from './glyph-metrics.ts'
import { isInsidePolygon } from './polygon.ts'

/** A rectangle given by its edges, in CSS pixels. */
export interface Bounds {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** The number of grid points along the longer side of the bounds. It limits the cost on a large screen. */
const GRID_SIZE = 110
const MIN_GRID_SPACING_PX = 4
/** The cost of covering one square pixel of something else, relative to moving one pixel. */
const OVERLAP_COST = 5
/** The cost of each corner of a box that is outside the required outline. */
const OUTSIDE_COST = 600
/** A corner outside the bounds counts this many times, because the edge of the pane may cut it off. */
const OUT_OF_BOUNDS_WEIGHT = 5
/** The distance that a box should keep from the bounds and the outline. */
const EDGE_MARGIN_PX = 2
/** How much wider and higher than a box the space reserved for it is, so that boxes do not touch. */
const RESERVED_EXTRA_PX = 6

/** The space within `bounds` that is still free, given the boxes that were there at first and those placed since. */
export class FreeSpace {
  /** Evenly spaced points that cover the bounds. */
  readonly grid: Point[] = []
  private readonly bounds: Bounds
  private readonly taken: CenteredBox[]

  constructor(bounds: Bounds, occupied: readonly CenteredBox[]) {
    const { left, right, top, bottom } = bounds
    this.bounds = bounds
    this.taken = [...occupied]
    const spacing = Math.max(MIN_GRID_SPACING_PX, (right - left) / GRID_SIZE, (bottom - top) / GRID_SIZE)
    for (let y = top; y <= bottom; y += spacing)
      for (let x = left; x <= right; x += spacing) this.grid.push({ x, y })
  }

  /**
   * Reserves and returns a box at the spot with the lowest cost. Overlaps are costly but allowed, since a crowded
   * diagram may have no free spot. If no spot qualifies, the box is centered on the top left corner of the bounds.
   * @param spots The candidates for the box's center.
   * @param costOf The caller's own cost of a spot, in pixels. The costs of overlapping and sticking out are added.
   * @param outline A polygon that must contain the box's center, and should contain its corners.
   */
  take(
    { width, height }: Size,
    spots: readonly Point[],
    costOf: (spot: Point) => number,
    outline?: readonly Point[],
  ): CenteredBox {
    let best = { x: this.bounds.left, y: this.bounds.top, width, height }
    let lowestCost = Infinity
    for (const { x, y } of spots) {
      const box = { x, y, width, height }
      let cost = costOf(box)
      if (cost >= lowestCost) continue
      for (const other of this.taken) cost += OVERLAP_COST * overlapArea(box, other)
      if (cost >= lowestCost) continue
      cost += OUTSIDE_COST * this.countCornersOutside(box, outline)
      // A label whose center is in another site would be misread as that site's.
      if (outline !== undefined && !isInsidePolygon(box, outline)) continue
      if (cost < lowestCost) {
        best = box
        lowestCost = cost
      }
    }
    this.taken.push({ ...best, width: width + RESERVED_EXTRA_PX, height: height + RESERVED_EXTRA_PX })
    return best
  }

  private countCornersOutside({ x, y, width, height }: CenteredBox, outline?: readonly Point[]): number {
    const { left, right, top, bottom } = this.bounds
    let count = 0
    for (const dx of [-width / 2 - EDGE_MARGIN_PX, width / 2 + EDGE_MARGIN_PX])
      for (const dy of [-height / 2 - EDGE_MARGIN_PX, height / 2 + EDGE_MARGIN_PX]) {
        const corner = { x: x + dx, y: y + dy }
        const isOutOfBounds = corner.x < left || corner.x > right || corner.y < top || corner.y > bottom
        if (isOutOfBounds) count += OUT_OF_BOUNDS_WEIGHT
        else if (outline !== undefined && !isInsidePolygon(corner, outline)) count++
      }
    return count
  }
}

/** Returns the area that two boxes have in common. */
export function overlapArea(a: CenteredBox, b: CenteredBox): number {
  const width = Math.min(a.width, b.width, (a.width + b.width) / 2 - Math.abs(a.x - b.x))
  const height = Math.min(a.height, b.height, (a.height + b.height) / 2 - Math.abs(a.y - b.y))
  return Math.max(0, width) * Math.max(0, height)
}

/** Like `overlapArea`, for boxes that are given by their top left corners. */
export const measureOverlap = (a: Box, b: Box): number =>
  overlapArea({ ...a, ...centerOf(a) }, { ...b, ...centerOf(b) })
