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
  /**
   * - `problem`: the server broke a rule that Raft's safety depends on.
   * - `consequence`: a safety property is violated, which an earlier problem in the same run can explain.
   * - `warning`: the behavior departs from the paper or hinders progress, but may be safe.
   */
  readonly severity: 'problem' | 'consequence' | 'warning'
  /** The line of the trace that shows the violation, counting from 1. */
  readonly line: number
  /** The server at fault, as an index into `ParsedTrace.names`. */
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
  /** The numbers of the first few affected lines. */
  readonly lines: number[]
  /** How many lines are affected in all. */
  count: number
}

/** The result of checking a trace. The findings of each run are in causal order. */
export interface TraceVerdict {
  readonly findings: readonly TraceFinding[]
  readonly unchecked: readonly UncheckedRules[]
  /** How each run ended. */
  readonly progress: readonly RunProgress[]
}
