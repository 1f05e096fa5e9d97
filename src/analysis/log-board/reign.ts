import type { ServerId, Term } from '../../core/base/ids.ts'

/** One term with a leader, and what it did to the logs. */
export interface LeaderTerm {
  readonly term: Term
  readonly leader: ServerId
  /** How many entries it had when it was elected, and at the end of its term. */
  readonly from: number
  readonly to: number
  /** The others that could vote for it. */
  readonly voters: readonly ServerId[]
  /** The followers that took entries from it, and how long their logs were then. */
  readonly recipients: readonly { readonly server: ServerId; readonly length: number }[]
}

/** The first term first. */
export type BoardHistory = readonly LeaderTerm[]

/** An entry, by a server that has it. */
export interface EntryLocation {
  readonly server: number
  readonly length: number
}

/** What the past must be like. An entry is committed once a majority has stored it, or one after it, in that one's term. */
export interface HistoryConstraints {
  /** It was committed in its own term, by a majority that stored just this. */
  readonly committed?: EntryLocation
  /** It was never committed. */
  readonly uncommitted?: EntryLocation
}

/** A leader of this term could not be elected: it had too few votes, however one turns it. */
export interface ElectionObstacle {
  readonly term: Term
  readonly leader: ServerId
  /** How many entries it had when it was elected. */
  readonly from: number
  /** Servers with newer logs, and how long these were then. */
  readonly newer: readonly { readonly server: ServerId; readonly length: number }[]
  /** Servers that never reached the term. */
  readonly absent: readonly ServerId[]
}
