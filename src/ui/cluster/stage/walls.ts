import { roleLabelBaseline, roleLabelFontSize, SERVER_DISC_RADIUS, type StagePoint } from './glyph-size.ts'

/** How much larger than usual the mark of a cut is: on a small stage it shrinks less than the servers. */
export const cutMarkScale = (scale: number): number => Math.max(0.7, scale)

/** Half as long as the mark of a cut: on a short link, messages bow out less. */
export const cutMarkHalfLength = (a: StagePoint, b: StagePoint): number =>
  15 * Math.max(0.6, Math.min(1, Math.hypot(b.x - a.x, b.y - a.y) / 160))

/** Half as wide as a server's words, as a part of their size: “Off, disk kept”, or else “Candidate”, or else “Follower”. */
const LABEL_HALF_WIDTHS_EM = [4, 2.8, 2.15] as const

/** Where on each link the mark of a cut stands, as a share of the way: clear of the words under the servers. */
export function placeCutMarks(servers: readonly StagePoint[], scale: number, words: number): number[] {
  const size = roleLabelFontSize(scale, words)
  const boxes = LABEL_HALF_WIDTHS_EM.map((half) => servers.map((place) => labelBox(place, half, size, scale)))
  const placeMark = (a: StagePoint, b: StagePoint) => {
    for (const words of boxes) {
      const fraction = findClearPosition(a, b, scale, words)
      if (fraction !== null) return fraction
    }
    return MIDDLE
  }
  return servers.flatMap((a, i) => servers.slice(i + 1).map((b) => placeMark(a, b)))
}

interface CutMarkLayout {
  readonly servers: readonly StagePoint[]
  readonly cutMarks: readonly number[]
}

/** Where on its way from one server to another a message meets the mark of a cut. */
export function getCutMarkPosition({ cutMarks, servers }: CutMarkLayout, from: number, to: number): number {
  const [low, high] = from < to ? [from, to] : [to, from]
  const before = ((low - 1) * (2 * servers.length - low)) / 2
  const fraction = cutMarks[before + high - low - 1] ?? MIDDLE
  return from < to ? fraction : 1 - fraction
}

/** The share of a way that is under one of its ends, which reaches so far. */
export const coveredLinkFraction = (radius: number, length: number): number => Math.min(0.4, radius / length)

/** A part of the stage that has words in it. */
interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** What a server's log and its words take below its disc. */
const labelBox = ({ x, y }: StagePoint, half: number, size: number, scale: number): Box => ({
  left: x - half * size * scale,
  right: x + half * size * scale,
  top: y + SERVER_DISC_RADIUS * scale,
  bottom: y + (roleLabelBaseline(size) + 5) * scale,
})

const MIDDLE = 0.5
/** Further from the middle than this share of the free way, messages would be much faster on one side of the mark. */
const MAX_OFFSET = 0.22
const SEARCH_STEP = 0.01

/** The place nearest to the middle of the link that is clear of words; `null` if there is none. */
function findClearPosition(
  a: StagePoint,
  b: StagePoint,
  scale: number,
  labels: readonly Box[],
): number | null {
  const free = 1 - 2 * coveredLinkFraction(SERVER_DISC_RADIUS * scale + 6, Math.hypot(b.x - a.x, b.y - a.y))
  for (let off = 0; off <= MAX_OFFSET * free; off += SEARCH_STEP)
    for (const fraction of [MIDDLE + off, MIDDLE - off])
      if (
        sampleCutMarkPoints(a, b, fraction, scale).every(
          (point) => !labels.some((box) => isInside(point, box)),
        )
      )
        return fraction
  return null
}

/** The mark is a line across the link: some of its points stand for the whole. */
export function sampleCutMarkPoints(
  a: StagePoint,
  b: StagePoint,
  fraction: number,
  scale: number,
): StagePoint[] {
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const reach = (cutMarkHalfLength(a, b) * cutMarkScale(scale)) / (Math.hypot(dx, dy) || 1)
  return [-1, -0.5, 0, 0.5, 1].map((part) => ({
    x: a.x + dx * fraction - dy * reach * part,
    y: a.y + dy * fraction + dx * reach * part,
  }))
}

const isInside = ({ x, y }: StagePoint, { left, right, top, bottom }: Box): boolean =>
  x >= left && x <= right && y >= top && y <= bottom
