import {
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
  type StagePoint,
} from './glyph-size.ts'
import { coveredLinkFraction, getCutMarkPosition, placeCutMarks } from './walls.ts'

export interface StageLayout {
  readonly width: number
  readonly height: number
  /** By server id − 1. */
  readonly servers: readonly StagePoint[]
  /** C1 and C2. */
  readonly clients: readonly StagePoint[]
  /** As `scale`, for them: they do not shrink with the servers. */
  readonly clientScale: number
  /** Glyphs are drawn in units of which this many make a pixel. */
  readonly scale: number
  /** A server's disc, in pixels. */
  readonly radius: number
  /** How many of the last entries there is room for below each server. */
  readonly tail: number
  /** Where on each link the mark of a cut stands, as a share of the way: from S1 to S2, to S3 …, from S2 to S3 … */
  readonly cutMarks: readonly number[]
}

/** How far a message's way bows out from the straight link, in glyph units. */
const PATH_CURVATURE = 26

/** Less height than this does not suffice for a round ring, of more than five servers and of fewer. */
const MIN_ROUND_RING_HEIGHT_PX = { full: 290, small: 210 } as const

/** On a stage less wide than this, vital signs in a second row would reach S1. */
export const NARROW_STAGE_WIDTH_PX = 560
/** In a window less wide than this the tools are as large as fingers want them. */
const TOUCH_WIDTH_PX = 640

/** How large a client's name is for a projector, as stage.css has it, in glyph units. */
const CLIENT_FONT_SIZE = 19.5

/** Servers are never smaller than this. */
const MIN_SCALE = 0.54

/** On a stage less high than this, the ring makes room only for what is there. */
const SHORT_STAGE_HEIGHT_PX = 400
/** On a stage less high than this, what stands at its foot would cover the lower servers' words. */
const VERY_SHORT_STAGE_HEIGHT_PX = 260
/** From this width on there is room for all vital signs in one row, or for two rows beside the first server. */
const CHIP_ROW_WIDTH_PX = 440

/** What must stay free around the ring: the vital signs above, tools and labels below, the legend beside it. */
export interface StageInsets {
  readonly top: number
  /** How much of it a small ring does not need where the vital signs stand beside its first server. */
  readonly spare?: number
  readonly bottom: number
  /** For the line of help that comes with a tool. */
  readonly help?: number
  /** What stands below the ring now. */
  readonly toolbarHeight?: number
  /** The least size of words. */
  readonly minFontSize?: number
}

/**
 * What the vital signs take above the ring, and below it the tools with one line of help. `rows` is how many rows of vital
 * signs there are beyond the usual: one on a wide stage, two on a phone.
 */
export function defaultStageInsets(width: number, rows = 0): StageInsets {
  const below = { bottom: width < TOUCH_WIDTH_PX ? 73 : 65, help: 39 }
  if (width < CHIP_ROW_WIDTH_PX) return { top: 78 + 30 * rows, ...below }
  if (width < NARROW_STAGE_WIDTH_PX) return { top: 50 + 30 * rows, spare: 20, ...below }
  // They stand to the left of S1, and only a wide ring has to give way a little.
  return { top: 50 + 18 * rows, spare: 20, ...below }
}

/** For a projector: all of the room is for the ring. Of a full one, no server may stand in the corners with the tools and the legend. */
export function presentationStageInsets(servers: number, rows: number, minFontSize: number): StageInsets {
  const row = 2.4 * minFontSize
  return {
    top: 0.4 * minFontSize + row * (rows + Number(servers > 7)),
    bottom: 0.5 * minFontSize,
    minFontSize,
  }
}

/** The least size of words in a hall, as hall.css has it. */
export const presentationMinFontSize = (): number =>
  Math.max(14, 0.015625 * Math.min(window.innerWidth, (16 / 9) * window.innerHeight))

/** Where everything stands on a stage of this size. */
export function computeStageLayout(
  count: number,
  width: number,
  height: number,
  insets: StageInsets,
): StageLayout {
  const places = placeServers(count, width, height, insets)
  return {
    ...places,
    cutMarks: placeCutMarks(places.servers, places.scale, insets.minFontSize ?? MIN_FONT_SIZE_PX),
  }
}

/** Servers on an ellipse, S1 on top, then clockwise; a single one in the middle. */
export function placeServers(
  count: number,
  width: number,
  height: number,
  insets: StageInsets,
): Omit<StageLayout, 'walls'> {
  const isShallow = height < SHORT_STAGE_HEIGHT_PX
  const spare = isShallow && count <= 5 ? (insets.spare ?? 0) : 0
  const top = insets.top - spare
  const bottom = Math.max(insets.bottom + (isShallow ? 0 : (insets.help ?? 0)), insets.toolbarHeight ?? 0)
  const free = Math.max(120, height - top - bottom)
  const minFontSize = insets.minFontSize ?? MIN_FONT_SIZE_PX
  // Large words need large servers, which stand further apart.
  const [larger, wider] = minFontSize > MIN_FONT_SIZE_PX ? [1.35, 3] : [1, 1.6]
  const wanted = larger * (spare > 0 ? 1.1 : count <= 5 ? 1 : count <= 7 ? 0.88 : 0.76)
  const ring = unitRing(count, free)
  const highest = Math.min(...ring.map(({ y }) => y))
  // An odd ring has no server at its foot, and can be higher for it.
  const span = count === 1 ? 2 : Math.max(...ring.map(({ y }) => y)) - highest
  const place = (scale: number): StagePoint[] => {
    const above = (SERVER_DISC_RADIUS + 28) * scale
    const below =
      Math.max(SERVER_DISC_RADIUS + 46, roleLabelBaseline(roleLabelFontSize(scale, minFontSize)) + 6) * scale
    const ry = Math.max(40, (free - above - below) / span)
    const rx = Math.min(
      Math.max(60, width / 2 - 84 * scale),
      Math.max(ry * wider, minRadiusX(ring, ry, scale)),
    )
    const cy = top + above + (count === 1 ? (free - above - below) / 2 : -highest * ry)
    return ring.map(({ x, y }) => ({ x: width / 2 + rx * x, y: cy + ry * y }))
  }
  const tail = width < NARROW_STAGE_WIDTH_PX || minFontSize > MIN_FONT_SIZE_PX ? 7 : count > 7 ? 9 : 12
  const guess = Math.max(60, Math.min(free / span / 0.96 - 40, (width / 2 - 78) / 1.12, 640))
  let scale = Math.max(MIN_SCALE, Math.min(2.4, wanted * (0.35 + guess / 320)))
  while (scale > MIN_SCALE && isCrowded(place(scale), scale, minFontSize, tail))
    scale = Math.max(MIN_SCALE, scale * 0.96)
  const clientScale = Math.max(minFontSize > MIN_FONT_SIZE_PX ? minFontSize / CLIENT_FONT_SIZE : 0.8, scale)
  // Beside the only server at the top, where the lower corners are taken.
  const isTaken = count === 3 && (minFontSize > MIN_FONT_SIZE_PX || height < VERY_SHORT_STAGE_HEIGHT_PX)
  const dock = { x: 34 * clientScale, y: isTaken ? 0.4 * height : height - bottom - 10 * scale }
  // One above the other, or where a server would be in the way, in both corners.
  const clients = [
    dock,
    isShallow || minFontSize > MIN_FONT_SIZE_PX
      ? { x: width - 58 * clientScale, y: dock.y }
      : { x: dock.x, y: dock.y - 46 * clientScale },
  ]
  return {
    width,
    height,
    servers: place(scale),
    clients,
    clientScale,
    scale,
    radius: SERVER_DISC_RADIUS * scale,
    tail,
  }
}

/** Whether a server stands on the log or the label of one that is higher up. */
function isCrowded(
  servers: readonly StagePoint[],
  scale: number,
  minFontSize: number,
  tail: number,
): boolean {
  const size = roleLabelFontSize(scale, minFontSize)
  const apart = (SERVER_DISC_RADIUS + Math.max(2.7 * size, 6.5 * tail)) * scale
  return servers.some((one) =>
    servers.some(({ x, y }) => {
      const below = y - one.y
      return (
        below > 11 * scale &&
        below < (SERVER_DISC_RADIUS + roleLabelBaseline(size) + 8) * scale &&
        Math.abs(x - one.x) < apart
      )
    }),
  )
}

/** Where servers stand on a ring of radius 1, S1 on top, then clockwise; a single one in the middle. */
function unitRing(count: number, free: number): StagePoint[] {
  if (count === 1) return [{ x: 0, y: 0 }]
  // On a low stage a full ring is two rows rather than round, and a small one is turned, so that no server stands right
  // under another.
  const isFlat = count > 5 && free < MIN_ROUND_RING_HEIGHT_PX.full
  const turn = free < MIN_ROUND_RING_HEIGHT_PX.small && (count === 2 || count === 4) ? Math.PI / 2 / count : 0
  // A label below a disc needs room where others stand one under the other: at the sides of a full ring.
  const sideways = count > 6 ? 0.12 : 0
  return Array.from({ length: count }, (_, i) => {
    const even = turn - Math.PI / 2 + (i * 2 * Math.PI) / count
    const angle = even + sideways * Math.sin(2 * even)
    const y = Math.sin(angle)
    return { x: Math.cos(angle), y: isFlat ? Math.sign(y) * Math.sqrt(Math.abs(y)) : y }
  })
}

/** How wide a low ring must be for no server to stand on the label or the log of its neighbour. */
function minRadiusX(ring: readonly StagePoint[], ry: number, scale: number): number {
  const gaps = ring.slice(1).map(({ x, y }, i) => {
    const before = ring[i] ?? { x: 0, y: 0 }
    const isClear = Math.abs(y - before.y) * ry > 2 * (SERVER_DISC_RADIUS + 27) * scale
    return isClear ? 0 : ((SERVER_DISC_RADIUS + 82) * scale) / Math.abs(x - before.x)
  })
  return Math.max(0, ...gaps)
}

/** A layout on the way from one to another: what comes new stands in its place from the start. */
export function interpolateStageLayout(a: StageLayout, b: StageLayout, fraction: number): StageLayout {
  const mix = (from: number, to: number) => from + (to - from) * fraction
  const move = (from: StagePoint | undefined, to: StagePoint) =>
    from === undefined ? to : { x: mix(from.x, to.x), y: mix(from.y, to.y) }
  return {
    ...b,
    servers: b.servers.map((place, i) => move(a.servers[i], place)),
    clients: b.clients.map((place, i) => move(a.clients[i], place)),
    scale: mix(a.scale, b.scale),
    radius: mix(a.radius, b.radius),
  }
}

/** Where a server's glyph is drawn, as SVG has it. */
export const formatSvgTransform = ({ x, y }: StagePoint, scale: number): string =>
  `translate(${x} ${y}) scale(${scale})`

/** Where a server or client stands; addresses above 9 are clients. */
export function getNodePosition(layout: StageLayout, address: number): StagePoint {
  const found = address <= 9 ? layout.servers[address - 1] : layout.clients[address - 11]
  return found ?? { x: layout.width / 2, y: layout.height / 2 }
}

/**
 * A point on a message's way, `along` from 0 to 1, edge to edge of the two discs. The way bows to its own right hand,
 * so the two directions of a link never cover each other.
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
  const bow = PATH_CURVATURE * layout.scale * Math.min(1, length / 160)
  const cx = (a.x + b.x) / 2 - (dy / length) * bow
  const cy = (a.y + b.y) / 2 + (dx / length) * bow
  const start = fractionUnderNode(layout, from, length)
  const visible = 1 - start - fractionUnderNode(layout, to, length)
  // Half way it meets the mark of a cut, wherever that stands: on the way there it is a little faster or slower.
  const off = Math.max(from, to) > 9 ? 0 : (getCutMarkPosition(layout, from, to) - start) / visible - 0.5
  const t = start + visible * (progress + 4 * off * progress * (1 - progress))
  const s = 1 - t
  return { x: s * s * a.x + 2 * s * t * cx + t * t * b.x, y: s * s * a.y + 2 * s * t * cy + t * t * b.y }
}

/** The share of a way that is under the server or the client at one end. */
const fractionUnderNode = (layout: StageLayout, address: number, length: number): number =>
  coveredLinkFraction(address <= 9 ? layout.radius + 6 : 18 * layout.scale, length)
