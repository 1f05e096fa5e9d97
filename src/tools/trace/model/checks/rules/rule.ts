import type { PaperSection } from '#core/raft/model/paper-section.ts'
import type { TraceHistory } from '../../history/history.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionEvidence, TransitionWith } from './evidence.ts'
import type { RuleResult } from './rule-result.ts'

/**
 * A rule of Raft, and how to check a trace against it. It checks one transition at a time, and can consult the history
 * of the whole run.
 */
export interface TraceRule<Needs extends TransitionEvidence, Details> {
  /** Where the paper states the rule. */
  readonly section: PaperSection
  /** See `TraceFinding.severity`. */
  readonly severity: 'problem' | 'consequence' | 'warning'
  /** Selects the transitions to which the rule applies. They are checked in causal order. */
  readonly when: (transition: TraceTransition) => boolean
  /** The evidence that `check` relies on, such as `term`. Where some is unknown, the rule is listed as not checked. */
  readonly needs: readonly Needs[]
  /** Checks a transition that `when` has selected. */
  check(transition: TransitionWith<Needs>, history: TraceHistory): RuleResult<Details>
}

/**
 * How long a message handler is assumed to run at most. A handler may write one line about a change of state, and only
 * then a line about the message that caused it. Rules use this limit to decide whether two such lines belong together.
 */
export const MAX_HANDLER_MICROS = 1000

/** Infers a rule's types, so that the evidence it needs is not nullable in its check. */
export const defineRule = <const Needs extends TransitionEvidence, Details extends object>(
  rule: TraceRule<Needs, Details>,
) => rule

/**
 * Memoizes `create` for each run. Rules use this to compute a lookup table only once, or to keep mutable state
 * from one transition to the next.
 */
export function oncePerRun<Value>(
  create: (history: TraceHistory) => Value,
): (history: TraceHistory) => Value {
  const values = new WeakMap<TraceHistory, Value>()
  return (history) => {
    if (!values.has(history)) values.set(history, create(history))
    return values.get(history) as Value
  }
}

/**
 * Creates a function with which a rule remembers values by key, separately for each run. Each call records a value, and
 * returns the distinct values that the key had before. For example, to notice two leaders in one term:
 *
 *     const recordLeader = createRunMemory()
 *     recordLeader(history, 'term 2', 1) // []
 *     recordLeader(history, 'term 2', 3) // [1]
 */
export function createRunMemory(): (history: TraceHistory, key: string, value: number) => readonly number[] {
  const valuesByKey = oncePerRun(() => new Map<string, readonly number[]>())
  return (history, key, value) => {
    const earlier = valuesByKey(history).get(key) ?? []
    if (!earlier.includes(value)) valuesByKey(history).set(key, [...earlier, value])
    return earlier
  }
}

/** Whether `first` comes before `second` in the run's causal order. */
export const comesBefore = (first: TraceTransition, second: TraceTransition): boolean =>
  first.causalPosition < second.causalPosition

/** Whether a transition receives a message of one of these kinds. */
export const receives = ({ received }: TraceTransition, ...kinds: readonly string[]): boolean =>
  received !== null && kinds.includes(received.kind)

/**
 * Whether a field of the server's state changes at a transition, or is unknown there and so may change. A server's
 * first line, and its `start`, `crash` and `apply` lines, never count.
 */
export function changes(
  { before, after, event, previous }: TraceTransition,
  field: keyof TraceTransition['after'],
): boolean {
  if (previous === null || event.isStart || event.kind === 'crash' || event.kind === 'apply') return false
  // Selecting a transition with an unknown field lets the rule be reported as not checked there.
  const isUnknown = after[field] === null
  return isUnknown || after[field] !== before[field]
}

/** Whether a server starts again at a transition. */
export const restarts = ({ event, previous }: TraceTransition): boolean => event.isStart && previous !== null

/** Whether a server becomes leader at a transition. As with `changes`, an unknown role or term counts as a match. */
export const becomesLeader = (transition: TraceTransition): boolean =>
  (transition.role === null || transition.role === 'leader') &&
  (changes(transition, 'role') || changes(transition, 'term'))
