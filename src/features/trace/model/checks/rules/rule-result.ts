import type { TraceStep } from '../../history/step.ts'
import type { MissingEvidence } from './evidence.ts'

/** What a rule concludes about one step. `Details` are the values that the description of a violation needs. */
export type RuleResult<Details> =
  | { readonly kind: 'holds' }
  | { readonly kind: 'unchecked'; readonly missing: MissingEvidence }
  | ({ readonly kind: 'violates'; readonly details: Details } & ViolationOptions)

/** How a violation is reported, where that differs from the default. */
export interface ViolationOptions {
  /** The step to report, if it is not the one being checked. */
  readonly at?: TraceStep
  /** The server at fault, if it is not that step's. */
  readonly server?: number
  /**
   * A safe variant of Raft would do the same, given what the server knew, so this is only a warning. It is not
   * enough that the run happened to come to no harm.
   */
  readonly isSafeVariant?: boolean
}

const HOLDS = { kind: 'holds' } as const

/** The step shows no violation: it obeys the rule, or a correct program could have written it. */
export const holds = (): RuleResult<never> => HOLDS

/** The trace lacks what the rule needs at this step. The report lists the rule as not checked. */
export const unchecked = (missing: MissingEvidence): RuleResult<never> => ({ kind: 'unchecked', missing })

/** The step breaks the rule. */
export const violates = <Details extends object>(
  details: Details,
  options: ViolationOptions = {},
): RuleResult<Details> => ({ kind: 'violates', details, ...options })
