// The layout of the ring: where its servers and clients go in a pane, and how large they are. The servers lie on an
// ellipse, clockwise from S1 at the top, and shrink until a message fits on the link between two neighbors. Partitions
// and sites start from this layout, in `topology-layout.ts`.
//
// Lengths are in CSS pixels, unless their name says ems (font sizes) or radii (of a server's disc).

import { greatest } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import type { ClientPlace, Site } from '#core/simulation/model/topology.ts'
import type { Point, Size } from '../../common/geometry.ts'
import {
  type Box,
  boxAround,
  distanceBetween,
  distanceToBox,
  formatPoint,
  lerp,
  lerpPoint,
} from '../../common/geometry.ts'
import { getChipsBox, listRingsClearOfChips } from './chips.ts'
import {
  type CenteredBox,
  CROWN_RADII,
  getCrownBox,
  getOuterRadius,
  MIN_FONT_SIZE_PX,
  SERVER_DISC_RADIUS,
} from './glyph-metrics.ts'
import { measureSpacing, pointOnCircle } from './polygon.ts'

/** The pane that the ring is drawn in, in CSS pixels. */
export interface PaneSize extends Size {
  /** No text is smaller than this. */
  readonly minFontSize: number
  /** The size of the status chips in the top right corner, if there are any. */
  readonly chips?: Size | null
}

/** The positions and sizes of everything on the ring that does not move, in CSS pixels. */
export interface RingLayout extends Omit<PaneSize, 'chips'> {
  /** Server centers, indexed by ID − 1. */
  readonly servers: readonly Point[]
  /** The boxes of clients C1 and C2. */
  readonly clients: readonly CenteredBox[]
  /** The scale factor at which servers are drawn; 1 is their natural size. */
  readonly scale: number
  /** The radius of a server's disc. */
  readonly radius: number
  /** The font size of labels. */
  readonly fontSize: number
  /**
   * The server IDs in clockwise order, one side of a partition after another. A site without servers still takes a
   * place, which is listed as 0, an ID that no server has. So `[1, 2, 0, 3]` has a gap after S2.
   */
  readonly ring: readonly number[]
  /** The sides of a partition and the walls between them. Both are empty while the network is in one piece. */
  readonly sides: readonly SideRegion[]
  readonly walls: readonly Wall[]
  /** A site that a partition divides has a region on each side. */
  readonly sites: readonly SiteRegion[]
  /** The latencies between neighboring sites, each on their border. */
  readonly latencyLabels: readonly (LayoutLabel & { readonly description: string })[]
  /** The site or server that C1 and C2 are each located at, or `null` for a client that has no location. */
  readonly clientPlaces: readonly (ClientPlace | null)[]
}

/** The area of the ring's pane that shows one side of a partition. */
export interface SideRegion {
  readonly servers: readonly ServerId[]
  /** The shaded rectangle around its servers. */
  readonly box: Box
  /** The part of the pane up to the walls. The labels of its servers stay within it. */
  readonly bounds: Box
}

/** The straight line from `a` to `b` that separates sides of a partition. */
export interface Wall {
  readonly a: Point
  readonly b: Point
}

/** A line of text in a box on the ring. */
export interface LayoutLabel extends CenteredBox {
  readonly text: string
  readonly fontSize: number
}

/** The area of the ring's pane that shows a site. */
export interface SiteRegion extends Site {
  readonly isDisconnected: boolean
  readonly outline: readonly Point[]
  readonly label: LayoutLabel
}

/** Text in present mode is no smaller than this, even on a phone. */
export const MIN_PRESENTATION_FONT_SIZE_PX = 14

/** Returns the smallest font size on a slide of this size: 1/64 of the width of the 16:9 area, or 20 at 1280×720. */
export const getSlideFontSize = ({ width, height }: Size): number => Math.min(width, (16 / 9) * height) / 64

/**
 * Returns the minimum font size for presentation mode in this window, in CSS pixels. Must match the
 * presentation stylesheet.
 */
export const presentationMinFontSize = (): number =>
  Math.max(
    MIN_PRESENTATION_FONT_SIZE_PX,
    getSlideFontSize({ width: window.innerWidth, height: window.innerHeight }),
  )

/** The disc radius and font size for up to `maxServers`, as shares of the pane. Fewer servers are drawn larger. */
const PROPORTIONS = [
  { maxServers: 1, radius: 0.2, fontSize: 0.052 },
  { maxServers: 3, radius: 0.115, fontSize: 0.038 },
  { maxServers: 6, radius: 0.09, fontSize: 0.028 },
] as const
const CROWDED_PROPORTIONS = { radius: 0.09, fontSize: 0.026 } as const
/** Those shares are of the pane's height, or of this much of its width if that is less. */
const USABLE_WIDTH_SHARE = 0.9
const MAX_FONT_SIZE_PX = 20
const MAX_RADIUS_PX = 70

/** In present mode, a pane with at least this ratio of width to height is taken to fill its slide. */
const FULL_SLIDE_ASPECT = 1.9
/** The text on such a slide is enlarged by at most this factor. */
const MAX_TEXT_ENLARGEMENT = 1.4
/** With more servers than this, the text is not enlarged, because the discs need the space. */
const MAX_SERVERS_WITH_LARGE_TEXT = 6
/** The pane must remain this many ems high when its text is enlarged. */
const SLIDE_HEIGHT_EM = { base: 14, perServer: 0.9 } as const

/** Returns the size of the smallest text: the pane's `minFontSize`, or more if the ring fills a slide. */
function chooseMinFontSize(count: number, { width, height, minFontSize }: PaneSize): number {
  // The pane does not say whether it is in present mode. A minimum font size above the usual one is the sign of that.
  const isPresented = minFontSize > MIN_FONT_SIZE_PX
  if (!isPresented || width < FULL_SLIDE_ASPECT * height) return minFontSize
  if (count > MAX_SERVERS_WITH_LARGE_TEXT) return minFontSize
  const sizeThatFillsPane = Math.floor(height / (SLIDE_HEIGHT_EM.base + SLIDE_HEIGHT_EM.perServer * count))
  return clamp(sizeThatFillsPane, minFontSize, MAX_TEXT_ENLARGEMENT * minFontSize)
}

/** The least radius at which a disc spells out "term 2" instead of "T2", in ems of the smallest text. */
export const SPELLED_OUT_TERM_RADIUS_EM = 1.9
/** Radii of a disc, in ems of the smallest text. */
export const RADIUS_EM = {
  /** `computeRingLayout` stops shrinking the discs at this radius. */
  min: 1.3,
  /** Discs start at least this large before they shrink. */
  wanted: 2.2,
  /** Discs are no larger than this or `MAX_RADIUS_PX`, whichever is more. */
  max: 3,
} as const
/** The distance between the centers of neighbors, in radii. At `wanted`, a message fits between them. */
const LINK_RADII = { min: 3, wanted: 3.9 } as const
/**
 * The ratio of width to height above which a pane counts as wide. Nine servers need more width, or their vote counts
 * would lie across the links.
 */
const WIDE_ASPECT = { usual: 1.3, nineServers: 1.5 } as const
/** Servers that are too large for their pane are shrunk repeatedly by this factor. */
export const SHRINK_FACTOR = 0.96
/** The values of `pointOnCircle`'s `shift` to try. */
const SHIFTS = [0, 0.01, 0.02, 0.03, 0.04]

/** Lays out `count` servers on a plain ellipse. `layOutRing` in `topology-layout.ts` adds sites and partitions. */
export function computeRingLayout(count: number, pane: PaneSize): RingLayout {
  const { width, height } = pane
  const minFontSize = chooseMinFontSize(count, pane)
  const extent = Math.min(height, USABLE_WIDTH_SHARE * width)
  const shares = PROPORTIONS.find(({ maxServers }) => count <= maxServers) ?? CROWDED_PROPORTIONS
  const fontSize = Math.max(minFontSize, Math.min(MAX_FONT_SIZE_PX, Math.round(shares.fontSize * extent)))
  const wantedRadius = Math.max(shares.radius * extent, RADIUS_EM.wanted * minFontSize)
  const maxRadius = Math.max(MAX_RADIUS_PX, RADIUS_EM.max * minFontSize)
  const isWide = width > (count < 9 ? WIDE_ASPECT.usual : WIDE_ASPECT.nineServers) * height

  let radius = Math.min(wantedRadius, maxRadius)
  const listRings = (shift: number) => {
    const ring = placeOnEllipse(count, pane, { radius, fontSize, shift })
    return pane.chips ? listRingsClearOfChips(ring, radius, getChipsBox(pane, pane.chips)) : [ring]
  }
  while (shouldShrink(listRings(0)[0] as Point[], radius, { minFontSize, isWide })) radius *= SHRINK_FACTOR
  // In a low pane, even the smallest discs can touch. The ring then changes its shape as little as it takes.
  const rings = SHIFTS.flatMap(listRings)
  const servers =
    rings.find((ring) => measureSpacing(ring) >= LINK_RADII.min * radius) ??
    (greatest(rings, measureSpacing) as Point[])
  return {
    width,
    height,
    minFontSize,
    servers,
    clients: placeClients(servers, radius, fontSize, pane),
    scale: radius / SERVER_DISC_RADIUS,
    radius,
    fontSize,
    ring: servers.map((_, i) => i + 1),
    sides: [],
    walls: [],
    sites: [],
    latencyLabels: [],
    clientPlaces: [],
  }
}

/** Whether the discs should shrink once more, to make space for a message on every link. */
function shouldShrink(
  servers: readonly Point[],
  radius: number,
  { minFontSize, isWide }: { minFontSize: number; isWide: boolean },
): boolean {
  const shortestLink = measureSpacing(servers)
  // On a wide pane, shorter links are accepted if shrinking would turn "term 2" into "T2".
  const spelledOutRadius = SPELLED_OUT_TERM_RADIUS_EM * minFontSize
  const wouldAbbreviateTerm = radius >= spelledOutRadius && SHRINK_FACTOR * radius < spelledOutRadius
  if (isWide && wouldAbbreviateTerm && shortestLink > LINK_RADII.min * radius) return false
  return radius > RADIUS_EM.min * minFontSize && shortestLink < LINK_RADII.wanted * radius
}

const EDGE_MARGIN_PX = { top: 6, bottom: 4 } as const
/** The space for labels below and beside the ring. */
const LABEL_SPACE_EM = { below: 2, belowIfTall: 3.5, beside: 2.6, besideIfCrowded: 1.6 } as const
const TALL_PANE_EM = 30
/** With more servers than this, the space beside the ring is `besideIfCrowded`. */
const MAX_UNCROWDED_SERVERS = 6
/** The ellipse is at most this many times as high as it is wide. */
const MAX_VERTICAL_STRETCH = 1.2
/** If the pane allows, the ellipse is at least this many times as wide as it is high. */
const MIN_HORIZONTAL_STRETCH = 1.15
/** If the pane allows, each of two servers is this far from the middle. */
const PAIR_RADIUS_X_EM = 16
/** A ring of up to this many servers is small. */
const MAX_SMALL_RING_SERVERS = 5
/** If the pane allows, the horizontal radius of a small ring is at least this. */
const SMALL_RING_RADIUS_X_EM = 15
/** A larger ring asks for this much horizontal radius for each server instead. */
const RADIUS_X_PER_SERVER_EM = 2.6

/** Places the servers clockwise from S1, leaving space for a leader's crown above and a label below. */
function placeOnEllipse(
  count: number,
  { width, height }: Size,
  { radius, fontSize, shift }: { radius: number; fontSize: number; shift: number },
): Point[] {
  const belowEm = height > TALL_PANE_EM * fontSize ? LABEL_SPACE_EM.belowIfTall : LABEL_SPACE_EM.below
  const besideEm = count > MAX_UNCROWDED_SERVERS ? LABEL_SPACE_EM.besideIfCrowded : LABEL_SPACE_EM.beside
  const top = CROWN_RADII.top * radius + EDGE_MARGIN_PX.top
  const bottom = getOuterRadius(radius) + belowEm * fontSize + EDGE_MARGIN_PX.bottom
  const freeHeight = Math.max(0, height - top - bottom)
  const freeRadiusX = Math.max(0, width / 2 - getOuterRadius(radius) - besideEm * fontSize)
  if (count === 1) return [placeOnLongAxis({ width, height }, LONE_SERVER_PLACE)]
  if (count === 2)
    return [-1, 1].map((side) => ({
      x: width / 2 + side * Math.min(freeRadiusX, PAIR_RADIUS_X_EM * fontSize),
      y: top + freeHeight / 2,
    }))
  const unitCircle = Array.from({ length: count }, (_, i) => pointOnCircle(i / count, shift))

  // Fit the servers into the free space, rather than the whole ellipse. An odd-sized ring has no server at the very
  // bottom or sides, so it can use a larger radius. S1 is at the top, where y is −1.
  const lowestY = Math.max(...unitCircle.map(({ y }) => y))
  const rightmostX = Math.max(...unitCircle.map(({ x }) => x))
  const heightInRadii = 1 + lowestY
  const maxRadiusX = freeRadiusX / rightmostX
  const radiusY = Math.min(freeHeight / heightInRadii, MAX_VERTICAL_STRETCH * maxRadiusX)

  // Widen the ellipse to the wanted radius, if the pane allows. That of a triangle may remain a circle.
  const isTriangle = count === 3
  const minStretch = isTriangle ? 1 : MIN_HORIZONTAL_STRETCH
  const wantedEm = count > MAX_SMALL_RING_SERVERS ? RADIUS_X_PER_SERVER_EM * count : SMALL_RING_RADIUS_X_EM
  const wantedRadiusX = Math.max(minStretch * radiusY, wantedEm * fontSize)
  const radiusX = Math.min(maxRadiusX, wantedRadiusX)

  const spareHeight = freeHeight - heightInRadii * radiusY
  const centerY = top + spareHeight / 2 + radiusY
  return unitCircle.map(({ x, y }) => ({ x: width / 2 + radiusX * x, y: centerY + radiusY * y }))
}

/** A lone server faces its client across the pane. These are their places along its longer axis, from 0 to 1. */
const LONE_CLIENT_PLACE = 0.22
const LONE_SERVER_PLACE = 0.7

const placeOnLongAxis = ({ width, height }: Size, place: number): Point =>
  width > height ? { x: place * width, y: height / 2 } : { x: width / 2, y: place * height }

const ROOMY_AREA_SQUARE_EM = 1400

/** Whether the pane is large compared with its font size. A roomy ring shows more labels and cards at once. */
export const isRoomy = ({ width, height, fontSize }: RingLayout): boolean =>
  width * height > ROOMY_AREA_SQUARE_EM * fontSize ** 2

/** Returns the size of a client's box that holds only its name. */
export const getSmallClientSize = (fontSize: number): Size => ({
  width: 2.6 * fontSize,
  height: 1.9 * fontSize,
})

/** The margin between a client and the pane's edges is `ratio` times the pane's height, up to `maxPx`. */
const CLIENT_MARGIN = { maxPx: 12, ratio: 0.02 } as const

/** The sizes of a client's box that also holds a line of status, in ems. */
export const CLIENT_EM = { wide: 10, narrow: 8, height: 3.3 } as const

/** The least space between a client's box and a server. */
const CLIENT_CLEARANCE_RADII = 0.4
/** A client's box that has a second line, for its status, stays this much farther from the servers. */
const STATUS_CLEARANCE_EM = 2

/** Corners of the pane, as fractions of its width and height. */
const TOP_LEFT = { x: 0, y: 0 }
const BOTTOM_LEFT = { x: 0, y: 1 }
const BOTTOM_RIGHT = { x: 1, y: 1 }

/**
 * Puts C1 in the top left corner and C2 in a bottom one, because the top right belongs to the status chips. With a
 * lone server, C1 faces it instead. Each gets the largest box that is clear of the servers, or else the smallest.
 */
function placeClients(
  servers: readonly Point[],
  radius: number,
  fontSize: number,
  pane: Size,
): CenteredBox[] {
  const margin = Math.min(CLIENT_MARGIN.maxPx, CLIENT_MARGIN.ratio * pane.height)
  const smallSize = getSmallClientSize(fontSize)
  const sizes = [
    { width: CLIENT_EM.wide * fontSize, height: CLIENT_EM.height * fontSize },
    { width: CLIENT_EM.narrow * fontSize, height: CLIENT_EM.height * fontSize },
    smallSize,
  ]
  const inCorner = (size: Size, corner: Point): CenteredBox => ({
    ...size,
    x: lerp(margin + size.width / 2, pane.width - margin - size.width / 2, corner.x),
    y: lerp(margin + size.height / 2, pane.height - margin - size.height / 2, corner.y),
  })
  const isClearOfServers = (client: CenteredBox) => {
    // `client` gives both the center and the size. A `Box` is given by its top left corner instead.
    const box = boxAround(client, client)
    const hasStatus = client.height > smallSize.height
    const clearance = CLIENT_CLEARANCE_RADII * radius + (hasStatus ? STATUS_CLEARANCE_EM * fontSize : 0)
    return servers.every((center) => {
      const crownTop = { x: center.x, y: getCrownBox(center, radius).y }
      return distanceToBox(center, box) - radius > clearance && distanceToBox(crownTop, box) > clearance
    })
  }
  const boxesForC1 = sizes.map((size) =>
    servers.length === 1
      ? { ...size, ...placeOnLongAxis(pane, LONE_CLIENT_PLACE) }
      : inCorner(size, TOP_LEFT),
  )
  const boxesForC2 = sizes.flatMap((size) => [inCorner(size, BOTTOM_LEFT), inCorner(size, BOTTOM_RIGHT)])
  return [boxesForC1, boxesForC2].map(
    (boxes) => boxes.find(isClearOfServers) ?? (boxes.at(-1) as CenteredBox),
  )
}

/** Interpolates from layout `a` (`fraction` 0) to `b` (1). A server that exists only in `b` does not move. */
export function interpolateRingLayout(a: RingLayout, b: RingLayout, fraction: number): RingLayout {
  return {
    ...b,
    servers: b.servers.map((position, i) => lerpPoint(a.servers[i] ?? position, position, fraction)),
    scale: lerp(a.scale, b.scale, fraction),
    radius: lerp(a.radius, b.radius, fraction),
  }
}

/** Returns an SVG `transform` value that translates to a point and then scales. */
export const formatSvgTransform = (point: Point, scale = 1): string =>
  `translate(${formatPoint(point)})${scale === 1 ? '' : ` scale(${scale})`}`

/** The network address of C1. A server's address is its ID, which is lower. */
const FIRST_CLIENT_ADDRESS = 11

/** Returns the box of the client with the given address, or `undefined` for a server's address. */
export const getClientBox = (layout: RingLayout, address: number): CenteredBox | undefined =>
  layout.clients[address - FIRST_CLIENT_ADDRESS]

/** Returns the center of a server or client, or the ring's center for an unknown address. */
export const getNodePosition = (layout: RingLayout, address: number): Point =>
  layout.servers[address - 1] ??
  getClientBox(layout, address) ?? { x: layout.width / 2, y: layout.height / 2 }

/** Returns the side of the partition that a server is on. `undefined` for a client, or if there is no partition. */
export const findSideOf = ({ sides }: RingLayout, address: number): SideRegion | undefined =>
  sides.find(({ servers }) => servers.some((id) => id === address))

/** Whether two servers are on different sides of a partition. */
export const areSeparated = (layout: RingLayout, a: number, b: number): boolean =>
  findSideOf(layout, a) !== findSideOf(layout, b)

/**
 * Returns the servers, lower ID first, whose link passes nearest to a point, or `null` if no link is within `hitRadius`
 * CSS pixels. A link between the sides of a partition is not drawn, and is found only in the gap between them.
 */
export function findLinkAtPoint(
  layout: RingLayout,
  { x, y }: Point,
  hitRadius: number,
): readonly [ServerId, ServerId] | null {
  const { servers, sides } = layout
  const isOnSide = sides.some(({ box }) => distanceToBox({ x, y }, box) === 0)
  let minDistance = hitRadius
  let nearest: readonly [ServerId, ServerId] | null = null
  for (const [i, a] of servers.entries()) {
    for (const [j, b] of servers.entries()) {
      if (j <= i || (isOnSide && areSeparated(layout, i + 1, j + 1))) continue
      const length = distanceBetween(a, b)
      // `along` is where the point projects onto the link, from 0 at `a` to 1 at `b`. `distance` is at a right angle.
      const along = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / (length * length)
      const distance = Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x)) / length
      if (along < 0 || along > 1 || distance >= minDistance) continue
      minDistance = distance
      nearest = [serverId(i + 1), serverId(j + 1)]
    }
  }
  return nearest
}

/** Whether a point is within `hitRadius` CSS pixels of a wall. Walls run either to the right or down. */
export const isOnWall = ({ walls }: RingLayout, point: Point, hitRadius: number): boolean =>
  walls.some(({ a, b }) => distanceToBox(point, { ...a, width: b.x - a.x, height: b.y - a.y }) < hitRadius)
