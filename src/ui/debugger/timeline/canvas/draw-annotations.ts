// Draws what surrounds the servers' lanes on the timeline: the marks of interventions, the time axis and the playhead.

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
  /** The width of the text, in CSS pixels. */
  readonly width: number
  /** Whether all of the mark's interventions are client commands. */
  readonly isCommand: boolean
  /** The label's row, or `null` if the label does not fit. */
  readonly row: number | null
}

/** Returns the y coordinate of the baseline of a mark's label, or `undefined` if the label is not shown. */
export const findLabelBaseline = (
  { row }: TimelineInterventionMark,
  layout: TimelineLayout,
): number | undefined => (row === null ? undefined : layout.labelRows[row])

/** The gap between an intervention's line and its label. */
export const INTERVENTION_LABEL_INSET_PX = 5

/** Returns the canvas font for intervention labels. */
export const interventionLabelFont = ({ fontSize }: TimelineLayout, palette: TimelinePalette): string =>
  `600 ${fontSize}px ${palette['font-ui']}`

/** The width of the outline in the background color that keeps a label readable where lines cross it. */
const LABEL_HALO_PX = 4
/** The y coordinate at which a mark's line starts. */
const MARK_TOP_PX = 4
/** Two things stop just above the labels: the line of an unlabeled mark, and the dimming right of the playhead. */
const GAP_ABOVE_LABELS_PX = { line: 1.5, dimming: 1 }

/** Returns the y coordinate `gap` pixels above the label rows, or the term band's top if there are no such rows. */
function findBottomOfLanes({ labelRows, bandTop, fontSize }: TimelineLayout, gap: number): number {
  const [topBaseline] = labelRows
  return topBaseline === undefined ? bandTop : topBaseline - fontSize - gap
}

/** Draws a dashed vertical line and a label for each intervention mark in the viewport. */
export function drawInterventionMarks(
  { context, layout, palette, view }: TimelineSurface,
  marks: readonly TimelineInterventionMark[],
): void {
  const { start, microsPerPixel, width } = view
  context.font = interventionLabelFont(layout, palette)
  context.textAlign = 'left'
  context.textBaseline = 'alphabetic'
  const fromTime = start - LABEL_HALO_PX * microsPerPixel
  const toTime = start + (width + LABEL_HALO_PX) * microsPerPixel
  const labelEndTime = (mark: TimelineInterventionMark) =>
    mark.at + (INTERVENTION_LABEL_INSET_PX + mark.width) * microsPerPixel
  const inView = marks
    .filter((mark) => mark.at <= toTime && labelEndTime(mark) >= fromTime)
    .map((mark) => ({
      ...mark,
      x: (mark.at - start) / microsPerPixel,
      baseline: findLabelBaseline(mark, layout),
    }))
  const colorOf = (isCommand: boolean) => (isCommand ? palette['msg-client'] : palette.bad)
  const lanesBottom = findBottomOfLanes(layout, GAP_ABOVE_LABELS_PX.line)

  context.lineWidth = 1.2
  context.setLineDash([3, 3])
  for (const { x, baseline, isCommand } of inView) {
    context.strokeStyle = colorOf(isCommand)
    strokeSegments(context, [[x, MARK_TOP_PX, x, baseline ?? lanesBottom]])
  }
  context.setLineDash([])

  // Draw the labels after all the lines, so that their halos cover the lines.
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
/** Where a tick starts and ends, measured down from the term band. */
const TICK_PX = { top: 2, bottom: 5 }

/** Returns round tick times (µs) within the viewport, roughly `spacing` pixels apart. */
export function computeAxisTicks(
  { start, microsPerPixel, width }: TimelineViewport,
  spacing: number = TICK_SPACING_PX,
): number[] {
  const interval = Math.max(1, Math.round(tickStep(0, spacing * microsPerPixel, 1)))
  const firstTick = Math.max(0, Math.ceil(start / interval)) * interval
  const end = start + width * microsPerPixel
  return range(firstTick, end + 1, interval)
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
  const bandBottom = layout.bandTop + layout.bandHeight
  const { start, microsPerPixel, width } = view
  const spacing = TICK_SPACING_PX * (layout.fontSize / TIMELINE_FONT_SIZE_PX)
  // Include the ticks just outside the viewport, because their labels reach into it.
  const widerView = { start: start - (spacing / 2) * microsPerPixel, microsPerPixel, width: width + spacing }
  for (const tick of computeAxisTicks(widerView, spacing)) {
    // A line that is 1 pixel wide is sharp only if it runs through the middle of a pixel.
    const x = Math.round((tick - start) / microsPerPixel) + 0.5
    strokeSegments(context, [[x, bandBottom + TICK_PX.top, x, bandBottom + TICK_PX.bottom]])
    context.textAlign = tick === 0 ? 'left' : 'center'
    context.fillText(formatTick(tick), x, axis)
  }
}

/** Formats a time (µs) in milliseconds, without the ".0" of a whole number. */
function formatTick(tick: number): string {
  const text = formatMillisWithoutUnit(tick)
  const isWholeMillis = tick % 1000 === 0
  return `${isWholeMillis ? text.slice(0, -'.0'.length) : text} ms`
}

/** The opacity of the overlay that dims the timeline to the right of the playhead. */
export const TIMELINE_FUTURE_DIMMING_OPACITY = 0.55
const KNOB_SIZE_PX = 12
const PLAYHEAD_WIDTH_PX = 2
/** How far the playhead extends below the term band. */
const PLAYHEAD_OVERHANG_PX = 3

/** Draws the playhead at `x` CSS pixels, and dims the timeline to the right of it. */
export function drawPlayhead(
  { context, layout, palette, view: { width } }: TimelineSurface,
  x: number,
): void {
  const { bandTop, bandHeight } = layout
  context.fillStyle = palette.surface
  context.globalAlpha = TIMELINE_FUTURE_DIMMING_OPACITY
  // Leave the intervention labels undimmed, since they can straddle the playhead.
  context.fillRect(x, 0, width - x, findBottomOfLanes(layout, GAP_ABOVE_LABELS_PX.dimming))
  context.fillRect(x, bandTop, width - x, bandHeight)
  context.globalAlpha = 1
  context.fillStyle = palette.accent
  context.fillRect(
    x - PLAYHEAD_WIDTH_PX / 2,
    0,
    PLAYHEAD_WIDTH_PX,
    bandTop + bandHeight + PLAYHEAD_OVERHANG_PX,
  )
  context.beginPath()
  const radius = KNOB_SIZE_PX / 2
  context.roundRect(x - radius, 0, KNOB_SIZE_PX, KNOB_SIZE_PX, [0, 0, radius, radius])
  context.fill()
}
