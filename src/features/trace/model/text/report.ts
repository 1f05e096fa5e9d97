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
  /** How the last run ended, preceded by the first few earlier runs that hung. It is empty if there are no events. */
  readonly progress: readonly ReportedProgress[]
  /** Essential items come first. */
  readonly notChecked: readonly ReportedUncheckedRules[]
  readonly unreadable: readonly UnreadableLine[]
  readonly conventions: TraceConventions
}

/** A one-sentence description of a problem or warning, with its 1-based line number and server name. */
export interface TraceProblemSummary {
  readonly line: number
  readonly node: string
  readonly rule: TraceRuleId
  readonly section: string
  readonly sentence: string
}

/** The first violation of a rule in a trace, with its repetitions and consequences. */
export interface ReportedTraceProblem extends TraceProblemSummary {
  /** The values that prove it, or what it can lead to. */
  readonly detail: string
  /** Which part of the implementation to inspect. */
  readonly hint: string
  /** The offending field of the trace line, or `null` if no single field is at fault. */
  readonly field: string | null
  /** The rule in the Algorithm panel that is violated, or `null` if no single one is. */
  readonly algorithmRule: RuleId | null
  /** The numbers of the later lines that break the same rule. */
  readonly again: number[]
  /** The properties in Figure 3 whose violation it led to, directly or through another. */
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
 * Lists the first violation of each rule, with the later ones under `again`. The first to break each property of
 * Figure 3 is listed as well, with that under `then`, because an earlier one may have done no harm.
 */
function groupFindings(trace: ParsedTrace, findings: readonly TraceFinding[]): ReportedTraceProblem[] {
  const rootCauses = findRootCauses(findings)
  const consequences = group(rootCauses.keys(), (finding) => rootCauses.get(finding))
  const byRule = group(
    findings.filter((finding) => !rootCauses.has(finding)),
    ({ rule }) => rule,
  )
  const findFirstCause = (all: readonly TraceFinding[], property: TraceRuleId) =>
    all.find((finding) => consequences.get(finding)?.some(({ rule }) => rule === property))
  const properties = [...new Set([...rootCauses.keys()].map(({ rule }) => rule))]
  const listed = new Set(
    [...byRule.values()].flatMap((all) => [
      all[0],
      ...properties.map((property) => findFirstCause(all, property)),
    ]),
  )
  return findings
    .filter((finding) => listed.has(finding))
    .map((finding) => {
      const [first, ...later] = byRule.get(finding.rule) ?? []
      const repeats = finding === first ? later.filter((other) => !listed.has(other)) : []
      const again = [...new Set(repeats.map(({ line }) => line))].filter((line) => line !== finding.line)
      const then = summarizeFirstOfEachRule(trace, consequences.get(finding) ?? [])
      return { ...describeTraceFinding(trace, finding), again, then }
    })
}

function summarizeFirstOfEachRule(
  trace: ParsedTrace,
  findings: readonly TraceFinding[],
): TraceProblemSummary[] {
  const firstOfEach = groups(findings, ({ rule }) => rule).flatMap(([, all]) => all.slice(0, 1))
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
