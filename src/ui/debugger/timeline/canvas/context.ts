import type { TimelineLayout, TimelineViewport } from '../model/layout.ts'
import type { TimelinePalette } from './palette.ts'

/** What every part of the timeline is drawn with: a context, the layout, the colors and the visible period. */
export interface TimelineSurface {
  readonly context: CanvasRenderingContext2D
  readonly layout: TimelineLayout
  readonly palette: TimelinePalette
  readonly view: TimelineViewport
}

/** A straight line from (x1, y1) to (x2, y2). */
export type Segment = readonly [x1: number, y1: number, x2: number, y2: number]

/** Strokes lines as one path, in the context's current style. */
export function strokeSegments(context: CanvasRenderingContext2D, segments: readonly Segment[]): void {
  context.beginPath()
  for (const [x1, y1, x2, y2] of segments) {
    context.moveTo(x1, y1)
    context.lineTo(x2, y2)
  }
  context.stroke()
}

/**
 * Returns a software-rendered 2D context, or `null` if unavailable. The GPU does not help with small canvases
 * that change every frame, and `willReadFrequently` is the option that makes the browser render without it.
 */
export const getContext2D = (canvas: HTMLCanvasElement): CanvasRenderingContext2D | null =>
  canvas.getContext('2d', { willReadFrequently: true })
