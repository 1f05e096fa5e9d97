/** The horizontal extent of a label, in pixels. */
export interface LabelExtent {
  readonly x: number
  readonly width: number
  /** Lower ranks are placed first. */
  readonly rank: number
}

const LABEL_GAP_PX = 6

/**
 * Returns for each label the bottommost row in which it overlaps no other, or −1 if it fits in none. `labels`
 * must be sorted by `x`. The result does not depend on the scroll position.
 */
export function assignLabelRows(labels: readonly LabelExtent[], rows: number): number[] {
  const taken: LabelExtent[][] = Array.from({ length: rows }, () => [])
  const found = labels.map(() => -1)
  for (const turn of [...new Set(labels.map(({ rank }) => rank))].sort()) {
    labels.forEach((label, i) => {
      if (label.rank === turn) found[i] = claimRow(label, taken)
    })
  }
  return found
}

function claimRow(label: LabelExtent, taken: readonly LabelExtent[][]): number {
  const row = taken.findLastIndex((others) => !others.some((other) => overlap(label, other)))
  taken[row]?.push(label)
  return row
}

const overlap = (a: LabelExtent, b: LabelExtent): boolean =>
  a.x < b.x + b.width + LABEL_GAP_PX && b.x < a.x + a.width + LABEL_GAP_PX
