// A cut mark is the bar drawn across a link that has been cut.

import { roleLabelBaseline, roleLabelFontSize, SERVER_DISC_RADIUS, type StagePoint } from './glyph-metrics.ts'

/** Returns the scale factor for the bars drawn across cut links: the stage's `scale`, but at least 0.7. */
export const getScaleOfCutLinkMarks = (scale: number): number => Math.max(0.7, scale)

/** Returns half the length of the bar that marks a link as cut, at scale 1. Short links get a shorter bar. */
export const cutLinkMarkHalfLength = (a: StagePoint, b: StagePoint): number =>
  15 * Math.max(0.6, Math.min(1, Math.hypot(b.x - a.x, b.y - a.y) / 160))

/** Half the widths of typical server labels, widest first, used to keep cut-link bars clear of the labels. */
const LABEL_HALF_WIDTHS_EM = [4, 2.8, 2.15] as const

/**
 * Returns the position of the bar that marks each link as cut, as a fraction of the link's length. The
 * positions avoid the server labels. The links are ordered S1–S2, S1–S3, …, S2–S3, and so on.
 */
export function placeCutLinkMarks(
  servers: readonly StagePoint[],
  scale: number,
  minFontSize: number,
): number[] {
  const size = roleLabelFontSize(scale, minFontSize)
  const boxes = LABEL_HALF_WIDTHS_EM.map((half) =>
    servers.map((center) => labelBox(center, half, size, scale)),
  )
  const placeMark = (a: StagePoint, b: StagePoint) => {
    for (const labels of boxes) {
      const fraction = findClearPosition(a, b, scale, labels)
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

/** Returns where the bar across a cut link is drawn, from 0 at server `from` to 1 at server `to`. */
export function getCutLinkMarkPosition(
  { cutMarks, servers }: CutMarkLayout,
  from: number,
  to: number,
): number {
  const [low, high] = from < to ? [from, to] : [to, from]
  const before = ((low - 1) * (2 * servers.length - low)) / 2
  const fraction = cutMarks[before + high - low - 1] ?? MIDDLE
  return from < to ? fraction : 1 - fraction
}

/** Returns the fraction of a link that is hidden by a disc of `radius` at one end, capped at 0.4. */
export const linkFractionHiddenByNode = (radius: number, length: number): number =>
  Math.min(0.4, radius / length)

interface Box {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** Returns the bounding box of the log and label below a server. */
const labelBox = ({ x, y }: StagePoint, half: number, size: number, scale: number): Box => ({
  left: x - half * size * scale,
  right: x + half * size * scale,
  top: y + SERVER_DISC_RADIUS * scale,
  bottom: y + (roleLabelBaseline(size) + 5) * scale,
})

const MIDDLE = 0.5
/** How far the bar across a cut link may be from the link's middle, as a fraction of its visible length. */
const MAX_OFFSET = 0.22
const SEARCH_STEP = 0.01

/**
 * Finds a place for a cut link's bar that is near the middle and covers no label. Returns it as a fraction of
 * the link's length, or `null` if there is none.
 */
function findClearPosition(
  a: StagePoint,
  b: StagePoint,
  scale: number,
  labels: readonly Box[],
): number | null {
  const visibleFraction =
    1 - 2 * linkFractionHiddenByNode(SERVER_DISC_RADIUS * scale + 6, Math.hypot(b.x - a.x, b.y - a.y))
  for (let offset = 0; offset <= MAX_OFFSET * visibleFraction; offset += SEARCH_STEP)
    for (const fraction of [MIDDLE + offset, MIDDLE - offset])
      if (
        sampleCutLinkMarkPoints(a, b, fraction, scale).every(
          (point) => !labels.some((box) => isInside(point, box)),
        )
      )
        return fraction
  return null
}

/** Returns five points along the bar drawn across a cut link, for overlap tests. */
export function sampleCutLinkMarkPoints(
  a: StagePoint,
  b: StagePoint,
  fraction: number,
  scale: number,
): StagePoint[] {
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const reach = (cutLinkMarkHalfLength(a, b) * getScaleOfCutLinkMarks(scale)) / (Math.hypot(dx, dy) || 1)
  return [-1, -0.5, 0, 0.5, 1].map((part) => ({
    x: a.x + dx * fraction - dy * reach * part,
    y: a.y + dy * fraction + dx * reach * part,
  }))
}

const isInside = ({ x, y }: StagePoint, { left, right, top, bottom }: Box): boolean =>
  x >= left && x <= right && y >= top && y <= bottom
