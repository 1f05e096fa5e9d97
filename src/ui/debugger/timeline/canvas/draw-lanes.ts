// Draws the timeline's lanes and term band. A lane is a horizontal line whose style shows one server's role and state
// over time, such as a thick bar while it leads. The band below the lanes has a colored segment for each term.

import type { ServerStatusChange } from '#core/simulation/history/records.ts'
import {
  findLastIndexAtOrBeforeTime,
  type TimelineLaneData,
  type TimelineTermStart,
} from '../model/lane-indexes.ts'
import { serverLaneY, timeToViewportX } from '../model/layout.ts'
import { strokeSegments, type TimelineSurface } from './context.ts'
import { type TimelinePalette, timelineTermColor } from './palette.ts'
import { fitTermLabel, getTermColors, TERM_GAP_PX, TERM_LABEL_INSET_PX, termLabelFont } from './term-label.ts'

/** Shapes are cut off this far outside the viewport, so that a rounded end does not show at its edge. */
const OVERDRAW_PX = { lane: 10, band: 8 }

interface LineStyle {
  readonly width: number
  /** The lengths of a dash and of a gap. The line is solid without them. */
  readonly dash?: number[]
}

const LINE_STYLES = {
  guide: { width: 1 },
  follower: { width: 1.6 },
  preCandidate: { width: 3, dash: [1.5, 3.5] },
  candidate: { width: 4, dash: [5, 3] },
  crashed: { width: 2, dash: [2, 5] },
  /** Drawn in the background color to hide the guide line, which would show between a crashed server's dashes. */
  eraser: { width: 3 },
  paused: { width: 1 },
} satisfies Record<string, LineStyle>

const LEADER_BAR_PX = { height: 7, minWidth: 2 }
const PAUSED_LEADER_OPACITY = 0.35
/** How far each of a paused server's two lines is from the middle of its lane. */
const PAUSED_LINE_OFFSET_PX = 2
const MIN_WIDTH_FOR_PAUSE_SYMBOL_PX = 12
const MAX_TERM_RADIUS_PX = 4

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
    const x1 = Math.max(timeToViewportX(view, status.at), -OVERDRAW_PX.lane)
    if (x1 > view.width) break
    const x2 = Math.min(timeToViewportX(view, statuses[i + 1]?.at ?? Infinity), view.width + OVERDRAW_PX.lane)
    // The timeline is drawn in separate tiles. Count the dashes from the status's start, so that they line up.
    context.lineDashOffset = x1 - timeToViewportX(view, status.at)
    if (x2 > x1) drawStatus(surface, status, { x1, x2, y })
  }
}

/** Draws a thin, full-width guide line for each server's lane. */
export function drawLaneGuides({ context, layout, palette, view }: TimelineSurface): void {
  for (let server = 1; server <= layout.servers; server++)
    drawStretch(
      context,
      { x1: 0, x2: view.width, y: serverLaneY(layout, server) },
      palette.line,
      LINE_STYLES.guide,
    )
}

/** A horizontal part of a lane, from `x1` to `x2` at height `y`, in CSS pixels. */
type Stretch = Readonly<Record<'x1' | 'x2' | 'y', number>>

function drawStatus(
  { context, palette }: TimelineSurface,
  status: ServerStatusChange,
  stretch: Stretch,
): void {
  const { role, term, state } = status
  const color = timelineTermColor(palette, term)
  if (state === 'down') {
    drawStretch(context, stretch, palette.surface, LINE_STYLES.eraser)
    drawStretch(context, stretch, palette.edge, LINE_STYLES.crashed)
  } else if (role === 'leader')
    drawLeader(context, stretch, color, state === 'paused' ? PAUSED_LEADER_OPACITY : 1)
  else if (role === 'candidate') drawStretch(context, stretch, color, LINE_STYLES.candidate)
  else if (role === 'pre-candidate') drawStretch(context, stretch, color, LINE_STYLES.preCandidate)
  else if (state === 'up') drawStretch(context, stretch, palette.edge, LINE_STYLES.follower)
  if (state === 'paused') drawPaused(context, stretch, palette)
}

/** Draws a period of leadership on a server's timeline lane as a rounded bar from `x1` to `x2`. */
function drawLeader(
  context: CanvasRenderingContext2D,
  { x1, x2, y }: Stretch,
  color: string,
  opacity: number,
): void {
  const { height, minWidth } = LEADER_BAR_PX
  context.globalAlpha = opacity
  context.fillStyle = color
  context.beginPath()
  context.roundRect(x1, y - height / 2, Math.max(x2 - x1, minWidth), height, height / 2)
  context.fill()
  context.globalAlpha = 1
}

/** Draws a period in which a server was paused, as a double line that starts with a pause symbol. */
function drawPaused(
  context: CanvasRenderingContext2D,
  { x1, x2, y }: Stretch,
  palette: TimelinePalette,
): void {
  drawStretch(context, { x1, x2, y: y - PAUSED_LINE_OFFSET_PX }, palette.warn, LINE_STYLES.paused)
  drawStretch(context, { x1, x2, y: y + PAUSED_LINE_OFFSET_PX }, palette.warn, LINE_STYLES.paused)
  if (x2 - x1 < MIN_WIDTH_FOR_PAUSE_SYMBOL_PX) return
  // The pause symbol is two vertical bars on a patch of the background color.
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
  { width, dash = [] }: LineStyle,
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
    const termStart = termStarts[i] as TimelineTermStart
    const startX = timeToViewportX(view, termStart.at)
    const x1 = Math.max(startX, -OVERDRAW_PX.band)
    if (x1 > view.width) return
    const endX = timeToViewportX(view, termStarts[i + 1]?.at ?? Infinity) - TERM_GAP_PX
    const x2 = Math.min(endX, view.width + OVERDRAW_PX.band)
    if (x2 <= x1) continue
    const colors = getTermColors(palette, termStart.term)
    context.fillStyle = colors.background
    context.beginPath()
    context.roundRect(x1, bandTop, x2 - x1, bandHeight, Math.min(MAX_TERM_RADIUS_PX, (x2 - x1) / 2))
    context.fill()
    context.fillStyle = colors.text
    const text = fitTermLabel(context, termStart, endX - startX)
    if (text !== '') context.fillText(text, startX + TERM_LABEL_INSET_PX, bandTop + bandHeight / 2 + 0.5)
  }
}
