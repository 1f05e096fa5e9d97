import type { CommandResult, KeyValueCommand } from '../raft/commands.ts'
import { getRegisterEffect, type RegisterEffect, type RegisterValue } from './client-operation.ts'
import {
  ExtensionSearch,
  isReader,
  MAX_ATTEMPTS,
  mayFindAnything,
  type PendingOperation,
  type Possibility,
} from './ways.ts'

const START: Possibility = { state: null, taken: [], held: [], overwrittenAt: -1 }
/** With more possibilities than this, the verdict becomes `unknown`. */
const MAX_POSSIBILITIES = 200
/** Whether a key's history is linearizable so far. */
type KeyVerdict =
  | { readonly kind: 'yes' }
  /** The latest response is the first invalid one. `possible` lists the values that would have been valid. */
  | { readonly kind: 'no'; readonly possible: readonly RegisterValue[] }
  | { readonly kind: 'unknown' }

/**
 * An immutable set of the possible linearizations of one key's history, advanced by each invocation and
 * response.
 *
 * Uses just-in-time linearization (Lowe 2017, "Testing for linearizability"): an operation takes effect only
 * when a response requires it. In addition, reads and immediately overwritten writes are placed retroactively
 * instead of being enumerated.
 */
export class KeyLinearizations {
  readonly verdict: KeyVerdict
  private readonly pending: readonly PendingOperation[]
  /** Writes that will never be answered. Newest first, so that the more flexible older ones are used last. */
  private readonly abandoned: readonly PendingOperation[]
  private readonly possibilities: readonly Possibility[]

  private constructor(
    verdict: KeyVerdict,
    pending: readonly PendingOperation[],
    abandoned: readonly PendingOperation[],
    possibilities: readonly Possibility[],
  ) {
    this.verdict = verdict
    this.pending = pending
    this.abandoned = abandoned
    this.possibilities = possibilities
  }

  static readonly start = new KeyLinearizations({ kind: 'yes' }, [], [], [START])

  /**
   * Returns the key's possible values if pending operations took effect only where required, or `null` if
   * unknown.
   */
  values(): readonly RegisterValue[] | null {
    if (this.verdict.kind !== 'yes') return null
    return [...new Set(this.possibilities.map(({ state }) => state))]
  }

  /** Adds a pending operation. Passing its future `result` reduces the number of possibilities to track. */
  invoke(
    id: number,
    command: KeyValueCommand,
    invoked: number,
    result: CommandResult | null = null,
  ): KeyLinearizations {
    if (this.verdict.kind !== 'yes') return this
    const fresh = {
      id,
      command,
      invoked,
      effect: getRegisterEffect(command, result),
      foreseen: result !== null,
    }
    return new KeyLinearizations(this.verdict, [...this.pending, fresh], this.abandoned, this.possibilities)
  }

  /** Records that an operation will never be answered. */
  abandon(id: number): KeyLinearizations {
    if (this.verdict.kind !== 'yes') return this
    const gone = this.pending.find((other) => other.id === id)
    const pending = this.pending.filter((other) => other.id !== id)
    if (gone === undefined) return this
    const writes = gone.effect.sets !== undefined
    const abandoned = writes
      ? [gone, ...this.abandoned].sort((a, b) => b.invoked - a.invoked)
      : this.abandoned
    return new KeyLinearizations(
      this.verdict,
      pending,
      abandoned,
      prune(this.possibilities, pending, abandoned),
    )
  }

  answer(id: number, result: CommandResult, now: number): KeyLinearizations {
    const answered = this.pending.find((other) => other.id === id)
    if (this.verdict.kind !== 'yes' || answered === undefined) return this
    const { pending, abandoned } = this
    const effect = getRegisterEffect(answered.command, result)
    if (pending.length === 1 && abandoned.length === 0) {
      const alone = this.answerWithoutConcurrency(answered, effect)
      if (alone !== null) return alone
    }
    const search = new ExtensionSearch(pending, abandoned, { ...answered, effect, foreseen: true }, now)
    const next: Possibility[] = []
    for (const from of this.possibilities) search.explain(from, effect, next)
    const left = pending.filter((other) => other.id !== id)
    if (search.tried > MAX_ATTEMPTS) return new KeyLinearizations({ kind: 'unknown' }, [], [], [])
    if (next.length === 0) {
      const all = new ExtensionSearch(pending, abandoned, answered, now)
      return new KeyLinearizations({ kind: 'no', possible: all.possible(this.possibilities) }, [], [], [])
    }
    const kept = prune(next, left, abandoned)
    if (kept.length > MAX_POSSIBILITIES) return new KeyLinearizations({ kind: 'unknown' }, [], [], [])
    return new KeyLinearizations(this.verdict, left, abandoned, kept)
  }

  /** A fast path for the common case of no concurrent operations. Returns `null` if it does not apply. */
  private answerWithoutConcurrency(
    { invoked }: PendingOperation,
    { needs, sets }: RegisterEffect,
  ): KeyLinearizations | null {
    const [only] = this.possibilities
    if (only === undefined || this.possibilities.length > 1 || only.taken.length > 0) return null
    if ((needs !== undefined && needs !== only.state) || (sets !== undefined && invoked < only.overwrittenAt))
      return null
    return new KeyLinearizations(
      this.verdict,
      [],
      [],
      [{ ...START, state: sets === undefined ? only.state : sets }],
    )
  }
}

/** Normalizes the possibilities and removes those that another one subsumes. */
function prune(
  candidates: readonly Possibility[],
  pending: readonly PendingOperation[],
  abandoned: readonly PendingOperation[],
): readonly Possibility[] {
  const normalize = createNormalizer(pending, abandoned)
  const [only] = candidates
  if (candidates.length === 1 && only !== undefined) return [normalize(only)]
  const groups = new Map<string, Possibility[]>()
  for (const candidate of candidates) {
    const normalized = normalize(candidate)
    const owed = candidate.taken.filter((id) => pending.some((other) => other.id === id))
    const key = JSON.stringify([candidate.state, owed])
    const group = groups.get(key) ?? []
    groups.set(key, group)
    if (group.some((other) => subsumes(other, normalized))) continue
    const better = group.filter((other) => !subsumes(normalized, other))
    group.splice(0, group.length, ...better, normalized)
    if (groups.size > MAX_POSSIBILITIES) break
  }
  return [...groups.values()].flat()
}

/** Returns a function that strips the details that no pending or abandoned operation can observe. */
function createNormalizer(
  pending: readonly PendingOperation[],
  abandoned: readonly PendingOperation[],
): (candidate: Possibility) => Possibility {
  const readers = pending.filter(isReader)
  const sought = readers.some(mayFindAnything) ? null : new Set(readers.map(({ effect }) => effect.needs))
  const oldest = pending[0]?.invoked ?? Infinity
  return (candidate) => {
    const held = candidate.held.flatMap(({ value, until }) => {
      if (sought !== null && !sought.has(value)) return []
      const since = latestBefore(until, readers)
      return since === -1 ? [] : [{ value, until: since }]
    })
    const latest = Math.max(
      latestBefore(candidate.overwrittenAt, pending),
      latestBefore(candidate.overwrittenAt, abandoned),
    )
    return { ...candidate, held, overwrittenAt: candidate.overwrittenAt > oldest ? latest : -1 }
  }
}

/** Rounds `place` down to just after the preceding invocation, or to −1 if there is none. */
function latestBefore(place: number, operations: readonly PendingOperation[]): number {
  let latest = -1
  for (const { invoked } of operations) if (invoked < place && invoked + 0.5 > latest) latest = invoked + 0.5
  return latest
}

function subsumes(a: Possibility, b: Possibility): boolean {
  return (
    a.overwrittenAt >= b.overwrittenAt &&
    a.taken.every((id) => b.taken.includes(id)) &&
    b.held.every(({ value, until }) => a.held.some((other) => other.value === value && other.until >= until))
  )
}
