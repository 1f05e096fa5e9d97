// Where a label can go beside a server or client. The answers depend only on the layout, so a label stays put.

import { type Box, boxesOverlap } from '../../scene/geometry.ts'
import { overlapArea } from './free-space.ts'
import {
  boxAround,
  centerOfBox,
  distanceToBox,
  getCrownBox,
  getOuterRadius,
  growBox,
  type Size,
  type StagePoint,
} from './glyph-metrics.ts'
import { distanceBetween, moveBy } from './polygon.ts'
import { getClientBox, getNodePosition, type StageLayout } from './stage-layout.ts'

/** A free box beside a node. A lower cost means a better place. */
export interface Spot {
  readonly box: Box
  /** How far it is from the node, in CSS pixels. */
  readonly gap: number
  readonly cost: number
}

/** A server's `status` has a fixed home beside it. A `note` comes and goes, and stays out of every home. */
export type SpotPurpose = 'status' | 'note'

const spotCache = new WeakMap<StageLayout, Map<string, readonly Spot[]>>()

/** Lists the boxes of a given size beside a node that are on the stage and cover no server or site name, best first. */
export function listSpots(
  layout: StageLayout,
  node: number,
  size: Size,
  purpose: SpotPurpose,
): readonly Spot[] {
  const cache = spotCache.get(layout) ?? new Map<string, readonly Spot[]>()
  spotCache.set(layout, cache)
  const key = [node, size.width, size.height, purpose].join()
  const spots = cache.get(key) ?? rankSpots(layout, node, size, purpose)
  cache.set(key, spots)
  return spots
}

function rankSpots(layout: StageLayout, node: number, size: Size, purpose: SpotPurpose): Spot[] {
  const homes = getStatusHomes(layout)
  const home = purpose === 'status' ? homes[node - 1] : undefined
  const others = [...homes.filter((other) => other !== home), getChipCorner(layout)]
  return listFreeSpots(layout, node, size)
    .map(({ box, gap, cost }) => ({
      box,
      gap,
      cost:
        others.reduce((sum, other) => sum + 6 * getCoveredShare(box, other), 0) +
        (home === undefined
          ? cost
          : (3 * distanceBetween(centerOfBox(box), centerOfBox(home)) + 5 * gap) / layout.radius),
    }))
    .sort((a, b) => a.cost - b.cost)
}

const homeCache = new WeakMap<StageLayout, readonly Box[]>()

/** Returns the box that each server's status normally takes: below it, unless messages pass there. */
export function getStatusHomes(layout: StageLayout): readonly Box[] {
  const cached = homeCache.get(layout)
  if (cached !== undefined) return cached
  const { servers, fontSize, radius } = layout
  const size = { width: 6.4 * fontSize, height: 1.6 * fontSize }
  const homes: Box[] = []
  for (const [i, at] of servers.entries()) {
    const below = { x: at.x + 1, y: at.y + 1.5 * radius }
    const costOf = ({ box, cost }: Spot) =>
      cost +
      (0.5 * distanceBetween(centerOfBox(box), below)) / radius +
      homes.reduce((sum, other) => sum + 9 * getCoveredShare(box, other), 0)
    const [best] = listFreeSpots(layout, i + 1, size).sort((a, b) => costOf(a) - costOf(b))
    homes.push(best?.box ?? boxAround(below, size))
  }
  homeCache.set(layout, homes)
  return homes
}

/** The status chips appear in the top right corner. */
export const getChipCorner = ({ width, fontSize }: StageLayout): Box => ({
  x: width - 11 * fontSize,
  y: 0,
  width: 11 * fontSize,
  height: 3 * fontSize,
})

const DIRECTIONS = 32
const EDGE_MARGIN_PX = 3

/** Tries boxes all around a node. They cost more the farther away they are, and the more links they are near. */
function listFreeSpots(layout: StageLayout, node: number, size: Size): Spot[] {
  const { servers, fontSize, radius, width, height } = layout
  const center = getNodePosition(layout, node)
  const clamp = (value: number, max: number) =>
    Math.max(EDGE_MARGIN_PX, Math.min(max - EDGE_MARGIN_PX, value))
  const crowns = servers.map((at) => getCrownBox(at, radius))
  return [0.3, 1.7].flatMap((gapEm) =>
    Array.from({ length: DIRECTIONS }, (_, i) => (2 * Math.PI * i) / DIRECTIONS).flatMap((angle) => {
      const direction = { x: Math.sin(angle), y: Math.cos(angle) }
      const boxAt = (distance: number) => boxAround(moveBy(center, direction, distance), size)
      // Moving by the missing gap never overshoots.
      let distance = Math.min(size.width, size.height) / 2
      for (let missing = Infinity; missing > 0.5; distance += missing)
        missing = gapEm * fontSize - distanceToNode(layout, node, boxAt(distance))
      const { x, y } = boxAt(distance)
      const box = { ...size, x: clamp(x, width - size.width), y: clamp(y, height - size.height) }
      const gap = distanceToNode(layout, node, box)
      if (gap <= 0 || !isClearOfLayout(layout, box) || crowns.some((crown) => boxesOverlap(box, crown)))
        return []
      // A label that is nearer to another server would be misread as that server's.
      const isAmbiguous = servers.some(
        (_, k) => k + 1 !== node && distanceToNode(layout, k + 1, box) < gap + 4,
      )
      return {
        box,
        gap,
        cost: (0.5 * gap) / fontSize + (isAmbiguous ? 3 : 0) + countNearbyLinks(layout, box),
      }
    }),
  )
}

/** Returns the distance from a box to the edge of a server or client. It is at most 0 if they overlap. */
export function distanceToNode(layout: StageLayout, node: number, box: Box): number {
  const client = getClientBox(layout, node)
  if (client === undefined)
    return distanceToBox(getNodePosition(layout, node), box) - getOuterRadius(layout.radius)
  const grown = { width: box.width + client.width, height: box.height + client.height }
  return distanceToBox(client, boxAround(centerOfBox(box), grown))
}

/** Whether a box is on the stage, and covers no server and no label of a site. */
export function isClearOfLayout(layout: StageLayout, box: Box): boolean {
  const { servers, sites, latencyLabels, width, height } = layout
  const radius = getOuterRadius(layout.radius)
  return (
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + box.width <= width &&
    box.y + box.height <= height &&
    servers.every((at) => distanceToBox(at, box) >= radius) &&
    !sites.some(({ label }) => boxesOverlap(box, boxAround(label, label))) &&
    !latencyLabels.some((label) => boxesOverlap(box, boxAround(label, label)))
  )
}

/** Counts the links that cross a box. One that only passes close enough for its messages to touch counts less. */
function countNearbyLinks({ servers, fontSize }: StageLayout, box: Box): number {
  const margins = [0, 1.2 * fontSize].map((margin) => growBox(box, margin))
  let count = 0
  for (const [i, a] of servers.entries())
    for (const b of servers.slice(i + 1))
      for (const margin of margins) if (segmentCrossesBox(a, b, margin)) count += 0.8
  return count
}

function segmentCrossesBox(a: StagePoint, b: StagePoint, box: Box): boolean {
  const bounds = boxAround(
    { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
    { width: Math.abs(b.x - a.x), height: Math.abs(b.y - a.y) },
  )
  const { x, y } = centerOfBox(box)
  const offset = Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x))
  return boxesOverlap(bounds, box) && 2 * offset < box.width * bounds.height + box.height * bounds.width
}

/** Returns how much of the smaller of two boxes the other covers, from 0 to 1. Any overlap counts for some. */
function getCoveredShare(a: Box, b: Box): number {
  const area = overlapArea({ ...a, ...centerOfBox(a) }, { ...b, ...centerOfBox(b) })
  return area === 0 ? 0 : 0.3 + (0.7 * area) / Math.min(a.width * a.height, b.width * b.height)
}
