// Divides the height of the logs picture among the servers' rows and their gutters. The total height is fixed, so the
// rows shrink as gutters open. All sizes are in CSS pixels.

import { sum } from 'd3-array'
import { clamp } from '#core/base/clamp.ts'
import { type Band, lerp } from '../../common/geometry.ts'
import type { Gutter, Gutters } from './gutters.ts'

/** Where one server's row is. `emphasis` is the opacity of the shading behind the row and its gutters. */
export interface RowLayout extends Band, Pick<Gutters, 'emphasis'> {
  /** Grows from 0 to 1 while a new server's row appears. */
  readonly scale: number
  /** The row's height with its padding. Erased entries are drawn this far above or below the row. */
  readonly pitch: number
  /** The space on each side of the row: its half of the gap to the next row, and any gutter. */
  readonly above: Band
  readonly below: Band
}

/** The heights that a row can have, with its padding. */
export interface RowHeights {
  /** The height when there is enough space. */
  readonly preferred: number
  /** All rows shrink alike down to this height. */
  readonly comfortable: number
  /** The least height at which entries keep their commands, which may need a second line. */
  readonly withCommands: number
  /** The height for a single line of text. */
  readonly oneLine: number
}

/** A candidate set of heights: for the rows involved in a transfer or a loss, for the others, and for the gap after each. */
interface Plan {
  readonly involved: number
  readonly uninvolved: number
  readonly gap?: number
}

/** The padding that keeps a row's cells apart from the next row's. It is `ratio` of the row's pitch, within limits. */
const ROW_PADDING = { ratio: 0.09, minPx: 2, maxPx: 8 } as const
/** The gap that rows of the preferred height keep besides their padding, in row heights. */
export const MIN_GAP = 0.12
/** The height of a fully open gutter, in heights of its row, by its content. */
const GUTTER_HEIGHTS = { snapshot: 1.2, lost: 1 } as const
/**
 * The heights of a row that is squeezed to make space for a gutter, as fractions of `oneLine`. The row first
 * shows only the terms of its entries, and finally only their colors.
 */
const SQUEEZED_ROW = { terms: 0.75, colors: 0.3 } as const

/** Returns how many rows can show their erased entries at once while every row stays readable: at least 1. */
export function countLossesThatFit(
  height: number,
  rowCount: number,
  { withCommands, oneLine }: RowHeights,
): number {
  // The leader's row shows its commands, and the other rows need one line each.
  const heightWithoutLosses = withCommands + (rowCount - 1) * oneLine
  // A row with erased entries needs that height twice, for itself and its gutter, instead of one line.
  const rowWithLoss = 2 * withCommands
  const heightPerLoss = rowWithLoss - oneLine
  return Math.max(1, Math.floor((height - heightWithoutLosses) / heightPerLoss))
}

/**
 * Fills an area with the `rows`, from the top. Gutters take their space from the gaps
 * first, then from all rows alike, and then from the rows that are not involved. Erased entries are
 * always as high as the row that they left.
 */
export function stackRows(
  rows: readonly (Gutters & Pick<RowLayout, 'scale'>)[],
  area: Band,
  { preferred, comfortable, withCommands, oneLine }: RowHeights,
): RowLayout[] {
  // From the most spacious to the tightest. The last plan always fits.
  const plans: Plan[] = [
    { involved: preferred, uninvolved: preferred, gap: MIN_GAP * preferred },
    { involved: comfortable, uninvolved: comfortable },
    { involved: comfortable, uninvolved: oneLine },
    { involved: withCommands, uninvolved: oneLine },
    { involved: withCommands, uninvolved: SQUEEZED_ROW.terms * oneLine },
    { involved: oneLine, uninvolved: SQUEEZED_ROW.terms * oneLine },
    { involved: oneLine, uninvolved: SQUEEZED_ROW.colors * oneLine },
    { involved: 0, uninvolved: 0 },
  ]
  const measurePlan = (plan: Plan) =>
    sum(rows, (row) => {
      const pitchesWithGutters = 1 + measureGutterRatio(row.above) + measureGutterRatio(row.below)
      return row.scale * (pitchesWithGutters * measurePitch(plan, row) + (plan.gap ?? 0))
    })
  const plan = fitPlan(plans, measurePlan, area.height)
  const gap = (area.height - measurePlan(plan)) / sum(rows, ({ scale }) => scale)
  let y = area.y
  const takeBand = (height: number): Band => {
    y += height
    return { y: y - height, height }
  }
  return rows.map((row) => {
    const { emphasis, scale } = row
    const pitch = measurePitch(plan, row)
    const padding = Math.min(pitch, clamp(ROW_PADDING.ratio * pitch, ROW_PADDING.minPx, ROW_PADDING.maxPx))
    const margin = (gap + padding) / 2
    const above = takeBand(scale * (margin + measureGutterRatio(row.above) * pitch))
    const cells = takeBand(scale * (pitch - padding))
    const below = takeBand(scale * (margin + measureGutterRatio(row.below) * pitch))
    return { ...cells, emphasis, scale, pitch, above, below }
  })
}

/** Returns a row's height with its padding. `involvement` rises from 0 to 1 as the row's gutter opens. */
const measurePitch = ({ involved, uninvolved }: Plan, { involvement }: Gutters): number =>
  lerp(uninvolved, involved, involvement)

/** Returns the height of the gutters on one side of a row, in heights of that row. */
const measureGutterRatio = (gutters: readonly Gutter[]): number =>
  Math.max(0, ...gutters.map(({ content, open }) => GUTTER_HEIGHTS[content] * open))

/**
 * Returns the heights that fill `height`, by blending the first plan that fits with the larger plan before
 * it. The rows thus change continuously as gutters open. If the very first plan fits, its heights are used as
 * they are.
 */
function fitPlan(plans: readonly Plan[], measure: (plan: Plan) => number, height: number): Plan {
  const index = plans.findIndex((plan) => measure(plan) <= height)
  const fitting = plans[index] as Plan
  const larger = plans[index - 1] ?? fitting
  const blend = index === 0 ? 0 : (height - measure(fitting)) / (measure(larger) - measure(fitting))
  return {
    involved: lerp(fitting.involved, larger.involved, blend),
    uninvolved: lerp(fitting.uninvolved, larger.uninvolved, blend),
  }
}
