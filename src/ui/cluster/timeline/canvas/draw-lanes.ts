import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import {
  findLastIndexAtOrBeforeTime,
  type TimelineLaneData,
  type TimelineTermStart,
} from '../model/lane-indexes.ts'
import { serverLaneY, timeToViewportX } from '../model/layout.ts'
import type { TimelineSurface } from './context.ts'
import { strokeSegments } from './context.ts'
import type { TimelinePalette } from './palette.ts'
import { timelineTermColor } from './palette.ts'
import { fitTermLabel, TERM_LABEL_INSET_PX, termLabelFont } from './term-label.ts'

/**
 * Draws the lanes and the term band. The last status and term extend to the right edge, so the caller must
 * clip them.
 */
export function drawLanes(surface: TimelineSurface, { lanes, termStarts }: TimelineLaneData): void {
  for (const [i, statuses] of lanes.entries()) drawLane(surface, statuses, serverLaneY(surface.layout, i + 1))
  drawTermBand(surface, termStarts)
}

/** Draws a server's role, term and state over time. */
function drawLane(surface: TimelineSurface, statuses: readonly ServerStatusChange[], y: number): void {
  const { context, view } = surface
  for (let i = findLastIndexAtOrBeforeTime(statuses, view.start); i < statuses.length; i++) {
    const status = statuses[i] as ServerStatusChange
    const x1 = Math.max(timeToViewportX(view, status.at), -10)
    if (x1 > view.width) break
    const x2 = Math.min(timeToViewportX(view, statuses[i + 1]?.at ?? Infinity), view.width + 10)
    // Keeps the dash pattern continuous across tiles.
    context.lineDashOffset = x1 - timeToViewportX(view, status.at)
    if (x2 > x1) drawStatus(surface, status, { x1, x2, y })
  }
}

/** Draws a thin, full-width guide line for each server's lane. */
export function drawLaneGuides({ context, layout, palette, view }: TimelineSurface): void {
  for (let server = 1; server <= layout.servers; server++)
    drawStretch(context, { x1: 0, x2: view.width, y: serverLaneY(layout, server) }, palette.line, 1)
}

/** A part of a lane, in CSS pixels. */
type Stretch = Readonly<Record<'x1' | 'x2' | 'y', number>>

function drawStatus(
  { context, palette }: TimelineSurface,
  status: ServerStatusChange,
  stretch: Stretch,
): void {
  const { role, term, state } = status
  const color = timelineTermColor(palette, term)
  if (state === 'down') {
    drawStretch(context, stretch, palette.surface, 3)
    drawStretch(context, stretch, palette.edge, 2, [2, 5])
  } else if (role === 'leader') drawLeader(context, stretch, color, state === 'paused')
  else if (role === 'candidate') drawStretch(context, stretch, color, 4, [5, 3])
  else if (role === 'pre-candidate') drawStretch(context, stretch, color, 3, [1.5, 3.5])
  else if (state === 'up') drawStretch(context, stretch, palette.edge, 1.6)
  if (state === 'paused') drawPaused(context, stretch, palette)
}

/** Draws a period of leadership on a server's timeline lane as a rounded bar from `x1` to `x2`. */
function drawLeader(
  context: CanvasRenderingContext2D,
  { x1, x2, y }: Stretch,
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

/** Draws a period in which a server was paused, as a double line that starts with a pause symbol. */
function drawPaused(
  context: CanvasRenderingContext2D,
  { x1, x2, y }: Stretch,
  palette: TimelinePalette,
): void {
  drawStretch(context, { x1, x2, y: y - 2 }, palette.warn, 1)
  drawStretch(context, { x1, x2, y: y + 2 }, palette.warn, 1)
  if (x2 - x1 < 12) return
  context.fillStyle = palette.surface
  context.fillRect(x1, y - 5.5, 10, 11)
  context.fillStyle = palette.warn
  context.fillRect(x1 + 2, y - 4.5, 2, 9)
  context.fillRect(x1 + 6, y - 4.5, 2, 9)
}

function drawStretch(
  context: CanvasRenderingContext2D,
  { x1, x2, y }: Stretch,
  color: string,
  width: number,
  dash: number[] = [],
): void {
  context.strokeStyle = color
  context.lineWidth = width
  context.setLineDash(dash)
  strokeSegments(context, [[x1, y, x2, y]])
  context.setLineDash([])
}

/** Draws the colored band below the lanes that shows the cluster's highest term over time. */
function drawTermBand(surface: TimelineSurface, termStarts: readonly TimelineTermStart[]): void {
  const { context, palette, view } = surface
  const { bandTop, bandHeight } = surface.layout
  context.font = termLabelFont(bandHeight, palette)
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  for (let i = findLastIndexAtOrBeforeTime(termStarts, view.start); i < termStarts.length; i++) {
    const start = termStarts[i] as TimelineTermStart
    const { at, term } = start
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
    const text = fitTermLabel(context, start, to - from - TERM_LABEL_INSET_PX - 5)
    if (text !== '') context.fillText(text, from + TERM_LABEL_INSET_PX, bandTop + bandHeight / 2 + 0.5)
  }
}
