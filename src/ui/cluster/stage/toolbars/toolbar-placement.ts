import {
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
  type StagePoint,
} from '../layout/glyph-metrics.ts'
import { NARROW_STAGE_WIDTH_PX, type StageLayout } from '../layout/stage-layout.ts'

/** A rectangle in CSS pixels, relative to the stage. */
export interface BoundingBox {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** The size of the six-button server toolbar. Must match server-toolbar.css. */
export const SERVER_TOOLBAR_SIZE_PX = { width: 205, height: 36 } as const
/** The height reserved for the status chips at the top of a wide or narrow stage. */
const TOP_INSET_PX = { wide: 46, narrow: 40 } as const
const BOTTOM_INSET_PX = 66
const EDGE_MARGIN_PX = 4
/** The size of the expanded legend in pixels. `from` is the width of the narrowest stage that shows it. */
const LEGEND = { width: 132, height: 172, from: 600 } as const
const GAP_PX = 7

/** Describes the other content on the stage that the server toolbar should avoid. */
export interface ToolbarPlacementOptions {
  /** Whether servers have joint consensus badges on their sides. */
  readonly hasBadges: boolean
  readonly boxes: readonly BoundingBox[]
  /** Whether this is one of two stages being compared. Those have fewer controls for the toolbar to avoid. */
  readonly isSideBySide?: boolean
}
const DEFAULT_OPTIONS: ToolbarPlacementOptions = { hasBadges: false, boxes: [] }

/**
 * Returns the top left corner for the toolbar of server `id`, in CSS pixels. Picks the position that covers
 * the least content, preferring the outside of the ring.
 */
export function positionServerToolbar(
  layout: StageLayout,
  id: number,
  options: ToolbarPlacementOptions = DEFAULT_OPTIONS,
): StagePoint {
  const obstacles = [...listAreasToolbarShouldAvoid(layout, options.hasBadges), ...options.boxes]
  let best: StagePoint = { x: 0, y: 0 }
  let min = Infinity
  for (const position of candidatePositions(layout, id, options)) {
    const box = serverToolbarBounds(position)
    const covered = obstacles.reduce((sum, obstacle) => sum + overlapArea(box, obstacle), 0)
    if (covered >= min) continue
    min = covered
    best = position
  }
  return best
}

/** Returns the bounding boxes of the legend and of each server's disc, log, label and badges. */
export function listAreasToolbarShouldAvoid(layout: StageLayout, hasBadges = false): BoundingBox[] {
  const { servers, scale, width } = layout
  const halfTail = Math.max(44, (layout.tail / 2) * 13 + 2) * scale
  const labelBottom = (roleLabelBaseline(roleLabelFontSize(scale, MIN_FONT_SIZE_PX)) + 4) * scale
  const boxes = servers.flatMap(({ x, y }) => [
    centeredBox(x, y - 6 * scale, (SERVER_DISC_RADIUS + 8) * scale, (SERVER_DISC_RADIUS + 14) * scale),
    {
      left: x - halfTail,
      top: y + (SERVER_DISC_RADIUS + 11) * scale,
      right: x + halfTail,
      bottom: y + labelBottom,
    },
    ...(hasBadges
      ? [centeredBox(x, y + (SERVER_DISC_RADIUS / 2) * scale, badgeExtent(scale), 13 * scale)]
      : []),
  ])
  if (width >= LEGEND.from)
    boxes.push({ left: width - LEGEND.width, top: 0, right: width, bottom: LEGEND.height })
  return boxes
}

/** Distance from a server's center to the outer edge of its badges. Must match `ServerGlyph`. */
const badgeExtent = (scale: number): number =>
  (0.96 * SERVER_DISC_RADIUS + 2.5 * roleLabelFontSize(scale, MIN_FONT_SIZE_PX)) * scale

const centeredBox = (x: number, y: number, halfWidth: number, halfHeight: number): BoundingBox => ({
  left: x - halfWidth,
  top: y - halfHeight,
  right: x + halfWidth,
  bottom: y + halfHeight,
})

/** Returns the server toolbar's bounding box, given its top left corner. */
export const serverToolbarBounds = ({ x, y }: StagePoint): BoundingBox => ({
  left: x,
  top: y,
  right: x + SERVER_TOOLBAR_SIZE_PX.width,
  bottom: y + SERVER_TOOLBAR_SIZE_PX.height,
})

/** Returns the area that two boxes share, in square CSS pixels, or 0 if they are disjoint. */
export function overlapArea(a: BoundingBox, b: BoundingBox): number {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left)
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)
  return Math.max(0, width) * Math.max(0, height)
}

/** Lists the possible toolbar positions in order of preference. */
function candidatePositions(
  layout: StageLayout,
  id: number,
  { hasBadges, isSideBySide = false }: ToolbarPlacementOptions,
): StagePoint[] {
  const { servers, scale, width, height } = layout
  const isNarrow = width < NARROW_STAGE_WIDTH_PX
  const highest = isNarrow ? (isSideBySide ? EDGE_MARGIN_PX : TOP_INSET_PX.narrow) : TOP_INSET_PX.wide
  const lowest = height - (isSideBySide ? EDGE_MARGIN_PX : BOTTOM_INSET_PX) - SERVER_TOOLBAR_SIZE_PX.height
  const { x, y } = servers[id - 1] ?? { x: width / 2, y: height / 2 }
  const reach = Math.max((SERVER_DISC_RADIUS + 8) * scale, hasBadges ? badgeExtent(scale) : 0) + GAP_PX
  const above = y - (SERVER_DISC_RADIUS + 25) * scale - GAP_PX - SERVER_TOOLBAR_SIZE_PX.height
  const below = y + (roleLabelBaseline(roleLabelFontSize(scale, MIN_FONT_SIZE_PX)) + 4) * scale + 2
  // Left or right of the server: centered, then slightly lower or higher.
  const heights = [0, 14, -14].map((by) => y - SERVER_TOOLBAR_SIZE_PX.height / 2 + by)
  const right = heights.map((top) => ({ x: x + reach, y: top }))
  const left = heights.map((top) => ({ x: x - reach - SERVER_TOOLBAR_SIZE_PX.width, y: top }))
  const sides = x < width / 2 - 1 ? [...left, ...right] : [...right, ...left]
  // Above or below the server: centered, aligned with either edge, then starting or ending at its center.
  const half = SERVER_TOOLBAR_SIZE_PX.width / 2
  const shifts = [0, half - reach, reach - half, half, -half]
  const rows = [above, below].map((top) => shifts.map((by) => ({ x: x - half + by, y: top })))
  const upper = y < height / 2
  const all = upper ? [...(rows[0] ?? []), ...sides, ...(rows[1] ?? [])] : [...sides, ...rows.flat()]
  return all.map((position) => ({
    x: clamp(position.x, EDGE_MARGIN_PX, width - SERVER_TOOLBAR_SIZE_PX.width - EDGE_MARGIN_PX),
    y: clamp(position.y, highest, lowest),
  }))
}

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))
