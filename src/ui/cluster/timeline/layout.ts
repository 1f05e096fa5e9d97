/** Where things stand between the timeline's upper and lower edge, in CSS pixels. */
export interface TimelineLayout {
  /** The first lane, and the distance from lane to lane. */
  readonly top: number
  readonly gap: number
  readonly servers: number
  /** The bottom line of each row of labels of interventions. */
  readonly labelRows: readonly number[]
  readonly bandTop: number
  readonly bandHeight: number
  /** The bottom line of the axis' numbers; `null` if there are none. */
  readonly axis: number | null
  /** The size of labels and numbers. */
  readonly fontSize: number
}

const MAX_LANE_GAP_PX = 30
/** Below this height one row of labels has to do. */
const COMPACT_HEIGHT_PX = 170
/** The height that is enlarged for a projector, as Timeline.css has it for a small one. */
const PRESENTATION_BASE_HEIGHT_PX = 150
/** The usual size of labels and numbers. */
export const TIMELINE_FONT_SIZE_PX = 10.5

export function computeTimelineLayout(height: number, servers: number, presenting = false): TimelineLayout {
  return presenting ? presentationLayout(height, servers) : defaultLayout(height, servers)
}

/** For a projector there are lanes and terms, in words that the back row can read, and no smaller print. */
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
  const low = height < COMPACT_HEIGHT_PX
  const axis = height - 5
  const bandHeight = low ? 12 : 14
  const bandTop = axis - 14 - bandHeight
  const labelRows = low ? [bandTop - 5] : [bandTop - 18, bandTop - 5]
  const top = low ? 15 : 18
  const bottom = (labelRows[0] ?? bandTop) - 18
  const gap = servers > 1 ? Math.min(MAX_LANE_GAP_PX, (bottom - top) / (servers - 1)) : 0
  // A cluster too small to fill the room stands in its middle.
  const free = Math.max(0, bottom - top - gap * (servers - 1))
  return {
    top: top + free / 2,
    gap,
    servers,
    labelRows,
    bandTop,
    bandHeight,
    axis,
    fontSize: TIMELINE_FONT_SIZE_PX,
  }
}

/** The height of a server's lane. */
export const serverLaneY = ({ top, gap }: TimelineLayout, server: number): number => top + (server - 1) * gap

export const isSameTimelineLayout = (a: TimelineLayout, b: TimelineLayout): boolean =>
  a.top === b.top && a.gap === b.gap && a.servers === b.servers && a.bandTop === b.bandTop
