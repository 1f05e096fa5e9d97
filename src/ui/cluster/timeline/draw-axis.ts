import { range, tickStep } from 'd3'
import type { Context2D } from '../../canvas/painting.ts'
import { formatMillis } from '../../components/format.ts'
import { TIMELINE_FONT_SIZE_PX, type TimelineLayout } from './layout.ts'
import type { TimelinePalette } from './palette.ts'
import type { TimelineViewport } from './view.ts'

/** The preferred tick spacing at the default font size. */
const TICK_SPACING_PX = 110

/** Returns round tick times (µs) within the viewport, roughly `spacing` pixels apart. */
export function computeAxisTicks(
  { start, perPixel, width }: TimelineViewport,
  spacing: number = TICK_SPACING_PX,
): number[] {
  const step = Math.max(1, Math.round(tickStep(0, spacing * perPixel, 1)))
  return range(Math.max(0, Math.ceil(start / step)) * step, start + width * perPixel + 1, step)
}

/** Draws the timeline's ticks and millisecond labels. Does nothing if the layout has no axis. */
export function drawTimeAxis(
  context: Context2D,
  layout: TimelineLayout,
  palette: TimelinePalette,
  view: TimelineViewport,
): void {
  const { axis } = layout
  if (axis === null) return
  context.font = `500 ${layout.fontSize}px ${palette['font-ui']}`
  context.textBaseline = 'alphabetic'
  context.fillStyle = palette['ink-3']
  context.strokeStyle = palette['line-strong']
  context.lineWidth = 1
  const top = layout.bandTop + layout.bandHeight
  const { start, perPixel, width } = view
  const spacing = TICK_SPACING_PX * (layout.fontSize / TIMELINE_FONT_SIZE_PX)
  const wider = { start: start - (spacing / 2) * perPixel, perPixel, width: width + spacing }
  for (const tick of computeAxisTicks(wider, spacing)) {
    const x = Math.round((tick - start) / perPixel) + 0.5
    context.beginPath()
    context.moveTo(x, top + 2)
    context.lineTo(x, top + 5)
    context.stroke()
    context.textAlign = tick === 0 ? 'left' : 'center'
    context.fillText(formatTick(tick), x, axis)
  }
}

function formatTick(tick: number): string {
  const text = formatMillis(tick)
  return `${tick % 1000 === 0 ? text.slice(0, -2) : text} ms`
}
