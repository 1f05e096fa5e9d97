// The geometry of the timeline, on which time runs from left to right. From top to bottom, it has a horizontal lane for
// each server, rows of labels for interventions, a band that shows the terms, and the time axis.

/** The vertical layout of the timeline, in CSS pixels. */
export interface TimelineLayout {
  /** The y coordinate of the first lane. Further lanes are `gap` apart. */
  readonly top: number
  readonly gap: number
  /** The number of lanes. */
  readonly servers: number
  /** The baseline of each row of intervention labels, from the top. */
  readonly labelRows: readonly number[]
  /** The y coordinate of the term band's top edge. */
  readonly bandTop: number
  readonly bandHeight: number
  /** The baseline of the axis labels, or `null` if there is no axis. */
  readonly axis: number | null
  readonly fontSize: number
}

/** The height to assume until the timeline has been measured. */
export const INITIAL_TIMELINE_HEIGHT_PX = 190
const MAX_LANE_GAP_PX = 30
/** The space above the first lane. */
const TOP_MARGIN_PX = { normal: 18, compact: 15 }
const BAND_HEIGHT_PX = { normal: 14, compact: 12 }
/** The vertical distances between the parts, from the top down. Text is measured at its baseline. */
const SPACING_PX = {
  lanesToLabels: 18,
  upperLabelsToBand: 18,
  lowerLabelsToBand: 5,
  bandToAxis: 14,
  axisToBottom: 5,
}
/** A shorter timeline uses the `compact` sizes, and has one row of intervention labels instead of two. */
const COMPACT_HEIGHT_PX = 170
/** The timeline's minimum height in present mode. Must match Timeline.css. */
const PRESENTATION_BASE_HEIGHT_PX = 150
/** The font size at that height. It grows in proportion to the height. */
const PRESENTATION_BASE_FONT_SIZE_PX = 20
/** Sizes in present mode. `laneMargin` is the least space above the first lane and below the last. */
const PRESENTATION_EM = { bandHeight: 1.2, laneMargin: 0.6, maxLaneGap: 2 }
const PRESENTATION_BOTTOM_MARGIN_PX = 2
/** The font size of timeline labels, outside present mode. */
export const TIMELINE_FONT_SIZE_PX = 10.5

/** Lays out the lanes, labels, term band and axis of a timeline that is `height` CSS pixels high. */
export function computeTimelineLayout(height: number, servers: number, presenting = false): TimelineLayout {
  return presenting ? presentationLayout(height, servers) : defaultLayout(height, servers)
}

/** Lays out the timeline for present mode: only the lanes and the term band, with large text. */
function presentationLayout(height: number, servers: number): TimelineLayout {
  const fontSize = (PRESENTATION_BASE_FONT_SIZE_PX * height) / PRESENTATION_BASE_HEIGHT_PX
  const bandHeight = PRESENTATION_EM.bandHeight * fontSize
  const bandTop = height - bandHeight - PRESENTATION_BOTTOM_MARGIN_PX
  const margin = PRESENTATION_EM.laneMargin * fontSize
  const gap = chooseLaneGap(servers, bandTop - 2 * margin, PRESENTATION_EM.maxLaneGap * fontSize)
  const top = (bandTop - gap * (servers - 1)) / 2
  return { top, gap, servers, labelRows: [], bandTop, bandHeight, axis: null, fontSize }
}

/** Stacks the axis, the term band and the labels from the bottom up. The lanes get the height that is left. */
function defaultLayout(height: number, servers: number): TimelineLayout {
  const size = height < COMPACT_HEIGHT_PX ? 'compact' : 'normal'
  const axis = height - SPACING_PX.axisToBottom
  const bandHeight = BAND_HEIGHT_PX[size]
  const bandTop = axis - SPACING_PX.bandToAxis - bandHeight
  const lowerRow = bandTop - SPACING_PX.lowerLabelsToBand
  const labelRows = size === 'compact' ? [lowerRow] : [bandTop - SPACING_PX.upperLabelsToBand, lowerRow]
  const top = TOP_MARGIN_PX[size]
  const bottom = (labelRows[0] ?? bandTop) - SPACING_PX.lanesToLabels
  const gap = chooseLaneGap(servers, bottom - top, MAX_LANE_GAP_PX)
  // Center the lanes if they do not fill the height.
  const spareHeight = Math.max(0, bottom - top - gap * (servers - 1))
  const fontSize = TIMELINE_FONT_SIZE_PX
  return { top: top + spareHeight / 2, gap, servers, labelRows, bandTop, bandHeight, axis, fontSize }
}

/** Returns the distance between lanes that spreads them over `height`, up to `maxGap`. It is 0 for a single lane. */
const chooseLaneGap = (servers: number, height: number, maxGap: number): number =>
  servers > 1 ? Math.min(maxGap, height / (servers - 1)) : 0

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
