import type { RunHistory } from '../../history/history.ts'
import type { TraceStep } from '../../history/step.ts'

/** The values of a step that a rule can require. */
export type StepEvidence =
  | 'term'
  | 'vote'
  | 'role'
  | 'commit'
  | 'log'
  | 'oldTerm'
  | 'oldRole'
  | 'oldCommit'
  | 'oldLog'
  | 'peer'
  | 'messageTerm'
  | 'entryId'
  | 'entries'
  | 'leaderCommit'
  | 'accepted'
  | 'isAfterHandling'

/** Something that a trace lacks, and without which some rules cannot be checked. */
export type MissingEvidence =
  | Exclude<StepEvidence, `old${string}`>
  | 'previousLine'
  | 'messageType'
  | 'members'
  | 'otherServers'
  | 'applies'
  | 'heartbeats'
  | 'order'

/** What a rule returns about a violation, besides the values that its description needs. */
export interface RuleViolation {
  /** The step to report, if it is not the one being checked. */
  readonly step?: TraceStep
  /** The server at fault, if it is not the step's. */
  readonly node?: number
  /** The departure cannot have harmed safety here, so it is only a warning. */
  readonly isHarmless?: boolean
}

/** A rule of Raft, and how to check a trace against it. */
export interface TraceRule<Needs extends StepEvidence, Violation> {
  /** Where the paper states the rule. */
  readonly section: string
  /** A `consequence` is a safety property that a correct server can violate because of another server's bug. */
  readonly severity: 'problem' | 'consequence' | 'warning'
  /** Selects the steps to which the rule applies. They are checked in causal order. */
  readonly when: (step: TraceStep) => boolean
  /** At a step where any of these is unknown, the rule is suspended and listed as not checked. */
  readonly needs: readonly Needs[]
  /** Returns a violation, the evidence that turned out to be missing, or a falsy value if the rule holds. */
  check(
    step: TraceStep & { readonly [K in Needs]: NonNullable<TraceStep[K]> },
    run: RunHistory,
  ): Violation | MissingEvidence | false | null | undefined
}

/** A `state` line that is written inside a handler is assumed to precede the handler's line by at most this. */
export const MAX_HANDLER_MICROS = 1000

/** Infers a rule's types, so that the evidence it needs is not nullable in its check. */
export const defineRule = <
  const Needs extends StepEvidence,
  Violation extends RuleViolation & Record<string, unknown>,
>(
  rule: TraceRule<Needs, Violation>,
) => rule

/** Wraps a function so that it is called once per run. A rule keeps its indexes and its memory this way. */
export function oncePerRun<Value>(create: (run: RunHistory) => Value): (run: RunHistory) => Value {
  const values = new WeakMap<RunHistory, Value>()
  return (run) => {
    if (!values.has(run)) values.set(run, create(run))
    return values.get(run) as Value
  }
}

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
