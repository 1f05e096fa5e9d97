import type { TraceRun } from '../event.ts'
import { RunHistory } from '../history/history.ts'
import type { TraceStep } from '../history/step.ts'
import type { TraceFinding, TraceRuleId, TraceVerdict, UncheckedRules } from './finding.ts'
import type { MissingEvidence, RuleViolation, StepEvidence, TraceRule } from './rules/rule.ts'
import { TRACE_RULES } from './rules/rules.ts'

const RULES = Object.entries(TRACE_RULES) as [TraceRuleId, TraceRule<StepEvidence, RuleViolation>][]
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
  const findings: TraceFinding[] = []
  const unchecked = new Map<MissingEvidence, UncheckedRules & { latest?: TraceStep }>()
  const suspend = (missing: MissingEvidence, rule: TraceRuleId | null, step: TraceStep) => {
    const item = unchecked.get(missing) ?? { missing, rules: [], lines: [], count: 0 }
    unchecked.set(missing, item)
    if (rule !== null && !item.rules.includes(rule)) item.rules.push(rule)
    if (item.latest !== step && ++item.count <= MAX_UNCHECKED_LINES) item.lines.push(step.event.line)
    item.latest = step
  }
  for (const [run, recorded] of runs.entries()) {
    const history = new RunHistory(recorded)
    const found: (TraceFinding & { readonly place: number })[] = []
    for (const step of history.steps) {
      if (step.place % STEPS_PER_SLICE === 0) yield
      const { message } = step.event
      if (message?.kind === 'Other' && !message.isKnown) suspend('messageType', null, step)
      for (const [id, rule] of RULES) {
        if (!rule.when(step)) continue
        const missing = rule.needs.find((need) => step[need] === null)
        const result =
          missing === undefined
            ? rule.check(step as Parameters<typeof rule.check>[0], history)
            : explain(missing, step)
        if (typeof result === 'string') suspend(result, id, step)
        else if (result) {
          const { step: at = step, node = at.node, isHarmless } = result
          const severity = isHarmless ? 'warning' : rule.severity
          const details = { ...result, step: undefined } as TraceFinding['details']
          found.push({
            rule: id,
            severity,
            line: at.event.line,
            node,
            run,
            details,
            place: severity === 'consequence' ? endOfHandler(at) : at.place,
          })
        }
      }
    }
    // Of several problems on one line, the first explains the others.
    const explained = new Set<number>()
    let termsRepeat = false
    for (const finding of found.sort((a, b) => a.place - b.place)) {
      const { rule, severity, line } = finding
      // Once a server has gone back to an earlier term, rules that count per term are no longer reliable.
      if (termsRepeat && severity !== 'consequence' && !RULES_AFTER_TERM_LOSS.includes(rule)) continue
      if (severity !== 'problem' || !explained.has(line)) findings.push(finding)
      if (severity === 'problem') explained.add(line)
      termsRepeat ||= rule === 'TermIncreases' && severity === 'problem'
    }
  }
  return {
    findings,
    unchecked: [...unchecked.values()].map(({ latest: _, ...item }) => ({
      ...item,
      lines: item.lines.sort((a, b) => a - b),
    })),
  }
}

/** A handler that applies entries writes their lines before its own, which shows the cause of a bad one. */
function endOfHandler(step: TraceStep): number {
  let end = step
  while (end.event.kind === 'apply' && end.next !== null && end.appliedIndex > (step.commit ?? 0))
    end = end.next
  return end === step ? step.place : end.place + 0.5
}

const CURRENT_VALUES = { oldTerm: 'term', oldRole: 'role', oldCommit: 'commit', oldLog: 'log' } as const

/** Tells a field that the trace never shows from one that is unknown here because a line is missing. */
function explain(need: StepEvidence, { event }: TraceStep): MissingEvidence {
  const field =
    need in CURRENT_VALUES ? CURRENT_VALUES[need as keyof typeof CURRENT_VALUES] : (need as MissingEvidence)
  return field in event.after && event.after[field as keyof typeof event.after] !== null
    ? 'previousLine'
    : field
}
