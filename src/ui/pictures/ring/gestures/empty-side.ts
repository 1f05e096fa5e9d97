import { cross, least, range, sum } from 'd3-array'
import { polygonContains, polygonHull } from 'd3-polygon'
import type { ServerId } from '#core/base/ids.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  distanceToBox,
  lerp,
  rightOf,
  type Size,
} from '../../common/geometry.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { measureOverlap } from '../layout/free-space.ts'
import { findSideOf, getNodePosition, type RingLayout } from '../layout/ring-layout.ts'

/** The sizes to try, in radii of a server, the best first. */
const SIZES_RADII = [
  { width: 3.6, height: 5 },
  { width: 3, height: 3 },
  { width: 2.3, height: 2.3 },
  { width: 2.3, height: 1.5 },
] as const
/** The side is never too narrow for its label. */
const MIN_WIDTH_EM = 4.4
const EDGE_MARGIN_PX = 3
const GRID_STEPS = 24
/** The distances to keep from the centers of the lifted server and of the others, in radii. */
const CLEARANCE_RADII = { lifted: 2, others: 1.3 } as const
/** What each drawback costs, in radii of additional distance from the lifted server. */
const COSTS = {
  perRadiusFromEdge: 0.9,
  smallerSize: 1.5,
  onOwnSide: 8,
  amongServers: 8,
  onSiteLabel: 8,
  onOtherSide: 25,
  perRadiusTooNear: 60,
}

/**
 * Finds room for the side that appears while a server is lifted. Nothing makes way for it, so it takes the free place
 * that is nearest to that server, preferably outside the cluster.
 */
export const placeEmptySide = memoizeByObject((layout: RingLayout, server: ServerId): Box => {
  const { radius, servers, sides } = layout
  const home = getNodePosition(layout, server)
  const hull = polygonHull(servers.map(({ x, y }) => [x, y]))
  const siteLabels = [...layout.sites.map(({ label }) => label), ...layout.latencyLabels]
  const measureCost = (box: Box) => {
    const { x, y } = centerOf(box)
    const tooNear = sum(servers, (center) =>
      Math.max(
        0,
        CLEARANCE_RADII[center === home ? 'lifted' : 'others'] - distanceToBox(center, box) / radius,
      ),
    )
    const covered = sides.filter((side) => boxesOverlap(box, side.box))
    return (
      Math.hypot(x - home.x, y - home.y) / radius +
      COSTS.perRadiusTooNear * tooNear +
      (COSTS.perRadiusFromEdge * Math.min(box.x, layout.width - rightOf(box))) / radius +
      sum(covered, (side) =>
        side === findSideOf(layout, server)
          ? (COSTS.onOwnSide * measureOverlap(box, side.box)) / (box.width * box.height)
          : COSTS.onOtherSide,
      ) +
      sum(siteLabels, (label) => (boxesOverlap(box, boxAround(label, label)) ? COSTS.onSiteLabel : 0)) +
      (hull !== null && polygonContains(hull, [x, y]) ? COSTS.amongServers : 0)
    )
  }
  const offers = SIZES_RADII.flatMap((radii, rank) => {
    const width = Math.max(radii.width * radius, MIN_WIDTH_EM * layout.fontSize)
    const height = Math.min(radii.height * radius, layout.height - 2 * EDGE_MARGIN_PX)
    return listBoxes(layout, { width, height }).map((box) => ({
      box,
      cost: measureCost(box) + COSTS.smallerSize * rank,
    }))
  })
  return least(offers, ({ cost }) => cost)?.box as Box
})

/** Lists the boxes of a size on a grid that covers the pane. */
function listBoxes(pane: Size, size: Size): Box[] {
  const listStarts = (axis: keyof Size) =>
    range(GRID_STEPS + 1).map((step) =>
      lerp(EDGE_MARGIN_PX, pane[axis] - size[axis] - EDGE_MARGIN_PX, step / GRID_STEPS),
    )
  return cross(listStarts('width'), listStarts('height'), (x, y) => ({ x, y, ...size }))
}
