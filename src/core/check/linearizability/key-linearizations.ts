// Decides whether the operations on one key are linearizable, one invocation or response at a time.
//
// It keeps a set of candidates: the orders in which the operations could have taken effect. Each response replaces
// every candidate with its extensions that explain the response, and redundant candidates are then pruned. If none is
// left, the history is not linearizable. If there are too many, the check gives up.

import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'
import {
  BEFORE_ALL_PLACES,
  type CandidateLinearization,
  isReader,
  mayReadAnyValue,
  type PendingOperation,
} from './candidate.ts'
import { inferKeyValueAccess, type KeyValueAccess, type StoredKeyValue } from './client-operation.ts'
import { ExtensionSearch } from './extension-search.ts'

/** The candidate that has no operations yet. */
const EMPTY_ORDER: CandidateLinearization = {
  value: null,
  appliedIds: [],
  pastValues: [],
  lastWriteAt: BEFORE_ALL_PLACES,
}

/** The maximum number of candidates tracked per key. Above it, the verdict becomes `unknown`. */
const MAX_CANDIDATES = 200

/** Whether a key's history is linearizable so far. */
type KeyVerdict =
  | { readonly kind: 'yes' }
  /** The latest response is the first invalid one. `possible` lists the values that would have been valid. */
  | { readonly kind: 'no'; readonly possible: readonly StoredKeyValue[] }
  /** The check has given up, because it took too much work or the key was incremented. */
  | { readonly kind: 'unknown' }

/**
 * The orders in which the operations on one key could have taken effect, given the responses so far.
 * Immutable.
 *
 * To keep the set small, an operation is ordered only when a response depends on it (Lowe 2017, "Testing for
 * linearizability"). For example, a pending put is left out of every order until it is answered or a response needs its
 * value. It can then go at the end of an order, or just before the last put or delete, which overwrites it.
 */
export class PerKeyLinearizationSet {
  readonly verdict: KeyVerdict
  /** The operations that are waiting for a response, oldest first. */
  private readonly pending: readonly PendingOperation[]
  /** The writes whose clients gave up waiting, newest first. Each may still take effect at any later time. */
  private readonly abandoned: readonly PendingOperation[]
  private readonly candidates: readonly CandidateLinearization[]

  private constructor(
    verdict: KeyVerdict,
    pending: readonly PendingOperation[],
    abandoned: readonly PendingOperation[],
    candidates: readonly CandidateLinearization[],
  ) {
    this.verdict = verdict
    this.pending = pending
    this.abandoned = abandoned
    this.candidates = candidates
  }

  private static readonly unknown = new PerKeyLinearizationSet({ kind: 'unknown' }, [], [], [])

  /** Returns the set for a key that has one of `values`, and no operations yet. */
  static startingWith(values: readonly StoredKeyValue[]): PerKeyLinearizationSet {
    if (values.length > MAX_CANDIDATES) return PerKeyLinearizationSet.unknown
    const candidates = values.map((value) => ({ ...EMPTY_ORDER, value }))
    return new PerKeyLinearizationSet({ kind: 'yes' }, [], [], candidates)
  }

  /** Returns the values that the key may hold now, or `null` if the check has failed or given up. */
  values(): readonly StoredKeyValue[] | null {
    if (this.verdict.kind !== 'yes') return null
    return [...new Set(this.candidates.map(({ value }) => value))]
  }

  /**
   * Returns a copy with a newly invoked operation. Passing its eventual `result`, if known, narrows the
   * search. After an increment, the verdict is `unknown`: the search needs to know what each operation writes.
   * @param invoked The place of the invocation.
   */
  invoke(
    id: number,
    command: KeyValueCommand,
    invoked: number,
    result: CommandResult | null = null,
  ): PerKeyLinearizationSet {
    if (this.verdict.kind !== 'yes') return this
    if (command.kind === 'Increment') return PerKeyLinearizationSet.unknown
    const operation = {
      id,
      command,
      invoked,
      effect: inferKeyValueAccess(command, result),
      isResultKnown: result !== null,
    }
    return new PerKeyLinearizationSet(
      this.verdict,
      [...this.pending, operation],
      this.abandoned,
      this.candidates,
    )
  }

  /** Returns a copy in which operation `id` will never be answered, though it may still take effect. */
  abandon(id: number): PerKeyLinearizationSet {
    if (this.verdict.kind !== 'yes') return this
    const operation = this.pending.find((other) => other.id === id)
    const pending = this.pending.filter((other) => other.id !== id)
    if (operation === undefined) return this
    // An abandoned read can affect no response, so it is forgotten.
    const changesKey = operation.effect.valueWritten !== undefined
    const abandoned = changesKey
      ? [operation, ...this.abandoned].sort((a, b) => b.invoked - a.invoked)
      : this.abandoned
    return new PerKeyLinearizationSet(
      this.verdict,
      pending,
      abandoned,
      prune(this.candidates, pending, abandoned),
    )
  }

  /** Returns a copy in which operation `id` got `result` at the place `now`. Its verdict says if that is possible. */
  answer(id: number, result: CommandResult, now: number): PerKeyLinearizationSet {
    const answered = this.pending.find((other) => other.id === id)
    if (this.verdict.kind !== 'yes' || answered === undefined) return this
    const { pending, abandoned } = this
    const effect = inferKeyValueAccess(answered.command, result)
    if (pending.length === 1 && abandoned.length === 0) {
      const quickResult = this.answerWithoutConcurrency(answered, effect)
      if (quickResult !== null) return quickResult
    }

    const search = new ExtensionSearch(pending, abandoned, { ...answered, effect, isResultKnown: true }, now)
    const extensions: CandidateLinearization[] = []
    for (const candidate of this.candidates) search.collectExtensions(candidate, effect, extensions)
    if (search.hasGivenUp) return PerKeyLinearizationSet.unknown
    if (extensions.length === 0) return this.rejectResponse(answered, now)

    const stillPending = pending.filter((other) => other.id !== id)
    const pruned = prune(extensions, stillPending, abandoned)
    if (pruned.length > MAX_CANDIDATES) return PerKeyLinearizationSet.unknown
    return new PerKeyLinearizationSet(this.verdict, stillPending, abandoned, pruned)
  }

  /** Returns the empty set, whose verdict lists the values that `answered` could validly have observed. */
  private rejectResponse(answered: PendingOperation, now: number): PerKeyLinearizationSet {
    const search = new ExtensionSearch(this.pending, this.abandoned, answered, now)
    const possible = search.listPossibleValues(this.candidates)
    return new PerKeyLinearizationSet({ kind: 'no', possible }, [], [], [])
  }

  /** A shortcut for the response to the only unanswered operation. Returns `null` if a full search is needed. */
  private answerWithoutConcurrency(
    { invoked }: PendingOperation,
    { valueRead, valueWritten }: KeyValueAccess,
  ): PerKeyLinearizationSet | null {
    const [candidate] = this.candidates
    if (candidate === undefined || this.candidates.length > 1) return null
    // The shortcut appends the operation to the order, which is wrong if the order already includes it.
    const isAlreadyApplied = candidate.appliedIds.length > 0
    if (isAlreadyApplied) return null
    const readsKey = valueRead !== undefined
    const changesKey = valueWritten !== undefined
    // A read of another value may have seen an earlier one, or may be a violation.
    if (readsKey && valueRead !== candidate.value) return null
    // A change that was invoked before the last write may come before or after it, which gives two orders.
    if (changesKey && invoked < candidate.lastWriteAt) return null
    return PerKeyLinearizationSet.startingWith([changesKey ? valueWritten : candidate.value])
  }
}

/**
 * Removes every candidate order that is redundant, because another one is consistent with at least the same
 * future responses.
 */
function prune(
  candidates: readonly CandidateLinearization[],
  pending: readonly PendingOperation[],
  abandoned: readonly PendingOperation[],
): readonly CandidateLinearization[] {
  const normalize = createNormalizer(pending, abandoned)
  const [only] = candidates
  if (candidates.length === 1 && only !== undefined) return [normalize(only)]
  // Candidates are comparable only if they agree on the value, and on which pending operations have taken effect.
  const groups = new Map<string, CandidateLinearization[]>()
  for (const candidate of candidates) {
    const normalized = normalize(candidate)
    const appliedPending = candidate.appliedIds.filter((id) => pending.some((other) => other.id === id))
    const key = JSON.stringify([candidate.value, appliedPending])
    const group = groups.get(key) ?? []
    groups.set(key, group)
    if (group.some((other) => subsumes(other, normalized))) continue
    const survivors = group.filter((other) => !subsumes(normalized, other))
    group.splice(0, group.length, ...survivors, normalized)
    // Each group keeps at least one candidate, so this many groups already exceed the limit.
    if (groups.size > MAX_CANDIDATES) break
  }
  return [...groups.values()].flat()
}

/**
 * Returns a function that simplifies a candidate by forgetting details that cannot affect future responses, so that
 * more candidates become equal.
 */
function createNormalizer(
  pending: readonly PendingOperation[],
  abandoned: readonly PendingOperation[],
): (candidate: CandidateLinearization) => CandidateLinearization {
  const readers = pending.filter(isReader)
  // The values that the pending reads will report, or `null` if they could report any.
  const neededValues = readers.some(mayReadAnyValue)
    ? null
    : new Set(readers.map(({ effect }) => effect.valueRead))
  const oldestInvocation = pending[0]?.invoked ?? Infinity
  return (candidate) => {
    // A past value matters only to the pending reads that were invoked before it was replaced.
    const pastValues = candidate.pastValues.flatMap(({ value, until }) => {
      if (neededValues !== null && !neededValues.has(value)) return []
      const roundedUntil = roundDownToInvocation(until, readers)
      return roundedUntil === BEFORE_ALL_PLACES ? [] : [{ value, until: roundedUntil }]
    })
    // The place of the last put or delete matters only if a pending operation was invoked before it.
    if (candidate.lastWriteAt <= oldestInvocation)
      return { ...candidate, pastValues, lastWriteAt: BEFORE_ALL_PLACES }
    // That operation may have read an abandoned write that came before the last write, so those invocations count too.
    const lastWriteAt = Math.max(
      roundDownToInvocation(candidate.lastWriteAt, pending),
      roundDownToInvocation(candidate.lastWriteAt, abandoned),
    )
    return { ...candidate, pastValues, lastWriteAt }
  }
}

/** Added to a place to get a point between it and the next place. */
const HALF_PLACE = 0.5

/**
 * Moves `place` back to just after the last invocation among `operations` that precedes it. If none does, returns
 * `BEFORE_ALL_PLACES`. This loses nothing, because all that matters about a place is which invocations precede it.
 */
function roundDownToInvocation(place: number, operations: readonly PendingOperation[]): number {
  let rounded = BEFORE_ALL_PLACES
  for (const { invoked } of operations) if (invoked < place) rounded = Math.max(rounded, invoked + HALF_PLACE)
  return rounded
}

/**
 * Whether `a` can explain every future response that `b` can, given that both have the same value and have applied the
 * same pending operations. `a` must leave open every option that `b` does:
 * - Its last write is no earlier, so at least as many unanswered writes can be inserted before it.
 * - It has applied no abandoned write that `b` has not. Each can take effect only once.
 * - It had each past value of `b` at least as recently, so at least as many pending reads can have seen that value.
 */
function subsumes(a: CandidateLinearization, b: CandidateLinearization): boolean {
  return (
    a.lastWriteAt >= b.lastWriteAt &&
    a.appliedIds.every((id) => b.appliedIds.includes(id)) &&
    b.pastValues.every(({ value, until }) =>
      a.pastValues.some((other) => other.value === value && other.until >= until),
    )
  )
}
