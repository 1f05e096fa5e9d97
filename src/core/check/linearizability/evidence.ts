import {
  getRegisterEffect,
  IMPOSSIBLE_REGISTER_VALUE,
  type ObservedClientOperation,
  type RegisterValue,
} from './client-operation.ts'
import { KeyLinearizations } from './key-linearizations.ts'
import { findLinearization, type InitialRegisterValue, type RegisterOperation } from './wing-gong.ts'

/** A small set of client operations on one key that shows that the history is not linearizable. */
export interface LinearizabilityEvidence {
  readonly key: string
  /** The first get or compare-and-set whose response no valid order explains. */
  readonly operation: ObservedClientOperation
  /** The key's value according to the response to `operation`. */
  readonly found: RegisterValue
  /** The values that the key could have held during the operation. Empty if they were not computed. */
  readonly possible: readonly RegisterValue[]
  /**
   * The last operation invoked before the invalid response that writes the value `found`, or `null` if none
   * does.
   */
  readonly source: ObservedClientOperation | null
  /**
   * The conflicting operations, including `operation`, in invocation order. They conflict whether or not any
   * other operations took effect.
   */
  readonly operations: readonly ObservedClientOperation[]
  /** The values that the key may have held when `operations` began. */
  readonly before: { readonly place: number; readonly values: readonly RegisterValue[] | 'any' }
}

/**
 * The maximum number of steps in one linearization search. `MAX_TOTAL_STEPS` limits all searches together.
 */
const MAX_STEPS = 20_000
const MAX_TOTAL_STEPS = 100_000

/**
 * Reduces one key's non-linearizable history to a small conflicting set. `last` is the first operation whose
 * response cannot be explained, and `possible` lists the values it could have returned.
 *
 * Operations are never simply removed, because dropping a write would make a valid read look wrong. Unneeded
 * operations become optional instead, so a conflict among the rest is also a conflict in the full history.
 */
export function buildLinearizabilityEvidence(
  operations: readonly ObservedClientOperation[],
  last: ObservedClientOperation,
  possible: readonly RegisterValue[],
): LinearizabilityEvidence {
  const { key } = last.command
  const known = truncateOperationHistory(operations, last)
  const { needs } = getRegisterEffect(last.command, last.answered?.result ?? null)
  const found = needs === IMPOSSIBLE_REGISTER_VALUE || needs === undefined ? null : needs
  const writes = known.filter(({ command }) => command.kind !== 'Get')
  const source = writes.findLast(
    (write) => write !== last && getRegisterEffect(write.command, null).sets === found,
  )
  const { core, place, values } = new EvidenceShrinker(known, last).run()
  const before = { place, values }
  return { key, operation: last, found, possible, source: source ?? null, operations: core, before }
}

/**
 * Returns the history as it stood when `last` was answered, in invocation order. Later responses are removed.
 */
export function truncateOperationHistory(
  operations: readonly ObservedClientOperation[],
  last: ObservedClientOperation,
): ObservedClientOperation[] {
  const end = last.answered?.place ?? Infinity
  return operations
    .filter(({ invoked }) => invoked.place < end)
    .map((candidate) =>
      candidate.answered !== null && candidate.answered.place > end
        ? { ...candidate, answered: null }
        : candidate,
    )
    .sort((a, b) => a.invoked.place - b.invoked.place)
}

interface Contradiction {
  readonly core: readonly ObservedClientOperation[]
  readonly place: number
  readonly values: readonly RegisterValue[] | 'any'
}

/**
 * Tests whether a subset of a history (`core`) is non-linearizable, given that the key holds one of `values`
 * at `place` and that every other write after that point is optional.
 */
export class LinearizabilityConflictTester {
  private readonly required: ReadonlyMap<ObservedClientOperation, RegisterOperation>
  private readonly optional: readonly {
    readonly operation: ObservedClientOperation
    readonly step: RegisterOperation
    readonly until: number
  }[]

  constructor(operations: readonly ObservedClientOperation[]) {
    this.required = new Map(operations.map((operation) => [operation, stepOf(operation)]))
    this.optional = [...this.required].flatMap(([operation, step]) => {
      if (step.sets === undefined) return []
      return [{ operation, step: { ...step, answered: Infinity }, until: step.answered }]
    })
  }

  isWrite(operation: ObservedClientOperation): boolean {
    return this.required.get(operation)?.sets !== undefined
  }

  test(
    { core, place, values }: Contradiction,
    maxSteps = MAX_STEPS,
  ): { readonly isContradiction: boolean; readonly steps: number } {
    const held = new Set(core)
    const required = core.map((candidate) => this.required.get(candidate) as RegisterOperation)
    const end = required.reduce((latest, { answered }) => Math.max(latest, answered), 0)
    const writes = this.optional.filter(
      ({ operation, step, until }) => until > place && step.invoked < end && !held.has(operation),
    )
    const steps = [
      ...required,
      ...relevantWrites(
        required,
        writes.map(({ step }) => step),
      ),
    ]
    const named = new Set<InitialRegisterValue>(
      steps.flatMap(({ needs }) => (typeof needs === 'symbol' ? [] : [needs])),
    )
    const result = findLinearization(steps, values === 'any' ? [...named.add(undefined)] : values, maxSteps)
    return { isContradiction: result.kind === 'no', steps: result.steps }
  }
}

function stepOf({ command, invoked, answered }: ObservedClientOperation): RegisterOperation {
  const effect = getRegisterEffect(command, answered?.result ?? null)
  return { ...effect, invoked: invoked.place, answered: answered?.place ?? Infinity }
}

/** Returns the `writes` whose value a `required` operation needs, directly or through other writes. */
function relevantWrites(
  required: readonly RegisterOperation[],
  writes: readonly RegisterOperation[],
): RegisterOperation[] {
  const needed = new Set(required.map(({ needs }) => needs))
  let useful: RegisterOperation[] = []
  for (;;) {
    const more = writes.filter(({ sets }) => needed.has(sets))
    if (more.length === useful.length) return useful
    useful = more
    for (const { needs } of useful) needed.add(needs)
  }
}

class EvidenceShrinker {
  private readonly known: readonly ObservedClientOperation[]
  private readonly last: ObservedClientOperation
  private readonly contradictions: LinearizabilityConflictTester
  private stepsLeft = MAX_TOTAL_STEPS

  constructor(known: readonly ObservedClientOperation[], last: ObservedClientOperation) {
    this.known = known
    this.contradictions = new LinearizabilityConflictTester(known)
    this.last = known.find(({ invoked }) => invoked.place === last.invoked.place) as ObservedClientOperation
  }

  /**
   * Returns a small non-linearizable set of operations: finds a short conflicting suffix of the history, then
   * trims it.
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
   * Returns a one-operation contradiction if the failing operation read a value that was never written, else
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
      return scope === 'all' || candidate === this.last || this.contradictions.isWrite(candidate)
    })
  }

  private holds(contradiction: Contradiction): boolean {
    if (this.stepsLeft <= 0) return false
    const { isContradiction, steps } = this.contradictions.test(
      contradiction,
      Math.min(this.stepsLeft, MAX_STEPS),
    )
    // Also charge for scanning the history, which takes time even if the search ends immediately.
    this.stepsLeft -= steps + this.known.length / 10
    return isContradiction
  }

  private valuesAt(place: number): readonly RegisterValue[] | null {
    return replayKeyOperations(this.known, false, place).states.values()
  }
}

/**
 * Checks one key's history up to position `place`. Returns the linearizations that are still possible and the
 * first operation with an invalid response, if any. `lookahead` prunes the search by using each result from
 * invocation on.
 */
export function replayKeyOperations(
  operations: readonly ObservedClientOperation[],
  lookahead: boolean,
  place = Infinity,
): { readonly states: KeyLinearizations; readonly wrong: ObservedClientOperation | null } {
  const points = operations.flatMap(({ invoked, answered }, id) =>
    [invoked, ...(answered === null ? [] : [answered])].map((point) => ({ place: point.place, id })),
  )
  points.sort((a, b) => a.place - b.place)
  let states = KeyLinearizations.start
  for (const point of points) {
    if (point.place >= place) break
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
