import type { TraceProblem, TraceRuleViolation } from './problem.ts'

/** One bug in the traced implementation: its first occurrence, its repeats and its consequences. */
export interface TraceProblemGroup {
  readonly first: TraceProblem
  /** Later occurrences of the same bug. */
  readonly again: readonly TraceProblem[]
  /** Safety violations that followed it. */
  readonly led: readonly TraceProblem[]
}

/** Groups chronologically ordered problems by their likely bug. Groups are ordered by first occurrence. */
export function groupTraceProblems(problems: readonly TraceProblem[]): TraceProblemGroup[] {
  const groups: { first: TraceProblem; again: TraceProblem[]; led: TraceProblem[] }[] = []
  for (const problem of problems) {
    const same = groups.find(({ first }) => mistakeIn(first.what) === mistakeIn(problem.what))
    const last = groups.at(-1)
    if (same !== undefined) same.again.push(problem)
    else if (last !== undefined && isConsequence(problem.what)) last.led.push(problem)
    else groups.push({ first: problem, again: [], led: [] })
  }
  return groups
}

/** Returns a key shared by violations that probably come from the same bug, on any server. */
function mistakeIn(what: TraceRuleViolation): string {
  if (what.kind === 'PromiseBroken') return what.violation.kind
  return 'fact' in what && 'why' in what.fact ? `${what.kind} ${what.fact.why.kind}` : what.kind
}

/** Whether a correct server can show this violation as a result of another server's bug. */
const isConsequence = ({ kind }: TraceRuleViolation): boolean =>
  kind === 'PromiseBroken' || kind === 'CommittedErased' || kind === 'AppliedDifferently'
