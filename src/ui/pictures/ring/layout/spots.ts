// Finds the *spots* beside a node (a server or a client) where a label can go on the ring. It tries boxes all around
// the node, drops those that cover a server, and ranks the others by a cost. The ranking depends only on the layout, so
// a label stays put during playback.
//
// Each server has a *home*: the box reserved for its status.

import { clamp } from '#core/base/clamp.ts'
import type { Point, Size } from '../../common/geometry.ts'
import {
  type Box,
  boxAround,
  boxesOverlap,
  centerOf,
  distanceBetween,
  distanceToBox,
  inflate,
  moveBy,
} from '../../common/geometry.ts'
import { memoizeByObject } from '../../common/memoize.ts'
import { overlapArea } from './free-space.ts'
import { type CenteredBox, getCrownBox, getOuterRadius } from './glyph-metrics.ts'
import {
  areSeparated,
  findSideOf,
  getClientBox,
  getNodePosition,
  type RingLayout,
  type SideRegion,
} from './ring-layout.ts'

/** A free box beside a node. A lower cost means a better place. */
export interface Spot {
  readonly box: Box
  /** How far it is from the node, in CSS pixels. */
  readonly gap: number
  /** How much farther it is from the nearest other server. Negative if that server is nearer. */
  readonly leadEm: number
  readonly cost: number
}

/**
 * What a label is for, which decides how its spots are ranked:
 * - `status`: a server's role or vote. It stays close to the server's home, and only where it is clearly that server's.
 * - `tally`: a count, such as of votes. It stays close to the home too, unless it would lie across the server's links,
 * on which the replies arrive.
 * - `note`: a temporary label. It stays out of every home.
 */
export type SpotPurpose = 'status' | 'tally' | 'note'

const getSpotCache = memoizeByObject((_: RingLayout) => new Map<string, readonly Spot[]>())

/** Lists the boxes of a given size beside a node that are in the pane and cover no server or site name, best first. */
export function listSpots(
  layout: RingLayout,
  node: number,
  size: Size,
  purpose: SpotPurpose,
): readonly Spot[] {
  const cache = getSpotCache(layout)
  const key = [node, size.width, size.height, purpose].join()
  const spots = cache.get(key) ?? rankSpots(layout, node, size, purpose)
  cache.set(key, spots)
  return spots
}

/** The cost of each link that a tally lies across. Shortening a label, in `label-space.ts`, costs less. */
const TALLY_CROSSING_COST = 20
/** How much farther than its own server every other one must be from a status, and how much it should be. */
const LEAD_EM = { min: 1, wanted: 3 } as const
/** The cost of each em by which a status's lead is less than wanted. */
const SHORT_LEAD_COST = 2
/** The cost of a tally without the least lead, which is worse than lying across a few links. */
const UNCLEAR_TALLY_COST = 80
/** The cost of fully covering a reserved box: the home of another label, or the corner with the status chips. */
const RESERVED_OVERLAP_COST = 6
/** The cost of a label's distance from its home, per radius of a server's disc. */
const HOME_DISTANCE_COST = 3
/** The cost of the gap between a label that has a home and its server, per radius of a server's disc. */
const SERVER_DISTANCE_COST = 5

function rankSpots(layout: RingLayout, node: number, size: Size, purpose: SpotPurpose): Spot[] {
  const homes = getStatusHomes(layout)
  const home = purpose === 'note' ? undefined : homes[node - 1]

  const reserved = [...homes.filter((box) => box !== home), getChipCorner(layout)]
  const center = getNodePosition(layout, node)
  const linksToAvoid =
    purpose === 'tally'
      ? layout.servers.flatMap((b, i) => (areSeparated(layout, node, i + 1) ? [] : { a: center, b }))
      : []
  // A label with a home should be near it. Any other label keeps the spot's own cost.
  const getPositionCost = ({ box, gap, cost }: Spot) => {
    if (home === undefined) return cost
    const distanceFromHome = distanceBetween(centerOf(box), centerOf(home))
    return (HOME_DISTANCE_COST * distanceFromHome + SERVER_DISTANCE_COST * gap) / layout.radius
  }
  // A status that could be another server's is better left out. A tally must be shown, so it only avoids such a spot.
  const getLeadCost = ({ leadEm }: Spot) => {
    if (purpose === 'note') return 0
    if (purpose === 'tally') return leadEm < LEAD_EM.min ? UNCLEAR_TALLY_COST : 0
    return SHORT_LEAD_COST * Math.max(0, LEAD_EM.wanted - leadEm)
  }
  return listFreeSpots(layout, node, size)
    .filter(({ leadEm }) => purpose !== 'status' || leadEm >= LEAD_EM.min)
    .map((spot) => {
      const coveringCost = RESERVED_OVERLAP_COST * sumOverlapPenalties(spot.box, reserved)
      const crossingCost = TALLY_CROSSING_COST * countCrossings(linksToAvoid, spot.box)
      return { ...spot, cost: coveringCost + crossingCost + getLeadCost(spot) + getPositionCost(spot) }
    })
    .sort((a, b) => a.cost - b.cost)
}

/** A home's size, in ems. */
const HOME_EM = { width: 6.4, height: 1.6 } as const

/** The cost of a home's distance from its ideal place, per radius of a server's disc. */
const IDEAL_DISTANCE_COST = 0.5
/** The cost of a home that fully covers another home, or the label of one side of a network partition. */
const HOME_OVERLAP_COST = 9

/** The ideal center of a home is below the center of its server, and a pixel to the right. */
const IDEAL_HOME_OFFSET = { rightPx: 1, downRadii: 1.5 } as const

/** Returns each server's home, indexed by ID − 1. It is below the server, unless messages pass there. */
export const getStatusHomes = memoizeByObject((layout: RingLayout): readonly Box[] => {
  const { servers, fontSize, radius } = layout
  const size = { width: HOME_EM.width * fontSize, height: HOME_EM.height * fontSize }
  const homes: Box[] = []
  for (const [i, at] of servers.entries()) {
    const below = { x: at.x + IDEAL_HOME_OFFSET.rightPx, y: at.y + IDEAL_HOME_OFFSET.downRadii * radius }
    let best: Box | undefined
    let lowestCost = Infinity
    for (const { box, cost } of listFreeSpots(layout, i + 1, size)) {
      const total =
        cost +
        (IDEAL_DISTANCE_COST * distanceBetween(centerOf(box), below)) / radius +
        HOME_OVERLAP_COST * sumOverlapPenalties(box, [...homes, ...listSideLabelBoxes(layout)])
      if (total >= lowestCost) continue
      best = box
      lowestCost = total
    }
    homes.push(best ?? boxAround(below, size))
  }
  return homes
})

/** The space that is reserved for the status chips, in ems. */
const CHIP_CORNER_EM = { width: 11, height: 3 } as const

/** Returns the top right corner of the pane, which is reserved for the status chips. */
export const getChipCorner = ({ width, fontSize }: RingLayout): Box => ({
  x: width - CHIP_CORNER_EM.width * fontSize,
  y: 0,
  width: CHIP_CORNER_EM.width * fontSize,
  height: CHIP_CORNER_EM.height * fontSize,
})

/** The size of the short form of the label on a partition's side. */
const SIDE_LABEL_EM = { width: 7, height: 1.9 } as const

/** The label of a partition's side is centered on the side's lower edge. */
export const getSideLabelCenter = ({ box }: SideRegion): Point => ({
  x: centerOf(box).x,
  y: box.y + box.height,
})

/** Returns the boxes that other labels should leave to the labels of a partition's sides. */
export const listSideLabelBoxes = ({ sides, fontSize }: RingLayout): Box[] =>
  sides.map((side) =>
    boxAround(getSideLabelCenter(side), {
      width: SIDE_LABEL_EM.width * fontSize,
      height: SIDE_LABEL_EM.height * fontSize,
    }),
  )

/** Spots are tried in 32 evenly spaced directions from a node, at each of the gaps in `GAPS_EM`. */
const DIRECTIONS = Array.from({ length: 32 }, (_, i) => {
  const angle = (Math.PI * i) / 16
  return { x: Math.sin(angle), y: Math.cos(angle) }
})
const GAPS_EM = [0.3, 1.7]
/** The cost of the gap between a spot and its node, per em. */
const GAP_COST = 0.5
/** The cost of a spot that is about as near to another server as to its own node. */
const AMBIGUITY_COST = 3
/** The cost of each link that passes through or near a spot. */
const CROSSING_COST = 0.8
/** A spot is ambiguous unless it is at least this much nearer to its own node than to every other server. */
const AMBIGUITY_MARGIN_PX = 4
/** How far a message reaches to each side of its link. */
const MESSAGE_REACH_EM = 1.2

/** Tries boxes all around a node. They cost more the farther away they are, and the more links they are near. */
function listFreeSpots(layout: RingLayout, node: number, size: Size): Spot[] {
  const { servers, fontSize, radius } = layout
  // A leader is drawn with a crown above its disc. That space stays free above every server.
  const crowns = servers.map((at) => getCrownBox(at, radius))
  const links = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ a, b })))
  const bounds = getLabelBounds(layout, node)
  if (size.width > bounds.width || size.height > bounds.height) return []
  const otherServers = servers.filter((_, i) => i + 1 !== node)
  const spots: Spot[] = []
  for (const gapEm of GAPS_EM)
    for (const direction of DIRECTIONS) {
      const box = moveInto(bounds, moveOut(layout, node, size, direction, gapEm * fontSize))
      const gap = distanceToNode(layout, node, box)
      if (gap <= 0 || !isClearOfLayout(layout, box)) continue
      if (crowns.some((crown) => boxesOverlap(box, crown))) continue
      // A label that is nearer to another server would be misread as that server's.
      const lead =
        Math.min(...otherServers.map((at) => distanceToBox(at, box))) - getOuterRadius(radius) - gap
      const isAmbiguous = lead < AMBIGUITY_MARGIN_PX
      // A link through the box counts twice. A link counts once if only its messages would touch the box.
      const crossings =
        countCrossings(links, box) + countCrossings(links, inflate(box, MESSAGE_REACH_EM * fontSize))
      const cost =
        (GAP_COST * gap) / fontSize + (isAmbiguous ? AMBIGUITY_COST : 0) + CROSSING_COST * crossings
      spots.push({ box, gap, leadEm: lead / fontSize, cost })
    }
  return spots
}

const GAP_TOLERANCE_PX = 0.5

/** Moves a box away from a node's center until it is `gap` CSS pixels from the node. */
function moveOut(layout: RingLayout, node: number, size: Size, direction: Point, gap: number): Box {
  const center = getNodePosition(layout, node)
  const { width, height } = size
  let distance = Math.min(width, height) / 2
  // Moving by the gap that is still missing never overshoots, so repeating that converges.
  let missingGap: number
  do {
    const box = boxAround(moveBy(center, direction, distance), size)
    missingGap = gap - distanceToNode(layout, node, box)
    distance += missingGap
  } while (missingGap > GAP_TOLERANCE_PX)
  return boxAround(moveBy(center, direction, distance), size)
}

/** The margin between labels and the edge of their area. With sites, it clears the outline that runs along the edge. */
const EDGE_MARGIN = { withSitesPx: 9, minPx: 3, em: 0.3 } as const

/** Returns the area that a node's labels must stay in: the pane, or the node's side of a partition. */
function getLabelBounds(layout: RingLayout, node: number): Box {
  const { width, height, sites, fontSize } = layout
  const margin =
    sites.length > 0 ? EDGE_MARGIN.withSitesPx : Math.max(EDGE_MARGIN.minPx, EDGE_MARGIN.em * fontSize)
  return inflate(findSideOf(layout, node)?.bounds ?? { x: 0, y: 0, width, height }, -margin)
}

/** Moves a box as little as it takes to lie within `bounds`. */
export const moveInto = (bounds: Box, { x, y, width, height }: Box): Box => ({
  x: clamp(x, bounds.x, bounds.x + bounds.width - width),
  y: clamp(y, bounds.y, bounds.y + bounds.height - height),
  width,
  height,
})

/** Returns the distance from a box to the edge of a server or client. It is at most 0 if they overlap. */
export function distanceToNode(layout: RingLayout, node: number, box: Box): number {
  const client = getClientBox(layout, node)
  if (client === undefined)
    return distanceToBox(getNodePosition(layout, node), box) - getOuterRadius(layout.radius)
  // The distance between two boxes is the distance from the center of one to a box as large as both together.
  const grown = { width: box.width + client.width, height: box.height + client.height }
  return distanceToBox(client, boxAround(centerOf(box), grown))
}

/** Whether a box is inside the pane, and covers no server and no name or latency of a site. */
export function isClearOfLayout(layout: RingLayout, box: Box): boolean {
  const { servers, sites, latencyLabels, width, height } = layout
  const radius = getOuterRadius(layout.radius)
  const coversLabel = (label: CenteredBox) => boxesOverlap(box, toCornerBox(label))
  return (
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + box.width <= width &&
    box.y + box.height <= height &&
    servers.every((at) => distanceToBox(at, box) >= radius) &&
    !sites.some(({ label }) => coversLabel(label)) &&
    !latencyLabels.some(coversLabel)
  )
}

/** Counts the line segments that cross a box. */
export function countCrossings(segments: readonly { a: Point; b: Point }[], box: Box): number {
  const { width, height } = box
  const { x, y } = centerOf(box)
  let count = 0
  for (const { a, b } of segments) {
    const dx = b.x - a.x
    const dy = b.y - a.y
    // By the separating axis theorem, they cross unless they are apart along the x axis, the y axis or the segment's
    // normal. Each line tests one of those axes, with both sides doubled.
    if (
      Math.abs(a.x + b.x - 2 * x) < width + Math.abs(dx) &&
      Math.abs(a.y + b.y - 2 * y) < height + Math.abs(dy) &&
      2 * Math.abs((x - a.x) * dy - (y - a.y) * dx) < width * Math.abs(dy) + height * Math.abs(dx)
    )
      count++
  }
  return count
}

/** The penalty for an overlap, however small. */
const BASE_OVERLAP_PENALTY = 0.3
/** The further penalty if the smaller box is fully covered. A partial overlap adds its share of this. */
const AREA_OVERLAP_PENALTY = 0.7

/** Returns how badly a box overlaps the others. Each overlap adds at most 1. */
function sumOverlapPenalties(box: Box, others: readonly Box[]): number {
  let sum = 0
  for (const other of others) {
    if (!boxesOverlap(box, other)) continue
    const coveredArea = overlapArea(toCenteredBox(box), toCenteredBox(other))
    const smallerArea = Math.min(box.width * box.height, other.width * other.height)
    sum += BASE_OVERLAP_PENALTY + (AREA_OVERLAP_PENALTY * coveredArea) / smallerArea
  }
  return sum
}

// The `x` and `y` of a `Box` are its top left corner. Those of a `CenteredBox` are its center.
const toCenteredBox = (box: Box): CenteredBox => ({ ...box, ...centerOf(box) })
const toCornerBox = (box: CenteredBox): Box => boxAround(box, box)
