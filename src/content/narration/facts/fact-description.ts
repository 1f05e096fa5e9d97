import type { ClientId, ServerId } from '#core/base/ids.ts'
import type { ClientSideFact, FactAnnotations, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'

/** The sentences for something that happened in a run, before `describeFact` adds its citation and importance. */
export interface FactDescription {
  /** A headline for beginners, and perhaps a second short sentence. Omitted if the statement is simple enough. */
  readonly summary?: readonly Claim[]
  /** One sentence that says what happened: `S1 stepped down.` Captions also show it without the explanation. */
  readonly statement: Claim
  /** Sentences that give the reason or further details. `null` items are skipped. */
  readonly explanation?: readonly (Claim | null)[]
  /** The section of the Raft paper to cite, if the fact has no `rule` of its own. */
  readonly rule?: string
}

/** The kinds of fact that are about a client, as opposed to a server. */
type ClientSubjectKind = ClientSideFact['kind'] | 'ClientPlaced' | 'CommandLost' | 'CommandDuplicated'

/**
 * A table with one formatter for each of the given fact kinds. `subject` is the server or client that the fact is
 * about. A fact about the network or the whole cluster has no subject, so its formatter must not use that argument.
 */
export type FactFormatters<Kind extends FactKind> = {
  readonly [K in Kind]: (
    fact: FactOfKind<K>,
    subject: K extends ClientSubjectKind ? ClientId : ServerId,
  ) => FactDescription
}

/** The same reason as two sentences: the first for beginners, the second technical. */
export type Reason = readonly [summary: Claim, technical: Claim]

/** Returns a reason that is simple enough to need only one wording. */
export const simpleReason = (sentence: Claim): Reason => [sentence, sentence]

/** Says that a reply is waiting for a disk write, or returns `null` if it is not. */
export const describeReplyWaitingForDisk = ({ heldFor }: FactAnnotations): Claim | null =>
  heldFor === undefined ? null : claim('replyHeld', 'The reply is waiting for a disk write.')

/** Explains why a request from an earlier term was rejected (Raft §5.1). */
export const explainStaleTerm = (staleTerm: number, currentTerm: number): Claim =>
  claim('requestTermIsOver', 'Term {staleTerm} is stale; the current term is {currentTerm}.', {
    staleTerm,
    currentTerm,
  })
