import { NARROW_STAGE_WIDTH_PX, type StageLayout } from './geometry.ts'
import {
  MIN_FONT_SIZE_PX,
  roleLabelBaseline,
  roleLabelFontSize,
  SERVER_DISC_RADIUS,
  type StagePoint,
} from './glyph-size.ts'

export interface BoundingBox {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** The toolbar's size: six buttons in a row. */
export const SERVER_TOOLBAR_SIZE_PX = { width: 205, height: 36 } as const
/** Above are the vital signs, below is the bar of tools. */
const TOP_INSET_PX = { wide: 46, narrow: 40 } as const
const BOTTOM_INSET_PX = 66
/** How near it may come to the edge of the stage. */
const EDGE_MARGIN_PX = 4
/** The open legend, in the upper right corner of a wide stage. */
const LEGEND = { width: 132, height: 172, from: 600 } as const
const GAP_PX = 7

/** What else stands on the stage now. */
export interface ToolbarPlacementOptions {
  /** Whether servers are told apart as of the old and of the new set, to the left and the right of them. */
  readonly hasBadges: boolean
  readonly boxes: readonly BoundingBox[]
  /** One of two stages side by side: there is no bar of tools, and on a phone there are no vital signs. */
  readonly isBeside?: boolean
}
const DEFAULT_OPTIONS: ToolbarPlacementOptions = { hasBadges: false, boxes: [] }

/**
 * The upper left corner of the toolbar of a server: on that side of it where it covers least of the servers, their
 * logs and their labels, outwards if there is a choice. It depends on what hardly changes, so it does not move about.
 */
export function positionServerToolbar(
  layout: StageLayout,
  id: number,
  options: ToolbarPlacementOptions = DEFAULT_OPTIONS,
): StagePoint {
  const obstacles = [...listToolbarObstacles(layout, options.hasBadges), ...options.boxes]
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

/** Every disc, and below it the end of its log and its label, and beside it its ballots; the legend. */
export function listToolbarObstacles(layout: StageLayout, hasBadges = false): BoundingBox[] {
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

/** From a server's middle to the outer edge of its ballots, as ServerGlyph draws them. */
const badgeExtent = (scale: number): number =>
  (0.96 * SERVER_DISC_RADIUS + 2.5 * roleLabelFontSize(scale, MIN_FONT_SIZE_PX)) * scale

const centeredBox = (x: number, y: number, halfWidth: number, halfHeight: number): BoundingBox => ({
  left: x - halfWidth,
  top: y - halfHeight,
  right: x + halfWidth,
  bottom: y + halfHeight,
})

export const serverToolbarBounds = ({ x, y }: StagePoint): BoundingBox => ({
  left: x,
  top: y,
  right: x + SERVER_TOOLBAR_SIZE_PX.width,
  bottom: y + SERVER_TOOLBAR_SIZE_PX.height,
})

export function overlapArea(a: BoundingBox, b: BoundingBox): number {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left)
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)
  return Math.max(0, width) * Math.max(0, height)
}

/** Where it may stand, the best side first. */
function candidatePositions(
  layout: StageLayout,
  id: number,
  { hasBadges, isBeside = false }: ToolbarPlacementOptions,
): StagePoint[] {
  const { servers, scale, width, height } = layout
  const isNarrow = width < NARROW_STAGE_WIDTH_PX
  const highest = isNarrow ? (isBeside ? EDGE_MARGIN_PX : TOP_INSET_PX.narrow) : TOP_INSET_PX.wide
  const lowest = height - (isBeside ? EDGE_MARGIN_PX : BOTTOM_INSET_PX) - SERVER_TOOLBAR_SIZE_PX.height
  const { x, y } = servers[id - 1] ?? { x: width / 2, y: height / 2 }
  const reach = Math.max((SERVER_DISC_RADIUS + 8) * scale, hasBadges ? badgeExtent(scale) : 0) + GAP_PX
  const above = y - (SERVER_DISC_RADIUS + 25) * scale - GAP_PX - SERVER_TOOLBAR_SIZE_PX.height
  const below = y + (roleLabelBaseline(roleLabelFontSize(scale, MIN_FONT_SIZE_PX)) + 4) * scale + 2
  // Beside it in the middle, or a little lower or higher.
  const heights = [0, 14, -14].map((by) => y - SERVER_TOOLBAR_SIZE_PX.height / 2 + by)
  const right = heights.map((top) => ({ x: x + reach, y: top }))
  const left = heights.map((top) => ({ x: x - reach - SERVER_TOOLBAR_SIZE_PX.width, y: top }))
  const sides = x < width / 2 - 1 ? [...left, ...right] : [...right, ...left]
  // Over or under it in the middle, then aligned with either of its edges, then beginning or ending at its middle.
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
