import type { Fact, FactAnnotations, FactKind } from '../../../core/simulation/facts.ts'
import { type SentencePart, type SentencePartInput, toSentenceParts } from '../sentence.ts'

/**
 * The English description of something that happened in a run, before `describeFact` adds its subject,
 * citation and importance.
 */
export interface FactDescription {
  readonly summary: readonly string[]
  readonly parts: readonly SentencePart[]
  /** The section of the Raft paper to cite, unless the event being described names one. */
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

/** Builds an event description from its technical sentence alone, without a beginner-friendly summary. */
export const createFactDescription = (...pieces: readonly SentencePartInput[]): FactDescription => ({
  summary: [],
  parts: toSentenceParts(pieces),
})

/** Builds an event description from a beginner-friendly summary and a technical sentence. */
export const createFactDescriptionWithSummary = (
  summary: readonly string[],
  ...pieces: readonly SentencePartInput[]
): FactDescription => ({
  summary,
  parts: toSentenceParts(pieces),
})
