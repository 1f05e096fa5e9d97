import { DISC, type Point, roleLine, roleSize } from './glyph-size.ts'

/** How much larger than usual the mark of a cut is: on a small stage it shrinks less than the servers. */
export const wallScale = (scale: number): number => Math.max(0.7, scale)

/** Half as long as the mark of a cut: on a short link, messages bow out less. */
export const wallReach = (a: Point, b: Point): number =>
  15 * Math.max(0.6, Math.min(1, Math.hypot(b.x - a.x, b.y - a.y) / 160))

/** Half as wide as a server's words, as a part of their size: “Off, disk kept”, or else “Candidate”, or else “Follower”. */
const HALF_WORDS = [4, 2.8, 2.15] as const

/** Where on each link the mark of a cut stands, as a share of the way: clear of the words under the servers. */
export function wallsIn(servers: readonly Point[], scale: number, words: number): number[] {
  const size = roleSize(scale, words)
  const boxes = HALF_WORDS.map((half) => servers.map((place) => wordsBox(place, half, size, scale)))
  const wall = (a: Point, b: Point) => {
    for (const words of boxes) {
      const share = clearPlace(a, b, scale, words)
      if (share !== null) return share
    }
    return MIDDLE
  }
  return servers.flatMap((a, i) => servers.slice(i + 1).map((b) => wall(a, b)))
}

interface Walled {
  readonly servers: readonly Point[]
  readonly walls: readonly number[]
}

/** Where on its way from one server to another a message meets the mark of a cut. */
export function wallOn({ walls, servers }: Walled, from: number, to: number): number {
  const [low, high] = from < to ? [from, to] : [to, from]
  const before = ((low - 1) * (2 * servers.length - low)) / 2
  const share = walls[before + high - low - 1] ?? MIDDLE
  return from < to ? share : 1 - share
}

/** The share of a way that is under one of its ends, which reaches so far. */
export const trim = (reach: number, length: number): number => Math.min(0.4, reach / length)

/** A part of the stage that has words in it. */
interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** What a server's log and its words take below its disc. */
const wordsBox = ({ x, y }: Point, half: number, size: number, scale: number): Box => ({
  left: x - half * size * scale,
  right: x + half * size * scale,
  top: y + DISC * scale,
  bottom: y + (roleLine(size) + 5) * scale,
})

const MIDDLE = 0.5
/** Further from the middle than this share of the free way, messages would be much faster on one side of the mark. */
const FURTHEST = 0.22
const STEP = 0.01

/** The place nearest to the middle of the link that is clear of words; `null` if there is none. */
function clearPlace(a: Point, b: Point, scale: number, words: readonly Box[]): number | null {
  const free = 1 - 2 * trim(DISC * scale + 6, Math.hypot(b.x - a.x, b.y - a.y))
  for (let off = 0; off <= FURTHEST * free; off += STEP)
    for (const share of [MIDDLE + off, MIDDLE - off])
      if (markAt(a, b, share, scale).every((point) => !words.some((box) => isIn(point, box)))) return share
  return null
}

/** The mark is a line across the link: some of its points stand for the whole. */
export function markAt(a: Point, b: Point, share: number, scale: number): Point[] {
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const reach = (wallReach(a, b) * wallScale(scale)) / (Math.hypot(dx, dy) || 1)
  return [-1, -0.5, 0, 0.5, 1].map((part) => ({
    x: a.x + dx * share - dy * reach * part,
    y: a.y + dy * share + dx * reach * part,
  }))
}

const isIn = ({ x, y }: Point, { left, right, top, bottom }: Box): boolean =>
  x >= left && x <= right && y >= top && y <= bottom
