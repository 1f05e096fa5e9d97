/** A label that wants to stand at `x`. */
export interface LabelExtent {
  readonly x: number
  readonly width: number
  /** It gives way to those of a lower rank. */
  readonly rank: number
}

const LABEL_GAP_PX = 6

/**
 * Finds each label a row in which it overlaps no other: the lowest with room, or −1 for none. Wishes come in the
 * order of x. Only distances count, so nothing changes rows while the labels scroll by.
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
