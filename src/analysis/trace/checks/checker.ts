import type { TraceRun } from '../event.ts'
import { RunHistory } from '../history/history.ts'
import type { TraceStep } from '../history/step.ts'
import type { TraceFinding, TraceRuleId, TraceVerdict, UncheckedRules } from './finding.ts'
import type { MissingEvidence, RuleViolation, StepEvidence, TraceRule } from './rules/rule.ts'
import { TRACE_RULES } from './rules/rules.ts'

const RULES = Object.entries(TRACE_RULES).map(([id, rule]) => ({
  ...(rule as TraceRule<StepEvidence, RuleViolation>),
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
  const unchecked = new Map<MissingEvidence, UncheckedRules>()
  for (const [index, run] of runs.entries()) {
    const history = new RunHistory(run)
    const found: PlacedFinding[] = []
    for (let start = 0; start < history.steps.length; start += STEPS_PER_SLICE) {
      yield
      for (const step of history.steps.slice(start, start + STEPS_PER_SLICE))
        checkStep(step, history, index, found, unchecked)
    }
    findings.push(removeExplained(found.sort((a, b) => a.place - b.place)))
  }
  for (const { lines } of unchecked.values()) lines.sort((a, b) => a - b)
  return { findings: findings.flat(), unchecked: [...unchecked.values()] }
}

/** A finding with its position in the causal order of its run. */
type PlacedFinding = TraceFinding & { readonly place: number }

/** Applies every rule to one step, and adds the results to `found` and `unchecked`. */
function checkStep(
  step: TraceStep,
  history: RunHistory,
  run: number,
  found: PlacedFinding[],
  unchecked: Map<MissingEvidence, UncheckedRules>,
): void {
  let counted: UncheckedRules[] | undefined
  const suspend = (missing: MissingEvidence, rule?: TraceRuleId) => {
    const item = unchecked.get(missing) ?? { missing, rules: [], lines: [], count: 0 }
    unchecked.set(missing, item)
    if (rule !== undefined && !item.rules.includes(rule)) item.rules.push(rule)
    if (counted?.includes(item)) return
    counted = [...(counted ?? []), item]
    if (++item.count <= MAX_UNCHECKED_LINES) item.lines.push(step.event.line)
  }
  const isUnknown = (need: StepEvidence) => step[need] === null
  const { message } = step.event
  if (message?.kind === 'Other' && !message.isKnown) suspend('messageType')
  for (const rule of RULES) {
    if (!rule.when(step)) continue
    const need = rule.needs.find(isUnknown)
    const result = need
      ? explainUnknown(need, step)
      : rule.check(step as Parameters<typeof rule.check>[0], history)
    if (typeof result === 'string') suspend(result, rule.id)
    else if (result) {
      const { step: at = step, node = at.node, isHarmless } = result
      const severity = isHarmless ? 'warning' : rule.severity
      const details = { ...result, step: undefined } as TraceFinding['details']
      const place = severity === 'consequence' ? findEndOfHandler(at) : at.place
      found.push({ rule: rule.id, severity, line: at.event.line, node, run, details, place })
    }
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
    return !problemLines.has(line) && problemLines.add(line)
  })
}

/** A handler that applies entries writes their lines before its own, which shows the cause of a bad one. */
function findEndOfHandler(step: TraceStep): number {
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
