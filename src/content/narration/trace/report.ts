import { groupProblems } from '../../../analysis/trace/checks/groups.ts'
import { judge } from '../../../analysis/trace/checks/judge.ts'
import type { Problem } from '../../../analysis/trace/checks/problem.ts'
import type { Recording, UnreadableLine } from '../../../analysis/trace/reading/reading.ts'
import { type ToldProblem, tellDoubt, tellProblem } from './problems.ts'

/** What is wrong in a trace, in words. */
export interface TraceReport {
  readonly servers: number
  readonly events: number
  /** The first one is the one to look at first. */
  readonly problems: readonly ReportedProblem[]
  readonly unreadable: readonly UnreadableLine[]
  /** What cannot be decided because lines are missing, in sentences. */
  readonly undecided?: string
}

export interface ReportedProblem extends ToldLine, ToldProblem {
  /** The lines that show the same mistake again. */
  readonly again: readonly number[]
  /** What it led to. */
  readonly then: readonly ToldLine[]
}

export interface ToldLine extends Pick<ToldProblem, 'sentence' | 'section'> {
  readonly line: number
  readonly node: string
}

/** Judges a trace, or tells what was found in it. */
export function reportOf(recording: Recording, found: readonly Problem[] = judge(recording)): TraceReport {
  const { names, events, unreadable } = recording
  const told = (problem: Problem) => {
    const node = names[problem.server - 1] ?? ''
    return { line: problem.line, node, ...tellProblem(problem, names) }
  }
  const problems = groupProblems(found.filter(({ isDoubtful }) => !isDoubtful)).map(
    ({ first, again, led }): ReportedProblem => {
      const then = led
        .map(told)
        .map(({ line, node, section, sentence }) => ({ line, node, section, sentence }))
      return { ...told(first), again: again.map(({ line }) => line), then }
    },
  )
  const report = { servers: names.length, events: events.length, problems, unreadable }
  const doubt = found.find(({ isDoubtful }) => isDoubtful)
  return doubt === undefined ? report : { ...report, undecided: tellDoubt(doubt, names) }
}
