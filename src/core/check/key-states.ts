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
/** With more ways than this, the check gives up: undecided. */
const MAX_POSSIBILITIES = 200
/** What can be said of a key once its latest answer is in. */
type KeyVerdict =
  | { readonly kind: 'yes' }
  /** The latest answer is the first that nothing can explain; the key can only have held these then. */
  | { readonly kind: 'no'; readonly possible: readonly RegisterValue[] }
  | { readonly kind: 'unknown' }

/**
 * All ways in which one key's operations can have taken effect, kept up with as clients see them. After Lowe (2017),
 * "Testing for linearizability", just-in-time linearization: nothing takes effect before an answer needs it to. Beyond
 * that, gets and puts that are overwritten at once are not enumerated, but allowed for after the fact. Never changed:
 * each step makes another.
 */
export class KeyLinearizations {
  readonly verdict: KeyVerdict
  private readonly pending: readonly PendingOperation[]
  /** Writes whose clients no longer wait. The latest come first: they are the least useful later. */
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

  /** The values it can hold if nothing that waits has taken effect but what had to; `null` if that is not known. */
  values(): readonly RegisterValue[] | null {
    if (this.verdict.kind !== 'yes') return null
    return [...new Set(this.possibilities.map(({ state }) => state))]
  }

  /** Where the answer is known beforehand, there is less to keep in mind. */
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

  /** Its client will never see an answer. */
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

  /** What is left where nothing else went on meanwhile, as is so most of the time; `null` if it is not that plain. */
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

/** Forgets what can make no difference any more, and the ways that allow for nothing that another does not. */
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

/** What is left of a possibility once all is forgotten that those who wait, or were lost, cannot tell apart. */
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

/** All that matters of a time is what had been invoked by then: right after the latest of that. −1 if there is none. */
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
