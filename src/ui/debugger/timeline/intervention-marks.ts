// Lays out the timeline's marks for interventions. A mark is a vertical line with a label. The labels share a few rows:
// the most important are placed first, and a label that would overlap another in every row is left out.

import { groups, least, sort } from 'd3-array'
import { formatInterventionLabel } from '#content/narration/interventions.ts'
import { INTERVENTION_TRAITS } from '#core/simulation/interventions/intervention-traits.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import type { TimelineSurface } from './canvas/context.ts'
import {
  findLabelBaseline,
  INTERVENTION_LABEL_INSET_PX,
  interventionLabelFont,
  type TimelineInterventionMark,
} from './canvas/draw-annotations.ts'
import type { TimelineLayout, TimelineViewport } from './model/layout.ts'

/**
 * Builds the marks for a script at the surface's zoom. Simultaneous interventions share one mark, whose label names the
 * most important one and counts the others, as in "+2".
 */
export function layOutInterventionMarks(
  { context, layout, palette, view }: TimelineSurface,
  script: readonly ScriptItem[],
): TimelineInterventionMark[] {
  context.font = interventionLabelFont(layout, palette)

  const marks = groups(script, ({ at }) => at).map(([at, items]) => {
    const interventions = items.map(({ act }) => act)
    const mostImportant = least(interventions, rankOf) as Intervention
    const rank = rankOf(mostImportant)
    const text =
      formatInterventionLabel(mostImportant) +
      (interventions.length > 1 ? ` +${interventions.length - 1}` : '')
    return { at, text, width: context.measureText(text).width, rank, isCommand: rank === MARK_RANKS.command }
  })
  const rows = assignTimelineLabelsToRows(
    marks.map(({ at, width, rank }) => ({
      x: at / view.microsPerPixel,
      width: width + INTERVENTION_LABEL_INSET_PX,
      rank,
    })),
    layout.labelRows.length,
  )
  return marks.map(({ rank, ...mark }, i) => ({ ...mark, row: rows[i] ?? null }))
}

/** Labels with lower ranks are placed first, so they are the last to be left out. */
const MARK_RANKS = { major: 0, normal: 1, command: 2 } as const

const rankOf = ({ kind }: Intervention): number => MARK_RANKS[INTERVENTION_TRAITS[kind].mark]

/** The area in which the pointer hits a label extends this far beyond it to the left, to the right and below. */
const HIT_MARGIN_PX = 3

/** Returns the mark whose label is at (x, y) in CSS pixels, or `null`. */
export function findInterventionMarkAt(
  marks: readonly TimelineInterventionMark[],
  layout: TimelineLayout,
  { start, microsPerPixel }: Pick<TimelineViewport, 'start' | 'microsPerPixel'>,
  x: number,
  y: number,
): TimelineInterventionMark | null {
  for (const mark of marks) {
    const baseline = findLabelBaseline(mark, layout)
    if (baseline === undefined) continue
    const xFromLine = x - (mark.at - start) / microsPerPixel
    const isInRow = y >= baseline - layout.fontSize && y <= baseline + HIT_MARGIN_PX
    const labelEnd = mark.width + INTERVENTION_LABEL_INSET_PX
    if (isInRow && xFromLine >= -HIT_MARGIN_PX && xFromLine <= labelEnd + HIT_MARGIN_PX) return mark
  }
  return null
}

/** The horizontal extent of a label, in pixels. */
export interface LabelHorizontalBounds {
  readonly x: number
  readonly width: number
  /** The label's priority. Labels with lower ranks are placed first. */
  readonly rank: number
}

const LABEL_GAP_PX = 6

/**
 * Returns for each label the bottommost row in which it overlaps no other, or `null` if it fits in none. Row 0 is the
 * top one. Labels of equal rank are placed in the order given. The result does not depend on the scroll position.
 */
export function assignTimelineLabelsToRows(
  labels: readonly LabelHorizontalBounds[],
  rowCount: number,
): (number | null)[] {
  const labelsByRow: LabelHorizontalBounds[][] = Array.from({ length: rowCount }, () => [])
  const rowOfLabel: (number | null)[] = labels.map(() => null)
  const inOrderOfRank = sort(labels.entries(), ([, { rank }]) => rank)
  for (const [i, label] of inOrderOfRank) rowOfLabel[i] = addToFreeRow(label, labelsByRow)
  return rowOfLabel
}

/** Adds a label to the bottommost row that has space for it. Returns that row, or `null` if there is none. */
function addToFreeRow(
  label: LabelHorizontalBounds,
  labelsByRow: readonly LabelHorizontalBounds[][],
): number | null {
  const row = labelsByRow.findLastIndex((placed) => !placed.some((other) => overlap(label, other)))
  if (row === -1) return null
  labelsByRow[row]?.push(label)
  return row
}

const overlap = (a: LabelHorizontalBounds, b: LabelHorizontalBounds): boolean =>
  a.x < b.x + b.width + LABEL_GAP_PX && b.x < a.x + a.width + LABEL_GAP_PX
