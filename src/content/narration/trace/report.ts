import { findTraceProblems } from '../../../analysis/trace/checks/checker.ts'
import { groupTraceProblems } from '../../../analysis/trace/checks/groups.ts'
import type { TraceProblem } from '../../../analysis/trace/checks/problem.ts'
import type { ParsedTrace, UnreadableLine } from '../../../analysis/trace/parsing/parser.ts'
import {
  describeInconclusiveProblem,
  describeTraceProblem,
  type TraceProblemDescription,
} from './problems.ts'

/** The result of checking a trace. `whitewater trace --json` prints it, so the field names must not change. */
export interface TraceReport {
  readonly servers: number
  readonly events: number
  /** Ordered so that the problem to investigate first comes first. */
  readonly problems: readonly ReportedTraceProblem[]
  readonly unreadable: readonly UnreadableLine[]
  /** Describes the first suspected problem that missing lines make inconclusive, if there is one. */
  readonly undecided?: string
}

/** A root-cause problem in a trace, with its repetitions and consequences. */
export interface ReportedTraceProblem extends TraceProblemSummary, TraceProblemDescription {
  /** Numbers of the later lines that show the same bug. */
  readonly again: readonly number[]
  /** Later problems that this one caused. */
  readonly then: readonly TraceProblemSummary[]
}

/** A one-sentence description of a trace problem, with its 1-based line number and server name. */
export interface TraceProblemSummary extends Pick<TraceProblemDescription, 'sentence' | 'section'> {
  readonly line: number
  readonly node: string
}

/**
 * Builds the report for a parsed trace, grouping related problems. Runs the checker unless `found` is given.
 */
export function buildTraceReport(
  recording: ParsedTrace,
  found: readonly TraceProblem[] = findTraceProblems(recording),
): TraceReport {
  const { names, events, unreadable } = recording
  const describe = (problem: TraceProblem) => {
    const node = names[problem.server - 1] ?? ''
    return { line: problem.line, node, ...describeTraceProblem(problem, names) }
  }
  const problems = groupTraceProblems(found.filter(({ isInconclusive }) => !isInconclusive)).map(
    ({ first, again, led }): ReportedTraceProblem => {
      const then = led
        .map(describe)
        .map(({ line, node, section, sentence }) => ({ line, node, section, sentence }))
      return { ...describe(first), again: again.map(({ line }) => line), then }
    },
  )
  const report = { servers: names.length, events: events.length, problems, unreadable }
  const inconclusive = found.find(({ isInconclusive }) => isInconclusive)
  return inconclusive === undefined
    ? report
    : { ...report, undecided: describeInconclusiveProblem(inconclusive, names) }
}
