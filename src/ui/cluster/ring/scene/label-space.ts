import { type Box, boxesOverlap, inflate } from '../../scene/geometry.ts'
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

/** Hands out the room on the ring for one scene. Whatever asks first has priority. */
export class LabelSpace {
  readonly layout: RingLayout
  private readonly taken: Box[]

  /** @param taken The boxes of the crowns, clients and chips that are drawn. */
  constructor(layout: RingLayout, taken: readonly Box[]) {
    this.layout = layout
    this.taken = [...taken]
  }

  /** Whether a box is on the ring and covers nothing. */
  isFree(box: Box): boolean {
    return !this.taken.some((other) => boxesOverlap(box, other)) && isClearOfLayout(this.layout, box)
  }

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
   * Finds room beside one of `nodes`, without taking it.
   * @param variants The label from its longest form to its shortest. A shorter one is used if it gets a much better spot.
   * @returns One placement for each variant that fits, best first.
   */
  find(nodes: readonly number[], variants: readonly Label[], purpose: SpotPurpose): PlacedLabel[] {
    return variants
      .flatMap((label, rank) => this.listOffers(nodes, label, rank, purpose))
      .sort((a, b) => a.cost - b.cost)
      .map(({ label, box }) => ({ label, box }))
  }

  /** Takes the best room that `find` would offer. Returns `null` if there is none. */
  place(nodes: readonly number[], variants: readonly Label[], purpose: SpotPurpose): PlacedLabel | null {
    let best: Offer | undefined
    for (const [rank, label] of variants.entries()) {
      // No spot is cheap enough to make up for this much shortening.
      if (best !== undefined && best.cost <= SHORTENING_COST * rank) break
      for (const offer of this.listOffers(nodes, label, rank, purpose))
        if (best === undefined || offer.cost < best.cost) best = offer
    }
    if (best === undefined) return null
    this.take(best.box)
    return { label: best.label, box: best.box }
  }

  /** Lists the best free spot beside each node for the variant at index `rank`. */
  private listOffers(nodes: readonly number[], label: Label, rank: number, purpose: SpotPurpose): Offer[] {
    const { width, height } = layOutLabel(label, this.layout.fontSize)
    return nodes.flatMap((node) => {
      const spots = listSpots(this.layout, node, { width, height }, purpose)
      // A plain word such as "Follower" matters too little to move around.
      const spot = (isPlainWord(label) ? spots.slice(0, 1) : spots).find(({ box }) => this.isFree(box))
      return spot === undefined ? [] : { label, box: spot.box, cost: spot.cost + SHORTENING_COST * rank }
    })
  }
}

interface Offer extends PlacedLabel {
  readonly cost: number
}

/** What dropping to the next shorter variant costs, on the scale of `Spot.cost`. */
const SHORTENING_COST = 4

function isPlainWord({ rows }: Label): boolean {
  const [part, other] = rows.flat()
  return other === undefined && part?.kind === 'text' && !part.isStrong
}
