import type { Fact, FactAnnotations, FactKind } from '../../../core/simulation/facts.ts'
import { type SentencePart, type SentencePartInput, toSentenceParts } from '../sentence.ts'

/**
 * The text that a formatter returns for a fact. `describeFact` adds the subject, paper section and
 * importance.
 */
export interface FactDescription {
  readonly summary: readonly string[]
  readonly parts: readonly SentencePart[]
  /** The paper section to cite if the fact itself has none. */
  readonly rule?: string
}

/** Narrows the `Fact` union to the given kinds. */
export type FactOfKind<Kind extends FactKind> = Extract<Fact, { kind: Kind }>

/** A table with one formatter function for each of the given fact kinds. */
export type FactFormatters<Kind extends FactKind> = {
  readonly [K in Kind]: (fact: FactOfKind<K>) => FactDescription
}

/**
 * Returns a trailing clause noting that a reply is waiting for a disk write, or an empty string if it is not.
 */
export const describeReplyWaitingForDisk = ({ heldFor }: FactAnnotations): string =>
  heldFor === undefined ? '' : '; the reply is waiting for its disk'

/** Builds a fact description that has only technical text and no summary. */
export const factDescription = (...pieces: readonly SentencePartInput[]): FactDescription => ({
  summary: [],
  parts: toSentenceParts(pieces),
})

/** Builds a fact description from a summary of one or two short statements, followed by the technical text. */
export const factDescriptionWithSummary = (
  summary: readonly string[],
  ...pieces: readonly SentencePartInput[]
): FactDescription => ({
  summary,
  parts: toSentenceParts(pieces),
})
