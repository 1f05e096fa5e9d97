import type { TraceProblem, TraceRuleViolation } from './problem.ts'

/** A mistake in a program: where it shows first, and what else comes from it. */
export interface TraceProblemGroup {
  readonly first: TraceProblem
  /** The same mistake in later lines. */
  readonly again: readonly TraceProblem[]
  /** Promises that were broken after it. */
  readonly led: readonly TraceProblem[]
}

/** Groups problems that are in the order in which they happened. The first one is the one to look at first. */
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

/** The same mistake is made in the same place of a program, by whichever server. */
function mistakeIn(what: TraceRuleViolation): string {
  if (what.kind === 'PromiseBroken') return what.violation.kind
  return 'fact' in what && 'why' in what.fact ? `${what.kind} ${what.fact.why.kind}` : what.kind
}

/** What a server did right can still break a promise, if another one was wrong before. */
const isConsequence = ({ kind }: TraceRuleViolation): boolean =>
  kind === 'PromiseBroken' || kind === 'CommittedErased' || kind === 'AppliedDifferently'
