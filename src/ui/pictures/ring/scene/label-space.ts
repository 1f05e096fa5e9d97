import { type Box, boxesOverlap, inflate } from '../../common/geometry.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import { isClearOfLayout, listSpots, type SpotPurpose } from '../layout/spots.ts'
import { type Label, layOutLabel } from './label.ts'

/** A label and where it is drawn. */
export interface PlacedLabel {
  readonly label: Label
  readonly box: Box
}

/** The least space between two labels, in CSS pixels. */
export const LABEL_GAP_PX = 2

/**
 * Tracks which boxes on the ring are taken while one picture is built, so that labels do not overlap. Whatever asks
 * first has priority. Each spot has a cost, shortening the label adds to it, and the cheapest free placement wins.
 */
export class LabelSpace {
  readonly layout: RingLayout
  private readonly taken: Box[]

  /** @param taken The boxes that are occupied from the start, such as those of crowns and clients. */
  constructor(layout: RingLayout, taken: readonly Box[]) {
    this.layout = layout
    this.taken = [...taken]
  }

  /** Whether a box is on the ring and covers nothing. */
  isFree(box: Box): boolean {
    return !this.taken.some((other) => boxesOverlap(box, other)) && isClearOfLayout(this.layout, box)
  }

  /** Marks a box as taken, with a margin around it. */
  take(box: Box): void {
    this.taken.push(inflate(box, LABEL_GAP_PX))
  }

  /** Returns the boxes taken so far, each with its margin. */
  listTaken(): readonly Box[] {
    return this.taken
  }

  /** Returns a copy, which knows only of the boxes taken so far. */
  copy(): LabelSpace {
    return new LabelSpace(this.layout, this.taken)
  }

  /**
   * Finds space beside one of `nodes` (server or client IDs), without taking it.
   * @param variants The label from its longest form to its shortest.
   * @returns The best placement of each variant beside each node where it fits, the cheapest first.
   */
  find(nodes: readonly number[], variants: readonly Label[], purpose: SpotPurpose): PlacedLabel[] {
    return variants
      .flatMap((label, variantIndex) => this.listOffers(nodes, label, variantIndex, purpose))
      .sort((a, b) => a.cost - b.cost)
      .map(({ label, box }) => ({ label, box }))
  }

  /** Takes the best placement that `find` would offer. Returns `null` if there is none. */
  place(nodes: readonly number[], variants: readonly Label[], purpose: SpotPurpose): PlacedLabel | null {
    let best: Offer | undefined
    for (const [variantIndex, label] of variants.entries()) {
      // Stop once the cost of shortening alone is as high as that of the best offer so far.
      if (best !== undefined && best.cost <= SHORTENING_COST * variantIndex) break
      for (const offer of this.listOffers(nodes, label, variantIndex, purpose))
        if (best === undefined || offer.cost < best.cost) best = offer
    }
    if (best === undefined) return null
    this.take(best.box)
    return { label: best.label, box: best.box }
  }

  /** Lists the best free spot beside each node for the variant at index `variantIndex`. */
  private listOffers(
    nodes: readonly number[],
    label: Label,
    variantIndex: number,
    purpose: SpotPurpose,
  ): Offer[] {
    const { width, height } = layOutLabel(label, this.layout.fontSize)
    return nodes.flatMap((node) => {
      const spots = listSpots(this.layout, node, { width, height }, purpose)
      // A plain word such as "Follower" gets the best spot or none. It matters too little to move around.
      const spot = (isPlainWord(label) ? spots.slice(0, 1) : spots).find(({ box }) => this.isFree(box))
      return spot === undefined
        ? []
        : { label, box: spot.box, cost: spot.cost + SHORTENING_COST * variantIndex }
    })
  }
}

interface Offer extends PlacedLabel {
  readonly cost: number
}

/** What dropping to the next shorter variant costs, on the scale of `Spot.cost`. */
const SHORTENING_COST = 4

/** Whether a label is a single text that is not bold. */
function isPlainWord({ rows }: Label): boolean {
  const parts = rows.flat()
  const [part] = parts
  return parts.length === 1 && part?.kind === 'text' && !part.isStrong
}
