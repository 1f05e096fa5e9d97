import type { Fact, FactAnnotations, FactKind } from '../../../core/simulation/facts.ts'
import { type SentencePart, type SentencePartInput, toSentenceParts } from '../sentence.ts'

/** What is said of a fact. Who did it, where the paper says so and how much it weighs are the fact's own. */
export interface FactDescription {
  readonly summary: readonly string[]
  readonly parts: readonly SentencePart[]
  /** For facts that have no section of their own. */
  readonly rule?: string
}

/** How facts are told, by their kind. */
export type FactFormatters<Kind extends FactKind> = {
  readonly [K in Kind]: (fact: Extract<Fact, { kind: K }>) => FactDescription
}

/** The closing clause for a decision whose reply has not left yet; empty if it has. */
export const describePendingReply = ({ heldFor }: FactAnnotations): string =>
  heldFor === undefined ? '' : '; the reply is waiting for its disk'

/** What needs no plainer words. */
export const factDescription = (...pieces: readonly SentencePartInput[]): FactDescription => ({
  summary: [],
  parts: toSentenceParts(pieces),
})

/** First what it means, in one or two short statements, then the paper's terms for it. */
export const descriptionWithSummary = (
  summary: readonly string[],
  ...pieces: readonly SentencePartInput[]
): FactDescription => ({
  summary,
  parts: toSentenceParts(pieces),
})
