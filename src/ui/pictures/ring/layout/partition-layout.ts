// Lays out a partitioned cluster. Each side gets a rectangle with a small ring of its own, and a wall runs between
// neighboring sides. All sizes are in CSS pixels unless their name says ems (font sizes) or radii (of a server's disc).
//
//              C1              A client that reaches both sides is at the end of the wall.
//   ┌──────┐   ┃   ┌────────┐
//   │  S1  │   ┃   │   S3   │
//   │  S2  │   ┃   │ S5  S4 │
//   └──────┘   ┃   └────────┘
//
// The *whole* ring is the layout without the partition.

import { cumsum, greatest, least, pairs, range, sum } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import { orderFromLeft, toThousandths } from '../../../components/selectors/side-order.ts'
import {
  type Box,
  centerOf,
  distanceBetween,
  enclose,
  type Point,
  rightOf,
  type Size,
} from '../../common/geometry.ts'
import { getChipsBox, isClearOfChips } from './chips.ts'
import { type CenteredBox, CROWN_RADII, getOuterRadius, SERVER_DISC_RADIUS } from './glyph-metrics.ts'
import { cornerAt, measureSpacing, pointOnCircle } from './polygon.ts'
import {
  CLIENT_EM,
  getSmallClientSize,
  RADIUS_EM,
  type RingLayout,
  SHRINK_FACTOR,
  type SideRegion,
  SPELLED_OUT_TERM_RADIUS_EM,
  type Wall,
} from './ring-layout.ts'

/** What one side of a partition has to hold. */
export interface SideContents {
  readonly servers: readonly ServerId[]
  /**
   * The IDs of its servers in clockwise order. A site without servers still takes a place, listed as 0, an ID that no
   * server has. So `[1, 2, 0, 3]` has a gap after S2.
   */
  readonly ring: readonly number[]
}

type PlacedSide = SideContents & SideRegion

/**
 * Moves the servers of a ring into the sides of a partition.
 * @param whole The layout without the partition. Servers stay as near to their places in it as their sides allow.
 * @param chips The size of the status chips, which must cover no server.
 * @returns The layout, and `slots`: for each of its `sides`, the center of every place in that side's `ring`.
 */
export function layOutPartition(
  whole: RingLayout,
  contents: readonly SideContents[],
  chips: Size | null,
  earlierSides: readonly Sides[] = [],
): { layout: RingLayout; slots: Point[][] } {
  const chipsBox = chips && getChipsBox(whole, chips)
  const area = chooseArea(whole, contents.length > MAX_SIDES_BESIDE_CHIPS ? chipsBox : null)
  const { sides, walls } = divideArea(area, orderFromLeft(contents, earlierSides, whole.ring), whole)
  const { radius, centers } = shrinkToFit(sides, whole, chipsBox)
  const slots = sides.map((side, i) => rotateToMatchWholeRing(centers[i] ?? [], side, whole))
  const clockwiseIds = sides.flatMap((side) => side.ring)
  const getCenterOf = (id: number) => cornerAt(slots.flat(), clockwiseIds.indexOf(id))
  const layout = {
    ...whole,
    servers: whole.servers.map((_, i) => getCenterOf(i + 1)),
    clients: placeClients(walls[0] as Wall, area, whole, chipsBox),
    scale: radius / SERVER_DISC_RADIUS,
    radius,
    ring: clockwiseIds,
    sides,
    walls,
  }
  return { layout, slots }
}

/**
 * The margins around all the sides. The sides' labels hang into the bottom margin. The top margin holds the client C1,
 * with one or two lines of text.
 */
const MARGIN_EM = { edge: 0.4, bottom: 1.1, topForOneLine: 2.3, topForTwoLines: 4.3 } as const
/** The height that the sides need, which grows with the number of servers. */
const NEEDED_HEIGHT_EM = { base: 5.8, perServer: 0.5 } as const
/** The height at which the sides are comfortable. */
const WANTED_HEIGHT_EM = 16.5
/** The greatest width of all sides together, and their greatest height as a share of their width. */
const MAX_AREA = { widthEm: 60, heightRatio: 0.8 } as const

/** With more sides than this, each may be too small to keep its servers out from under the status chips. */
const MAX_SIDES_BESIDE_CHIPS = 4

/** Returns the part of the pane that the sides share. It lies below `chips`, if they are given. */
function chooseArea(
  { width: paneWidth, height: paneHeight, fontSize: em, servers }: RingLayout,
  chips: Box | null,
): Box {
  const bottom = paneHeight - MARGIN_EM.bottom * em
  const neededHeight = (NEEDED_HEIGHT_EM.base + NEEDED_HEIGHT_EM.perServer * servers.length) * em
  const minTop = chips?.height ?? MARGIN_EM.edge * em
  // The top margin grows to hold one line of C1's text, but only while the sides keep the height that they need.
  const spareBeyondNeeded = bottom - neededHeight
  const topForOneLine = Math.min(MARGIN_EM.topForOneLine * em, spareBeyondNeeded)
  // It grows further to hold two lines, but only while the sides keep the height that they want.
  const spareBeyondWanted = bottom - WANTED_HEIGHT_EM * em
  const topForTwoLines = Math.min(MARGIN_EM.topForTwoLines * em, spareBeyondWanted)
  const top = Math.max(minTop, topForOneLine, topForTwoLines)
  const width = Math.min(paneWidth - 2 * MARGIN_EM.edge * em, MAX_AREA.widthEm * em)
  const height = Math.min(bottom - top, MAX_AREA.heightRatio * width)
  return { x: (paneWidth - width) / 2, y: (top + bottom - height) / 2, width, height }
}

/** Returns a server's place on the whole ring, as a point on the unit circle. */
const getPlaceOnWholeRing = (id: number, { ring }: RingLayout): Point =>
  pointOnCircle(ring.indexOf(id) / ring.length)

/** The width of the gap that a wall runs in. */
const GAP_EM = { withTwoSides: 3, withMoreSides: 1.6, betweenRows: 2.6 } as const
/** A side needs the width of its label, and more for each further server. */
const SIDE_WIDTH_EM = { label: 6, perServer: 1.7 } as const

const measureSideEm = ({ ring }: SideContents): number =>
  SIDE_WIDTH_EM.label + SIDE_WIDTH_EM.perServer * (ring.length - 1)

const MIN_ROW_HEIGHT_EM = 4.5

/** Splits the sides into as many rows as their widths need and the height allows. Two sides always share a row. */
function wrapIntoRows(sides: readonly SideContents[], area: Size, em: number): SideContents[][] {
  const neededEm = sum(sides, measureSideEm) + GAP_EM.withMoreSides * (sides.length - 1)
  const maxRows = Math.floor(area.height / (MIN_ROW_HEIGHT_EM * em))
  const rowCount = clamp(Math.ceil((neededEm * em) / area.width), 1, maxRows)
  const perRow = Math.max(2, Math.ceil(sides.length / rowCount))
  return range(0, sides.length, perRow).map((first) => sides.slice(first, first + perRow))
}

/** An interval along one axis. */
interface Span {
  readonly from: number
  readonly to: number
}

/**
 * Divides an interval in proportion to `weights`, with a gap between the parts.
 * @returns Each part's `inner` span, and its `outer` span, which reaches to the middle of a gap or the pane's edge.
 */
function divideSpan({ from, to }: Span, weights: readonly number[], gap: number, paneLength: number) {
  const unit = Math.max(0, to - from - gap * (weights.length - 1)) / sum(weights)
  return pairs(cumsum([0, ...weights])).map(([before, after], i) => {
    const inner = { from: from + before * unit + i * gap, to: from + after * unit + i * gap }
    const outer = {
      from: i === 0 ? 0 : inner.from - gap / 2,
      to: i === weights.length - 1 ? paneLength : inner.to + gap / 2,
    }
    return { inner, outer }
  })
}

const toBox = (across: Span, down: Span): Box => ({
  x: across.from,
  y: down.from,
  width: across.to - across.from,
  height: down.to - down.from,
})

/** Gives each side its rectangle, and puts a wall in each gap. */
function divideArea(
  area: Box,
  contents: readonly SideContents[],
  { width, height, fontSize: em }: RingLayout,
) {
  const rows = wrapIntoRows(contents, area, em)
  const gap = (contents.length === 2 ? GAP_EM.withTwoSides : GAP_EM.withMoreSides) * em
  const [left, right, top, bottom] = [area.x, rightOf(area), area.y, area.y + area.height]
  const sides: PlacedSide[] = []
  const walls: Wall[] = []
  // The rows share the height in proportion to the size of each row's largest side.
  const rowWeights = rows.map((row) => Math.max(...row.map(measureSideEm)))
  const rowSpans = divideSpan({ from: top, to: bottom }, rowWeights, GAP_EM.betweenRows * em, height)
  for (const [i, down] of rowSpans.entries()) {
    const row = rows[i] ?? []
    const [wallTop, wallBottom] = [Math.max(top, down.outer.from), Math.min(bottom, down.outer.to)]
    if (i > 0) walls.push({ a: { x: left, y: wallTop }, b: { x: right, y: wallTop } })
    const columnSpans = divideSpan({ from: left, to: right }, row.map(measureSideEm), gap, width)
    for (const [k, across] of columnSpans.entries()) {
      const x = across.outer.from
      if (k > 0) walls.push({ a: { x, y: wallTop }, b: { x, y: wallBottom } })
      sides.push({
        ...(row[k] as SideContents),
        box: toBox(across.inner, down.inner),
        bounds: toBox(across.outer, down.outer),
      })
    }
  }
  return { sides, walls }
}

/** Distances between two servers' centers, named after what fits between the discs. A crown marks a leader. */
const SPACING_RADII = { message: 3.9, link: 3, crown: 2.6, least: 2.25 } as const
/** The radius of a disc that just holds its server's name. */
const NAME_RADIUS_EM = 1.1
/** Discs get no smaller than this, even in a pane that has no space for them. */
const SMALLEST_RADIUS_PX = 4

/** Shrinks the servers until they fit on every side. Returns their radius, and a list of centers for each side. */
function shrinkToFit(sides: readonly PlacedSide[], whole: RingLayout, chips: Box | null) {
  for (let radius = whole.radius; ; radius *= SHRINK_FACTOR) {
    const centers = sides.map((side) => placeRing(side, radius, whole.fontSize, chips))
    const nextRadiusEm = (SHRINK_FACTOR * radius) / whole.minFontSize
    const minSpacing = chooseSpacingRadii(nextRadiusEm) * radius
    const isSpaced = centers.every((centersOfSide) => measureSpacing(centersOfSide) >= minSpacing)
    const isInside = sides.every(({ box }) => hasArea(getBoxForCenters(box, radius, whole.fontSize)))
    const isCovered = chips !== null && !centers.flat().every((at) => isClearOfChips(at, radius, chips))
    const shrinksForChips = isCovered && nextRadiusEm >= NAME_RADIUS_EM
    if ((isSpaced && isInside && !shrinksForChips) || radius < SMALLEST_RADIUS_PX) return { radius, centers }
  }
}

/**
 * Returns how far apart the servers must be for the shrinking to stop. Shrinking makes space between the discs, but
 * takes it from the text inside them. So the smaller the discs would become next, the less spacing is required.
 */
function chooseSpacingRadii(nextRadiusEm: number): number {
  // While a disc could still spell out "term 2", insist on space for a message between the discs.
  if (nextRadiusEm >= SPELLED_OUT_TERM_RADIUS_EM) return SPACING_RADII.message
  if (nextRadiusEm >= RADIUS_EM.min) return SPACING_RADII.link
  return nextRadiusEm >= NAME_RADIUS_EM ? SPACING_RADII.crown : SPACING_RADII.least
}

const hasArea = ({ width, height }: Size): boolean => width >= 0 && height >= 0

/**
 * The space between the servers and the edge of their side. `edge` and `aboveLabel` (at the bottom) always apply. The
 * other three are the most that is added for statuses.
 */
const PADDING_EM = {
  edge: 0.3,
  aboveLabel: 0.9,
  statusBelow: 2.6,
  statusAbove: 1.6,
  statusBeside: 1,
} as const
/**
 * The ranges of a side's height over which the padding for statuses grows from none to all. As a side gets taller, it
 * first gains padding below its servers, and later also above and beside them.
 */
const STATUS_PADDING_RAMP_EM = { below: { from: 10, to: 15 }, around: { from: 17, to: 24 } } as const

/** Returns the box that the centers of a side's servers must lie in. Its size is negative if a server does not fit. */
function getBoxForCenters(box: Box, radius: number, em: number): Box {
  const measureShare = ({ from, to }: Span) => clamp((box.height / em - from) / (to - from), 0, 1)
  const belowShare = measureShare(STATUS_PADDING_RAMP_EM.below)
  const aroundShare = measureShare(STATUS_PADDING_RAMP_EM.around)
  const beside = getOuterRadius(radius) + (PADDING_EM.edge + aroundShare * PADDING_EM.statusBeside) * em
  const above = CROWN_RADII.top * radius + (PADDING_EM.edge + aroundShare * PADDING_EM.statusAbove) * em
  const below = getOuterRadius(radius) + (PADDING_EM.aboveLabel + belowShare * PADDING_EM.statusBelow) * em
  return {
    x: box.x + beside,
    y: box.y + above,
    width: box.width - 2 * beside,
    height: box.height - above - below,
  }
}

/** Keeps a rounding error from putting a server back under the chips. */
const CHIPS_GAP_PX = 0.1

/** Places a side's ring in its rectangle. If the chips would cover a server, the ring stays below or left of them. */
function placeRing({ box, ring }: PlacedSide, radius: number, em: number, chips: Box | null): Point[] {
  const area = getBoxForCenters(box, radius, em)
  const centers = spreadOut(ring.length, area, radius)
  if (chips === null || centers.every((at) => isClearOfChips(at, radius, chips))) return centers
  const top = chips.height + CHIPS_GAP_PX + CROWN_RADII.top * radius
  const below = { ...area, y: top, height: area.y + area.height - top }
  const beside = { ...area, width: chips.x - CHIPS_GAP_PX - getOuterRadius(radius) - area.x }
  const choices = [below, beside].filter(hasArea).map((smaller) => spreadOut(ring.length, smaller, radius))
  return greatest(choices, measureSpacing) ?? centers
}

/** A side's ring is at most `base` radii wide and high, plus `perServer` for each of its servers. */
const MAX_SPREAD_RADII = { base: 3, perServer: 1.5 } as const

/** Returns `count` points that fill a box as the corners of a convex polygon, clockwise. */
function spreadOut(count: number, area: Box, radius: number): Point[] {
  const center = centerOf(area)
  if (count === 1) return [center]
  const maxSpread = (MAX_SPREAD_RADII.base + MAX_SPREAD_RADII.perServer * count) * radius
  const [width, height] = [clamp(area.width, 0, maxSpread), clamp(area.height, 0, maxSpread)]
  const offsets =
    count === 2 ? placePair({ width, height }, radius) : placeAroundEllipse(count, { width, height })
  return offsets.map(({ x, y }) => ({ x: center.x + x, y: center.y + y }))
}

/**
 * Returns the offsets of two servers from their center. One is above the other, but in a low pane their link tilts
 * until it is long enough for a message.
 */
function placePair({ width, height }: Size, radius: number): Point[] {
  const length = Math.max(width, height, Math.ceil(SPACING_RADII.message * radius))
  const across = Math.min(width, Math.sqrt(length ** 2 - height ** 2))
  return [-0.5, 0.5].map((end) => ({ x: end * across, y: end * height }))
}

/** Returns the fraction of a turn at which a corner of a regular polygon lies. Its bottom edge is level. */
const getTurn = (corner: number, count: number): number => (corner + (count % 2 === 0 ? 0.5 : 0)) / count

/** How far the corners move from the pointed ends of a flat ellipse, where they would crowd, in turns. */
const MAX_CORNER_SHIFT = 0.04

/** Returns about evenly spaced points on an ellipse, stretched so that they fill a box centered on (0, 0). */
function placeAroundEllipse(count: number, { width, height }: Size): Point[] {
  // From −1 for a vertical line, through 0 for a circle, to 1 for a horizontal line.
  const flatness = (width - height) / (width + height || 1)
  const corners = range(count).map((corner) =>
    pointOnCircle(getTurn(corner, count), MAX_CORNER_SHIFT * flatness),
  )
  const extent = enclose(corners.map((corner) => ({ ...corner, width: 0, height: 0 })))
  const middle = centerOf(extent)
  return corners.map(({ x, y }) => ({
    x: ((x - middle.x) * width) / extent.width,
    y: ((y - middle.y) * height) / extent.height,
  }))
}

/**
 * Rotates a side's list of centers so that its servers are as near as possible to their places on the whole ring.
 * They then need not pass each other when the partition appears.
 */
function rotateToMatchWholeRing(
  centers: readonly Point[],
  { servers, ring }: SideContents,
  whole: RingLayout,
): Point[] {
  const count = ring.length
  // Where a corner lies on the unit circle. A pair of servers is upright, unlike the polygons of `getTurn`.
  const getPlace = (corner: number) => pointOnCircle(count === 2 ? corner / 2 : getTurn(corner, count))
  const measureTravel = (shift: number) =>
    toThousandths(
      sum(
        servers,
        (id) => distanceBetween(getPlaceOnWholeRing(id, whole), getPlace(ring.indexOf(id) + shift)) ** 2,
      ),
    )
  const shift = least(range(count), measureTravel) ?? 0
  // `cornerAt` indexes the list, and wraps around at its end.
  return centers.map((_, i) => cornerAt(centers, i + shift))
}

const ONE_LINE_CLIENT_WIDTH_EM = 17
/** C1's box stays at least this far below the pane's top edge. */
const MIN_CLIENT_TOP_PX = 1

/**
 * Puts C1 at the top of a wall and C2 at its foot, on neither side. If there is space above the sides, C1's box is
 * large enough to hold its status, because a status beside the box would seem to belong to one side.
 */
function placeClients(wall: Wall, area: Box, whole: RingLayout, chips: Box | null): CenteredBox[] {
  const em = whole.fontSize
  const margin = MARGIN_EM.edge * em
  const right = chips?.x ?? whole.width
  const small = getSmallClientSize(em)
  const twoLines = { width: CLIENT_EM.wide * em, height: CLIENT_EM.height * em }
  const oneLine = { ...small, width: Math.min(ONE_LINE_CLIENT_WIDTH_EM * em, right - 2 * margin) }
  const heightAboveSides = area.y
  const minPadding = margin / 2
  const fitsAboveSides = (size: Size) => size.height + minPadding < heightAboveSides
  const { width, height } = [twoLines, oneLine].find(fitsAboveSides) ?? small
  const x = clamp(wall.a.x, margin + width / 2, right - margin - width / 2)
  const wantedY = heightAboveSides - margin - height / 2
  const y = Math.max(MIN_CLIENT_TOP_PX + height / 2, wantedY)
  return [
    { x, y, width, height },
    { ...small, ...wall.b },
  ]
}
