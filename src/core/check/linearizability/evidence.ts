// Shrinks a history of client operations that is not linearizable to a few operations that a user can check by eye.
// For example: put x=1 completes, then put x=2 completes, and then a get of x returns 1.
//
// It first finds a short suffix of the history that is contradictory by itself, and then removes operations from that
// suffix for as long as the contradiction remains. Each attempt is tested by replaying it through the checker.

import {
  inferKeyValueAccess,
  type KeyValueAccess,
  type ObservedClientOperation,
  type StoredKeyValue,
  UNMATCHABLE_VALUE_SENTINEL,
} from './client-operation.ts'
import { PerKeyLinearizationSet } from './key-linearizations.ts'

/** A small set of client operations on one key that shows that the history is not linearizable. */
export interface LinearizabilityEvidence {
  readonly key: string
  /** The first get or compare-and-set that received an impossible response. */
  readonly operation: ObservedClientOperation
  /** The key's value according to the response that violates linearizability. */
  readonly found: StoredKeyValue
  /** The values that the key could have held during the operation. Empty if they were not computed. */
  readonly possible: readonly StoredKeyValue[]
  /** The latest write that the wrongly returned value could have come from, or `null` if there is none. */
  readonly source: ObservedClientOperation | null
  /**
   * The operations that together prove the violation, in invocation order. Includes the one with the
   * impossible response.
   */
  readonly operations: readonly ObservedClientOperation[]
  /** The place at which the evidence begins, and the values that the key may have held there. */
  readonly before: { readonly place: number; readonly values: readonly StoredKeyValue[] | 'any' }
}

/** Limits the work of shrinking the evidence: about how many operations may be replayed in total. */
const MAX_REPLAYED_OPERATIONS = 100_000
/** Scanning this many operations counts as much toward that limit as replaying one. */
const SCANS_PER_REPLAY = 10
/** The most operations that the shrinker tries to remove at once. */
const MAX_CHUNK_SIZE = 512

/**
 * Picks a few operations that prove that a key's history is not linearizable. A write that is not picked may still
 * have taken effect, so the proof must hold with or without it. Otherwise, a valid read of its value would look wrong.
 * @param failing The first operation with an impossible response.
 * @param possible The values that it could validly have returned.
 */
export function buildLinearizabilityEvidence(
  operations: readonly ObservedClientOperation[],
  failing: ObservedClientOperation,
  possible: readonly StoredKeyValue[],
): LinearizabilityEvidence {
  const { key } = failing.command
  const history = truncateClientHistory(operations, failing)
  const found = valueReportedBy(failing)
  const writes = history.filter(({ command }) => command.kind !== 'Get')
  const source = writes.findLast(
    (write) => write !== failing && inferKeyValueAccess(write.command, null).valueWritten === found,
  )
  const { required, place, values } = new EvidenceShrinker(history, failing).run()
  const before = { place, values }
  return { key, operation: failing, found, possible, source: source ?? null, operations: required, before }
}

/** Returns the key's value according to an operation's response, or `null` if the response names no value. */
function valueReportedBy(operation: ObservedClientOperation): StoredKeyValue {
  const { valueRead } = accessOf(operation)
  // The operation did not read the key.
  if (valueRead === undefined) return null
  // The response fits no value, as when a put reports a mismatch.
  if (valueRead === UNMATCHABLE_VALUE_SENTINEL) return null
  return valueRead
}

/** Returns the client operations as they were when `lastAnswered` got its response, in invocation order. */
export function truncateClientHistory(
  operations: readonly ObservedClientOperation[],
  lastAnswered: ObservedClientOperation,
): ObservedClientOperation[] {
  const end = answeredAt(lastAnswered)
  return operations
    .filter(({ invoked }) => invoked.place < end)
    .map((operation) => (answeredAt(operation) > end ? { ...operation, answered: null } : operation))
    .sort((a, b) => a.invoked.place - b.invoked.place)
}

/** A part of the history that may be contradictory by itself. */
interface Excerpt {
  /** The operations whose responses have to be explained. */
  readonly required: readonly ObservedClientOperation[]
  /** The place at which the excerpt begins. */
  readonly place: number
  /** The values that the key may have at that place. */
  readonly values: readonly StoredKeyValue[] | 'any'
}

/**
 * Returns the history that tests an excerpt: its required operations, and the other writes that could explain them.
 * Those writes are made unanswered, which means that they may or may not take effect.
 */
function buildTestHistory(
  history: readonly ObservedClientOperation[],
  { required, place }: Excerpt,
): ObservedClientOperation[] {
  const requiredSet = new Set(required)
  const end = required.reduce((latest, operation) => Math.max(latest, answeredAt(operation)), 0)
  const otherWrites = history.filter((operation) => {
    const overlapsExcerpt = answeredAt(operation) > place && operation.invoked.place < end
    return overlapsExcerpt && !requiredSet.has(operation) && isWrite(operation)
  })
  return [
    ...required,
    ...relevantWrites(required, otherWrites).map((write) => ({ ...write, answered: null })),
  ]
}

const accessOf = ({ command, answered }: ObservedClientOperation): KeyValueAccess =>
  inferKeyValueAccess(command, answered?.result ?? null)

const isWrite = (operation: ObservedClientOperation): boolean =>
  accessOf(operation).valueWritten !== undefined

/** Returns the place of an operation's response, or `Infinity` if it has none. */
const answeredAt = ({ answered }: ObservedClientOperation): number => answered?.place ?? Infinity

/** Keeps the writes whose values the required operations read, directly or through a chain of compare-and-sets. */
function relevantWrites(
  required: readonly ObservedClientOperation[],
  writes: readonly ObservedClientOperation[],
): ObservedClientOperation[] {
  const neededValues = new Set(required.map((operation) => accessOf(operation).valueRead))
  let relevant: ObservedClientOperation[] = []
  // A relevant compare-and-set needs a value too, so repeat until no write is added.
  for (;;) {
    const expanded = writes.filter((write) => neededValues.has(accessOf(write).valueWritten))
    if (expanded.length === relevant.length) return relevant
    relevant = expanded
    for (const write of relevant) neededValues.add(accessOf(write).valueRead)
  }
}

/** Lists the initial values that can make a difference to a history: those that it reads, and an absent key. */
const listValuesRead = (history: readonly ObservedClientOperation[]): StoredKeyValue[] => [
  null,
  ...new Set(
    history.map((operation) => accessOf(operation).valueRead).filter((read) => typeof read === 'string'),
  ),
]

/** Whether an excerpt requires all answered operations, or only the writes and the failing operation. */
type Scope = 'writes' | 'all'

interface SuffixOptions {
  /** Whether the key may start with any value, or only with those that a replay of the earlier history allows. */
  readonly startValues: 'any' | 'replayed'
  readonly scope: Scope
}

/** Searches a history that is not linearizable for a small excerpt that is not linearizable either. */
class EvidenceShrinker {
  private readonly history: readonly ObservedClientOperation[]
  /** The operation with the impossible response. Every excerpt includes it. */
  private readonly failing: ObservedClientOperation
  private replayBudget = MAX_REPLAYED_OPERATIONS

  constructor(history: readonly ObservedClientOperation[], failing: ObservedClientOperation) {
    this.history = history
    // Operations are compared by identity, so use the history's own object.
    this.failing = history.find(
      ({ invoked }) => invoked.place === failing.invoked.place,
    ) as ObservedClientOperation
  }

  /** Returns a small contradictory excerpt. If the budget runs out, the excerpt may be larger than necessary. */
  run(): Excerpt {
    // Try the simplest kinds of evidence first. The whole history is always contradictory.
    const initial =
      this.findUnwrittenRead() ??
      this.findSuffix({ startValues: 'any', scope: 'writes' }) ??
      this.findSuffix({ startValues: 'any', scope: 'all' }) ??
      this.findSuffix({ startValues: 'replayed', scope: 'all' }) ??
      this.wholeHistory()
    const { place, values } = initial
    const required = this.removeUnneededOperations(initial)
    if (values !== 'any') return { required, place, values }
    // Operations before the first remaining one could have left any value.
    return { required, place: Math.min(...required.map(({ invoked }) => invoked.place)), values }
  }

  /** Returns the failing operation alone if it read a value that was never written, and otherwise `null`. */
  private findUnwrittenRead(): Excerpt | null {
    const excerpt = { required: [this.failing], place: 0, values: [null] }
    return this.isContradictory(excerpt) ? excerpt : null
  }

  /**
   * Tries suffixes that begin 0, 1, 3, 7, … operations before the failing one. Returns the first that is contradictory,
   * or `null`.
   */
  private findSuffix({ startValues, scope }: SuffixOptions): Excerpt | null {
    const { history, failing } = this
    const failingIndex = history.indexOf(failing)
    for (let size = 1; ; size *= 2) {
      const firstIndex = Math.max(0, failingIndex - size + 1)
      const place = history[firstIndex]?.invoked.place ?? 0
      const values = startValues === 'any' ? startValues : this.valuesAt(place)
      if (values === null) return null
      const excerpt: Excerpt = { required: this.answeredSince(place, scope), place, values }
      if (this.isContradictory(excerpt)) return excerpt
      if (firstIndex === 0) return null
    }
  }

  private wholeHistory(): Excerpt {
    return { required: this.answeredSince(0, 'all'), place: 0, values: [null] }
  }

  /** Removes ever smaller chunks of operations, as long as the excerpt stays contradictory. Returns what is left. */
  private removeUnneededOperations({ required, place, values }: Excerpt): readonly ObservedClientOperation[] {
    let kept = required
    for (let chunkSize = MAX_CHUNK_SIZE; chunkSize >= 1; chunkSize >>= 1) {
      let start = 0
      while (start < kept.length) {
        const end = start + chunkSize
        const withoutChunk = kept.filter(
          (operation, i) => i < start || i >= end || operation === this.failing,
        )
        const canRemove =
          withoutChunk.length < kept.length && this.isContradictory({ required: withoutChunk, place, values })
        // After a removal, the next chunk has moved up to `start`.
        if (canRemove) kept = withoutChunk
        else start = end
      }
    }
    return kept
  }

  /** Lists the answered operations within `scope` that were invoked at `place` or later. */
  private answeredSince(place: number, scope: Scope): ObservedClientOperation[] {
    return this.history.filter((operation) => {
      if (operation.answered === null || operation.invoked.place < place) return false
      return scope === 'all' || operation === this.failing || isWrite(operation)
    })
  }

  /** Whether a replay proves that the excerpt is not linearizable. Always false once the budget is spent. */
  private isContradictory(excerpt: Excerpt): boolean {
    if (this.replayBudget <= 0) return false
    const testHistory = buildTestHistory(this.history, excerpt)
    // Also charge for scanning all operations, which takes time even if few are replayed.
    this.replayBudget -= testHistory.length + this.history.length / SCANS_PER_REPLAY
    const values = excerpt.values === 'any' ? listValuesRead(testHistory) : excerpt.values
    const { states } = replayClientOperationsOnKey(testHistory, /* lookahead */ true, { values })
    return states.verdict.kind === 'no'
  }

  /** Returns the values that the key may have at `place`, or `null` if the replay up to there fails or gives up. */
  private valuesAt(place: number): readonly StoredKeyValue[] | null {
    return replayClientOperationsOnKey(this.history, /* lookahead */ false, { place }).states.values()
  }
}

/**
 * Replays one key's operations. Returns the checker's `states` at the end, which give the verdict and the values that
 * the key may hold. Also returns the first operation with an impossible response (`wrong`), if any.
 * @param lookahead Speeds up the search by using each operation's result as soon as it is invoked.
 * @param options.values The values that the key may start with. By default, it is absent.
 * @param options.place The place before which to stop. By default, the whole history is replayed.
 */
export function replayClientOperationsOnKey(
  operations: readonly ObservedClientOperation[],
  lookahead: boolean,
  {
    values = [null],
    place: stopBefore = Infinity,
  }: { values?: readonly StoredKeyValue[]; place?: number } = {},
): { readonly states: PerKeyLinearizationSet; readonly wrong: ObservedClientOperation | null } {
  // List every invocation and response in order, each with the index of its operation.
  const points = operations.flatMap(({ invoked, answered }, id) =>
    [invoked, ...(answered === null ? [] : [answered])].map((point) => ({ place: point.place, id })),
  )
  points.sort((a, b) => a.place - b.place)
  let states = PerKeyLinearizationSet.startingWith(values)
  for (const point of points) {
    if (point.place >= stopBefore || states.verdict.kind === 'unknown') break
    const operation = operations[point.id] as ObservedClientOperation
    const { command, invoked, answered } = operation
    if (point.place === invoked.place) {
      const result = lookahead && answered !== null ? answered.result : null
      states = states.invoke(point.id, command, invoked.place, result)
      // An operation that is never answered can be abandoned immediately.
      if (answered === null) states = states.abandon(point.id)
    } else if (answered !== null) states = states.answer(point.id, answered.result, answered.place)
    if (states.verdict.kind === 'no') return { states, wrong: operation }
  }
  return { states, wrong: null }
}
