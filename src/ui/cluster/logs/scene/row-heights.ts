// Divides the height among the rows and their gutters. All sizes are in CSS pixels.

import { sum } from 'd3-array'
import { type Band, clamp, lerp } from '../../scene/geometry.ts'
import type { Gutter, Gutters } from './gutters.ts'

/** Where one server's row is. */
export interface RowLayout extends Band, Pick<Gutters, 'emphasis'> {
  /** Grows from 0 to 1 while a new server's row appears. */
  readonly scale: number
  /** Its height with its padding. Erased entries rest this far from it. */
  readonly pitch: number
  /** The space on each side of the row: its half of the gap to the next row, and any gutter. */
  readonly above: Band
  readonly below: Band
}

/** The heights that a row can have, with its padding. */
export interface RowHeights {
  readonly preferred: number
  /** All rows shrink alike down to this height. */
  readonly comfortable: number
  /** The least height at which entries keep their commands, which may need a second line. */
  readonly withCommands: number
  readonly oneLine: number
}

/** The space between two cells of a column that are as close as they get: as a fraction of a row, and its limits. */
const ROW_PADDING = { ratio: 0.09, minPx: 2, maxPx: 8 } as const
/** The gap that rows of the preferred height keep besides their padding, in row heights. */
export const MIN_GAP = 0.12
/** The height of a fully open gutter, in heights of its row, by what it holds. */
const GUTTER_HEIGHTS = { request: 1.2, erased: 1, marker: 0.45 } as const
/** A row that has given way shows only its terms, or at last only their colors. These are fractions of `oneLine`. */
const LOW_ROW = { terms: 0.75, colors: 0.3 } as const

/** Returns how many rows have room for their erased entries at once, while every row stays readable. It is at least 1. */
export function countErasureRoom(
  height: number,
  rowCount: number,
  { withCommands, oneLine }: RowHeights,
): number {
  const leaderAndFollowers = withCommands + (rowCount - 1) * oneLine
  const eachErasure = 2 * withCommands - oneLine
  return Math.max(1, Math.floor((height - leaderAndFollowers) / eachErasure))
}

/**
 * Fills an area with rows. Gutters take their space from the gaps first, then from all rows alike, and then from the
 * rows that have no part in a repair. Erased entries are always as high as the row that they left.
 */
export function stackRows(
  rowNeeds: readonly (Gutters & Pick<RowLayout, 'scale'>)[],
  area: Band,
  { preferred, comfortable, withCommands, oneLine }: RowHeights,
): RowLayout[] {
  const plans: Plan[] = [
    { involved: preferred, other: preferred, gap: MIN_GAP * preferred },
    { involved: comfortable, other: comfortable },
    { involved: comfortable, other: oneLine },
    { involved: withCommands, other: oneLine },
    { involved: withCommands, other: LOW_ROW.terms * oneLine },
    { involved: oneLine, other: LOW_ROW.terms * oneLine },
    { involved: oneLine, other: LOW_ROW.colors * oneLine },
    { involved: 0, other: 0 },
  ]
  const measurePlan = (plan: Plan) =>
    sum(rowNeeds, (row) => {
      const inRows = 1 + measureSide(row.above) + measureSide(row.below)
      return row.scale * (inRows * measurePitch(plan, row) + (plan.gap ?? 0))
    })
  const plan = fitPlan(plans, measurePlan, area.height)
  const gap = (area.height - measurePlan(plan)) / sum(rowNeeds, ({ scale }) => scale)
  let y = area.y
  const take = (height: number): Band => {
    y += height
    return { y: y - height, height }
  }
  return rowNeeds.map((row) => {
    const { emphasis, scale } = row
    const pitch = measurePitch(plan, row)
    const padding = Math.min(pitch, clamp(ROW_PADDING.ratio * pitch, ROW_PADDING.minPx, ROW_PADDING.maxPx))
    const margin = (gap + padding) / 2
    const above = take(scale * (margin + measureSide(row.above) * pitch))
    const cells = take(scale * (pitch - padding))
    const below = take(scale * (margin + measureSide(row.below) * pitch))
    return { ...cells, emphasis, scale, pitch, above, below }
  })
}

/** The heights of the rows that have a part in a repair and of the others, and the gap to reserve after each. */
interface Plan {
  readonly involved: number
  readonly other: number
  readonly gap?: number
}

const measurePitch = ({ involved, other }: Plan, { involvement }: Gutters): number =>
  lerp(other, involved, involvement)

/** Returns the height of the gutters on one side of a row, in heights of that row. */
const measureSide = (gutters: readonly Gutter[]): number =>
  Math.max(0, ...gutters.map(({ holds, open }) => GUTTER_HEIGHTS[holds] * open))

/** Blends the first plan that fits a height with the one before it, so that the rows change continuously. */
function fitPlan(plans: readonly Plan[], measure: (plan: Plan) => number, height: number): Plan {
  const index = plans.findIndex((plan) => measure(plan) <= height)
  const fitting = plans[index] as Plan
  const larger = plans[index - 1] ?? fitting
  const blend = index === 0 ? 0 : (height - measure(fitting)) / (measure(larger) - measure(fitting))
  return {
    involved: lerp(fitting.involved, larger.involved, blend),
    other: lerp(fitting.other, larger.other, blend),
  }
}
