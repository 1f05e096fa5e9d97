import type { ServerId, Term } from '../../core/base/ids.ts'

/** One server of a log board. What is `null` is left open. */
export interface LogBoardServer {
  /** The terms of its entries. */
  readonly log: readonly Term[]
  readonly currentTerm: Term | null
  /** Its vote in that term. */
  readonly votedFor: ServerId | 'nobody' | null
  readonly up: boolean
}

/** Some logs, and a question: S1 first. */
export type LogBoardState = readonly LogBoardServer[]

/** One entry on a board. */
export interface LogBoardCell {
  readonly server: ServerId
  /** Counts from 1. */
  readonly index: number
}

/** Whether a log is at least as up-to-date as another (§5.4.1): by its last term, then by its length. */
export function isLogEndUpToDate(mine: LogEndPosition, other: LogEndPosition): boolean {
  return mine.term > other.term || (mine.term === other.term && mine.index >= other.index)
}

/** Where a log ends: the term of its last entry, and its length. Both are 0 for an empty log. */
export interface LogEndPosition {
  readonly term: number
  readonly index: number
}

export const getLogEnd = (log: readonly Term[], length = log.length): LogEndPosition => ({
  term: length === 0 ? 0 : (log[length - 1] as Term),
  index: length,
})
