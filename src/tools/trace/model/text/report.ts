// Builds the report on a trace that the page shows and the command line prints. The checker returns one finding for
// each violation of a rule, and one bug can cause thousands. The report lists the first violation of each rule, and
// folds its repetitions and its consequences into that item.

import { group, groups } from 'd3-array'
import { joinSentences } from '#core/i18n/join.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { findRootCauses } from '../checks/causes.ts'
import { checkTrace } from '../checks/checker.ts'
import type { TraceFinding, TraceRuleId, TraceVerdict } from '../checks/finding.ts'
import { TRACE_RULES } from '../checks/rules/rules.ts'
import type { TraceConventions } from '../normalize/conventions.ts'
import type { ParsedTrace, UnreadableLine } from '../parsing/parser.ts'
import { findRuleForTraceFinding } from './algorithm-rules.ts'
import { TRACE_RULE_TEXT } from './findings/findings.ts'
import { createTraceFormatter } from './findings/formatter.ts'
import { describeUncheckedRules, type ReportedUncheckedRules } from './not-checked.ts'
import { describeProgress, type ReportedProgress } from './run-progress.ts'

/** The result of checking a trace. `whitewater trace --json` prints it, so the field names must not change. */
export interface TraceReport {
  readonly servers: number
  readonly events: number
  /** The safety rules that were violated, with the one to investigate first at the top. */
  readonly problems: readonly ReportedTraceProblem[]
  /** Other departures from the paper, and the reasons for a lack of progress. */
  readonly warnings: readonly ReportedTraceProblem[]
  /**
   * How the last run ended, preceded by the first few earlier runs that hung. The list is empty if there are no events.
   */
  readonly progress: readonly ReportedProgress[]
  /** The rules that the trace has too little information to check, grouped by what is missing. */
  readonly notChecked: readonly ReportedUncheckedRules[]
  readonly unreadable: readonly UnreadableLine[]
  readonly conventions: TraceConventions
}

/** A one-sentence description of a problem or warning, with its 1-based line number and server name. */
export interface TraceProblemSummary {
  readonly line: number
  readonly node: string
  readonly rule: TraceRuleId
  /** Where the rule comes from, such as a section of the paper. */
  readonly section: string
  readonly sentence: string
}

/** The first violation of a rule in a trace, with its repetitions and consequences. */
export interface ReportedTraceProblem extends TraceProblemSummary {
  /** The values that prove the violation, or what it can lead to. */
  readonly detail: string
  /** Which part of the implementation to inspect. */
  readonly hint: string
  /** The offending field of the trace line, or `null` if no single field is at fault. */
  readonly field: string | null
  /** The rule in the Algorithm panel that is violated, or `null` if no single one is. */
  readonly algorithmRule: RuleId | null
  /** The numbers of the later lines that break the same rule. */
  readonly again: number[]
  /** The violations of Figure 3's properties that this one led to, directly or indirectly. */
  readonly then: TraceProblemSummary[]
}

/** Builds the report for a parsed trace, grouping related findings. Runs the checker unless `verdict` is given. */
export function buildTraceReport(trace: ParsedTrace, verdict: TraceVerdict = checkTrace(trace)): TraceReport {
  const { names, events, unreadable, conventions } = trace
  const problems = groupFindings(
    trace,
    verdict.findings.filter(({ severity }) => severity !== 'warning'),
  )
  const warnings = groupFindings(
    trace,
    verdict.findings.filter(({ severity }) => severity === 'warning'),
  )
  return {
    servers: names.length,
    events: events.length,
    problems,
    warnings,
    progress: describeProgress(trace, verdict.progress),
    notChecked: describeUncheckedRules(trace, verdict.unchecked),
    unreadable,
    conventions,
  }
}

/**
 * Folds findings into the report's items.
 *
 * A finding that an earlier one explains is listed under its root cause. Of the other findings, the first of each rule
 * gets an item, and the later ones are listed under it as repetitions.
 */
function groupFindings(trace: ParsedTrace, findings: readonly TraceFinding[]): ReportedTraceProblem[] {
  const rootCauseOf = findRootCauses(findings)
  const consequencesOf = group(rootCauseOf.keys(), (finding) => rootCauseOf.get(finding))
  const violationsByRule = group(
    findings.filter((finding) => !rootCauseOf.has(finding)),
    ({ rule }) => rule,
  )
  const listed = new Set(
    [...violationsByRule.values()].flatMap((violations) => chooseListed(violations, consequencesOf)),
  )
  return findings
    .filter((finding) => listed.has(finding))
    .map((finding) => {
      const [first, ...later] = violationsByRule.get(finding.rule) ?? []
      const repeats = finding === first ? later.filter((repeat) => !listed.has(repeat)) : []
      const repeatLines = [...new Set(repeats.map(({ line }) => line))].filter(
        (line) => line !== finding.line,
      )
      const then = summarizeFirstOfEachRule(trace, consequencesOf.get(finding) ?? [])
      return { ...describeTraceFinding(trace, finding), again: repeatLines, then }
    })
}

/**
 * Chooses which violations of one rule get an item. The first always does, but it may have done no harm. So a later one
 * also does if it is the first that led to breaking some property of Figure 3, such as Election Safety.
 */
function chooseListed(
  violations: readonly TraceFinding[],
  consequencesOf: ReadonlyMap<TraceFinding | undefined, readonly TraceFinding[]>,
): TraceFinding[] {
  const listed: TraceFinding[] = []
  const brokenProperties = new Set<TraceRuleId>()
  for (const violation of violations) {
    const consequences = consequencesOf.get(violation) ?? []
    const breaksNewProperty = consequences.some(({ rule }) => !brokenProperties.has(rule))
    if (violation === violations[0] || breaksNewProperty) listed.push(violation)
    for (const { rule } of consequences) brokenProperties.add(rule)
  }
  return listed
}

function summarizeFirstOfEachRule(
  trace: ParsedTrace,
  findings: readonly TraceFinding[],
): TraceProblemSummary[] {
  const firstOfEach = groups(findings, ({ rule }) => rule).flatMap(([, violations]) => violations.slice(0, 1))
  return firstOfEach.map((finding) => {
    const { line, node, rule, section, sentence } = describeTraceFinding(trace, finding)
    return { line, node, rule, section, sentence }
  })
}

/** Explains one finding in the traced program's own server names and numbering. */
export function describeTraceFinding<Rule extends TraceRuleId>(
  { names, conventions }: Pick<ParsedTrace, 'names' | 'conventions'>,
  { rule, line, node, details, severity }: TraceFinding<Rule>,
): ReportedTraceProblem {
  const format = createTraceFormatter(names, conventions)
  const { describe, hint, field = null, safeVariant = '' } = TRACE_RULE_TEXT[rule]
  const [sentence, detail] = describe(format.server(node), details, format)
  const { section } = TRACE_RULES[rule]
  const then: TraceProblemSummary[] = []
  const algorithmRule = findRuleForTraceFinding(rule, details)
  return {
    line,
    node: names[node] ?? '',
    rule,
    section,
    sentence,
    detail: severity === 'warning' ? joinSentences(detail, safeVariant) : detail,
    hint: typeof hint === 'string' ? hint : hint(details),
    field,
    algorithmRule,
    again: [],
    then,
  }
}
