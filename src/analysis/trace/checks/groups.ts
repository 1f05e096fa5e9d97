import type { Finding, Problem } from './problem.ts'

/** A mistake in a program: where it shows first, and what else comes from it. */
export interface Group {
  readonly first: Problem
  /** The same mistake in later lines. */
  readonly again: readonly Problem[]
  /** Promises that were broken after it. */
  readonly led: readonly Problem[]
}

/** Groups problems that are in the order in which they happened. The first one is the one to look at first. */
export function groupProblems(problems: readonly Problem[]): Group[] {
  const groups: { first: Problem; again: Problem[]; led: Problem[] }[] = []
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
function mistakeIn(what: Finding): string {
  if (what.kind === 'PromiseBroken') return what.violation.kind
  return 'fact' in what && 'why' in what.fact ? `${what.kind} ${what.fact.why.kind}` : what.kind
}

/** What a server did right can still break a promise, if another one was wrong before. */
const isConsequence = ({ kind }: Finding): boolean =>
  kind === 'PromiseBroken' || kind === 'CommittedErased' || kind === 'AppliedDifferently'
