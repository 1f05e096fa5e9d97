import type { PaperSection } from '#core/raft/model/paper-section.ts'
import type { TraceHistory } from '../../history/history.ts'
import type { TraceStep } from '../../history/step.ts'
import type { StepEvidence, StepWith } from './evidence.ts'
import type { RuleResult } from './rule-result.ts'

/** A rule of Raft, and how to check a trace against it. */
export interface TraceRule<Needs extends StepEvidence, Details> {
  /** Where the paper states the rule. */
  readonly section: PaperSection
  /** A `consequence` is a safety property that a correct server can violate because of another server's bug. */
  readonly severity: 'problem' | 'consequence' | 'warning'
  /** Selects the steps to which the rule applies. They are checked in causal order. */
  readonly when: (step: TraceStep) => boolean
  /** At a step where any of these is unknown, the rule is suspended and listed as not checked. */
  readonly needs: readonly Needs[]
  /** Checks a step that `when` has selected. */
  check(step: StepWith<Needs>, history: TraceHistory): RuleResult<Details>
}

/** How long a handler is assumed to take at most, from a `state` line that it writes to its own line. */
export const MAX_HANDLER_MICROS = 1000

/** Infers a rule's types, so that the evidence it needs is not nullable in its check. */
export const defineRule = <const Needs extends StepEvidence, Details extends object>(
  rule: TraceRule<Needs, Details>,
) => rule

/**
 * Memoizes `create` for each run. Rules use this to compute a lookup table only once, or to keep mutable state
 * from one step to the next.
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
 * Creates a function that records a value under a key, separately for each run. That function returns the distinct
 * values that were recorded under the key before the call.
 */
export function createRunMemory(): (history: TraceHistory, key: string, value: number) => readonly number[] {
  const valuesByKey = oncePerRun(() => new Map<string, readonly number[]>())
  return (history, key, value) => {
    const earlier = valuesByKey(history).get(key) ?? []
    if (!earlier.includes(value)) valuesByKey(history).set(key, [...earlier, value])
    return earlier
  }
}

/** Whether step `a` comes before step `b` in the run's causal order. */
export const comesBefore = (a: TraceStep, b: TraceStep): boolean => a.place < b.place

/** Whether a step receives a message of one of these kinds. */
export const receives = ({ received }: TraceStep, ...kinds: readonly string[]): boolean =>
  received !== null && kinds.includes(received.kind)

/** Whether a field of a running server's state changes at a step, or is unknown there. */
export const changes = (
  { before, after, event, previous }: TraceStep,
  field: keyof TraceStep['after'],
): boolean =>
  (after[field] === null || after[field] !== before[field]) &&
  previous !== null &&
  !event.starts &&
  event.kind !== 'crash' &&
  event.kind !== 'apply'

/** Whether a server starts again at a step. */
export const restarts = ({ event, previous }: TraceStep): boolean => event.starts && previous !== null

/** Whether a server becomes leader at a step, or may do so. */
export const becomesLeader = (step: TraceStep): boolean =>
  (step.role ?? 'leader') === 'leader' && (changes(step, 'role') || changes(step, 'term'))
