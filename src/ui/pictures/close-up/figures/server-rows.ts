// Stacks the servers' rows in Figure 1 of the Raft paper. Normally they are in the order of their IDs. During a
// partition, the rows of each side are gathered on a card (a shaded background with a label), and a thick line, the
// wall, separates the cards. Sizes are in pixels unless their name says ems.

import { getSides, listCutsBetween } from '#analysis/queries/partition.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type Box, boxAround, centerOf, inflate, lerp, lerpBox, rightOf } from '../../common/geometry.ts'
import { type Label, layOutLabel } from '../../ring/scene/label.ts'
import { labelSide } from '../../ring/scene/partition-sides.ts'
import { type FigureOptions, type FigureScene, progressOf } from './figure.ts'
import { type FigureShape, fadeOutThenIn, lineShape, panelShape } from './figure-shapes.ts'

/**
 * The distance between two rows. The figure shrinks its font to give them the `preferred` distance. `min` is in ems of
 * the smallest allowed font, and the others are in ems of the figure's font.
 */
export const ROW_EM = { min: 1.8, preferred: 2.6, max: 4.6 } as const
/** The height of a side's label, the gap that holds a wall, and how far a card reaches beyond its rows. */
const SIDE_EM = { label: 1.8, gap: 0.9, padding: 0.3 } as const
/** The wall is as thick as the one on the ring. */
const WALL_WIDTH_PX = 4.5

/** The rows, with the cards, labels and walls of any partition. */
export interface ServerRows extends FigureScene {
  /** The box of each server's row, by ID − 1. */
  readonly rows: readonly Box[]
  /** The distance between two rows of one side. */
  readonly rowPitch: number
}

const measureGapsEm = (sides: Sides): number => Math.max(0, sides.length - 1) * SIDE_EM.gap

/** Returns the least height of the rows and the walls between them, in ems. */
export const measureServerRowsEm = (frame: Frame): number =>
  frame.servers.length * ROW_EM.min + measureGapsEm(getSides(frame))

/** Centers the rows in an area. They glide to their new places when the network splits or heals. */
export function layOutServerRows(options: FigureOptions, area: Box, fontSize: number): ServerRows {
  const { frame, facts } = options.moment
  const after = stackRows(options, frame, area, fontSize)
  const lastPartitionChange = facts.findLast(({ sidesBefore }) => sidesBefore !== undefined)
  const progress = progressOf(options, lastPartitionChange)
  if (lastPartitionChange?.sidesBefore === undefined || progress === 1) return after
  // The rows are still moving. Lay them out for the network as it was before the change, and interpolate.
  const cuts = listCutsBetween(lastPartitionChange.sidesBefore)
  const before = stackRows(options, { ...frame, cuts }, area, fontSize)
  return {
    rows: after.rows.map((row, i) => lerpBox(before.rows[i] ?? row, row, progress)),
    rowPitch: lerp(before.rowPitch, after.rowPitch, progress),
    shapes: fadeOutThenIn(before.shapes, after.shapes, progress),
    description: after.description,
  }
}

/** Stacks the rows for one state of the network, side below side. The labels are left out if space is short. */
function stackRows(options: FigureOptions, frame: Frame, area: Box, fontSize: number): ServerRows {
  const { minFontSize, hidesMajority = false } = options
  const sides = getSides(frame)
  const count = frame.servers.length
  const hasLabels = (measureServerRowsEm(frame) + sides.length * SIDE_EM.label) * minFontSize <= area.height
  const labelHeight = hasLabels ? SIDE_EM.label * minFontSize : 0
  const gapsAndLabelsHeight = measureGapsEm(sides) * minFontSize + sides.length * labelHeight
  const pitch = Math.min(ROW_EM.max * fontSize, (area.height - gapsAndLabelsHeight) / count)
  const height = getRowHeight(pitch, minFontSize)
  const top = centerOf(area).y - (count * pitch + gapsAndLabelsHeight) / 2
  const topOfSide = (i: number) => {
    const rowsAbove = sides.slice(0, i).flat().length
    return top + rowsAbove * pitch + i * (labelHeight + SIDE_EM.gap * minFontSize)
  }
  const rows = frame.servers.map(({ id }) => {
    const side = sides.find((servers) => servers.includes(id))
    // Without a partition, there are no sides.
    const y =
      side === undefined ? top + (id - 1) * pitch : topOfSide(sides.indexOf(side)) + side.indexOf(id) * pitch
    return { ...area, y: y + (pitch - height) / 2, height }
  })
  const labeled = sides.map((servers) => ({ servers, ...labelSide(frame, servers, hidesMajority) }))
  const shapes = labeled.flatMap(({ servers, variants }, i): FigureShape[] => {
    // A side's label comes in several wordings, longest first.
    const [label] = variants
    const card = {
      ...inflate(area, SIDE_EM.padding * minFontSize),
      y: topOfSide(i),
      // The label is centered on the card's lower edge, so half of it lies on the card.
      height: servers.length * pitch + labelHeight / 2,
    }
    return [
      panelShape('side', card),
      ...(i > 0 ? [buildWallAbove(card, minFontSize)] : []),
      ...(hasLabels && label !== undefined ? [buildLabelBelow(card, label, minFontSize)] : []),
    ]
  })
  return { rows, rowPitch: pitch, shapes, description: labeled.map(({ accessibleName }) => accessibleName) }
}

/** The fraction of the distance between two rows that a row normally fills. */
const ROW_FILL = 0.8
/** A row lower than this grows into the gap between the rows, until only `MIN_ROW_GAP_PX` is left of that. */
const COMFORTABLE_ROW_HEIGHT_EM = 2.4
const MIN_ROW_GAP_PX = 3

function getRowHeight(pitch: number, minFontSize: number): number {
  const grownHeight = Math.min(pitch - MIN_ROW_GAP_PX, COMFORTABLE_ROW_HEIGHT_EM * minFontSize)
  return Math.max(ROW_FILL * pitch, grownHeight)
}

function buildWallAbove(card: Box, minFontSize: number): FigureShape {
  const ends = [card.x, rightOf(card)].map((x) => ({ x, y: card.y - (SIDE_EM.gap * minFontSize) / 2 }))
  return lineShape(ends, WALL_WIDTH_PX, { style: 'wall', hasHead: false })
}

/** Puts a label at the right end of a card's lower edge, clear of the entries that travel between the logs. */
function buildLabelBelow(card: Box, label: Label, minFontSize: number): FigureShape {
  const { width, height } = layOutLabel(label, minFontSize)
  const box = boxAround(
    { x: rightOf(card) - (width + minFontSize) / 2, y: card.y + card.height },
    { width, height },
  )
  return { kind: 'side-label', label, box, opacity: 1 }
}
