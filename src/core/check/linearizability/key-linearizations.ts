import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'
import {
  inferKeyValueAccess,
  type KeyValueAccess,
  type StoredKeyValue,
  UNMATCHABLE_VALUE_SENTINEL,
} from './client-operation.ts'

const START: CandidateLinearization = { state: null, appliedIds: [], pastValues: [], overwrittenAt: -1 }
/**
 * The maximum number of candidate linearizations tracked per key. Above it, the verdict becomes `unknown`.
 */
const MAX_POSSIBILITIES = 200
/** Whether a key's history is linearizable so far. */
type KeyVerdict =
  | { readonly kind: 'yes' }
  /** The latest response is the first invalid one. `possible` lists the values that would have been valid. */
  | { readonly kind: 'no'; readonly possible: readonly StoredKeyValue[] }
  | { readonly kind: 'unknown' }

/**
 * The orders in which the operations on one key could have taken effect, given the responses so far.
 * Immutable.
 *
 * To keep the set small, an operation is ordered only when a response depends on it (Lowe 2017, "Testing for
 * linearizability"). Reads, and writes that are overwritten at once, are inserted afterward.
 */
export class PerKeyLinearizationSet {
  readonly verdict: KeyVerdict
  private readonly pending: readonly PendingOperation[]
  /** The writes whose clients gave up waiting, newest first. Each may still take effect at any later time. */
  private readonly abandoned: readonly PendingOperation[]
  private readonly possibilities: readonly CandidateLinearization[]

  private constructor(
    verdict: KeyVerdict,
    pending: readonly PendingOperation[],
    abandoned: readonly PendingOperation[],
    possibilities: readonly CandidateLinearization[],
  ) {
    this.verdict = verdict
    this.pending = pending
    this.abandoned = abandoned
    this.possibilities = possibilities
  }

  private static readonly unknown = new PerKeyLinearizationSet({ kind: 'unknown' }, [], [], [])

  /** Returns the set for a key that has one of `values`, and no operations yet. */
  static startingWith(values: readonly StoredKeyValue[]): PerKeyLinearizationSet {
    if (values.length > MAX_POSSIBILITIES) return PerKeyLinearizationSet.unknown
    const possibilities = values.map((state) => ({ ...START, state }))
    return new PerKeyLinearizationSet({ kind: 'yes' }, [], [], possibilities)
  }

  /** Returns the values that the key may hold now, or `null` if the check has failed or given up. */
  values(): readonly StoredKeyValue[] | null {
    if (this.verdict.kind !== 'yes') return null
    return [...new Set(this.possibilities.map(({ state }) => state))]
  }

  /**
   * Returns a copy with a newly invoked operation. Passing its eventual `result`, if known, narrows the
   * search. After an increment, the verdict is `unknown`: the search needs to know what each operation writes.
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
      this.possibilities,
    )
  }

  /** Returns a copy in which operation `id` will never be answered, though it may still take effect. */
  abandon(id: number): PerKeyLinearizationSet {
    if (this.verdict.kind !== 'yes') return this
    const operation = this.pending.find((other) => other.id === id)
    const pending = this.pending.filter((other) => other.id !== id)
    if (operation === undefined) return this
    const writes = operation.effect.valueWritten !== undefined
    const abandoned = writes
      ? [operation, ...this.abandoned].sort((a, b) => b.invoked - a.invoked)
      : this.abandoned
    return new PerKeyLinearizationSet(
      this.verdict,
      pending,
      abandoned,
      prune(this.possibilities, pending, abandoned),
    )
  }

  answer(id: number, result: CommandResult, now: number): PerKeyLinearizationSet {
    const answered = this.pending.find((other) => other.id === id)
    if (this.verdict.kind !== 'yes' || answered === undefined) return this
    const { pending, abandoned } = this
    const effect = inferKeyValueAccess(answered.command, result)
    if (pending.length === 1 && abandoned.length === 0) {
      const alone = this.answerWithoutConcurrency(answered, effect)
      if (alone !== null) return alone
    }
    const search = new ExtensionSearch(pending, abandoned, { ...answered, effect, isResultKnown: true }, now)
    const next: CandidateLinearization[] = []
    for (const from of this.possibilities) search.explain(from, effect, next)
    const left = pending.filter((other) => other.id !== id)
    if (search.tried > MAX_ATTEMPTS) return PerKeyLinearizationSet.unknown
    if (next.length === 0) {
      const all = new ExtensionSearch(pending, abandoned, answered, now)
      return new PerKeyLinearizationSet(
        { kind: 'no', possible: all.possible(this.possibilities) },
        [],
        [],
        [],
      )
    }
    const pruned = prune(next, left, abandoned)
    if (pruned.length > MAX_POSSIBILITIES) return PerKeyLinearizationSet.unknown
    return new PerKeyLinearizationSet(this.verdict, left, abandoned, pruned)
  }

  /**
   * Handles the response to an operation that overlaps no other. Returns `null` if a full search is needed.
   */
  private answerWithoutConcurrency(
    { invoked }: PendingOperation,
    { valueRead, valueWritten }: KeyValueAccess,
  ): PerKeyLinearizationSet | null {
    const [only] = this.possibilities
    if (only === undefined || this.possibilities.length > 1 || only.appliedIds.length > 0) return null
    if (
      (valueRead !== undefined && valueRead !== only.state) ||
      (valueWritten !== undefined && invoked < only.overwrittenAt)
    )
      return null
    return PerKeyLinearizationSet.startingWith([valueWritten === undefined ? only.state : valueWritten])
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
  const groups = new Map<string, CandidateLinearization[]>()
  for (const candidate of candidates) {
    const normalized = normalize(candidate)
    const appliedPending = candidate.appliedIds.filter((id) => pending.some((other) => other.id === id))
    const key = JSON.stringify([candidate.state, appliedPending])
    const group = groups.get(key) ?? []
    groups.set(key, group)
    if (group.some((other) => subsumes(other, normalized))) continue
    const better = group.filter((other) => !subsumes(normalized, other))
    group.splice(0, group.length, ...better, normalized)
    if (groups.size > MAX_POSSIBILITIES) break
  }
  return [...groups.values()].flat()
}

/**
 * Returns a function that simplifies a linearization by forgetting details that cannot affect future
 * responses.
 */
function createNormalizer(
  pending: readonly PendingOperation[],
  abandoned: readonly PendingOperation[],
): (candidate: CandidateLinearization) => CandidateLinearization {
  const readers = pending.filter(isReader)
  const neededValues = readers.some(mayFindAnything)
    ? null
    : new Set(readers.map(({ effect }) => effect.valueRead))
  const oldest = pending[0]?.invoked ?? Infinity
  return (candidate) => {
    const pastValues = candidate.pastValues.flatMap(({ value, until }) => {
      if (neededValues !== null && !neededValues.has(value)) return []
      const since = latestBefore(until, readers)
      return since === -1 ? [] : [{ value, until: since }]
    })
    const latest = Math.max(
      latestBefore(candidate.overwrittenAt, pending),
      latestBefore(candidate.overwrittenAt, abandoned),
    )
    return { ...candidate, pastValues, overwrittenAt: candidate.overwrittenAt > oldest ? latest : -1 }
  }
}

/**
 * Returns the position just after the last invocation that precedes the given position in the operation
 * history, or −1 if there is none.
 */
function latestBefore(place: number, operations: readonly PendingOperation[]): number {
  let latest = -1
  for (const { invoked } of operations) if (invoked < place && invoked + 0.5 > latest) latest = invoked + 0.5
  return latest
}

function subsumes(a: CandidateLinearization, b: CandidateLinearization): boolean {
  return (
    a.overwrittenAt >= b.overwrittenAt &&
    a.appliedIds.every((id) => b.appliedIds.includes(id)) &&
    b.pastValues.every(({ value, until }) =>
      a.pastValues.some((other) => other.value === value && other.until >= until),
    )
  )
}

/** An operation that has been invoked but not answered. */
interface PendingOperation {
  readonly id: number
  readonly command: KeyValueCommand
  readonly invoked: number
  readonly effect: KeyValueAccess
  /** Whether the operation's result is known in advance, as when a finished history is replayed. */
  readonly isResultKnown: boolean
}

/** An earlier value of the key, and the position in the operation history at which it was replaced. */
interface PastValue {
  readonly value: StoredKeyValue
  readonly until: number
}

/**
 * One possible order of a key's operations that fits all responses so far, reduced to what matters for later
 * responses.
 */
interface CandidateLinearization {
  readonly state: StoredKeyValue
  /** The IDs of the unanswered operations that have already taken effect. */
  readonly appliedIds: readonly number[]
  /** The earlier values that pending reads may have observed. */
  readonly pastValues: readonly PastValue[]
  /**
   * The position in the operation history of the key's last put or delete, or −1 if no later response can
   * depend on it.
   */
  readonly overwrittenAt: number
}

/** The maximum number of search steps spent on one response before the key's verdict becomes `unknown`. */
const MAX_ATTEMPTS = 3000

/**
 * Finds every way to extend a possible order of operations so that it also explains a new response. In this
 * class, a "swap" is a successful compare-and-set.
 */
class ExtensionSearch {
  tried = 0
  private readonly answered: PendingOperation
  private readonly now: number
  private readonly writes: readonly PendingOperation[]
  private readonly swaps: readonly PendingOperation[]
  private readonly abandoned: ReadonlySet<number>

  constructor(
    pending: readonly PendingOperation[],
    abandoned: readonly PendingOperation[],
    answered: PendingOperation,
    now: number,
  ) {
    this.answered = answered
    this.now = now
    const rest = pending.filter(({ id }) => id !== answered.id)
    const others = [...rest, ...relevantAbandoned(abandoned, [...rest, answered])]
    this.writes = others.filter(
      ({ effect }) => effect.valueRead === undefined && effect.valueWritten !== undefined,
    )
    this.swaps = others.filter(
      ({ effect }) => effect.valueRead !== undefined && effect.valueWritten !== undefined,
    )
    this.abandoned = new Set(abandoned.map((other) => other.id))
  }

  explain(
    from: CandidateLinearization,
    { valueRead, valueWritten }: KeyValueAccess,
    into: CandidateLinearization[],
  ): void {
    this.tried++
    if (valueRead === UNMATCHABLE_VALUE_SENTINEL || this.tried > MAX_ATTEMPTS) return
    const isTaken = from.appliedIds.includes(this.answered.id)
    if (valueWritten === undefined) {
      if (!isTaken) this.explainRead(from, valueRead as StoredKeyValue, into)
    } else if (isTaken) into.push(withoutAppliedId(from, this.answered.id))
    else if (valueRead === undefined) this.explainWrite(from, valueWritten, into)
    else this.explainSwap(from, valueRead, valueWritten, into)
  }

  /** Returns every value that the answered operation could validly have observed. */
  possible(possibilities: readonly CandidateLinearization[]): StoredKeyValue[] {
    const { command } = this.answered
    const values = possibilities.flatMap((from) => [from.state, ...from.pastValues.map(({ value }) => value)])
    for (const { effect } of [...this.writes, ...this.swaps])
      values.push(effect.valueWritten as StoredKeyValue)
    if (command.kind === 'CompareAndSet') values.push(command.expected)
    return [...new Set(values)].filter((value) => {
      this.tried = 0
      const candidates: CandidateLinearization[] = []
      const effect = inferKeyValueAccess(command, resultForValue(command, value))
      for (const from of possibilities) this.explain(from, effect, candidates)
      return candidates.length > 0
    })
  }

  private explainRead(
    from: CandidateLinearization,
    value: StoredKeyValue,
    into: CandidateLinearization[],
  ): void {
    const { invoked } = this.answered
    const saw = (candidate: CandidateLinearization) =>
      candidate.pastValues.some((held) => held.value === value && held.until > invoked)
    if (from.state === value || saw(from)) {
      into.push(from)
      return
    }
    for (const candidate of this.hiddenWrites(from, value))
      for (const after of this.expandSwaps(candidate, from.overwrittenAt))
        into.push(...[overwritten(after, from)].filter(saw))
    into.push(...this.pathsTo(from, value))
  }

  private explainWrite(
    from: CandidateLinearization,
    value: StoredKeyValue,
    into: CandidateLinearization[],
  ): void {
    const { overwrittenAt } = from
    if (this.answered.invoked < overwrittenAt)
      for (const candidate of this.expandSwaps({ ...from, state: value }, overwrittenAt))
        into.push(overwritten(candidate, from))
    for (const candidate of this.expandSwaps(from, this.now))
      into.push(this.apply(candidate, null, value, true, this.now))
  }

  private explainSwap(
    from: CandidateLinearization,
    needs: StoredKeyValue,
    sets: StoredKeyValue,
    into: CandidateLinearization[],
  ): void {
    const { now } = this
    const { overwrittenAt } = from
    for (const candidate of this.pathsTo(from, needs))
      into.push(this.apply(candidate, null, sets, false, now))
    for (const candidate of this.hiddenWrites(from, needs)) {
      for (const before of this.expandSwaps(candidate, overwrittenAt)) {
        if (before.state !== needs) continue
        const after = this.apply(before, null, sets, false, overwrittenAt)
        for (const last of this.expandSwaps(after, overwrittenAt)) into.push(overwritten(last, from))
      }
    }
  }

  /** Returns every way in which unanswered writes could give the key the wanted value now. */
  private pathsTo(from: CandidateLinearization, value: StoredKeyValue): CandidateLinearization[] {
    const candidates: CandidateLinearization[] = []
    for (const candidate of this.expandSwaps(from, this.now)) {
      if (candidate.state === value) candidates.push(candidate)
      for (const { id, effect } of this.enablingWrites(candidate, this.now, value)) {
        const written = this.apply(candidate, id, effect.valueWritten as StoredKeyValue, true, this.now)
        candidates.push(...this.expandSwaps(written, this.now).filter(({ state }) => state === value))
      }
    }
    return candidates
  }

  /**
   * Handles a response with a value that the key held only briefly. Returns one possible order for each
   * unanswered write that could have stored that value just before it was overwritten.
   */
  private hiddenWrites(from: CandidateLinearization, value: StoredKeyValue): CandidateLinearization[] {
    if (this.answered.invoked > from.overwrittenAt) return []
    return this.enablingWrites(from, from.overwrittenAt, value).map(({ id, effect }) => ({
      ...withAppliedId(from, id),
      state: effect.valueWritten as StoredKeyValue,
    }))
  }

  /**
   * Returns the unused writes that could lead to the wanted value, directly or by letting a compare-and-set
   * succeed.
   */
  private enablingWrites(
    from: CandidateLinearization,
    before: number,
    value: StoredKeyValue,
  ): PendingOperation[] {
    const found = this.writes.filter(
      ({ effect }) =>
        effect.valueWritten === value ||
        this.swaps.some((swap) => swap.effect.valueRead === effect.valueWritten),
    )
    return this.available(found, from, before)
  }

  /**
   * Returns every way to extend a linearization with zero or more unanswered compare-and-sets. Puts and
   * deletes are not tried, because they can be inserted later.
   */
  private expandSwaps(from: CandidateLinearization, at: number): CandidateLinearization[] {
    if (this.swaps.length === 0) return [from]
    const found = [from]
    const known = new Set<string>()
    for (let i = 0; i < found.length && this.tried <= MAX_ATTEMPTS; i++) {
      const candidate = found[i] as CandidateLinearization
      for (const swap of this.available(this.swaps, candidate, at)) {
        if (candidate.state !== swap.effect.valueRead) continue
        this.tried++
        const after = this.apply(candidate, swap.id, swap.effect.valueWritten as StoredKeyValue, false, at)
        const key = JSON.stringify(after)
        if (!known.has(key)) found.push(after)
        known.add(key)
      }
    }
    return found
  }

  /**
   * Returns the unanswered operations that could still take effect at a position in the history. Of several
   * identical abandoned ones, only the newest is included.
   */
  private available(
    among: readonly PendingOperation[],
    { appliedIds }: CandidateLinearization,
    before: number,
  ): PendingOperation[] {
    const found = among.filter(({ id, invoked }) => invoked < before && !appliedIds.includes(id))
    return found.filter(
      (operation, i) =>
        !this.abandoned.has(operation.id) ||
        !found.some(
          (other, j) => j < i && this.abandoned.has(other.id) && isSameEffect(operation.effect, other.effect),
        ),
    )
  }

  private apply(
    from: CandidateLinearization,
    id: number | null,
    state: StoredKeyValue,
    overwrites: boolean,
    at: number,
  ): CandidateLinearization {
    const { appliedIds } = id === null ? from : withAppliedId(from, id)
    return {
      ...withPastValue(from, from.state, at),
      state,
      appliedIds,
      overwrittenAt: overwrites ? at : from.overwrittenAt,
    }
  }
}

/** Reapplies the last put or delete, after other writes have been inserted just before it. */
function overwritten(
  candidate: CandidateLinearization,
  { state, overwrittenAt }: CandidateLinearization,
): CandidateLinearization {
  return { ...withPastValue(candidate, candidate.state, overwrittenAt), state }
}

/** Returns the abandoned operations that still matter. A compare-and-set does if a pending operation could depend on it. */
function relevantAbandoned(
  abandoned: readonly PendingOperation[],
  pending: readonly PendingOperation[],
): PendingOperation[] {
  const isSwap = ({ effect }: PendingOperation) => effect.valueRead !== undefined
  let useful = abandoned.filter((operation) => !isSwap(operation))
  if (useful.length === abandoned.length || pending.some(mayFindAnything)) return [...abandoned]
  const needed = new Set(pending.map(({ effect }) => effect.valueRead))
  for (;;) {
    const more = abandoned.filter(
      (operation) => !isSwap(operation) || needed.has(operation.effect.valueWritten),
    )
    if (more.length === useful.length) return useful
    useful = more
    for (const { effect } of useful) needed.add(effect.valueRead)
  }
}

const isReader = ({ command, effect }: PendingOperation): boolean =>
  effect.valueWritten === undefined || command.kind === 'CompareAndSet'

const mayFindAnything = (operation: PendingOperation): boolean =>
  isReader(operation) && !operation.isResultKnown

/** Returns the result that a command gets when its key holds `value`. */
function resultForValue(command: KeyValueCommand, value: StoredKeyValue): CommandResult {
  if (command.kind === 'Get') return { kind: 'Found', value }
  if (command.kind !== 'CompareAndSet' || value === command.expected) return { kind: 'Done' }
  return { kind: 'Mismatch', value }
}

const isSameEffect = (a: KeyValueAccess, b: KeyValueAccess): boolean =>
  a.valueRead === b.valueRead && a.valueWritten === b.valueWritten

function withAppliedId(from: CandidateLinearization, id: number): CandidateLinearization {
  return { ...from, appliedIds: [...from.appliedIds, id].sort((a, b) => a - b) }
}

function withoutAppliedId(from: CandidateLinearization, id: number): CandidateLinearization {
  return { ...from, appliedIds: from.appliedIds.filter((other) => other !== id) }
}

function withPastValue(
  from: CandidateLinearization,
  value: StoredKeyValue,
  until: number,
): CandidateLinearization {
  const before = from.pastValues.find((other) => other.value === value)
  if (before !== undefined && before.until >= until) return from
  const others = from.pastValues.filter((other) => other !== before)
  // Keep the values sorted so that equal possibilities serialize identically.
  const after = others.findIndex((other) => (other.value ?? '') > (value ?? ''))
  const at = after === -1 ? others.length : after
  return { ...from, pastValues: [...others.slice(0, at), { value, until }, ...others.slice(at)] }
}
