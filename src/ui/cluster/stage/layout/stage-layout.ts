import { type ServerId, serverId } from '#core/base/ids.ts'
import type { ClientPlace, Site } from '#core/simulation/topology.ts'
import { getCutLinkMarkPosition, linkFractionHiddenByNode, placeCutLinkMarks } from './cut-marks.ts'
import {
  type CenteredBox,
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
  type StagePoint,
} from './glyph-metrics.ts'

/** The positions and sizes of the servers, clients and cut marks on the stage, in CSS pixels. */
export interface StageLayout {
  readonly width: number
  readonly height: number
  /** Server centers, indexed by ID − 1. */
  readonly servers: readonly StagePoint[]
  /** The centers of clients C1 and C2. */
  readonly clients: readonly StagePoint[]
  /** The scale factor for client boxes, which shrink less than servers on a small stage. */
  readonly clientScale: number
  /** The scale factor at which servers are drawn; 1 is their natural size. */
  readonly scale: number
  /** The radius of a server's disc. */
  readonly radius: number
  /** Number of log entries that fit below each server. */
  readonly tail: number
  /** Where (0 to 1) along each link a bar is drawn if the link is cut. Order: S1–S2, S1–S3, …, S2–S3, … */
  readonly cutMarks: readonly number[]
  /** The server IDs in clockwise order. A site without servers leaves a gap, which is listed as 0. */
  readonly ring: readonly number[]
  readonly sites: readonly SiteRegion[]
  /** The latencies between neighboring sites, each on their border. */
  readonly latencyLabels: readonly (StageLabel & { readonly description: string })[]
  /** The place of C1 and of C2, if it has one. */
  readonly clientPlaces: readonly (ClientPlace | null)[]
}

/** A line of text in a box on the stage. */
export interface StageLabel extends CenteredBox {
  readonly text: string
  readonly fontSize: number
}

/** The area of the stage that shows a site. */
export interface SiteRegion extends Site {
  readonly isDisconnected: boolean
  readonly outline: readonly StagePoint[]
  readonly label: StageLabel
}

/** Offset of a message path's Bézier control point from the straight link, in CSS pixels at scale 1. */
const PATH_CURVATURE = 26

/**
 * The heights below which the ring of servers changes shape to fit. Below `full`, a ring of six or more
 * servers is flattened. Below `small`, a ring of two or four is rotated.
 */
const MIN_ROUND_RING_HEIGHT_PX = { full: 290, small: 210 } as const

/** The stage width below which the phone layout is used. */
export const NARROW_STAGE_WIDTH_PX = 560

/** Font size of client names in presentation mode, in CSS pixels at scale 1. Must match the stylesheet. */
const CLIENT_FONT_SIZE = 19.5

const MIN_SCALE = 0.54

/** The height of the cluster diagram below which no space is reserved for the active tool's help text. */
const SHORT_STAGE_HEIGHT_PX = 480
/** The stage height below which clients in the bottom corners would cover server labels. */
const VERY_SHORT_STAGE_HEIGHT_PX = 260

/** The space to keep clear above and below the ring of servers, in CSS pixels. */
export interface StageInsets {
  readonly top: number
  readonly bottom: number
  /** Extra space at the bottom for the active tool's hint. */
  readonly hintHeight?: number
  /** The measured height of the toolbar. The bottom margin grows to fit it. */
  readonly toolbarHeight?: number
  readonly minFontSize?: number
}

/** Returns the margins that leave room for `rows` rows of status chips above the servers and the tools below. */
export const defaultStageInsets = (rows = 0): StageInsets => ({
  top: 6 + 32 * rows,
  bottom: 52,
  hintHeight: 39,
})

/**
 * Returns the stage's top and bottom margins in presentation mode.
 * @param servers The cluster size. Large clusters need more room to avoid the controls in the corners.
 * @param rows The number of rows of status labels above the servers.
 */
export function presentationStageInsets(servers: number, rows: number, minFontSize: number): StageInsets {
  const row = 2.4 * minFontSize
  return {
    top: 0.4 * minFontSize + row * (rows + Number(servers > 5)),
    bottom: 0.5 * minFontSize,
    minFontSize,
  }
}

/**
 * Returns the minimum font size for presentation mode in this window, in CSS pixels. Must match the
 * presentation stylesheet.
 */
export const presentationMinFontSize = (): number =>
  Math.max(14, 0.015625 * Math.min(window.innerWidth, (16 / 9) * window.innerHeight))

/** Lays out `count` servers without sites on a stage of the given size in CSS pixels. See also `layOutStage`. */
export function computeStageLayout(
  count: number,
  width: number,
  height: number,
  insets: StageInsets,
): StageLayout {
  const places = placeServers(count, width, height, insets)
  return {
    ...places,
    cutMarks: placeCutLinkMarks(places.servers, places.scale, insets.minFontSize ?? MIN_FONT_SIZE_PX),
    ring: places.servers.map((_, i) => i + 1),
    sites: [],
    latencyLabels: [],
    clientPlaces: [],
  }
}

/** Places the servers on an ellipse, shrinking them until they no longer overlap. */
function placeServers(
  count: number,
  width: number,
  height: number,
  insets: StageInsets,
): Omit<StageLayout, 'cutMarks' | 'ring' | 'sites' | 'latencyLabels' | 'clientPlaces'> {
  const isShallow = height < SHORT_STAGE_HEIGHT_PX
  const { top } = insets
  const bottom = Math.max(
    insets.bottom + (isShallow ? 0 : (insets.hintHeight ?? 0)),
    insets.toolbarHeight ?? 0,
  )
  const freeHeight = Math.max(120, height - top - bottom)
  const minFontSize = insets.minFontSize ?? MIN_FONT_SIZE_PX
  // Enlarged text needs larger servers and a wider ring.
  const [larger, wider] = minFontSize > MIN_FONT_SIZE_PX ? [1.35, 3] : [1, 1.6]
  const preferredScale = larger * (count <= 5 ? 1 : count <= 7 ? 0.88 : 0.76)
  const ring = unitRing(count, freeHeight)
  const highest = Math.min(...ring.map(({ y }) => y))
  // An odd-sized ring has no server at the very bottom, so it can use a larger radius.
  const span = count === 1 ? 2 : Math.max(...ring.map(({ y }) => y)) - highest
  const positionsAtScale = (scale: number): StagePoint[] => {
    const above = (SERVER_DISC_RADIUS + 28) * scale
    const below =
      Math.max(SERVER_DISC_RADIUS + 46, roleLabelBaseline(roleLabelFontSize(scale, minFontSize)) + 6) * scale
    const ry = Math.max(40, (freeHeight - above - below) / span)
    const rx = Math.min(
      Math.max(60, width / 2 - 84 * scale),
      Math.max(ry * wider, minRadiusX(ring, ry, scale)),
    )
    const cy = top + above + (count === 1 ? (freeHeight - above - below) / 2 : -highest * ry)
    return ring.map(({ x, y }) => ({ x: width / 2 + rx * x, y: cy + ry * y }))
  }
  const tail = width < NARROW_STAGE_WIDTH_PX || minFontSize > MIN_FONT_SIZE_PX ? 7 : count > 7 ? 9 : 12
  const estimatedRadius = Math.max(60, Math.min(freeHeight / span / 0.96 - 40, (width / 2 - 78) / 1.12, 640))
  let scale = Math.max(MIN_SCALE, Math.min(2.4, preferredScale * (0.35 + estimatedRadius / 320)))
  while (scale > MIN_SCALE && isCrowded(positionsAtScale(scale), scale, minFontSize, tail))
    scale = Math.max(MIN_SCALE, scale * 0.96)
  const clientScale = Math.max(minFontSize > MIN_FONT_SIZE_PX ? minFontSize / CLIENT_FONT_SIZE : 0.8, scale)
  // If three servers occupy the bottom corners, move the clients up.
  const areCornersOccupied =
    count === 3 && (minFontSize > MIN_FONT_SIZE_PX || height < VERY_SHORT_STAGE_HEIGHT_PX)
  const dock = { x: 34 * clientScale, y: areCornersOccupied ? 0.4 * height : height - bottom - 10 * scale }
  // The right-hand client leaves room for its warning label, unless a large ring needs that room.
  const rightInset = count > 7 && width < NARROW_STAGE_WIDTH_PX ? dock.x : 58 * clientScale
  // Stack the clients, or put them on opposite sides if a server would be in the way.
  const clients = [
    dock,
    isShallow || minFontSize > MIN_FONT_SIZE_PX
      ? { x: width - rightInset, y: dock.y }
      : { x: dock.x, y: dock.y - 46 * clientScale },
  ]
  return {
    width,
    height,
    servers: positionsAtScale(scale),
    clients,
    clientScale,
    scale,
    radius: SERVER_DISC_RADIUS * scale,
    tail,
  }
}

/** Whether any server overlaps the log or label of a server above it. */
function isCrowded(
  servers: readonly StagePoint[],
  scale: number,
  minFontSize: number,
  tail: number,
): boolean {
  const size = roleLabelFontSize(scale, minFontSize)
  const minDistanceX = (SERVER_DISC_RADIUS + Math.max(2.7 * size, 6.5 * tail)) * scale
  return servers.some((upper) =>
    servers.some(({ x, y }) => {
      const below = y - upper.y
      return (
        below > 11 * scale &&
        below < (SERVER_DISC_RADIUS + roleLabelBaseline(size) + 8) * scale &&
        Math.abs(x - upper.x) < minDistanceX
      )
    }),
  )
}

/** Returns positions on the unit circle, clockwise from S1 at the top. A single server is centered. */
function unitRing(count: number, freeHeight: number): StagePoint[] {
  if (count === 1) return [{ x: 0, y: 0 }]
  // On a short stage, flatten a large ring into two rows and rotate a small one, so that no server is
  // directly below another.
  const isFlat = count > 5 && freeHeight < MIN_ROUND_RING_HEIGHT_PX.full
  const rotation =
    freeHeight < MIN_ROUND_RING_HEIGHT_PX.small && (count === 2 || count === 4) ? Math.PI / 2 / count : 0
  // Spread the servers at the sides of a large ring to make room for their labels.
  const sideways = count > 6 ? 0.12 : 0
  return Array.from({ length: count }, (_, i) => {
    const even = rotation - Math.PI / 2 + (i * 2 * Math.PI) / count
    const angle = even + sideways * Math.sin(2 * even)
    const y = Math.sin(angle)
    return { x: Math.cos(angle), y: isFlat ? Math.sign(y) * Math.sqrt(Math.abs(y)) : y }
  })
}

/** Returns the horizontal radius at which no server overlaps its neighbor's label or log. */
function minRadiusX(ring: readonly StagePoint[], ry: number, scale: number): number {
  const gaps = ring.slice(1).map(({ x, y }, i) => {
    const before = ring[i] ?? { x: 0, y: 0 }
    const isClear = Math.abs(y - before.y) * ry > 2 * (SERVER_DISC_RADIUS + 27) * scale
    return isClear ? 0 : ((SERVER_DISC_RADIUS + 82) * scale) / Math.abs(x - before.x)
  })
  return Math.max(0, ...gaps)
}

/**
 * Interpolates from layout `a` (`fraction` 0) to `b` (1). Servers that exist only in `b` start at their final
 * position.
 */
export function interpolateStageLayout(a: StageLayout, b: StageLayout, fraction: number): StageLayout {
  const mix = (from: number, to: number) => from + (to - from) * fraction
  const move = (from: StagePoint | undefined, to: StagePoint) =>
    from === undefined ? to : { x: mix(from.x, to.x), y: mix(from.y, to.y) }
  return {
    ...b,
    servers: b.servers.map((position, i) => move(a.servers[i], position)),
    clients: b.clients.map((position, i) => move(a.clients[i], position)),
    scale: mix(a.scale, b.scale),
    radius: mix(a.radius, b.radius),
  }
}

/** Returns an SVG `transform` value that translates to a point and then scales. */
export const formatSvgTransform = ({ x, y }: StagePoint, scale: number): string =>
  `translate(${x} ${y}) scale(${scale})`

/**
 * Returns the center of a server (address 1–9) or client (11 and up), or the stage's center for an unknown
 * address.
 */
export function getNodePosition(layout: StageLayout, address: number): StagePoint {
  const found = address <= 9 ? layout.servers[address - 1] : layout.clients[address - 11]
  return found ?? { x: layout.width / 2, y: layout.height / 2 }
}

/**
 * Returns a message's position for a `progress` from 0 (the sender's edge) to 1 (the receiver's edge). Paths
 * curve to the right, so the two directions of a link do not overlap.
 */
export function pointOnMessagePath(
  layout: StageLayout,
  from: number,
  to: number,
  progress: number,
): StagePoint {
  const a = getNodePosition(layout, from)
  const b = getNodePosition(layout, to)
  const dx = b.x - a.x
  const dy = b.y - a.y
  const length = Math.hypot(dx, dy) || 1
  const curvature = PATH_CURVATURE * layout.scale * Math.min(1, length / 160)
  const cx = (a.x + b.x) / 2 - (dy / length) * curvature
  const cy = (a.y + b.y) / 2 + (dx / length) * curvature
  const start = fractionUnderNode(layout, from, length)
  const visible = 1 - start - fractionUnderNode(layout, to, length)
  // Vary the speed so that progress 0.5 lands on the link's cut mark, which may be off center.
  const markOffset =
    Math.max(from, to) > 9 ? 0 : (getCutLinkMarkPosition(layout, from, to) - start) / visible - 0.5
  const t = start + visible * (progress + 4 * markOffset * progress * (1 - progress))
  const s = 1 - t
  return { x: s * s * a.x + 2 * s * t * cx + t * t * b.x, y: s * s * a.y + 2 * s * t * cy + t * t * b.y }
}

/** Returns the fraction of a link that the server or client at one end covers. */
const fractionUnderNode = (layout: StageLayout, address: number, length: number): number =>
  linkFractionHiddenByNode(address <= 9 ? layout.radius + 6 : 18 * layout.scale, length)

/**
 * Returns the servers, lower ID first, whose link passes nearest to a point, or `null` if no link is within
 * `hitRadius` CSS pixels.
 */
export function findLinkAtPoint(
  { servers }: StageLayout,
  { x, y }: StagePoint,
  hitRadius: number,
): readonly [ServerId, ServerId] | null {
  let minDistance = hitRadius
  let found: readonly [ServerId, ServerId] | null = null
  for (const [i, a] of servers.entries()) {
    for (const [j, b] of servers.entries()) {
      if (j <= i) continue
      const length = Math.hypot(b.x - a.x, b.y - a.y)
      const along = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / (length * length)
      const distance = Math.abs((x - a.x) * (b.y - a.y) - (y - a.y) * (b.x - a.x)) / length
      if (along < 0 || along > 1 || distance >= minDistance) continue
      minDistance = distance
      found = [serverId(i + 1), serverId(j + 1)]
    }
  }
  return found
}
