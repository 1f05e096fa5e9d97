import type { ServerId, Term } from '../../core/base/ids.ts'

/** One term in a reconstructed history: its leader, its voters, and how it changed the logs. */
export interface LeaderTerm {
  readonly term: Term
  readonly leader: ServerId
  /** The leader's log length when it was elected. `to` is the length at the end of the term. */
  readonly from: number
  readonly to: number
  /** The other servers that could have voted for the leader. */
  readonly voters: readonly ServerId[]
  /** The followers that received entries, with their resulting log lengths. */
  readonly recipients: readonly { readonly server: ServerId; readonly length: number }[]
}

/** The terms that lead from empty logs to the logs on a board, oldest first. */
export type BoardHistory = readonly LeaderTerm[]

/** Identifies an entry by a server that stores it (0-based) and the length of the prefix that it ends. */
export interface EntryLocation {
  readonly server: number
  readonly length: number
}

/**
 * Restricts which histories are accepted. An entry is committed once it, or a later entry, reaches a majority
 * during the term that created it (§5.4.2).
 */
export interface HistoryConstraints {
  /** An entry that must reach a majority in its own term. */
  readonly committed?: EntryLocation
  /** An entry that must never be committed. */
  readonly uncommitted?: EntryLocation
}

/** An election that the logs on a board require, but in which the leader could not have won a majority. */
export interface ElectionObstacle {
  readonly term: Term
  readonly leader: ServerId
  /** The leader's log length at the time of the election. */
  readonly from: number
  /** The servers with more up-to-date logs, and their log lengths at that time. */
  readonly newer: readonly { readonly server: ServerId; readonly length: number }[]
  /** Servers that never reached the term. */
  readonly absent: readonly ServerId[]
}
