import { least, sum } from 'd3-array'
import { type Box, boxAround, centerOf, estimateLabelWidth, inflate } from '../../common/geometry.ts'
import { measureOverlap } from '../layout/free-space.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { getChipCorner, moveInto } from '../layout/spots.ts'
import type { Outcome } from './drag.ts'

/** The words of an outcome, in their box. */
export interface PlacedOutcome {
  readonly lines: readonly string[]
  readonly fontSize: number
  readonly box: Box
  readonly changesRun: boolean
}

export const LINE_HEIGHT_EM = 1.3
const PADDING_EM = { x: 0.5, y: 0.3 } as const
const MIN_FONT_SIZE_PX = 13
const EDGE_MARGIN_PX = 2
/** The places around the held thing, the best first. A hand hides what is below it. */
const DIRECTIONS = [
  [0, -1],
  [-1, 0],
  [1, 0],
  [-1, -1],
  [1, -1],
  [0, 1],
  [-1, 1],
  [1, 1],
] as const
/** Covering the held thing is this many times worse than covering anything else. */
const HELD_WEIGHT = 3

/** Puts an outcome's words beside the `held` box, where they cover least of the servers and of `obstacles`. */
export function placeOutcome(
  layout: RingLayout,
  { text, detail, interventions }: Outcome,
  held: Box,
  obstacles: readonly Box[] = [],
): PlacedOutcome | null {
  if (text === null) return null
  const lines = detail === undefined ? [text] : [text, detail]
  const pane = inflate({ x: 0, y: 0, ...layout }, -EDGE_MARGIN_PX)
  const widthEm = Math.max(...lines.map((line) => estimateLabelWidth(line, 1))) + 2 * PADDING_EM.x
  const fontSize = Math.min(Math.max(MIN_FONT_SIZE_PX, layout.fontSize), pane.width / widthEm)
  const size = {
    width: widthEm * fontSize,
    height: (lines.length * LINE_HEIGHT_EM + 2 * PADDING_EM.y) * fontSize,
  }
  const { x, y } = centerOf(held)
  const boxes = DIRECTIONS.map(([dx, dy]) => {
    const center = {
      x: x + (dx * (held.width + size.width)) / 2,
      y: y + (dy * (held.height + size.height)) / 2,
    }
    return moveInto(pane, boxAround(center, size))
  })
  const discs = layout.servers.map((center) => inflate({ ...center, width: 0, height: 0 }, layout.radius))
  const measureCovered = (box: Box) =>
    Math.round(
      HELD_WEIGHT * measureOverlap(box, held) +
        sum([...discs, ...obstacles, getChipCorner(layout)], (other) => measureOverlap(box, other)),
    )
  return { lines, fontSize, box: least(boxes, measureCovered) as Box, changesRun: interventions.length > 0 }
}
