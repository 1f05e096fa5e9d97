import { range, tickStep } from 'd3-array'
import { formatMillisWithoutUnit } from '../../../components/format.ts'
import type { TimelineLayout, TimelineViewport } from '../model/layout.ts'
import { TIMELINE_FONT_SIZE_PX } from '../model/layout.ts'
import type { TimelineSurface } from './context.ts'
import { strokeSegments } from './context.ts'
import type { TimelinePalette } from './palette.ts'

/** A labeled vertical line on the timeline for the interventions at time `at` (µs). */
export interface TimelineInterventionMark {
  readonly at: number
  readonly text: string
  readonly width: number
  /** Whether all interventions that this timeline mark stands for are client commands. */
  readonly isCommand: boolean
  /** The label's row, or −1 if the label does not fit. */
  readonly row: number
}

/** The gap between an intervention's line and its label. */
export const INTERVENTION_LABEL_INSET_PX = 5

/** Returns the canvas font for intervention labels. */
export const interventionLabelFont = ({ fontSize }: TimelineLayout, palette: TimelinePalette): string =>
  `600 ${fontSize}px ${palette['font-ui']}`

const LABEL_HALO_PX = 4

/** Draws a dashed vertical line and a label for each intervention mark in the viewport. */
export function drawInterventionMarks(
  { context, layout, palette, view }: TimelineSurface,
  marks: readonly TimelineInterventionMark[],
): void {
  const { start, microsPerPixel, width } = view
  context.font = interventionLabelFont(layout, palette)
  context.textAlign = 'left'
  context.textBaseline = 'alphabetic'
  const first = start - LABEL_HALO_PX * microsPerPixel
  const last = start + (width + LABEL_HALO_PX) * microsPerPixel
  const inView = marks
    .filter(
      (mark) =>
        mark.at <= last && mark.at + (INTERVENTION_LABEL_INSET_PX + mark.width) * microsPerPixel >= first,
    )
    .map((mark) => ({ ...mark, x: (mark.at - start) / microsPerPixel, baseline: layout.labelRows[mark.row] }))
  const colorOf = (isCommand: boolean) => (isCommand ? palette['msg-client'] : palette.bad)
  const [labels] = layout.labelRows
  const lanes = labels === undefined ? layout.bandTop : labels - layout.fontSize - 1.5
  context.lineWidth = 1.2
  context.setLineDash([3, 3])
  for (const { x, baseline, isCommand } of inView) {
    context.strokeStyle = colorOf(isCommand)
    strokeSegments(context, [[x, 4, x, baseline ?? lanes]])
  }
  context.setLineDash([])
  // A halo in the background color keeps labels readable where lines cross them.
  context.strokeStyle = palette.surface
  context.lineWidth = LABEL_HALO_PX
  context.lineJoin = 'round'
  for (const { x, baseline, text, isCommand } of inView) {
    if (baseline === undefined) continue
    context.strokeText(text, x + INTERVENTION_LABEL_INSET_PX, baseline - 1)
    context.fillStyle = colorOf(isCommand)
    context.fillText(text, x + INTERVENTION_LABEL_INSET_PX, baseline - 1)
  }
}

/** The preferred distance between ticks on the time axis, at the default font size. */
const TICK_SPACING_PX = 110

/** Returns round tick times (µs) within the viewport, roughly `spacing` pixels apart. */
export function computeAxisTicks(
  { start, microsPerPixel, width }: TimelineViewport,
  spacing: number = TICK_SPACING_PX,
): number[] {
  const step = Math.max(1, Math.round(tickStep(0, spacing * microsPerPixel, 1)))
  return range(Math.max(0, Math.ceil(start / step)) * step, start + width * microsPerPixel + 1, step)
}

/** Draws the timeline's ticks and millisecond labels. Does nothing if the layout has no axis. */
export function drawTimeAxis({ context, layout, palette, view }: TimelineSurface): void {
  const { axis } = layout
  if (axis === null) return
  context.font = `500 ${layout.fontSize}px ${palette['font-ui']}`
  context.textBaseline = 'alphabetic'
  context.fillStyle = palette['ink-3']
  context.strokeStyle = palette['line-strong']
  context.lineWidth = 1
  const top = layout.bandTop + layout.bandHeight
  const { start, microsPerPixel, width } = view
  const spacing = TICK_SPACING_PX * (layout.fontSize / TIMELINE_FONT_SIZE_PX)
  const wider = { start: start - (spacing / 2) * microsPerPixel, microsPerPixel, width: width + spacing }
  for (const tick of computeAxisTicks(wider, spacing)) {
    const x = Math.round((tick - start) / microsPerPixel) + 0.5
    strokeSegments(context, [[x, top + 2, x, top + 5]])
    context.textAlign = tick === 0 ? 'left' : 'center'
    context.fillText(formatTick(tick), x, axis)
  }
}

function formatTick(tick: number): string {
  const text = formatMillisWithoutUnit(tick)
  return `${tick % 1000 === 0 ? text.slice(0, -2) : text} ms`
}

/** The opacity of the overlay that dims the timeline to the right of the playhead. */
export const TIMELINE_FUTURE_DIMMING_OPACITY = 0.55
const KNOB_SIZE_PX = 12

/** Draws the playhead at `x` CSS pixels, and dims the timeline to the right of it. */
export function drawPlayhead(
  { context, layout, palette, view: { width } }: TimelineSurface,
  x: number,
): void {
  const { labelRows, bandTop, bandHeight, fontSize } = layout
  const [labels] = labelRows
  context.fillStyle = palette.surface
  context.globalAlpha = TIMELINE_FUTURE_DIMMING_OPACITY
  // Leave the intervention labels undimmed, since they can straddle the playhead.
  context.fillRect(x, 0, width - x, labels === undefined ? bandTop : labels - fontSize - 1)
  context.fillRect(x, bandTop, width - x, bandHeight)
  context.globalAlpha = 1
  context.fillStyle = palette.accent
  context.fillRect(x - 1, 0, 2, bandTop + bandHeight + 3)
  context.beginPath()
  const radius = KNOB_SIZE_PX / 2
  context.roundRect(x - radius, 0, KNOB_SIZE_PX, KNOB_SIZE_PX, [0, 0, radius, radius])
  context.fill()
}
