import type { ServerStatusChange } from '../../../core/simulation/columns.ts'
import type { Context2D } from '../../canvas/painting.ts'
import { fitTermLabel, TERM_LABEL_INSET_PX, termLabelFont } from './band-name.ts'
import { findIndexAtTime, type TimelineLaneSlice } from './condition-index.ts'
import { serverLaneY, type TimelineLayout } from './layout.ts'
import { type TimelinePalette, timelineTermColor } from './palette.ts'
import { type TimelineViewport, timeToViewportX } from './view.ts'

/**
 * Draws each server's role, term and state over time. The last status extends to the right edge, so the
 * caller must clip it.
 */
export function drawServerLanes(
  context: Context2D,
  { lanes }: TimelineLaneSlice,
  layout: TimelineLayout,
  palette: TimelinePalette,
  view: TimelineViewport,
): void {
  for (let server = 1; server <= layout.servers; server++) {
    const y = serverLaneY(layout, server)
    const list = lanes[server - 1] ?? []
    for (let i = findIndexAtTime(list, view.start); i < list.length; i++) {
      const status = list[i] as ServerStatusChange
      const x1 = Math.max(timeToViewportX(view, status.at), -10)
      if (x1 > view.width) break
      const x2 = Math.min(timeToViewportX(view, list[i + 1]?.at ?? Infinity), view.width + 10)
      // Keeps the dash pattern continuous across tiles.
      context.lineDashOffset = x1 - timeToViewportX(view, status.at)
      if (x2 > x1) drawStatusSegment(context, status, x1, x2, y, palette)
    }
  }
  context.globalAlpha = 1
  context.setLineDash([])
}

/** Draws a thin, full-width guide line for each server's lane. */
export function drawLaneGuides(
  context: Context2D,
  layout: TimelineLayout,
  palette: TimelinePalette,
  { width }: TimelineViewport,
): void {
  for (let server = 1; server <= layout.servers; server++) {
    drawHorizontalLine(context, 0, width, serverLaneY(layout, server), palette.line, 1)
  }
}

function drawStatusSegment(
  context: Context2D,
  { role, term, state }: ServerStatusChange,
  x1: number,
  x2: number,
  y: number,
  palette: TimelinePalette,
): void {
  context.lineCap = 'butt'
  context.globalAlpha = 1
  context.setLineDash([])
  if (state === 'down') {
    drawHorizontalLine(context, x1, x2, y, palette.surface, 3)
    context.setLineDash([2, 5])
    drawHorizontalLine(context, x1, x2, y, palette.edge, 2)
    return
  }
  if (role === 'leader') drawLeader(context, x1, x2, y, timelineTermColor(palette, term), state === 'paused')
  else if (role !== 'follower') {
    // Pre-candidates get finer dashes than candidates.
    const [dash, width] = role === 'candidate' ? ([[5, 3], 4] as const) : ([[1.5, 3.5], 3] as const)
    context.setLineDash([...dash])
    drawHorizontalLine(context, x1, x2, y, timelineTermColor(palette, term), width)
    context.setLineDash([])
  } else if (state === 'up') drawHorizontalLine(context, x1, x2, y, palette.edge, 1.6)
  if (state === 'paused') drawPaused(context, x1, x2, y, palette)
}

/** Draws a rounded bar, which shrinks to a dot for a brief leadership. */
function drawLeader(
  context: Context2D,
  x1: number,
  x2: number,
  y: number,
  color: string,
  faint: boolean,
): void {
  context.globalAlpha = faint ? 0.35 : 1
  context.fillStyle = color
  context.beginPath()
  context.roundRect(x1, y - 3.5, Math.max(x2 - x1, 2), 7, 3.5)
  context.fill()
  context.globalAlpha = 1
}

/** Draws a double line that starts with a pause symbol. */
function drawPaused(context: Context2D, x1: number, x2: number, y: number, palette: TimelinePalette): void {
  drawHorizontalLine(context, x1, x2, y - 2, palette.warn, 1)
  drawHorizontalLine(context, x1, x2, y + 2, palette.warn, 1)
  if (x2 - x1 < 12) return
  context.fillStyle = palette.surface
  context.fillRect(x1, y - 5.5, 10, 11)
  context.fillStyle = palette.warn
  context.fillRect(x1 + 2, y - 4.5, 2, 9)
  context.fillRect(x1 + 6, y - 4.5, 2, 9)
}

function drawHorizontalLine(
  context: Context2D,
  x1: number,
  x2: number,
  y: number,
  color: string,
  width: number,
): void {
  context.strokeStyle = color
  context.lineWidth = width
  context.beginPath()
  context.moveTo(x1, y)
  context.lineTo(x2, y)
  context.stroke()
}

/** Draws the colored band below the lanes that shows the cluster's highest term over time. */
export function drawTermBand(
  context: Context2D,
  { termStarts }: TimelineLaneSlice,
  { bandTop, bandHeight }: TimelineLayout,
  palette: TimelinePalette,
  view: TimelineViewport,
): void {
  context.font = termLabelFont(bandHeight, palette)
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  for (let i = findIndexAtTime(termStarts, view.start); i < termStarts.length; i++) {
    const { at, term } = termStarts[i] as { at: number; term: number }
    const from = timeToViewportX(view, at)
    const x1 = Math.max(from, -8)
    if (x1 > view.width) return
    const to = timeToViewportX(view, termStarts[i + 1]?.at ?? Infinity) - 1.5
    const x2 = Math.min(to, view.width + 8)
    if (x2 <= x1) continue
    context.fillStyle = term === 0 ? palette.line : timelineTermColor(palette, term)
    context.beginPath()
    context.roundRect(x1, bandTop, x2 - x1, bandHeight, Math.min(4, (x2 - x1) / 2))
    context.fill()
    context.fillStyle = term === 0 ? palette['ink-2'] : palette.surface
    const text = fitTermLabel(context, term, to - from - TERM_LABEL_INSET_PX - 5)
    if (text !== '') context.fillText(text, from + TERM_LABEL_INSET_PX, bandTop + bandHeight / 2 + 0.5)
  }
}
