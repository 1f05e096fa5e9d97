import type { RunProgress } from '../progress/progress.ts'
import type { MissingEvidence } from './rules/evidence.ts'
import type { TRACE_RULES } from './rules/rules.ts'

/** The name of a rule that traces are checked against. It appears as `rule` in the JSON report. */
export type TraceRuleId = keyof typeof TRACE_RULES

/** The values that a rule reports about a violation. Servers are indexes into `ParsedTrace.names`. */
export type TraceFindingDetails<Rule extends TraceRuleId> = Extract<
  ReturnType<(typeof TRACE_RULES)[Rule]['check']>,
  { readonly kind: 'violates' }
>['details']

/** A departure from one of Raft's rules, attributed to a server and a line. */
export interface TraceFinding<Rule extends TraceRuleId = TraceRuleId> {
  readonly rule: Rule
  /** A `consequence` is a problem that an earlier problem in the same run can explain. */
  readonly severity: 'problem' | 'consequence' | 'warning'
  readonly line: number
  readonly node: number
  /** The index into `ParsedTrace.runs`. */
  readonly run: number
  readonly details: TraceFindingDetails<Rule>
}

/** The rules and lines that could not be checked for lack of one kind of evidence. */
export interface UncheckedRules {
  readonly missing: MissingEvidence
  /** Empty if the lines were not understood, so that any rule may be affected. */
  readonly rules: TraceRuleId[]
  /** The first few of the `count` lines. */
  readonly lines: number[]
  count: number
}

/** The result of checking a trace. The findings of each run are in causal order. */
export interface TraceVerdict {
  readonly findings: readonly TraceFinding[]
  readonly unchecked: readonly UncheckedRules[]
  /** How each run ended. */
  readonly progress: readonly RunProgress[]
}
