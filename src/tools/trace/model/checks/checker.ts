// Every rule is applied to every transition, and each violation becomes a finding. Findings that merely repeat or
// follow from another are then dropped, so that the user sees the cause.

import type { TraceRun } from '../events/event.ts'
import { TraceHistory } from '../history/history.ts'
import type { TraceTransition } from '../history/transition.ts'
import type { RunProgress, StallSymptom } from '../progress/progress.ts'
import type { TraceFinding, TraceRuleId, TraceVerdict, UncheckedRules } from './finding.ts'
import { progressAtEnd } from './rules/cluster-progress.ts'
import type { MissingEvidence, TransitionEvidence, TransitionWith } from './rules/evidence.ts'
import type { TraceRule } from './rules/rule.ts'
import { holds, type RuleResult, unchecked } from './rules/rule-result.ts'
import { TRACE_RULES } from './rules/rules.ts'

type AnyRule = TraceRule<TransitionEvidence, object>

const RULES = Object.entries(TRACE_RULES).map(([id, rule]) => ({
  ...(rule as AnyRule),
  id: id as TraceRuleId,
}))
/**
 * The rules whose findings are kept after a server has fallen back to an earlier term. The server then goes through
 * some terms twice, and the other rules would mix up the two occasions.
 */
const RULES_AFTER_TERM_LOSS: readonly TraceRuleId[] = [
  'TermIncreases',
  'VoteIsKept',
  'LogIsKept',
  'VotesOncePerTerm',
]
/** How many transitions are checked between yields. */
const TRANSITIONS_PER_SLICE = 1000
/** How many line numbers are listed for each kind of missing evidence. */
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
  const uncheckedTransitions = new UncheckedTransitions()
  for (const [run, traceRun] of runs.entries()) {
    const history = new TraceHistory(traceRun)
    const runFindings: PlacedFinding[] = []
    for (const transition of history.transitions) {
      if (transition.causalPosition % TRANSITIONS_PER_SLICE === 0) yield
      checkTransition(transition, { history, run, runFindings, uncheckedTransitions })
    }
    runFindings.sort((a, b) => a.place - b.place)
    const mostSpecific = runFindings.filter((finding) => !hasSpecificWarning(finding, runFindings))
    findings.push(removeExplained(mostSpecific))
    progress.push(progressAtEnd(history))
  }
  return { findings: findings.flat(), unchecked: uncheckedTransitions.list(), progress }
}

/** A finding with its sort key, `place`: its position in the causal order of its run. */
type PlacedFinding = TraceFinding & { readonly place: number }

/** The run that is being checked, and the results so far. */
interface RunCheck {
  readonly history: TraceHistory
  readonly run: number
  readonly runFindings: PlacedFinding[]
  readonly uncheckedTransitions: UncheckedTransitions
}

/** Applies every rule to one transition, and records the results. */
function checkTransition(
  transition: TraceTransition,
  { history, run, runFindings, uncheckedTransitions }: RunCheck,
): void {
  const { message } = transition.event
  if (message?.kind === 'Other' && !message.isKnown) uncheckedTransitions.add(transition, 'messageType')
  for (const rule of RULES) {
    const result = applyRule(rule, transition, history)
    if (result.kind === 'unchecked') uncheckedTransitions.add(transition, result.missing, rule.id)
    if (result.kind !== 'violates') continue
    const { at = transition, server = at.node, isSafeVariant = false } = result
    // A departure from the paper is only a warning if a safe variant of Raft would do the same.
    const severity = isSafeVariant ? 'warning' : rule.severity
    const details = result.details as TraceFinding['details']
    runFindings.push({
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

/** Checks one rule at one transition, if the rule applies there and the trace shows all the evidence that it needs. */
function applyRule(rule: AnyRule, transition: TraceTransition, history: TraceHistory): RuleResult<object> {
  if (!rule.when(transition)) return holds()
  const unknownEvidence = rule.needs.find((need) => transition[need] === null)
  if (unknownEvidence !== undefined) return unchecked(explainUnknown(unknownEvidence, transition))
  return rule.check(transition as TransitionWith<TransitionEvidence>, history)
}

/** Collects the transitions at which rules could not be checked, by the evidence that was missing. */
class UncheckedTransitions {
  private readonly byEvidence = new Map<MissingEvidence, UncheckedRules>()
  /** The last transition counted for each kind of evidence, so that several rules do not count the same one again. */
  private readonly lastCounted = new Map<MissingEvidence, TraceTransition>()

  add(transition: TraceTransition, missing: MissingEvidence, rule?: TraceRuleId): void {
    const summary = this.byEvidence.get(missing) ?? { missing, rules: [], lines: [], count: 0 }
    this.byEvidence.set(missing, summary)
    if (rule !== undefined && !summary.rules.includes(rule)) summary.rules.push(rule)
    if (this.lastCounted.get(missing) === transition) return
    this.lastCounted.set(missing, transition)
    summary.count++
    if (summary.count <= MAX_UNCHECKED_LINES) summary.lines.push(transition.event.line)
  }

  list(): UncheckedRules[] {
    return [...this.byEvidence.values()].map((summary) => ({
      ...summary,
      lines: summary.lines.toSorted((a, b) => a - b),
    }))
  }
}

/**
 * Drops the findings of a run that an earlier one explains or makes unreliable. Only the first problem on each line is
 * kept. Once a server has gone back to an earlier term, only consequences and `RULES_AFTER_TERM_LOSS` are kept.
 */
function removeExplained(findings: readonly TraceFinding[]): TraceFinding[] {
  const problemLines = new Set<number>()
  let hasLostTerm = false
  return findings.filter(({ rule, severity, line }) => {
    if (hasLostTerm && severity !== 'consequence' && !RULES_AFTER_TERM_LOSS.includes(rule)) return false
    if (severity !== 'problem') return true
    hasLostTerm ||= rule === 'TermIncreases'
    if (problemLines.has(line)) return false
    // `VoteIsKept` reports a cleared votedFor. That causes no other problem on its line, so it must not hide one.
    const mayExplainOthers = rule !== 'VoteIsKept'
    if (mayExplainOthers) problemLines.add(line)
    return true
  })
}

/** For each symptom of a stalled cluster, the rules that describe it more precisely. */
const SPECIFIC_RULES: { readonly [Symptom in StallSymptom]?: readonly TraceRuleId[] } = {
  electionsFail: ['ElectionsSucceed'],
  leadersDeposed: ['LeadersStayInOffice'],
  uncommitted: ['LeaderMakesProgress', 'NextIndexBacksOff'],
  unapplied: ['AppliesCommittedEntries'],
}

/**
 * Whether a general warning about progress only repeats a more specific one from the same run. The general warnings are
 * `ClusterMakesProgress`, which reports a `symptom`, and `FollowerCatchesUp`, which reports an `obstacle`.
 */
function hasSpecificWarning({ details }: TraceFinding, findings: readonly TraceFinding[]): boolean {
  const hasAny = (rules: readonly TraceRuleId[] = []) => findings.some(({ rule }) => rules.includes(rule))
  if ('symptom' in details) return hasAny(SPECIFIC_RULES[details.symptom])
  const followerKeepsRejecting = 'obstacle' in details && details.obstacle === 'rejected'
  return followerKeepsRejecting && hasAny(['NextIndexBacksOff'])
}

/** Added to a transition's position to sort a finding after that transition's findings, but before the next one's. */
const JUST_AFTER = 0.5

/**
 * Returns the sort key of a finding, which is usually the position of its transition. A handler that applies entries
 * writes the `apply` lines before its own line, which is the one that shows the bug. So a consequence on such an
 * `apply` line is sorted after the handler's line, to come after its cause.
 */
function placeFinding(transition: TraceTransition, severity: TraceFinding['severity']): number {
  if (severity !== 'consequence') return transition.causalPosition
  // Skip the lines that apply entries beyond the commitIndex shown so far. The handler's own line comes right after
  // them. It applies nothing, so its `appliedIndex` is 0.
  const shownCommit = transition.commit ?? 0
  let handlerLine = transition
  while (handlerLine.next !== null && handlerLine.appliedIndex > shownCommit) handlerLine = handlerLine.next
  return handlerLine === transition ? transition.causalPosition : handlerLine.causalPosition + JUST_AFTER
}

/** The field of a server's state that each kind of evidence about the previous state comes from. */
const STATE_FIELD_OF = { oldTerm: 'term', oldRole: 'role', oldCommit: 'commit', oldLog: 'log' } as const

/**
 * Says why some evidence is unknown at a transition: either the trace does not record the field, or lines are missing.
 * `event.after` tells the two apart, because it keeps a field's last logged value even across missing lines.
 */
function explainUnknown(need: TransitionEvidence, { event }: TraceTransition): MissingEvidence {
  const field = STATE_FIELD_OF[need as keyof typeof STATE_FIELD_OF] ?? need
  const lastLoggedValue = event.after[field] ?? null
  return lastLoggedValue !== null ? 'previousLine' : field
}
