// The shapes that the figures add to those of the logs.

import { t } from '#core/i18n/translate.ts'
import { type Anchor, boxAt, type Point, type Shape } from '../../cluster/logs/scene/shapes.ts'
import type { SceneCrown, SceneTimer, ServerDisc } from '../../cluster/ring/scene/servers.ts'
import { type Box, estimateLabelWidth, lerp } from '../../cluster/scene/geometry.ts'

interface Painted {
  readonly opacity: number
  /** The term whose color it has. Otherwise, its style decides. */
  readonly term?: number | undefined
}

/** A server, as the ring draws it. `box` is the square around its disc. */
export interface ServerShape extends Painted {
  readonly kind: 'server'
  readonly box: Box
  readonly disc: ServerDisc
  readonly timers: readonly SceneTimer[]
  readonly crown: SceneCrown | null
  readonly isCutOff: boolean
}

/** One line of text. The name of a configuration, such as `C_old`, is drawn with a subscript. */
export interface WordsShape extends Painted {
  readonly kind: 'words'
  readonly text: string
  readonly box: Box
  readonly fontSize: number
  readonly align: Anchor['align']
  readonly style: 'note' | 'strong' | 'inverse' | 'granted' | 'warning' | 'refused'
}

/** A box with rounded corners. Like an entry, a span of time is `tinted` while it is open and `solid` once decided. */
export interface PanelShape extends Painted {
  readonly kind: 'panel'
  readonly box: Box
  readonly style: 'group' | 'band' | 'box' | 'absent' | 'wall' | 'changed' | 'tinted' | 'solid'
}

/** A line through some points, which may end in an arrowhead. */
export interface LineShape extends Painted {
  readonly kind: 'line'
  readonly points: readonly Point[]
  readonly width: number
  readonly style: 'plain' | 'strong'
  readonly hasHead: boolean
  readonly isDashed: boolean
}

/** Any shape of a figure. */
export type FigureShape = Shape | ServerShape | WordsShape | PanelShape | LineShape

type WordsStyle = Pick<WordsShape, 'fontSize' | 'style'> & Partial<Painted>

/** The distance between two lines of text. */
export const LINE_HEIGHT_EM = 1.2

/** Builds one line of text. */
export function wordsShape(text: string, anchor: Anchor, style: WordsStyle): WordsShape {
  const box = boxAt(anchor, estimateLabelWidth(text.replaceAll('C_', 'C'), style.fontSize), style.fontSize)
  return { kind: 'words', text, box, align: anchor.align, opacity: 1, ...style }
}

/** Builds the first of `texts` that is at most `maxWidth` wide, at the style's size or as little as `minFontSize`. */
export function fitWords(
  texts: readonly string[],
  anchor: Anchor,
  {
    maxWidth,
    minFontSize,
    ...style
  }: WordsStyle & { readonly maxWidth: number; readonly minFontSize: number },
): WordsShape[] {
  for (const text of texts) {
    const fontSize = style.fontSize * Math.min(1, maxWidth / wordsShape(text, anchor, style).box.width)
    if (fontSize >= minFontSize) return [wordsShape(text, anchor, { ...style, fontSize })]
  }
  return []
}

/** Breaks a text into lines of at most `maxWidth`, between words. A long run of Chinese breaks anywhere. */
export function wrapText(text: string, fontSize: number, maxWidth: number): string[] {
  const lines: string[] = []
  const isLongChinese = (word: string) =>
    /^\p{Script=Han}/u.test(word) && estimateLabelWidth(word, fontSize) > maxWidth
  const words = text.match(/(\p{Script=Han}+|[^\s\p{Script=Han}]+)\s*/gu) ?? []
  for (const word of words.flatMap((word) => (isLongChinese(word) ? [...word] : word))) {
    const last = lines.at(-1)
    if (last !== undefined && estimateLabelWidth((last + word).trim(), fontSize) <= maxWidth)
      lines[lines.length - 1] = last + word
    else lines.push(word)
  }
  return lines.map((line) => line.trim())
}

/** Builds lines of text, the first of which is at `anchor`. */
export const stackWords = (lines: readonly string[], anchor: Anchor, style: WordsStyle): WordsShape[] =>
  lines.map((line, i) =>
    wordsShape(line, { ...anchor, y: anchor.y + i * LINE_HEIGHT_EM * style.fontSize }, style),
  )

/** Builds a box with rounded corners. */
export const panelShape = (
  style: PanelShape['style'],
  box: Box,
  paint: Partial<Painted> = {},
): PanelShape => ({
  kind: 'panel',
  style,
  box,
  opacity: 1,
  ...paint,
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

/** Multiplies the opacity of shapes, and leaves out those that cannot be seen. */
export const fade = (shapes: readonly FigureShape[], opacity: number): FigureShape[] =>
  opacity <= 0 ? [] : shapes.map((shape) => ({ ...shape, opacity: shape.opacity * Math.min(1, opacity) }))

/** Replaces some shapes by others: the old ones fade out, and then the new ones fade in. */
export const replace = (
  before: readonly FigureShape[],
  after: readonly FigureShape[],
  progress: number,
): FigureShape[] => [...fade(before, 1 - 2 * progress), ...fade(after, 2 * progress - 1)]

const lerpPoint = (from: Point, to: Point, fraction: number): Point => ({
  x: lerp(from.x, to.x, fraction),
  y: lerp(from.y, to.y, fraction),
})

const CURVE_SEGMENTS = 20

/** Returns points along the Bézier curve with the given control points. */
export function sampleCurve(...controls: readonly Point[]): Point[] {
  const at = (points: readonly Point[], fraction: number): Point =>
    points.length === 1
      ? (points[0] as Point)
      : at(
          points.slice(1).map((point, i) => lerpPoint(points[i] as Point, point, fraction)),
          fraction,
        )
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, i) => at(controls, i / CURVE_SEGMENTS))
}

/** Returns the point that lies `fraction` of the way along a line through one or more points. */
export function pointAlong(points: readonly Point[], fraction: number): Point {
  const legs = points.slice(1).map((to, i) => {
    const from = points[i] as Point
    return { from, to, length: Math.hypot(to.x - from.x, to.y - from.y) }
  })
  let remaining = fraction * legs.reduce((sum, { length }) => sum + length, 0)
  for (const { from, to, length } of legs) {
    if (remaining < length) return lerpPoint(from, to, remaining / length)
    remaining -= length
  }
  return points.at(-1) as Point
}

/** Builds an arrow from `start` to the word “time”, which ends at `right`. */
export function buildTimeAxis(start: Point, right: number, fontSize: number): FigureShape[] {
  const label = wordsShape(t('time'), { x: right, y: start.y, align: 'right' }, { fontSize, style: 'note' })
  return [lineShape([start, { ...start, x: label.box.x - 0.3 * fontSize }], 0.08 * fontSize), label]
}
