/** The vertical layout of the timeline, in CSS pixels. */
export interface TimelineLayout {
  /** The y coordinate of the first lane. Further lanes are `gap` apart. */
  readonly top: number
  readonly gap: number
  readonly servers: number
  /** The baseline of each row of intervention labels. */
  readonly labelRows: readonly number[]
  readonly bandTop: number
  readonly bandHeight: number
  /** The baseline of the axis labels, or `null` if there is no axis. */
  readonly axis: number | null
  readonly fontSize: number
}

const MAX_LANE_GAP_PX = 30
/** The timeline height below which intervention labels get one row instead of two. */
const COMPACT_HEIGHT_PX = 170
/** The timeline's minimum height in presentation mode. Must match Timeline.css. */
const PRESENTATION_BASE_HEIGHT_PX = 150
/** The font size of timeline labels, outside presentation mode. */
export const TIMELINE_FONT_SIZE_PX = 10.5

/** Lays out the lanes, labels, term band and axis of a timeline that is `height` CSS pixels high. */
export function computeTimelineLayout(height: number, servers: number, presenting = false): TimelineLayout {
  return presenting ? presentationLayout(height, servers) : defaultLayout(height, servers)
}

/** Lays out the timeline for presentation mode: only the lanes and the term band, with large text. */
function presentationLayout(height: number, servers: number): TimelineLayout {
  const fontSize = (20 * height) / PRESENTATION_BASE_HEIGHT_PX
  const bandHeight = 1.2 * fontSize
  const bandTop = height - bandHeight - 2
  const edge = 0.6 * fontSize
  const gap = servers > 1 ? Math.min(2 * fontSize, (bandTop - 2 * edge) / (servers - 1)) : 0
  const top = (bandTop - gap * (servers - 1)) / 2
  return { top, gap, servers, labelRows: [], bandTop, bandHeight, axis: null, fontSize }
}

function defaultLayout(height: number, servers: number): TimelineLayout {
  const isCompact = height < COMPACT_HEIGHT_PX
  const axis = height - 5
  const bandHeight = isCompact ? 12 : 14
  const bandTop = axis - 14 - bandHeight
  const labelRows = isCompact ? [bandTop - 5] : [bandTop - 18, bandTop - 5]
  const top = isCompact ? 15 : 18
  const bottom = (labelRows[0] ?? bandTop) - 18
  const gap = servers > 1 ? Math.min(MAX_LANE_GAP_PX, (bottom - top) / (servers - 1)) : 0
  // Center the lanes if they do not fill the height.
  const free = Math.max(0, bottom - top - gap * (servers - 1))
  const fontSize = TIMELINE_FONT_SIZE_PX
  return { top: top + free / 2, gap, servers, labelRows, bandTop, bandHeight, axis, fontSize }
}

/** Returns the y coordinate of a server's timeline lane, in CSS pixels. */
export const serverLaneY = ({ top, gap }: TimelineLayout, server: number): number => top + (server - 1) * gap

/** Whether two layouts put the lanes and the term band at the same positions. */
export const isSameTimelineLayout = (a: TimelineLayout, b: TimelineLayout): boolean =>
  a.top === b.top && a.gap === b.gap && a.servers === b.servers && a.bandTop === b.bandTop

/**
 * A visible range of the timeline: it begins at `start` µs and spans `width` CSS pixels at `microsPerPixel` µs
 * each.
 */
export interface TimelineViewport {
  readonly start: number
  readonly microsPerPixel: number
  readonly width: number
}

/** Converts a simulated time (µs) to CSS pixels from the viewport's left edge. */
export const timeToViewportX = ({ start, microsPerPixel }: TimelineViewport, time: number): number =>
  (time - start) / microsPerPixel
