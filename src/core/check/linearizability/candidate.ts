// The data of the linearizability check for one key. A candidate is one order in which the key's operations could have
// taken effect. The order itself is not stored, but only what can matter to later responses. Candidates are immutable.
//
// Time is measured in places: the sequence numbers of all invocations and responses, in the order that they happened.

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
   * The place of the key's last put or delete, or `NO_PLACE` if no later response can depend on it. A write that was
   * invoked before this place can still be inserted just before it, where it does not change the current value.
   */
  readonly overwrittenAt: number
}

/** An earlier value of the key, and the place at which it was replaced. */
interface PastValue {
  readonly value: StoredKeyValue
  readonly until: number
}

/** Lies before every real place, so that no operation was invoked before it. */
export const NO_PLACE = -1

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

/** Whether an operation's response can depend on the key's value, as that of a get or a compare-and-set does. */
export const isReader = ({ command, effect }: PendingOperation): boolean =>
  effect.valueWritten === undefined || command.kind === 'CompareAndSet'

/** Whether an operation reads the key, and it is not known yet which value its response will report. */
export const mayReadAnyValue = (operation: PendingOperation): boolean =>
  isReader(operation) && !operation.isResultKnown

/** Returns a copy of a candidate that lists the operation `id` as applied. */
export function withAppliedId(candidate: CandidateLinearization, id: number): CandidateLinearization {
  return { ...candidate, appliedIds: [...candidate.appliedIds, id].sort((a, b) => a - b) }
}

/** Returns a copy of a candidate that no longer lists the operation `id`, for when that has been answered. */
export function withoutAppliedId(candidate: CandidateLinearization, id: number): CandidateLinearization {
  return { ...candidate, appliedIds: candidate.appliedIds.filter((other) => other !== id) }
}

/** Returns a candidate that remembers that the key had `value` up to the place `until`. The latest place is kept. */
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
