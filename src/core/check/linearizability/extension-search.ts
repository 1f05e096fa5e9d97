// The search at the heart of the linearizability check. A candidate is an order of one key's operations that fits all
// responses so far. When a new response arrives, the search extends each candidate in every way that explains it, using
// the operations that are still unanswered.
//
// An operation can be added in two positions: at the end of the order, or hidden just before the last put or delete,
// which overwrites it at once. For example, put x=1, put x=2 and a get are concurrent, and only put x=2 is answered. If
// the get now returns 1, then put x=1 took effect either after put x=2, or hidden before it.
//
// Time is measured in places: the sequence numbers of all invocations and responses. In this file, a "write" is a put
// or a delete, and a "swap" is a successful compare-and-set. An abandoned operation will never be answered, but may
// still take effect.

import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'
import {
  type CandidateLinearization,
  mayReadAnyValue,
  type PendingOperation,
  withAppliedId,
  withoutAppliedId,
  withPastValue,
} from './candidate.ts'
import {
  inferKeyValueAccess,
  type KeyValueAccess,
  type StoredKeyValue,
  UNMATCHABLE_VALUE_SENTINEL,
} from './client-operation.ts'

/** The most extensions that are attempted for one response before the search gives up. */
const MAX_ATTEMPTS = 3000

/** Finds every way to extend a candidate so that it also explains the response to one operation. */
export class ExtensionSearch {
  private attemptCount = 0
  private readonly answered: PendingOperation
  /** The place of the response. */
  private readonly now: number
  /** The other unanswered writes and swaps, which the search may add to a candidate. */
  private readonly writes: readonly PendingOperation[]
  private readonly swaps: readonly PendingOperation[]
  private readonly abandonedIds: ReadonlySet<number>

  constructor(
    pending: readonly PendingOperation[],
    abandoned: readonly PendingOperation[],
    answered: PendingOperation,
    now: number,
  ) {
    this.answered = answered
    this.now = now
    const stillPending = pending.filter(({ id }) => id !== answered.id)
    const unanswered = [...stillPending, ...relevantAbandoned(abandoned, [...stillPending, answered])]
    this.writes = unanswered.filter(
      ({ effect }) => effect.valueRead === undefined && effect.valueWritten !== undefined,
    )
    this.swaps = unanswered.filter(
      ({ effect }) => effect.valueRead !== undefined && effect.valueWritten !== undefined,
    )
    this.abandonedIds = new Set(abandoned.map(({ id }) => id))
  }

  /** Whether the search has used up its attempts, so that its results may be incomplete. */
  get hasGivenUp(): boolean {
    return this.attemptCount > MAX_ATTEMPTS
  }

  /** Appends to `results` every extension of `from` in which the answered operation reads and writes these values. */
  explain(
    from: CandidateLinearization,
    { valueRead, valueWritten }: KeyValueAccess,
    results: CandidateLinearization[],
  ): void {
    this.attemptCount++
    if (valueRead === UNMATCHABLE_VALUE_SENTINEL || this.hasGivenUp) return
    if (from.appliedIds.includes(this.answered.id)) {
      // The candidate has already assumed that the operation changed the key. It survives if the response agrees.
      if (valueWritten !== undefined) results.push(withoutAppliedId(from, this.answered.id))
      return
    }
    if (valueWritten === undefined) this.explainRead(from, valueRead as StoredKeyValue, results)
    else if (valueRead === undefined) this.explainWrite(from, valueWritten, results)
    else this.explainSwap(from, valueRead, valueWritten, results)
  }

  /** Returns every value that the answered operation could validly have observed. */
  listPossibleValues(candidates: readonly CandidateLinearization[]): StoredKeyValue[] {
    const { command } = this.answered
    const values = candidates.flatMap((from) => [from.value, ...from.pastValues.map(({ value }) => value)])
    for (const operation of [...this.writes, ...this.swaps]) values.push(valueWrittenBy(operation))
    if (command.kind === 'CompareAndSet') values.push(command.expected)
    return [...new Set(values)].filter((value) => {
      this.attemptCount = 0
      const extensions: CandidateLinearization[] = []
      const effect = inferKeyValueAccess(command, resultForValue(command, value))
      for (const from of candidates) this.explain(from, effect, extensions)
      return extensions.length > 0
    })
  }

  private explainRead(
    from: CandidateLinearization,
    value: StoredKeyValue,
    results: CandidateLinearization[],
  ): void {
    const { invoked } = this.answered
    const hadValueDuringRead = (candidate: CandidateLinearization) =>
      candidate.pastValues.some((past) => past.value === value && past.until > invoked)
    if (from.value === value || hadValueDuringRead(from)) {
      results.push(from)
      return
    }
    // The read saw a value that was then overwritten by the last write.
    for (const hidden of this.startHiddenWrites(from, value))
      for (const afterSwaps of this.expandSwaps(hidden, from.overwrittenAt)) {
        const extension = reapplyLastWrite(afterSwaps, from)
        if (hadValueDuringRead(extension)) results.push(extension)
      }
    // Or the read comes at the end, after operations that produce its value.
    results.push(...this.extendToValue(from, value))
  }

  private explainWrite(
    from: CandidateLinearization,
    value: StoredKeyValue,
    results: CandidateLinearization[],
  ): void {
    const { overwrittenAt } = from
    // The answered write is hidden before the last write.
    if (this.answered.invoked < overwrittenAt)
      for (const afterSwaps of this.expandSwaps({ ...from, value }, overwrittenAt))
        results.push(reapplyLastWrite(afterSwaps, from))
    // Or it comes at the end.
    for (const afterSwaps of this.expandSwaps(from, this.now))
      results.push(applyWrite(afterSwaps, value, this.now))
  }

  private explainSwap(
    from: CandidateLinearization,
    expected: StoredKeyValue,
    written: StoredKeyValue,
    results: CandidateLinearization[],
  ): void {
    const { overwrittenAt } = from
    // The answered swap comes at the end, after operations that produce the value that it expects.
    for (const candidate of this.extendToValue(from, expected))
      results.push(changeValue(candidate, written, this.now))
    // Or it is hidden before the last write: after another write, and perhaps between other swaps.
    for (const hidden of this.startHiddenWrites(from, expected)) {
      for (const beforeSwap of this.expandSwaps(hidden, overwrittenAt)) {
        if (beforeSwap.value !== expected) continue
        const afterSwap = changeValue(beforeSwap, written, overwrittenAt)
        for (const afterMoreSwaps of this.expandSwaps(afterSwap, overwrittenAt))
          results.push(reapplyLastWrite(afterMoreSwaps, from))
      }
    }
  }

  /** Returns every way to give the key the wanted value now, by appending swaps and at most one write. */
  private extendToValue(from: CandidateLinearization, wanted: StoredKeyValue): CandidateLinearization[] {
    const extensions: CandidateLinearization[] = []
    for (const candidate of this.expandSwaps(from, this.now)) {
      if (candidate.value === wanted) extensions.push(candidate)
      for (const write of this.listEnablingWrites(candidate, this.now, wanted)) {
        const afterWrite = applyWrite(withAppliedId(candidate, write.id), valueWrittenBy(write), this.now)
        extensions.push(...this.expandSwaps(afterWrite, this.now).filter(({ value }) => value === wanted))
      }
    }
    return extensions
  }

  /**
   * Returns one candidate for each unanswered write that could lead to the wanted value just before the last write.
   * Each has the value of that hidden write, so the caller must finish it with `reapplyLastWrite`.
   */
  private startHiddenWrites(from: CandidateLinearization, wanted: StoredKeyValue): CandidateLinearization[] {
    // An operation that was invoked after the last write cannot have seen a value from before it.
    if (this.answered.invoked > from.overwrittenAt) return []
    return this.listEnablingWrites(from, from.overwrittenAt, wanted).map((write) => ({
      ...withAppliedId(from, write.id),
      value: valueWrittenBy(write),
    }))
  }

  /** Lists the writes available at `place` that could lead to the wanted value, directly or by enabling a swap. */
  private listEnablingWrites(
    from: CandidateLinearization,
    place: number,
    wanted: StoredKeyValue,
  ): PendingOperation[] {
    const enabling = this.writes.filter(
      ({ effect }) =>
        effect.valueWritten === wanted ||
        this.swaps.some((swap) => swap.effect.valueRead === effect.valueWritten),
    )
    return this.filterAvailable(enabling, from, place)
  }

  /**
   * Returns every way to extend a candidate with zero or more unanswered swaps at `place`, by breadth-first search.
   * Writes are not tried, because they can be inserted later.
   */
  private expandSwaps(from: CandidateLinearization, place: number): CandidateLinearization[] {
    if (this.swaps.length === 0) return [from]
    const reached = [from]
    const reachedKeys = new Set<string>()
    for (let i = 0; i < reached.length && !this.hasGivenUp; i++) {
      const candidate = reached[i] as CandidateLinearization
      for (const swap of this.filterAvailable(this.swaps, candidate, place)) {
        if (candidate.value !== swap.effect.valueRead) continue
        this.attemptCount++
        const afterSwap = changeValue(withAppliedId(candidate, swap.id), valueWrittenBy(swap), place)
        const key = JSON.stringify(afterSwap)
        if (!reachedKeys.has(key)) reached.push(afterSwap)
        reachedKeys.add(key)
      }
    }
    return reached
  }

  /**
   * Keeps the operations that could take effect at `place`: those that were invoked before it and that the candidate
   * has not applied. Of several abandoned operations with the same effect, only the first (the newest) is kept.
   */
  private filterAvailable(
    operations: readonly PendingOperation[],
    { appliedIds }: CandidateLinearization,
    place: number,
  ): PendingOperation[] {
    const available = operations.filter(({ id, invoked }) => invoked < place && !appliedIds.includes(id))
    return available.filter((operation, i) => {
      if (!this.abandonedIds.has(operation.id)) return true
      const hasNewerTwin = available.some(
        (other, j) =>
          j < i && this.abandonedIds.has(other.id) && isSameEffect(operation.effect, other.effect),
      )
      return !hasNewerTwin
    })
  }
}

/** Gives the key a new value at `place`, and remembers the old one for pending reads. This is all that a swap does. */
function changeValue(
  from: CandidateLinearization,
  value: StoredKeyValue,
  place: number,
): CandidateLinearization {
  return { ...withPastValue(from, from.value, place), value }
}

/** Like `changeValue`, but for a put or delete, which becomes the last write. */
function applyWrite(
  from: CandidateLinearization,
  value: StoredKeyValue,
  place: number,
): CandidateLinearization {
  return { ...withPastValue(from, from.value, place), value, overwrittenAt: place }
}

/** Restores the value of `original`, after operations have been hidden just before its last write. */
function reapplyLastWrite(
  candidate: CandidateLinearization,
  original: CandidateLinearization,
): CandidateLinearization {
  return changeValue(candidate, original.value, original.overwrittenAt)
}

/**
 * Returns the abandoned operations that still matter. A write always does. A swap does if a pending operation could
 * read its value, directly or through a chain of other swaps.
 */
function relevantAbandoned(
  abandoned: readonly PendingOperation[],
  pending: readonly PendingOperation[],
): PendingOperation[] {
  const isSwap = ({ effect }: PendingOperation) => effect.valueRead !== undefined
  let relevant = abandoned.filter((operation) => !isSwap(operation))
  if (relevant.length === abandoned.length || pending.some(mayReadAnyValue)) return [...abandoned]
  const neededValues = new Set(pending.map(({ effect }) => effect.valueRead))
  for (;;) {
    const expanded = abandoned.filter(
      (operation) => !isSwap(operation) || neededValues.has(operation.effect.valueWritten),
    )
    if (expanded.length === relevant.length) return relevant
    relevant = expanded
    for (const { effect } of relevant) neededValues.add(effect.valueRead)
  }
}

/** Returns the result that a command gets when its key holds `value`. */
function resultForValue(command: KeyValueCommand, value: StoredKeyValue): CommandResult {
  if (command.kind === 'Get') return { kind: 'Found', value }
  if (command.kind !== 'CompareAndSet' || value === command.expected) return { kind: 'Done' }
  return { kind: 'Mismatch', value }
}

/** Call this only for a write or a swap. */
const valueWrittenBy = ({ effect }: PendingOperation): StoredKeyValue => effect.valueWritten as StoredKeyValue

const isSameEffect = (a: KeyValueAccess, b: KeyValueAccess): boolean =>
  a.valueRead === b.valueRead && a.valueWritten === b.valueWritten
