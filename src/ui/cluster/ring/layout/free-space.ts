import type { Point, Size } from '../../scene/geometry.ts'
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
/** The cost of covering one square pixel of something else, relative to moving one pixel. */
const OVERLAP_COST = 5
/** The cost of each corner that is outside the bounds or the required outline. */
const OUTSIDE_COST = 600

/** Finds room on the ring for labels and clients, one after another. */
export class FreeSpace {
  /** Evenly spaced points that cover the bounds. */
  readonly grid: Point[] = []
  private readonly bounds: Bounds
  private readonly taken: CenteredBox[]

  constructor(bounds: Bounds, obstacles: readonly CenteredBox[]) {
    const { left, right, top, bottom } = bounds
    this.bounds = bounds
    this.taken = [...obstacles]
    const step = Math.max(4, (right - left) / GRID_SIZE, (bottom - top) / GRID_SIZE)
    for (let y = top; y <= bottom; y += step)
      for (let x = left; x <= right; x += step) this.grid.push({ x, y })
  }

  /**
   * Reserves a box at the spot with the lowest cost. On a crowded ring, it covers as little as possible.
   * @param outline A polygon that the box should stay inside.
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
      if (cost < lowestCost) [best, lowestCost] = [box, cost]
    }
    this.taken.push({ ...best, width: width + 6, height: height + 6 })
    return best
  }

  private countCornersOutside({ x, y, width, height }: CenteredBox, outline?: readonly Point[]): number {
    const { left, right, top, bottom } = this.bounds
    let count = 0
    for (const dx of [-width / 2 - 2, width / 2 + 2])
      for (const dy of [-height / 2 - 2, height / 2 + 2]) {
        const corner = { x: x + dx, y: y + dy }
        // Beyond the bounds, it may be cut off by the edge of the ring's pane.
        if (corner.x < left || corner.x > right || corner.y < top || corner.y > bottom) count += 5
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
