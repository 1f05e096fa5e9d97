import { findRootCauses } from '#analysis/trace/checks/causes.ts'
import { checkTrace } from '#analysis/trace/checks/checker.ts'
import type {
  TraceFinding,
  TraceRuleId,
  TraceVerdict,
  UncheckedRules,
} from '#analysis/trace/checks/finding.ts'
import type { MissingEvidence } from '#analysis/trace/checks/rules/evidence.ts'
import { TRACE_RULES } from '#analysis/trace/checks/rules/rules.ts'
import type { TraceConventions } from '#analysis/trace/normalize/conventions.ts'
import type { ParsedTrace, UnreadableLine } from '#analysis/trace/parsing/parser.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { findRuleForTraceFinding } from './algorithm-rules.ts'
import { TRACE_RULE_TEXT } from './findings/findings.ts'
import { createTraceFormatter } from './findings/formatter.ts'

/** The result of checking a trace. `whitewater trace --json` prints it, so the field names must not change. */
export interface TraceReport {
  readonly servers: number
  readonly events: number
  /** The safety rules that were broken, with the one to investigate first at the top. */
  readonly problems: readonly ReportedTraceProblem[]
  /** Other departures from the paper, and the reasons for a lack of progress. */
  readonly warnings: readonly ReportedTraceProblem[]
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
  /** The properties in Figure 3 whose first explained violation it led to, directly or through another. */
  readonly then: TraceProblemSummary[]
}

/** Rules that could not be checked at `count` lines, starting at `line`. `hint` says what to add to the trace. */
interface ReportedUncheckedRules extends UncheckedRules {
  readonly line: number
  readonly sentence: string
  readonly hint: string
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
  const notChecked = verdict.unchecked.map((unchecked) => describeUncheckedRules(unchecked, trace.format))
  return {
    servers: names.length,
    events: events.length,
    problems,
    warnings,
    notChecked,
    unreadable,
    conventions,
  }
}

/**
 * Lists the first violation of each rule, with the later ones under `again`. The first violation that has consequences
 * is listed as well, with those under `then`, because an earlier one may have done no harm.
 */
function groupFindings(trace: ParsedTrace, findings: readonly TraceFinding[]): ReportedTraceProblem[] {
  const rootCauses = findRootCauses(findings)
  const harmful = new Set(rootCauses.values())
  const items = new Map<TraceFinding, ReportedTraceProblem>()
  const firstOfRule = new Map<TraceRuleId, ReportedTraceProblem>()
  const rulesShownWithHarm = new Set<TraceRuleId>()
  const propertiesShown = new Set<TraceRuleId>()
  for (const finding of findings) {
    const { rule, line } = finding
    const root = rootCauses.get(finding)
    const cause = root && items.get(root)
    const first = firstOfRule.get(rule)
    const isFirstWithHarm = harmful.has(finding) && !rulesShownWithHarm.has(rule)
    if (root !== undefined && propertiesShown.has(rule)) continue
    if (cause !== undefined) {
      const { node, section, sentence } = describeTraceFinding(trace, finding)
      cause.then.push({ line, node, rule, section, sentence })
      propertiesShown.add(rule)
    } else if (first === undefined || isFirstWithHarm) {
      const item = describeTraceFinding(trace, finding)
      items.set(finding, item)
      firstOfRule.set(rule, first ?? item)
      if (isFirstWithHarm) rulesShownWithHarm.add(rule)
    } else if (line !== (first.again.at(-1) ?? first.line)) first.again.push(line)
  }
  return [...items.values()]
}

/** Explains one finding in the traced program's own server names and numbering. */
export function describeTraceFinding<Rule extends TraceRuleId>(
  { names, conventions }: Pick<ParsedTrace, 'names' | 'conventions'>,
  { rule, line, node, details }: TraceFinding<Rule>,
): ReportedTraceProblem {
  const format = createTraceFormatter(names, conventions)
  const { describe, hint, field = null } = TRACE_RULE_TEXT[rule]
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
    detail,
    hint: typeof hint === 'string' ? hint : hint(details),
    field,
    algorithmRule,
    again: [],
    then,
  }
}

const addState = (name: string, field: string) =>
  [
    t('The trace does not record {name}.', { name }),
    t('Add “{field}” to each line on which the value changes.', { field }),
  ] as const
const addField = (...names: string[]) =>
  [
    t('Some messages have no recognizable {field}.', { field: formatList(names, 'disjunction') }),
    t('Add the field to “msg”, or map your own field name to it under “fields”.'),
  ] as const

const MISSING_EVIDENCE_TEXT: Readonly<Record<MissingEvidence, readonly [reason: string, hint: string]>> = {
  term: addState('currentTerm', 'term'),
  vote: [
    t('The trace does not record {name}.', { name: 'votedFor' }),
    t('Add a “vote” field that uses the same server names as “node”.'),
  ],
  role: [
    t('The trace does not show a recognizable role.'),
    t('Add a “role” field, or map your role names under “roles”.'),
  ],
  commit: addState('commitIndex', 'commit'),
  log: [
    t('The trace does not show the log.'),
    t('Add a “log” field, and also a “snap” field if your servers take snapshots.'),
  ],
  peer: [
    t('Some messages do not name their sender or recipient.'),
    t('Add a “peer” field to every “send” and “recv” line.'),
  ],
  messageTerm: addField('term'),
  entryId: addField('prevLogIndex', 'lastLogIndex'),
  entries: [
    t('Some entries, or their terms, are not recognizable.'),
    t('Give each entry a nonzero “term”, and under “fields”, map the field that holds the list of entries.'),
  ],
  leaderCommit: addField('leaderCommit'),
  accepted: [
    t('The outcome of some requests is unknown.'),
    t('Add a “reply” field, or map the reply’s outcome field to success or voteGranted under “fields”.'),
  ],
  isAfterHandling: [
    t('The lines show the state from before each message was handled.'),
    t('Write each line after the state has changed.'),
  ],
  previousLine: [
    t('The state before some lines is unknown, because lines are missing or the trace begins mid-run.'),
    t('Begin with a “start” line for each server, and write a line on every return path of every handler.'),
  ],
  messageType: [
    t('Some messages are missing or were not understood.'),
    t('Record every RPC, and map your RPC names under “types”.'),
  ],
  members: [
    t('The voters are unknown or are changing.'),
    t('Add a “members” field to each line on which the configuration changes.'),
  ],
  otherServers: [
    t('Some servers’ votes or logs are not in the trace.'),
    t('Include the lines from every server. Use --merge if they are in several files.'),
  ],
  applies: [
    t('The trace has no “apply” lines, though entries were committed.'),
    t(
      'Add these lines. If your program already has code to write them, then the program never applied an entry.',
    ),
  ],
  order: [t('The order of lines from different servers is unknown.'), t('Add a “t” field to every line.')],
  timestamps: [t('The heartbeat interval cannot be measured.'), t('Add a “t” field to every line.')],
  heartbeats: [
    t('Too few heartbeats arrived within one term to measure their interval.'),
    t(
      'Either the trace leaves heartbeats out, or leaders send them too rarely to keep followers from timing out.',
    ),
  ],
}

function describeUncheckedRules(
  unchecked: UncheckedRules,
  format: ParsedTrace['format'],
): ReportedUncheckedRules {
  const [reason, advice] = MISSING_EVIDENCE_TEXT[unchecked.missing]
  const isFixable = format === 'native' || unchecked.missing === 'otherServers'
  const hint = isFixable
    ? advice
    : t('This format does not record that information, but Whitewater’s own trace format does.')
  const names = formatList(unchecked.rules.map((rule) => t('“{name}”', { name: TRACE_RULE_TEXT[rule].name })))
  const sentence = names === '' ? reason : joinSentences(reason, t('Not checked: {rules}.', { rules: names }))
  return { ...unchecked, line: unchecked.lines[0] ?? 0, sentence, hint }
}
