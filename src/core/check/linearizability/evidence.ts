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
  /** The values that the key may have held before the conflicting operations began. */
  readonly before: { readonly place: number; readonly values: readonly StoredKeyValue[] | 'any' }
}

/** Limits the work of shrinking the evidence: about how many operations may be replayed in total. */
const MAX_REPLAYED_OPERATIONS = 100_000

/**
 * Picks a few operations that prove that a key's history is not linearizable. The other writes are treated as
 * optional, because dropping one could make a valid read look wrong.
 * @param last The first operation with an impossible response.
 * @param possible The values that it could validly have returned.
 */
export function buildLinearizabilityEvidence(
  operations: readonly ObservedClientOperation[],
  last: ObservedClientOperation,
  possible: readonly StoredKeyValue[],
): LinearizabilityEvidence {
  const { key } = last.command
  const known = truncateClientHistory(operations, last)
  const { valueRead } = accessOf(last)
  const found = valueRead === UNMATCHABLE_VALUE_SENTINEL || valueRead === undefined ? null : valueRead
  const writes = known.filter(({ command }) => command.kind !== 'Get')
  const source = writes.findLast(
    (write) => write !== last && inferKeyValueAccess(write.command, null).valueWritten === found,
  )
  const { core, place, values } = new EvidenceShrinker(known, last).run()
  const before = { place, values }
  return { key, operation: last, found, possible, source: source ?? null, operations: core, before }
}

/** Returns the client operations as they stood when the given one was answered, in invocation order. */
export function truncateClientHistory(
  operations: readonly ObservedClientOperation[],
  last: ObservedClientOperation,
): ObservedClientOperation[] {
  const end = answeredAt(last)
  return operations
    .filter(({ invoked }) => invoked.place < end)
    .map((operation) => (answeredAt(operation) > end ? { ...operation, answered: null } : operation))
    .sort((a, b) => a.invoked.place - b.invoked.place)
}

interface Contradiction {
  readonly core: readonly ObservedClientOperation[]
  readonly place: number
  readonly values: readonly StoredKeyValue[] | 'any'
}

/**
 * Returns the history that tests a subset of the client operations: the subset itself, and as unanswered operations the
 * other writes that could explain it, since those may or may not have taken effect.
 */
function buildTestHistory(
  known: readonly ObservedClientOperation[],
  { core, place }: Contradiction,
): ObservedClientOperation[] {
  const held = new Set(core)
  const end = core.reduce((latest, operation) => Math.max(latest, answeredAt(operation)), 0)
  const writes = known.filter(
    (other) => answeredAt(other) > place && other.invoked.place < end && !held.has(other) && isWrite(other),
  )
  return [...core, ...relevantWrites(core, writes).map((write) => ({ ...write, answered: null }))]
}

const accessOf = ({ command, answered }: ObservedClientOperation): KeyValueAccess =>
  inferKeyValueAccess(command, answered?.result ?? null)

const isWrite = (operation: ObservedClientOperation): boolean =>
  accessOf(operation).valueWritten !== undefined

const answeredAt = ({ answered }: ObservedClientOperation): number => answered?.place ?? Infinity

/**
 * Keeps the writes whose values the required operations read, directly or through a chain of
 * compare-and-sets.
 */
function relevantWrites(
  required: readonly ObservedClientOperation[],
  writes: readonly ObservedClientOperation[],
): ObservedClientOperation[] {
  const needed = new Set(required.map((operation) => accessOf(operation).valueRead))
  let useful: ObservedClientOperation[] = []
  for (;;) {
    const more = writes.filter((write) => needed.has(accessOf(write).valueWritten))
    if (more.length === useful.length) return useful
    useful = more
    for (const write of useful) needed.add(accessOf(write).valueRead)
  }
}

/** Lists the initial values that can make a difference to a history: those that it reads, and an absent key. */
const listValuesRead = (history: readonly ObservedClientOperation[]): StoredKeyValue[] => [
  null,
  ...new Set(
    history.map((operation) => accessOf(operation).valueRead).filter((read) => typeof read === 'string'),
  ),
]

class EvidenceShrinker {
  private readonly known: readonly ObservedClientOperation[]
  private readonly last: ObservedClientOperation
  private operationsLeft = MAX_REPLAYED_OPERATIONS

  constructor(known: readonly ObservedClientOperation[], last: ObservedClientOperation) {
    this.known = known
    this.last = known.find(({ invoked }) => invoked.place === last.invoked.place) as ObservedClientOperation
  }

  /**
   * Returns a small set of conflicting operations. Starts from the most recent ones and drops those not
   * needed.
   */
  run(): Contradiction {
    const from = this.unwritten() ??
      this.findSuffix('any', 'writes') ??
      this.findSuffix('any', 'all') ??
      this.findSuffix('known', 'all') ?? { core: this.answeredSince(0, 'all'), place: 0, values: [null] }
    const { place, values } = from
    let { core } = from
    for (let size = 1 << 9; size >= 1; size >>= 1) {
      for (let i = 0; i < core.length; i += size) {
        const fewer = core.filter((candidate, j) => j < i || j >= i + size || candidate === this.last)
        if (fewer.length === core.length || !this.holds({ core: fewer, place, values })) continue
        core = fewer
        i -= size
      }
    }
    if (values !== 'any') return { core, place, values }
    // Operations before the first remaining one could have left any value.
    return { core, place: Math.min(...core.map(({ invoked }) => invoked.place)), values }
  }

  /**
   * Returns the failing operation alone as evidence if it read a value that was never written; otherwise
   * `null`.
   */
  private unwritten(): Contradiction | null {
    const from = { core: [this.last], place: 0, values: [null] }
    return this.holds(from) ? from : null
  }

  private findSuffix(values: 'any' | 'known', scope: 'writes' | 'all'): Contradiction | null {
    const { known, last } = this
    const end = known.indexOf(last)
    for (let size = 1; ; size *= 2) {
      const index = Math.max(0, end - size + 1)
      const place = known[index]?.invoked.place ?? 0
      const initialValues = values === 'any' ? values : this.valuesAt(place)
      if (initialValues === null) return null
      const core = this.answeredSince(place, scope)
      if (this.holds({ core, place, values: initialValues })) return { core, place, values: initialValues }
      if (index === 0) return null
    }
  }

  private answeredSince(place: number, scope: 'writes' | 'all'): ObservedClientOperation[] {
    return this.known.filter((candidate) => {
      if (candidate.answered === null || candidate.invoked.place < place) return false
      return scope === 'all' || candidate === this.last || isWrite(candidate)
    })
  }

  private holds(contradiction: Contradiction): boolean {
    if (this.operationsLeft <= 0) return false
    const history = buildTestHistory(this.known, contradiction)
    // Also charge for scanning all operations, which takes time even if few are replayed.
    this.operationsLeft -= history.length + this.known.length / 10
    const values = contradiction.values === 'any' ? listValuesRead(history) : contradiction.values
    return replayClientOperationsOnKey(history, true, { values }).states.verdict.kind === 'no'
  }

  private valuesAt(place: number): readonly StoredKeyValue[] | null {
    return replayClientOperationsOnKey(this.known, false, { place }).states.values()
  }
}

/**
 * Replays one key's operations. Returns the orders that remain valid, and the first wrongly answered
 * operation, if any.
 * @param lookahead Speeds up the search by using each operation's result as soon as it is invoked.
 * @param options.values The values that the key may start with. By default, it is absent.
 * @param options.place The position in the history at which to stop.
 */
export function replayClientOperationsOnKey(
  operations: readonly ObservedClientOperation[],
  lookahead: boolean,
  { values = [null], place = Infinity }: { values?: readonly StoredKeyValue[]; place?: number } = {},
): { readonly states: PerKeyLinearizationSet; readonly wrong: ObservedClientOperation | null } {
  const points = operations.flatMap(({ invoked, answered }, id) =>
    [invoked, ...(answered === null ? [] : [answered])].map((point) => ({ place: point.place, id })),
  )
  points.sort((a, b) => a.place - b.place)
  let states = PerKeyLinearizationSet.startingWith(values)
  for (const point of points) {
    if (point.place >= place || states.verdict.kind === 'unknown') break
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
