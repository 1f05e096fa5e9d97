import { groups, least, sort } from 'd3-array'
import { formatInterventionLabel } from '#content/narration/interventions.ts'
import { INTERVENTION_TRAITS } from '#core/simulation/interventions/intervention-traits.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import type { TimelineSurface } from './canvas/context.ts'
import {
  INTERVENTION_LABEL_INSET_PX,
  interventionLabelFont,
  type TimelineInterventionMark,
} from './canvas/draw-annotations.ts'
import type { TimelineLayout, TimelineViewport } from './model/layout.ts'

/**
 * Builds the timeline marks for a script at the surface's zoom. Simultaneous interventions
 * share one mark.
 */
export function layOutInterventionMarks(
  { context, layout, palette, view }: TimelineSurface,
  script: readonly ScriptItem[],
): TimelineInterventionMark[] {
  context.font = interventionLabelFont(layout, palette)

  const marks = groups(script, ({ at }) => at).map(([at, items]) => {
    const interventions = items.map(({ act }) => act)
    const main = least(interventions, rankOf) as Intervention
    const rank = rankOf(main)
    const text =
      formatInterventionLabel(main) + (interventions.length > 1 ? ` +${interventions.length - 1}` : '')
    return { at, text, width: context.measureText(text).width, rank, isCommand: rank === MARK_RANKS.command }
  })
  const found = assignTimelineLabelsToRows(
    marks.map(({ at, width, rank }) => ({
      x: at / view.microsPerPixel,
      width: width + INTERVENTION_LABEL_INSET_PX,
      rank,
    })),
    layout.labelRows.length,
  )
  return marks.map(({ rank, ...mark }, i) => ({ ...mark, row: found[i] ?? -1 }))
}

/** The order in which labels get room when space is short. */
const MARK_RANKS = { major: 0, normal: 1, command: 2 } as const

const rankOf = ({ kind }: Intervention): number => MARK_RANKS[INTERVENTION_TRAITS[kind].mark]

/** Returns the mark whose label is at (x, y) in CSS pixels, or `null`. */
export function findInterventionMarkAt(
  marks: readonly TimelineInterventionMark[],
  layout: TimelineLayout,
  { start, microsPerPixel }: Pick<TimelineViewport, 'start' | 'microsPerPixel'>,
  x: number,
  y: number,
): TimelineInterventionMark | null {
  for (const mark of marks) {
    const baseline = layout.labelRows[mark.row]
    const from = x - (mark.at - start) / microsPerPixel
    if (baseline === undefined || y > baseline + 3 || y < baseline - layout.fontSize) continue
    if (from >= -3 && from <= mark.width + INTERVENTION_LABEL_INSET_PX + 3) return mark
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
 * Returns for each label the bottommost row in which it overlaps no other, or −1 if it fits in none. `labels`
 * must be sorted by `x`. The result does not depend on the scroll position.
 */
export function assignTimelineLabelsToRows(labels: readonly LabelHorizontalBounds[], rows: number): number[] {
  const taken: LabelHorizontalBounds[][] = Array.from({ length: rows }, () => [])
  const found = labels.map(() => -1)
  for (const [i, label] of sort(labels.entries(), ([, { rank }]) => rank)) found[i] = claimRow(label, taken)
  return found
}

function claimRow(label: LabelHorizontalBounds, taken: readonly LabelHorizontalBounds[][]): number {
  const row = taken.findLastIndex((others) => !others.some((other) => overlap(label, other)))
  taken[row]?.push(label)
  return row
}

const overlap = (a: LabelHorizontalBounds, b: LabelHorizontalBounds): boolean =>
  a.x < b.x + b.width + LABEL_GAP_PX && b.x < a.x + a.width + LABEL_GAP_PX
