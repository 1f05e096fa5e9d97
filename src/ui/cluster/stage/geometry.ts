import { DISC, LEAST_WORDS, type Point, roleLine, roleSize } from './glyph-size.ts'
import { trim, wallOn, wallsIn } from './walls.ts'

export interface Layout {
  readonly width: number
  readonly height: number
  /** By server id − 1. */
  readonly servers: readonly Point[]
  /** C1 and C2. */
  readonly clients: readonly Point[]
  /** As `scale`, for them: they do not shrink with the servers. */
  readonly clientScale: number
  /** Glyphs are drawn in units of which this many make a pixel. */
  readonly scale: number
  /** A server's disc, in pixels. */
  readonly radius: number
  /** How many of the last entries there is room for below each server. */
  readonly tail: number
  /** Where on each link the mark of a cut stands, as a share of the way: from S1 to S2, to S3 …, from S2 to S3 … */
  readonly walls: readonly number[]
}

/** How far a message's way bows out from the straight link, in glyph units. */
const BOW = 26

/** Less height than this does not suffice for a round ring, of more than five servers and of fewer. */
const LOW = { full: 290, small: 210 } as const

/** On a stage less wide than this, vital signs in a second row would reach S1. */
export const NARROW = 560
/** In a window less wide than this the tools are as large as fingers want them. */
const TOUCH = 640

/** How large a client's name is for a projector, as stage.css has it, in glyph units. */
const CLIENT_WORDS = 19.5

/** Servers are never smaller than this. */
const LEAST = 0.54

/** On a stage less high than this, the ring makes room only for what is there. */
const SHALLOW = 400
/** On a stage less high than this, what stands at its foot would cover the lower servers' words. */
const LEAST_HEIGHT = 260
/** From this width on there is room for all vital signs in one row, or for two rows beside the first server. */
const BESIDE = 440

/** What must stay free around the ring: the vital signs above, tools and labels below, the legend beside it. */
export interface Insets {
  readonly top: number
  /** How much of it a small ring does not need where the vital signs stand beside its first server. */
  readonly spare?: number
  readonly bottom: number
  /** For the line of help that comes with a tool. */
  readonly help?: number
  /** What stands below the ring now. */
  readonly foot?: number
  /** The least size of words. */
  readonly words?: number
}

/**
 * What the vital signs take above the ring, and below it the tools with one line of help. `rows` is how many rows of vital
 * signs there are beyond the usual: one on a wide stage, two on a phone.
 */
export function insetsOf(width: number, rows = 0): Insets {
  const below = { bottom: width < TOUCH ? 73 : 65, help: 39 }
  if (width < BESIDE) return { top: 78 + 30 * rows, ...below }
  if (width < NARROW) return { top: 50 + 30 * rows, spare: 20, ...below }
  // They stand to the left of S1, and only a wide ring has to give way a little.
  return { top: 50 + 18 * rows, spare: 20, ...below }
}

/** For a projector: all of the room is for the ring. Of a full one, no server may stand in the corners with the tools and the legend. */
export function hallInsets(servers: number, rows: number, words: number): Insets {
  const row = 2.4 * words
  return { top: 0.4 * words + row * (rows + Number(servers > 7)), bottom: 0.5 * words, words }
}

/** The least size of words in a hall, as hall.css has it. */
export const hallWords = (): number =>
  Math.max(14, 0.015625 * Math.min(window.innerWidth, (16 / 9) * window.innerHeight))

/** Where everything stands on a stage of this size. */
export function layOut(count: number, width: number, height: number, insets: Insets): Layout {
  const places = placeServers(count, width, height, insets)
  return { ...places, walls: wallsIn(places.servers, places.scale, insets.words ?? LEAST_WORDS) }
}

/** Servers on an ellipse, S1 on top, then clockwise; a single one in the middle. */
export function placeServers(
  count: number,
  width: number,
  height: number,
  insets: Insets,
): Omit<Layout, 'walls'> {
  const isShallow = height < SHALLOW
  const spare = isShallow && count <= 5 ? (insets.spare ?? 0) : 0
  const top = insets.top - spare
  const bottom = Math.max(insets.bottom + (isShallow ? 0 : (insets.help ?? 0)), insets.foot ?? 0)
  const free = Math.max(120, height - top - bottom)
  const words = insets.words ?? LEAST_WORDS
  // Large words need large servers, which stand further apart.
  const [larger, wider] = words > LEAST_WORDS ? [1.35, 3] : [1, 1.6]
  const wanted = larger * (spare > 0 ? 1.1 : count <= 5 ? 1 : count <= 7 ? 0.88 : 0.76)
  const ring = ringOf(count, free)
  const highest = Math.min(...ring.map(({ y }) => y))
  // An odd ring has no server at its foot, and can be higher for it.
  const span = count === 1 ? 2 : Math.max(...ring.map(({ y }) => y)) - highest
  const place = (scale: number): Point[] => {
    const above = (DISC + 28) * scale
    const below = Math.max(DISC + 46, roleLine(roleSize(scale, words)) + 6) * scale
    const ry = Math.max(40, (free - above - below) / span)
    const rx = Math.min(Math.max(60, width / 2 - 84 * scale), Math.max(ry * wider, widthFor(ring, ry, scale)))
    const cy = top + above + (count === 1 ? (free - above - below) / 2 : -highest * ry)
    return ring.map(({ x, y }) => ({ x: width / 2 + rx * x, y: cy + ry * y }))
  }
  const tail = width < NARROW || words > LEAST_WORDS ? 7 : count > 7 ? 9 : 12
  const guess = Math.max(60, Math.min(free / span / 0.96 - 40, (width / 2 - 78) / 1.12, 640))
  let scale = Math.max(LEAST, Math.min(2.4, wanted * (0.35 + guess / 320)))
  while (scale > LEAST && isCrowded(place(scale), scale, words, tail)) scale = Math.max(LEAST, scale * 0.96)
  const clientScale = Math.max(words > LEAST_WORDS ? words / CLIENT_WORDS : 0.8, scale)
  // Beside the only server at the top, where the lower corners are taken.
  const isTaken = count === 3 && (words > LEAST_WORDS || height < LEAST_HEIGHT)
  const dock = { x: 34 * clientScale, y: isTaken ? 0.4 * height : height - bottom - 10 * scale }
  // One above the other, or where a server would be in the way, in both corners.
  const clients = [
    dock,
    isShallow || words > LEAST_WORDS
      ? { x: width - 58 * clientScale, y: dock.y }
      : { x: dock.x, y: dock.y - 46 * clientScale },
  ]
  return { width, height, servers: place(scale), clients, clientScale, scale, radius: DISC * scale, tail }
}

/** Whether a server stands on the log or the label of one that is higher up. */
function isCrowded(servers: readonly Point[], scale: number, words: number, tail: number): boolean {
  const size = roleSize(scale, words)
  const apart = (DISC + Math.max(2.7 * size, 6.5 * tail)) * scale
  return servers.some((one) =>
    servers.some(({ x, y }) => {
      const below = y - one.y
      return below > 11 * scale && below < (DISC + roleLine(size) + 8) * scale && Math.abs(x - one.x) < apart
    }),
  )
}

/** Where servers stand on a ring of radius 1, S1 on top, then clockwise; a single one in the middle. */
function ringOf(count: number, free: number): Point[] {
  if (count === 1) return [{ x: 0, y: 0 }]
  // On a low stage a full ring is two rows rather than round, and a small one is turned, so that no server stands right
  // under another.
  const isFlat = count > 5 && free < LOW.full
  const turn = free < LOW.small && (count === 2 || count === 4) ? Math.PI / 2 / count : 0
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
function widthFor(ring: readonly Point[], ry: number, scale: number): number {
  const gaps = ring.slice(1).map(({ x, y }, i) => {
    const before = ring[i] ?? { x: 0, y: 0 }
    const isClear = Math.abs(y - before.y) * ry > 2 * (DISC + 27) * scale
    return isClear ? 0 : ((DISC + 82) * scale) / Math.abs(x - before.x)
  })
  return Math.max(0, ...gaps)
}

/** A layout on the way from one to another: what comes new stands in its place from the start. */
export function between(a: Layout, b: Layout, share: number): Layout {
  const mix = (from: number, to: number) => from + (to - from) * share
  const move = (from: Point | undefined, to: Point) =>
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
export const placeText = ({ x, y }: Point, scale: number): string => `translate(${x} ${y}) scale(${scale})`

/** Where a server or client stands; addresses above 9 are clients. */
export function placeOf(layout: Layout, address: number): Point {
  const found = address <= 9 ? layout.servers[address - 1] : layout.clients[address - 11]
  return found ?? { x: layout.width / 2, y: layout.height / 2 }
}

/**
 * A point on a message's way, `along` from 0 to 1, edge to edge of the two discs. The way bows to its own right hand,
 * so the two directions of a link never cover each other.
 */
export function pointOnWay(layout: Layout, from: number, to: number, along: number): Point {
  const a = placeOf(layout, from)
  const b = placeOf(layout, to)
  const dx = b.x - a.x
  const dy = b.y - a.y
  const length = Math.hypot(dx, dy) || 1
  const bow = BOW * layout.scale * Math.min(1, length / 160)
  const cx = (a.x + b.x) / 2 - (dy / length) * bow
  const cy = (a.y + b.y) / 2 + (dx / length) * bow
  const start = covered(layout, from, length)
  const way = 1 - start - covered(layout, to, length)
  // Half way it meets the mark of a cut, wherever that stands: on the way there it is a little faster or slower.
  const off = Math.max(from, to) > 9 ? 0 : (wallOn(layout, from, to) - start) / way - 0.5
  const t = start + way * (along + 4 * off * along * (1 - along))
  const s = 1 - t
  return { x: s * s * a.x + 2 * s * t * cx + t * t * b.x, y: s * s * a.y + 2 * s * t * cy + t * t * b.y }
}

/** The share of a way that is under the server or the client at one end. */
const covered = (layout: Layout, address: number, length: number): number =>
  trim(address <= 9 ? layout.radius + 6 : 18 * layout.scale, length)
