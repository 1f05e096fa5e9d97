import type { Fact, FactAnnotations, FactKind } from '../../../core/simulation/facts.ts'
import { type Part, type Piece, partsOf } from '../sentence.ts'

/** What is said of a fact. Who did it, where the paper says so and how much it weighs are the fact's own. */
export interface Telling {
  readonly meaning: readonly string[]
  readonly parts: readonly Part[]
  /** For facts that have no section of their own. */
  readonly rule?: string
}

/** How facts are told, by their kind. */
export type Tellers<Kind extends FactKind> = {
  readonly [K in Kind]: (fact: Extract<Fact, { kind: K }>) => Telling
}

/** The closing clause for a decision whose reply has not left yet; empty if it has. */
export const heldReply = ({ heldFor }: FactAnnotations): string =>
  heldFor === undefined ? '' : '; the reply is waiting for its disk'

/** What needs no plainer words. */
export const says = (...pieces: readonly Piece[]): Telling => ({ meaning: [], parts: partsOf(pieces) })

/** First what it means, in one or two short statements, then the paper's terms for it. */
export const means = (meaning: readonly string[], ...pieces: readonly Piece[]): Telling => ({
  meaning,
  parts: partsOf(pieces),
})
