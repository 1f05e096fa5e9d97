import { t } from '#core/i18n/translate.ts'
import type { Fact, FactAnnotations, FactKind } from '#core/simulation/facts.ts'
import type { SentencePart } from '../sentence.ts'

/** The text for something that happened in a run, before `describeFact` adds its citation and importance. */
export interface FactDescription {
  /** One or two short sentences for beginners. Omitted if the statement is simple enough. */
  readonly summary?: readonly string[]
  /** One sentence that says what happened: `S1 stepped down.` Captions also show it without the explanation. */
  readonly statement: readonly SentencePart[]
  /** Sentences that give the reason or further details. Empty strings are skipped. */
  readonly explanation?: readonly string[]
  /** The section of the Raft paper to cite, unless the event being described names one. */
  readonly rule?: string
}

/** Narrows the `Fact` union to the given kinds. */
export type FactOfKind<Kind extends FactKind> = Extract<Fact, { kind: Kind }>

/**
 * A table with one formatter for each of the given fact kinds. `subject` is the name of the server or client that
 * the fact is about, such as `S1`.
 */
export type FactFormatters<Kind extends FactKind> = {
  readonly [K in Kind]: (fact: FactOfKind<K>, subject: string) => FactDescription
}

/** The same reason as two sentences: the first for beginners, the second technical. */
export type Reason = readonly [summary: string, technical: string]

/** Returns a reason that is simple enough to need only one wording. */
export const simpleReason = (sentence: string): Reason => [sentence, sentence]

/** Says that a reply is waiting for a disk write, or returns an empty string if it is not. */
export const describeReplyWaitingForDisk = ({ heldFor }: FactAnnotations): string =>
  heldFor === undefined ? '' : t('The reply is waiting for a disk write.')

/** Explains why a request from an earlier term was rejected (Raft §5.1). */
export const explainStaleTerm = (staleTerm: number, currentTerm: number): string =>
  t('Term {staleTerm} is stale; the current term is {currentTerm}.', { staleTerm, currentTerm })
