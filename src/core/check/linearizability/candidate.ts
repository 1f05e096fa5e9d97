// The data of the linearizability check for one key. A candidate's order itself is not stored, but only what can matter
// to later responses. Candidates are immutable.

import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type { KeyValueAccess, StoredKeyValue } from './client-operation.ts'

/** One possible order of a key's operations that fits all responses so far. */
export interface CandidateLinearization {
  /** The key's value at the end of this order. */
  readonly value: StoredKeyValue
  /** The IDs of the unanswered operations that have already taken effect, in ascending order. */
  readonly appliedIds: readonly number[]
  /** The earlier values that pending reads may have observed. */
  readonly pastValues: readonly PastValue[]
  /**
   * The place of the key's last put or delete. Suppose that put x=1 is still pending when put x=2 is answered. Put x=1
   * was invoked before this place, so it can later be ordered just before put x=2, which leaves x at 2.
   * Reset to `BEFORE_ALL_PLACES` once no pending operation was invoked that early.
   */
  readonly lastWriteAt: number
}

/** An earlier value of the key, and the place at which it was replaced. */
interface PastValue {
  readonly value: StoredKeyValue
  readonly until: number
}

/** Lies before every real place, so that no operation was invoked before it. */
export const BEFORE_ALL_PLACES = -1

/** An operation that has been invoked but not answered. */
export interface PendingOperation {
  readonly id: number
  readonly command: KeyValueCommand
  /** The place of the invocation. */
  readonly invoked: number
  /** What the operation reads and writes. If its result is not known, it is assumed to succeed. */
  readonly effect: KeyValueAccess
  /** Whether the operation's result is known in advance, as when a finished history is replayed. */
  readonly isResultKnown: boolean
}

/**
 * Whether an operation's response can depend on the key's value. That is so for a get, which writes no value, and for a
 * compare-and-set. Increments never get here, because the check gives up on a key that is incremented.
 */
export const isReader = ({ command, effect }: PendingOperation): boolean =>
  effect.valueWritten === undefined || command.kind === 'CompareAndSet'

/** Whether an operation reads the key, and it is not known yet which value its response will report. */
export const mayReadAnyValue = (operation: PendingOperation): boolean =>
  isReader(operation) && !operation.isResultKnown

/** Returns a copy of a candidate that lists the operation `id` as applied. */
export function withAppliedId(candidate: CandidateLinearization, id: number): CandidateLinearization {
  return { ...candidate, appliedIds: [...candidate.appliedIds, id].sort((a, b) => a - b) }
}

/** Returns a copy of a candidate without `id` in its `appliedIds`. Call it when that operation is answered. */
export function withoutAppliedId(candidate: CandidateLinearization, id: number): CandidateLinearization {
  return { ...candidate, appliedIds: candidate.appliedIds.filter((other) => other !== id) }
}

/**
 * Returns a candidate that remembers that the key had `value` up to the place `until`. If the key had that value more
 * than once, only the highest `until` is remembered.
 */
export function withPastValue(
  candidate: CandidateLinearization,
  value: StoredKeyValue,
  until: number,
): CandidateLinearization {
  const existing = candidate.pastValues.find((past) => past.value === value)
  if (existing !== undefined && existing.until >= until) return candidate
  const others = candidate.pastValues.filter((past) => past !== existing)
  // Keep the values sorted so that equal candidates serialize identically.
  const firstGreater = others.findIndex((past) => (past.value ?? '') > (value ?? ''))
  const insertAt = firstGreater === -1 ? others.length : firstGreater
  return {
    ...candidate,
    pastValues: [...others.slice(0, insertAt), { value, until }, ...others.slice(insertAt)],
  }
}
