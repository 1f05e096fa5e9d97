// The search at the heart of the linearizability check. When a new response arrives, the search extends each candidate
// in every way that explains it, using the operations that are still unanswered.
//
// An operation can be added in two positions: at the end of the order, or hidden just before the last put or delete,
// which overwrites it at once. For example, put x=1, put x=2 and a get are concurrent, and only put x=2 is answered. If
// the get now returns 1, then put x=1 took effect either after put x=2, or hidden before it.
//
// Here, a "write" is a put or a delete, and a "swap" is a successful compare-and-set.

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

  /** @param abandoned The abandoned operations, newest first. */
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
    this.writes = unanswered.filter((operation) => changesKey(operation) && !readsKey(operation))
    this.swaps = unanswered.filter((operation) => changesKey(operation) && readsKey(operation))
    this.abandonedIds = new Set(abandoned.map(({ id }) => id))
  }

  /** Whether the search has used up its attempts, so that its results may be incomplete. */
  get hasGivenUp(): boolean {
    return this.attemptCount > MAX_ATTEMPTS
  }

  /** Appends to `results` every extension of `base` in which the answered operation reads and writes these values. */
  collectExtensions(
    base: CandidateLinearization,
    { valueRead, valueWritten }: KeyValueAccess,
    results: CandidateLinearization[],
  ): void {
    this.attemptCount++
    // No value of the key can explain some responses, such as a put that reports a mismatch.
    if (valueRead === UNMATCHABLE_VALUE_SENTINEL || this.hasGivenUp) return
    const isRead = valueWritten === undefined
    if (base.appliedIds.includes(this.answered.id)) {
      // The candidate has assumed that the operation changed the key. If the response says that it only read the key,
      // as a failed compare-and-set does, drop the candidate. Otherwise keep it, with the operation now answered.
      if (!isRead) results.push(withoutAppliedId(base, this.answered.id))
      return
    }
    if (isRead) this.explainRead(base, valueRead as StoredKeyValue, results)
    else if (valueRead === undefined) this.explainWrite(base, valueWritten, results)
    else this.explainSwap(base, valueRead, valueWritten, results)
  }

  /** Returns every value that the answered operation could validly have observed. */
  listPossibleValues(candidates: readonly CandidateLinearization[]): StoredKeyValue[] {
    const { command } = this.answered
    const values = candidates.flatMap((base) => [base.value, ...base.pastValues.map(({ value }) => value)])
    for (const operation of [...this.writes, ...this.swaps]) values.push(valueWrittenBy(operation))
    if (command.kind === 'CompareAndSet') values.push(command.expected)
    return [...new Set(values)].filter((value) => this.canObserve(value, candidates))
  }

  /** Whether some candidate lets the answered operation observe `value`. Each call gets a fresh budget of attempts. */
  private canObserve(value: StoredKeyValue, candidates: readonly CandidateLinearization[]): boolean {
    this.attemptCount = 0
    const { command } = this.answered
    const extensions: CandidateLinearization[] = []
    const effect = inferKeyValueAccess(command, resultForValue(command, value))
    for (const base of candidates) this.collectExtensions(base, effect, extensions)
    return extensions.length > 0
  }

  private explainRead(
    base: CandidateLinearization,
    value: StoredKeyValue,
    results: CandidateLinearization[],
  ): void {
    const { invoked } = this.answered
    const hadValueDuringRead = (candidate: CandidateLinearization) =>
      candidate.pastValues.some((past) => past.value === value && past.until > invoked)
    if (base.value === value || hadValueDuringRead(base)) {
      results.push(base)
      return
    }
    // The read saw a value that was then overwritten by the last write.
    for (const hidden of this.startHiddenWrites(base, value))
      for (const afterSwaps of this.expandSwaps(hidden, base.lastWriteAt)) {
        const extension = reapplyLastWrite(afterSwaps, base)
        if (hadValueDuringRead(extension)) results.push(extension)
      }
    // Or the read comes at the end, after operations that produce its value.
    results.push(...this.extendToValue(base, value))
  }

  private explainWrite(
    base: CandidateLinearization,
    value: StoredKeyValue,
    results: CandidateLinearization[],
  ): void {
    const { lastWriteAt } = base
    // The answered write is hidden before the last write.
    if (this.answered.invoked < lastWriteAt)
      for (const afterSwaps of this.expandSwaps({ ...base, value }, lastWriteAt))
        results.push(reapplyLastWrite(afterSwaps, base))
    // Or it comes at the end.
    for (const afterSwaps of this.expandSwaps(base, this.now))
      results.push(applyWrite(afterSwaps, value, this.now))
  }

  private explainSwap(
    base: CandidateLinearization,
    expected: StoredKeyValue,
    written: StoredKeyValue,
    results: CandidateLinearization[],
  ): void {
    const { lastWriteAt } = base
    // The answered swap comes at the end, after operations that produce the value that it expects.
    for (const candidate of this.extendToValue(base, expected))
      results.push(changeValue(candidate, written, this.now))
    // Or it is hidden before the last write: after another write, and perhaps between other swaps.
    for (const hidden of this.startHiddenWrites(base, expected)) {
      for (const beforeSwap of this.expandSwaps(hidden, lastWriteAt)) {
        if (beforeSwap.value !== expected) continue
        const afterSwap = changeValue(beforeSwap, written, lastWriteAt)
        for (const afterMoreSwaps of this.expandSwaps(afterSwap, lastWriteAt))
          results.push(reapplyLastWrite(afterMoreSwaps, base))
      }
    }
  }

  /** Returns every way to give the key the wanted value now, by appending swaps and at most one write. */
  private extendToValue(base: CandidateLinearization, wanted: StoredKeyValue): CandidateLinearization[] {
    const extensions: CandidateLinearization[] = []
    for (const candidate of this.expandSwaps(base, this.now)) {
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
  private startHiddenWrites(base: CandidateLinearization, wanted: StoredKeyValue): CandidateLinearization[] {
    // An operation that was invoked after the last write cannot have seen a value from before it.
    if (this.answered.invoked > base.lastWriteAt) return []
    return this.listEnablingWrites(base, base.lastWriteAt, wanted).map((write) => ({
      ...withAppliedId(base, write.id),
      value: valueWrittenBy(write),
    }))
  }

  /** Lists the writes available at `place` that could lead to the wanted value, directly or by enabling a swap. */
  private listEnablingWrites(
    base: CandidateLinearization,
    place: number,
    wanted: StoredKeyValue,
  ): PendingOperation[] {
    const enabling = this.writes.filter(
      ({ effect }) =>
        effect.valueWritten === wanted ||
        this.swaps.some((swap) => swap.effect.valueRead === effect.valueWritten),
    )
    return this.filterAvailable(enabling, base, place)
  }

  /**
   * Returns every way to extend a candidate with zero or more unanswered swaps at `place`, by breadth-first search.
   * Unanswered writes are left out here. A write fits after any value, so it is added only when a response needs it.
   */
  private expandSwaps(base: CandidateLinearization, place: number): CandidateLinearization[] {
    if (this.swaps.length === 0) return [base]
    const reached = [base]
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
   * has not applied. Of several abandoned operations with the same effect, only the newest is kept.
   * @param operations The abandoned ones among them must be listed newest first.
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
  base: CandidateLinearization,
  value: StoredKeyValue,
  place: number,
): CandidateLinearization {
  return { ...withPastValue(base, base.value, place), value }
}

/** Like `changeValue`, but for a put or delete, which becomes the last write. */
function applyWrite(
  base: CandidateLinearization,
  value: StoredKeyValue,
  place: number,
): CandidateLinearization {
  return { ...withPastValue(base, base.value, place), value, lastWriteAt: place }
}

/** Restores the value of `original`, after operations have been hidden just before its last write. */
function reapplyLastWrite(
  candidate: CandidateLinearization,
  original: CandidateLinearization,
): CandidateLinearization {
  return changeValue(candidate, original.value, original.lastWriteAt)
}

/**
 * Returns the abandoned operations that still matter. A write always does. A swap does if a pending operation could
 * read its value, directly or through a chain of other swaps.
 */
function relevantAbandoned(
  abandoned: readonly PendingOperation[],
  pending: readonly PendingOperation[],
): PendingOperation[] {
  const writes = abandoned.filter((operation) => !readsKey(operation))
  const hasSwaps = writes.length < abandoned.length
  // A pending get or compare-and-set whose result is not known yet could read the value of any swap.
  if (!hasSwaps || pending.some(mayReadAnyValue)) return [...abandoned]
  const neededValues = new Set(pending.map(({ effect }) => effect.valueRead))
  let relevant = writes
  // A swap that writes a needed value makes the value that it reads needed too. Repeat until no swap is added.
  for (;;) {
    const expanded = abandoned.filter(
      (operation) => !readsKey(operation) || neededValues.has(operation.effect.valueWritten),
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

// An effect's `valueRead` is `undefined` for a write, and its `valueWritten` for a read. A swap has both values.
const readsKey = ({ effect }: PendingOperation): boolean => effect.valueRead !== undefined
const changesKey = ({ effect }: PendingOperation): boolean => effect.valueWritten !== undefined

/** Call this only for a write or a swap. */
const valueWrittenBy = ({ effect }: PendingOperation): StoredKeyValue => effect.valueWritten as StoredKeyValue

const isSameEffect = (a: KeyValueAccess, b: KeyValueAccess): boolean =>
  a.valueRead === b.valueRead && a.valueWritten === b.valueWritten
