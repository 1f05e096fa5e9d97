import type { TraceRun } from '../events/event.ts'
import { TraceHistory } from '../history/history.ts'
import type { TraceStep } from '../history/step.ts'
import type { RunProgress, StallSymptom } from '../progress/progress.ts'
import type { TraceFinding, TraceRuleId, TraceVerdict, UncheckedRules } from './finding.ts'
import { progressAtEnd } from './rules/cluster-progress.ts'
import type { MissingEvidence, StepEvidence, StepWith } from './rules/evidence.ts'
import type { TraceRule } from './rules/rule.ts'
import { holds, type RuleResult, unchecked } from './rules/rule-result.ts'
import { TRACE_RULES } from './rules/rules.ts'

type AnyRule = TraceRule<StepEvidence, object>

const RULES = Object.entries(TRACE_RULES).map(([id, rule]) => ({
  ...(rule as AnyRule),
  id: id as TraceRuleId,
}))
/** Once a server has gone back to an earlier term, the other rules would mix up that term's two lives. */
const RULES_AFTER_TERM_LOSS: readonly TraceRuleId[] = [
  'TermIncreases',
  'VoteIsKept',
  'LogIsKept',
  'VotesOncePerTerm',
]
const STEPS_PER_SLICE = 1000
const MAX_UNCHECKED_LINES = 20

/** Checks each run of a normalized trace against the rules in Figures 2, 3 and 13 of the Raft paper. */
export function checkTrace(trace: { readonly runs: readonly TraceRun[] }): TraceVerdict {
  const checker = checkTraceIncrementally(trace)
  for (;;) {
    const { done, value } = checker.next()
    if (done) return value
  }
}

/** Like `checkTrace`, but yields regularly, so that the caller can keep its thread responsive. */
export function* checkTraceIncrementally({
  runs,
}: {
  readonly runs: readonly TraceRun[]
}): Generator<void, TraceVerdict> {
  const findings: TraceFinding[][] = []
  const progress: RunProgress[] = []
  const uncheckedSteps = new UncheckedSteps()
  for (const [run, events] of runs.entries()) {
    const history = new TraceHistory(events)
    const found: PlacedFinding[] = []
    for (const step of history.steps) {
      if (step.place % STEPS_PER_SLICE === 0) yield
      checkStep(step, { history, run, found, uncheckedSteps })
    }
    found.sort((a, b) => a.place - b.place)
    findings.push(removeExplained(found.filter((finding) => !hasSpecificWarning(finding, found))))
    progress.push(progressAtEnd(history))
  }
  return { findings: findings.flat(), unchecked: uncheckedSteps.list(), progress }
}

/** A finding with its position in the causal order of its run. */
type PlacedFinding = TraceFinding & { readonly place: number }

/** The run that is being checked, and the results so far. */
interface RunCheck {
  readonly history: TraceHistory
  readonly run: number
  readonly found: PlacedFinding[]
  readonly uncheckedSteps: UncheckedSteps
}

/** Applies every rule to one step, and records the results. */
function checkStep(step: TraceStep, { history, run, found, uncheckedSteps }: RunCheck): void {
  const { message } = step.event
  if (message?.kind === 'Other' && !message.isKnown) uncheckedSteps.add(step, 'messageType')
  for (const rule of RULES) {
    const result = applyRule(rule, step, history)
    if (result.kind === 'unchecked') uncheckedSteps.add(step, result.missing, rule.id)
    if (result.kind !== 'violates') continue
    const { at = step, server = at.node, isSafeVariant = false } = result
    const severity = isSafeVariant ? 'warning' : rule.severity
    const details = result.details as TraceFinding['details']
    found.push({
      rule: rule.id,
      severity,
      line: at.event.line,
      node: server,
      run,
      details,
      place: placeFinding(at, severity),
    })
  }
}

function applyRule(rule: AnyRule, step: TraceStep, history: TraceHistory): RuleResult<object> {
  if (!rule.when(step)) return holds()
  const unknown = rule.needs.find((need) => step[need] === null)
  if (unknown !== undefined) return unchecked(explainUnknown(unknown, step))
  return rule.check(step as StepWith<StepEvidence>, history)
}

/** Collects the steps at which rules could not be checked, by the evidence that was missing. */
class UncheckedSteps {
  private readonly items = new Map<MissingEvidence, UncheckedRules>()
  private readonly lastCounted = new Map<MissingEvidence, TraceStep>()

  add(step: TraceStep, missing: MissingEvidence, rule?: TraceRuleId): void {
    const item = this.items.get(missing) ?? { missing, rules: [], lines: [], count: 0 }
    this.items.set(missing, item)
    if (rule !== undefined && !item.rules.includes(rule)) item.rules.push(rule)
    if (this.lastCounted.get(missing) === step) return
    this.lastCounted.set(missing, step)
    if (++item.count <= MAX_UNCHECKED_LINES) item.lines.push(step.event.line)
  }

  list(): UncheckedRules[] {
    return [...this.items.values()].map((item) => ({ ...item, lines: item.lines.toSorted((a, b) => a - b) }))
  }
}

/** Keeps only the first problem on a line, and drops what a lost term makes unreliable. */
function removeExplained(findings: readonly TraceFinding[]): TraceFinding[] {
  const problemLines = new Set<number>()
  let hasLostTerm = false
  return findings.filter(({ rule, severity, line }) => {
    if (hasLostTerm && severity !== 'consequence' && !RULES_AFTER_TERM_LOSS.includes(rule)) return false
    if (severity !== 'problem') return true
    hasLostTerm ||= rule === 'TermIncreases'
    if (problemLines.has(line)) return false
    // Clearing votedFor explains nothing else that the same handler does wrong.
    if (rule !== 'VoteIsKept') problemLines.add(line)
    return true
  })
}

/** The rules that describe a stall more precisely than its symptom does. */
const SPECIFIC_RULES: { readonly [Symptom in StallSymptom]?: readonly TraceRuleId[] } = {
  electionsFail: ['ElectionsSucceed'],
  leadersDeposed: ['LeadersStayInOffice'],
  uncommitted: ['LeaderMakesProgress', 'NextIndexBacksOff'],
  unapplied: ['AppliesCommittedEntries'],
}

/** Whether a general warning about progress only repeats a more specific one from the same run. */
function hasSpecificWarning({ details }: TraceFinding, findings: readonly TraceFinding[]): boolean {
  const hasAny = (rules: readonly TraceRuleId[] = []) => findings.some((other) => rules.includes(other.rule))
  if ('symptom' in details) return hasAny(SPECIFIC_RULES[details.symptom])
  return 'obstacle' in details && details.obstacle === 'rejected' && hasAny(['NextIndexBacksOff'])
}

/** A handler that applies entries writes their lines before its own, which shows the cause of a bad one. */
function placeFinding(step: TraceStep, severity: TraceFinding['severity']): number {
  if (severity !== 'consequence') return step.place
  let end = step
  while (end.next !== null && end.appliedIndex > (step.commit ?? 0)) end = end.next
  return end === step ? step.place : end.place + 0.5
}

const CURRENT_VALUES = { oldTerm: 'term', oldRole: 'role', oldCommit: 'commit', oldLog: 'log' } as const

/** Tells a field that the trace never shows from one that is unknown here because a line is missing. */
function explainUnknown(need: StepEvidence, { event }: TraceStep): MissingEvidence {
  const field = CURRENT_VALUES[need as keyof typeof CURRENT_VALUES] ?? need
  return (event.after[field] ?? null) === null ? field : 'previousLine'
}
