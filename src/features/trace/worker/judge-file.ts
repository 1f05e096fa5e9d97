import { judgeInParts } from '../../../analysis/trace/checks/judge.ts'
import type { Problem } from '../../../analysis/trace/checks/problem.ts'
import { idOf } from '../../../analysis/trace/checks/recorded-cluster.ts'
import { shownNames } from '../../../analysis/trace/playing/shown-names.ts'
import type { Recording } from '../../../analysis/trace/reading/reading.ts'
import { Reading } from '../../../analysis/trace/reading/reading.ts'
import { buildTraceReport, type TraceReport } from '../../../content/narration/trace/report.ts'
import type { FileLines } from './file-lines.ts'
import type { JudgedTrace, ShownProblem } from './trace-messages.ts'

/** How many lines are shown before and after one with a problem. */
const AROUND = 2
/** Of what a mistake led to, and of the unreadable lines, the page shows only the first ones. */
const MOST_AFTER = 10
const MOST_UNREADABLE = 100
/** How long it works, in real milliseconds, before others get a turn. */
const SLICE = 30

/** Reads a trace piece by piece. `tell` hears how much of it is read. */
export async function readFile(lines: FileLines, tell: (share: number) => void): Promise<Recording> {
  const reading = new Reading()
  for await (const { text, share } of lines.pieces()) {
    reading.write(text)
    tell(share)
  }
  return reading.end()
}

/** Judges a trace while questions about it are answered. */
export async function judgeSlowly(recording: Recording): Promise<readonly Problem[]> {
  const judging = judgeInParts(recording)
  let deadline = performance.now() + SLICE
  for (;;) {
    const { done, value } = judging.next()
    if (done) return value
    if (performance.now() < deadline) continue
    await new Promise((resolve) => setTimeout(resolve))
    deadline = performance.now() + SLICE
  }
}

/** What was found, with the lines that show it. */
export async function tellFound(
  recording: Recording,
  found: readonly Problem[],
  lines: FileLines,
  placeOf: (line: number) => Pick<ShownProblem, 'events' | 'at'>,
): Promise<JudgedTrace> {
  // The sentences have the names that the stage shows.
  const names = shownNames(recording.names)
  const report = buildTraceReport({ ...recording, names }, found)
  const { unreadable } = report
  return {
    ...report,
    problems: report.problems.map((problem) => ({
      ...problem,
      ...placeOf(problem.line),
      server: idOf(names.indexOf(problem.node)),
      led: problem.then.map((other) => ({ ...other, events: placeOf(other.line).events })),
    })),
    unreadable: unreadable.slice(0, MOST_UNREADABLE),
    unreadableLines: unreadable.length,
    texts: await lines.texts(linesToShow(report)),
  }
}

function linesToShow({ problems }: TraceReport): number[] {
  const lines = problems.flatMap(({ line, then }) => [
    line,
    ...then.slice(0, MOST_AFTER).map((other) => other.line),
  ])
  return lines.flatMap((line) => Array.from({ length: 2 * AROUND + 1 }, (_, i) => line - AROUND + i))
}
