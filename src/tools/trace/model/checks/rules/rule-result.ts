import type { TraceTransition } from '../../history/transition.ts'
import type { MissingEvidence } from './evidence.ts'

/** A rule's conclusion about a transition. `Details` are the values that the description of a violation needs. */
export type RuleResult<Details> =
  | { readonly kind: 'holds' }
  | { readonly kind: 'unchecked'; readonly missing: MissingEvidence }
  | ({ readonly kind: 'violates'; readonly details: Details } & ViolationOptions)

/** How a violation is reported, where that differs from the default. */
export interface ViolationOptions {
  /** The transition to report, if it is not the one being checked. */
  readonly at?: TraceTransition
  /** The server at fault, if it is not that transition's. */
  readonly server?: number
  /**
   * Makes the violation only a warning, because a safe variant of Raft would do the same, given what the server knew.
   * It is not enough that this run happened to come to no harm.
   */
  readonly isSafeVariant?: boolean
}

const HOLDS = { kind: 'holds' } as const

/** The transition shows no violation: it obeys the rule, or a correct program could have written it. */
export const holds = (): RuleResult<never> => HOLDS

/** The trace lacks what the rule needs at this transition. The report lists the rule as not checked. */
export const unchecked = (missing: MissingEvidence): RuleResult<never> => ({ kind: 'unchecked', missing })

/** The transition breaks the rule. */
export const violates = <Details extends object>(
  details: Details,
  options: ViolationOptions = {},
): RuleResult<Details> => ({ kind: 'violates', details, ...options })
