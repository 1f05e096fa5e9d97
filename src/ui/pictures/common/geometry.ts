// Points, boxes, interpolation and text measurement for the SVG pictures of the cluster and its logs. Lengths
// are in CSS pixels, and y grows downward. Text widths are estimated, so that a picture can be laid out
// without a DOM.

import { clamp } from '#core/base/clamp.ts'
import { estimateTextWidthEm } from '../../components/text-width.ts'

/** A point in CSS pixels. */
export interface Point {
  readonly x: number
  readonly y: number
}

/** A width and a height, in CSS pixels. */
export interface Size {
  readonly width: number
  readonly height: number
}

/** A rectangle in CSS pixels, given by its top left corner and size. */
export type Box = Point & Size

/** A horizontal strip, given by its top edge and its height. */
export type Band = Pick<Box, 'y' | 'height'>

/** Whether two boxes share any area. Boxes that only touch do not. */
export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Returns the value that lies `fraction` of the way from `from` to `to`. */
export const lerp = (from: number, to: number, fraction: number): number => from + (to - from) * fraction

/** Returns the point that lies `fraction` of the way from `a` to `b`. */
export const lerpPoint = (a: Point, b: Point, fraction: number): Point => ({
  x: lerp(a.x, b.x, fraction),
  y: lerp(a.y, b.y, fraction),
})

/** Returns the x coordinate of a box's right edge. */
export const rightOf = ({ x, width }: Box): number => x + width

/** Returns the middle of a box. */
export const centerOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })

/** Returns the smallest box that holds one or more boxes. */
export function enclose(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))]
  const bottom = Math.max(...boxes.map((box) => box.y + box.height))
  return { x, y, width: Math.max(...boxes.map(rightOf)) - x, height: bottom - y }
}

/** Grows a box by `margin` on every side. */
export const inflate = ({ x, y, width, height }: Box, margin: number): Box => ({
  x: x - margin,
  y: y - margin,
  width: width + 2 * margin,
  height: height + 2 * margin,
})

/** Returns the horizontal strip that lies `fraction` of the way between two others. */
export const lerpBand = (from: Band, to: Band, fraction: number): Band => ({
  y: lerp(from.y, to.y, fraction),
  height: lerp(from.height, to.height, fraction),
})

/** Returns the box that lies `fraction` of the way between two boxes. */
export const lerpBox = (from: Box, to: Box, fraction: number): Box => ({
  x: lerp(from.x, to.x, fraction),
  width: lerp(from.width, to.width, fraction),
  ...lerpBand(from, to, fraction),
})

/** Returns the box of a given size around a point. */
export const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
})

/** Returns the distance from a point to the nearest part of a box, or 0 if it is inside. */
export function distanceToBox({ x, y }: Point, box: Box): number {
  const dx = Math.max(0, box.x - x, x - box.x - box.width)
  const dy = Math.max(0, box.y - y, y - box.y - box.height)
  return Math.sqrt(dx * dx + dy * dy)
}

/** Returns the distance between two points. */
export const distanceBetween = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y)

/** Returns the unit vector from one point to another, or the zero vector if they are the same. */
export function directionTo(from: Point, to: Point): Point {
  const length = distanceBetween(from, to) || 1
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
}

/** Returns the point at `distance` from `start` along a unit vector. */
export const moveBy = (start: Point, direction: Point, distance: number): Point => ({
  x: start.x + direction.x * distance,
  y: start.y + direction.y * distance,
})

/** Formats a point for SVG path data, to a tenth of a pixel. */
export const formatPoint = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`

/** Returns the SVG path data of a cross whose arms reach `arm` pixels from a point along each axis. */
export const crossPath = ({ x, y }: Point, arm: number): string =>
  `M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`

/** Eases a fraction in and out. Values outside 0 to 1 are clamped. */
export function smoothstep(fraction: number): number {
  const x = clamp(fraction, 0, 1)
  return x * x * (3 - 2 * x)
}

/** How far a baseline lies below the middle of its capitals and digits, in ems. */
const BASELINE_OFFSET_EM = 0.36

/** Returns the baseline that centers a line of text on `y`. */
export const centeredBaseline = (y: number, fontSize: number): number => y + BASELINE_OFFSET_EM * fontSize

const AVERAGE_LETTER_WIDTH_EM = 0.6
/** How much the width of some letters differs from the average, in ems. Each key lists letters of one width. */
const CORRECTIONS_BY_GROUP_EM = { ' ijl.,:’': -0.28, 'frt-': -0.16, mwMW: 0.28 }
const LETTER_CORRECTIONS_EM = new Map(
  Object.entries(CORRECTIONS_BY_GROUP_EM).flatMap(([letters, correction]) =>
    [...letters].map((letter) => [letter, correction] as const),
  ),
)

/** Estimates the width of a label in CSS pixels, erring on the wide side. */
export function estimateLabelWidth(text: string, fontSize: number): number {
  let width = estimateTextWidthEm(text, AVERAGE_LETTER_WIDTH_EM)
  for (const letter of text) width += LETTER_CORRECTIONS_EM.get(letter) ?? 0
  return width * fontSize
}

/** Keeps a rounding error from shortening a text that fits exactly. */
const FIT_TOLERANCE_PX = 0.01

/** Shortens a label with an ellipsis until it fits into `maxWidth` CSS pixels. */
export function truncateLabel(text: string, fontSize: number, maxWidth: number): string {
  const fits = (candidate: string) => estimateLabelWidth(candidate, fontSize) <= maxWidth + FIT_TOLERANCE_PX
  // The text can come from an imported file or a user's program, and so be of any length. Grow a prefix
  // letter by letter, so that no more of the text is measured than fits.
  let prefix = ''
  let shortened = '…'
  for (const letter of text) {
    prefix += letter
    if (!fits(prefix)) return shortened
    if (fits(`${prefix}…`)) shortened = `${prefix}…`
  }
  return text
}

/** The outline of a leader's crown, which is 26 units wide and 16 high. */
export const CROWN_SVG_PATH = 'M1 16 3 3l6 6.5L13 0l4 9.5L23 3l2 13z'
