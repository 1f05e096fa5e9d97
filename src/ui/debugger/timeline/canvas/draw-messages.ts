import { group } from 'd3-array'
import {
  getCandidateIdFromMessageRecord,
  getMessageLineStyle,
  MESSAGE_LINE_STYLES,
  type MessageLineStyle,
  type PlacedMessageLine,
} from '../model/message-lines.ts'
import { type Segment, strokeSegments, type TimelineSurface } from './context.ts'
import { type TimelinePalette, timelineTermColor } from './palette.ts'

interface Stroke {
  readonly color: keyof TimelinePalette
  readonly width: number
  readonly alpha: number
  /** The canvas dash pattern, which distinguishes message types without relying on color. */
  readonly dash: readonly number[]
}

const STROKES: Readonly<Record<MessageLineStyle, Stroke>> = {
  heartbeat: { color: 'msg-heartbeat', width: 0.9, alpha: 0.38, dash: [] },
  heartbeatReply: { color: 'msg-accept', width: 0.8, alpha: 0.28, dash: [] },
  client: { color: 'msg-client', width: 1.4, alpha: 0.9, dash: [] },
  append: { color: 'msg-append', width: 1.4, alpha: 0.85, dash: [] },
  snapshot: { color: 'msg-append', width: 3.4, alpha: 0.85, dash: [] },
  preVote: { color: 'msg-vote', width: 1.4, alpha: 0.95, dash: [1.5, 3] },
  preAccept: { color: 'msg-accept', width: 1.4, alpha: 0.95, dash: [1.5, 3] },
  timeoutNow: { color: 'msg-vote', width: 3, alpha: 0.95, dash: [] },
  accept: { color: 'msg-accept', width: 1.3, alpha: 0.85, dash: [] },
  vote: { color: 'msg-vote', width: 1.7, alpha: 0.95, dash: [7, 2] },
  refuse: { color: 'msg-refuse', width: 1.7, alpha: 0.95, dash: [3, 2.5] },
}

const CROSS_RADIUS_PX = 3
const CROSS_LINE_WIDTH_PX = 1.3
const MIN_CROSS_ALPHA = 0.7
/** The spacing between server lanes below which message lines are drawn thinner. */
const TIGHT_LANE_GAP_PX = 15
const TIGHT_WIDTH_FACTOR = 0.75

/**
 * Draws messages as lines between the timeline's lanes. A lost message ends in a cross. Lines that look the same are
 * stroked together as one path.
 */
export function drawMessageLines(
  { context, layout, palette }: TimelineSurface,
  lines: readonly PlacedMessageLine[],
): void {
  const areLanesTight = layout.gap < TIGHT_LANE_GAP_PX && layout.servers > 1
  const widthFactor = areLanesTight ? TIGHT_WIDTH_FACTOR : 1
  const byStyleAndCandidate = group(
    lines,
    ({ record }) => getMessageLineStyle(record),
    ({ record }) => getCandidateIdFromMessageRecord(record),
  )
  for (const style of MESSAGE_LINE_STYLES) {
    const { color, width, alpha, dash } = STROKES[style]
    for (const [candidate, batch] of byStyleAndCandidate.get(style) ?? []) {
      // Vote requests and granted votes get a color per candidate, which makes split votes visible. The candidate's ID
      // picks one of the term colors.
      context.strokeStyle = candidate === null ? palette[color] : timelineTermColor(palette, candidate)
      context.lineWidth = width * widthFactor
      context.globalAlpha = alpha
      context.setLineDash([...dash])
      strokeSegments(context, batch.map(toSegment))
      context.setLineDash([])

      // Cross out the ends of the lost messages.
      context.globalAlpha = Math.max(alpha, MIN_CROSS_ALPHA)
      context.lineWidth = CROSS_LINE_WIDTH_PX
      strokeSegments(context, batch.filter(({ record }) => record.lossReason).flatMap(toCross))
    }
  }
  context.globalAlpha = 1
}

const toSegment = ({ x1, y1, x2, y2 }: PlacedMessageLine): Segment => [x1, y1, x2, y2]

/** Returns the two diagonals of a cross at the end of a line. */
const toCross = ({ x2: x, y2: y }: PlacedMessageLine): Segment[] => [
  [x - CROSS_RADIUS_PX, y - CROSS_RADIUS_PX, x + CROSS_RADIUS_PX, y + CROSS_RADIUS_PX],
  [x + CROSS_RADIUS_PX, y - CROSS_RADIUS_PX, x - CROSS_RADIUS_PX, y + CROSS_RADIUS_PX],
]

/** Draws over a hovered or selected message's line in the accent color. */
export function drawHighlightedMessageLine(
  { context, palette }: TimelineSurface,
  line: PlacedMessageLine,
  width: number,
): void {
  context.strokeStyle = palette.accent
  context.lineWidth = width
  context.lineCap = 'round'
  strokeSegments(context, [toSegment(line)])
  context.lineCap = 'butt'
}
