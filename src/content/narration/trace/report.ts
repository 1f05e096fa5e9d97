import { groupProblems } from '../../../analysis/trace/checks/groups.ts'
import { judge } from '../../../analysis/trace/checks/judge.ts'
import type { Problem } from '../../../analysis/trace/checks/problem.ts'
import type { Recording, UnreadableLine } from '../../../analysis/trace/reading/reading.ts'
import {
  describeInconclusiveProblem,
  describeTraceProblem,
  type TraceProblemDescription,
} from './problems.ts'

/** What is wrong in a trace, in words. */
export interface TraceReport {
  readonly servers: number
  readonly events: number
  /** The first one is the one to look at first. */
  readonly problems: readonly ReportedTraceProblem[]
  readonly unreadable: readonly UnreadableLine[]
  /** What cannot be decided because lines are missing, in sentences. */
  readonly undecided?: string
}

export interface ReportedTraceProblem extends TraceProblemSummary, TraceProblemDescription {
  /** The lines that show the same mistake again. */
  readonly again: readonly number[]
  /** What it led to. */
  readonly then: readonly TraceProblemSummary[]
}

export interface TraceProblemSummary extends Pick<TraceProblemDescription, 'sentence' | 'section'> {
  readonly line: number
  readonly node: string
}

/** Judges a trace, or tells what was found in it. */
export function buildTraceReport(
  recording: Recording,
  found: readonly Problem[] = judge(recording),
): TraceReport {
  const { names, events, unreadable } = recording
  const describe = (problem: Problem) => {
    const node = names[problem.server - 1] ?? ''
    return { line: problem.line, node, ...describeTraceProblem(problem, names) }
  }
  const problems = groupProblems(found.filter(({ isDoubtful }) => !isDoubtful)).map(
    ({ first, again, led }): ReportedTraceProblem => {
      const then = led
        .map(describe)
        .map(({ line, node, section, sentence }) => ({ line, node, section, sentence }))
      return { ...describe(first), again: again.map(({ line }) => line), then }
    },
  )
  const report = { servers: names.length, events: events.length, problems, unreadable }
  const inconclusive = found.find(({ isDoubtful }) => isDoubtful)
  return inconclusive === undefined
    ? report
    : { ...report, undecided: describeInconclusiveProblem(inconclusive, names) }
}
