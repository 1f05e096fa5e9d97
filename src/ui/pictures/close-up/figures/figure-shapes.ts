// The drawing vocabulary of the Raft paper's figures. A shape is plain data, which `FigureDrawing` renders as SVG.
// Figures use the log view's shapes (text, entries) and add servers, panels and arrows. Sizes are in CSS pixels.

import { sum } from 'd3-array'
import { t } from '#core/i18n/translate.ts'
import type { Point } from '../../common/geometry.ts'
import { type Box, distanceBetween, estimateLabelWidth, lerpPoint } from '../../common/geometry.ts'
import type { TextShape, TextStyle } from '../../logs/scene/shapes.ts'
import { type Anchor, type Shape, textShape } from '../../logs/scene/shapes.ts'
import type { Label } from '../../ring/scene/label.ts'
import type { SceneCrown, SceneTimer, ServerDisc } from '../../ring/scene/servers.ts'

interface Painted {
  readonly opacity: number
  /** The Raft term in whose color the shape is drawn. Without a term, the shape's style sets its color. */
  readonly term?: number | undefined
}

/** A server, as the ring draws it. `box` is the square around its disc. */
export interface ServerShape extends Painted {
  readonly kind: 'server'
  readonly box: Box
  readonly disc: ServerDisc
  readonly timers: readonly SceneTimer[]
  readonly crown: SceneCrown | null
  /** Whether the disc is circled, to show that the server cannot reach a majority. */
  readonly isCutOff: boolean
}

/** A box with rounded corners. */
export interface PanelShape extends Painted {
  readonly kind: 'panel'
  readonly box: Box
  /**
   * - `group`: a shaded, outlined container of servers. `band` is the same without an outline.
   * - `box`: a client or a state machine. `changed` is the glow on a state machine that applies an entry.
   * - `absent`: a dashed outline, for something that is crashed, missing or not needed.
   * - `side`: the background of one side of a partition.
   * - `tinted` and `solid`: the time span of an election, and that of a leader.
   */
  readonly style: 'group' | 'band' | 'box' | 'absent' | 'side' | 'changed' | 'tinted' | 'solid'
}

/** A line through some points, which may end in an arrowhead. */
export interface LineShape extends Painted {
  readonly kind: 'line'
  readonly points: readonly Point[]
  readonly width: number
  /** A `wall` separates the sides of a partition. */
  readonly style: 'plain' | 'strong' | 'wall'
  readonly hasHead: boolean
  readonly isDashed: boolean
}

/** The label of one side of a partition, as the ring draws it. */
interface SideLabelShape extends Painted {
  readonly kind: 'side-label'
  readonly box: Box
  readonly label: Label
}

/** Any shape of a figure. */
export type FigureShape = Shape | ServerShape | PanelShape | LineShape | SideLabelShape

/** The distance between two lines of text. */
export const LINE_HEIGHT_EM = 1.2

/** Breaks a text into lines of at most `maxWidth`, between words. A long run of Chinese breaks anywhere. */
export function wrapText(text: string, fontSize: number, maxWidth: number): string[] {
  const lines: string[] = []
  const isLongChinese = (word: string) =>
    /^\p{Script=Han}/u.test(word) && estimateLabelWidth(word, fontSize) > maxWidth
  // A word is a run of Chinese characters, or a run of other non-spaces, with the spaces that follow it.
  const words = text.match(/(\p{Script=Han}+|[^\s\p{Script=Han}]+)\s*/gu) ?? []
  for (const word of words.flatMap((word) => (isLongChinese(word) ? [...word] : word))) {
    const last = lines.at(-1)
    if (last !== undefined && estimateLabelWidth((last + word).trim(), fontSize) <= maxWidth)
      lines[lines.length - 1] = last + word
    else lines.push(word)
  }
  return lines.map((line) => line.trim())
}

/** For each direction in which a block of text can grow, the fraction of the block that lies above its anchor. */
const SHARES_ABOVE = { down: 0, both: 0.5, up: 1 } as const

/** Builds lines of text that start at `anchor`, are centered on it, or end at it. */
export function stackText(
  lines: readonly string[],
  anchor: Anchor,
  style: TextStyle,
  grows: keyof typeof SHARES_ABOVE,
): TextShape[] {
  const lineHeight = LINE_HEIGHT_EM * style.fontSize
  const top = anchor.y - SHARES_ABOVE[grows] * (lines.length - 1) * lineHeight
  return lines.map((line, i) => textShape(line, { ...anchor, y: top + i * lineHeight }, style))
}

/** Builds a box with rounded corners. */
export const panelShape = (style: PanelShape['style'], box: Box, term?: number): PanelShape => ({
  kind: 'panel',
  style,
  box,
  opacity: 1,
  term,
})

/** Builds an arrow, or a bare line if `hasHead` is false. */
export const lineShape = (
  points: readonly Point[],
  width: number,
  look: Partial<Omit<LineShape, 'kind' | 'points' | 'width'>> = {},
): LineShape => ({
  kind: 'line',
  points,
  width,
  style: 'plain',
  hasHead: true,
  isDashed: false,
  opacity: 1,
  ...look,
})

/** Multiplies the opacity of shapes by `opacity`, limited to 1. Returns none if that is 0 or less. */
export const fade = (shapes: readonly FigureShape[], opacity: number): FigureShape[] =>
  opacity <= 0 ? [] : shapes.map((shape) => ({ ...shape, opacity: shape.opacity * Math.min(1, opacity) }))

/** Fades `before` out as `progress` goes from 0 to 0.5, and then fades `after` in as it goes on to 1. */
export const fadeOutThenIn = (
  before: readonly FigureShape[],
  after: readonly FigureShape[],
  progress: number,
): FigureShape[] => [...fade(before, 1 - 2 * progress), ...fade(after, 2 * progress - 1)]

const CURVE_SEGMENTS = 20

/** Returns points along the Bézier curve with the given control points. */
export function sampleCurve(...controls: readonly Point[]): Point[] {
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, i) => pointOnCurve(controls, i / CURVE_SEGMENTS))
}

/** Evaluates a Bézier curve at `fraction`, from 0 to 1, with De Casteljau's algorithm. */
function pointOnCurve(controls: readonly Point[], fraction: number): Point {
  if (controls.length === 1) return controls[0] as Point
  const interpolated = controls.slice(1).map((point, i) => lerpPoint(controls[i] as Point, point, fraction))
  return pointOnCurve(interpolated, fraction)
}

/** Returns the point that lies `fraction` of the way along a line through one or more points. */
export function pointAlong(points: readonly Point[], fraction: number): Point {
  const legs = points.slice(1).map((to, i) => {
    const from = points[i] as Point
    return { from, to, length: distanceBetween(from, to) }
  })
  let remaining = fraction * sum(legs, ({ length }) => length)
  for (const { from, to, length } of legs) {
    if (remaining < length) return lerpPoint(from, to, remaining / length)
    remaining -= length
  }
  return points.at(-1) as Point
}

/** Builds an arrow from `start` to the word “time”, which ends at `right`. */
export function buildTimeAxis(start: Point, right: number, fontSize: number): FigureShape[] {
  const label = textShape(t('time'), { x: right, y: start.y, align: 'right' }, { fontSize, style: 'note' })
  return [lineShape([start, { ...start, x: label.box.x - 0.3 * fontSize }], 0.08 * fontSize), label]
}
