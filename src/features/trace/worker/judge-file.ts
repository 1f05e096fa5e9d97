import { findTraceProblemsIncrementally } from '../../../analysis/trace/checks/judge.ts'
import type { TraceProblem } from '../../../analysis/trace/checks/problem.ts'
import { nodeIndexToServerId } from '../../../analysis/trace/checks/recorded-cluster.ts'
import { shortenServerNames } from '../../../analysis/trace/playing/shown-names.ts'
import type { ParsedTrace } from '../../../analysis/trace/reading/reading.ts'
import { TraceParser } from '../../../analysis/trace/reading/reading.ts'
import { buildTraceReport, type TraceReport } from '../../../content/narration/trace/report.ts'
import type { LineIndexedFile } from './file-lines.ts'
import type { LocatedTraceProblem, TraceCheckResult } from './trace-messages.ts'

/** How many lines are shown before and after one with a problem. */
const CONTEXT_LINES = 2
/** Of what a mistake led to, and of the unreadable lines, the page shows only the first ones. */
const MAX_CONSEQUENCES = 10
const MAX_UNREADABLE_LINES = 100
/** How long it works, in real milliseconds, before others get a turn. */
const TIME_SLICE_MS = 30

/** Reads a trace piece by piece. `tell` hears how much of it is read. */
export async function parseTraceFile(
  lines: LineIndexedFile,
  onProgress: (share: number) => void,
): Promise<ParsedTrace> {
  const parser = new TraceParser()
  for await (const { readLine, share } of lines.chunks()) {
    parser.write(readLine)
    onProgress(share)
  }
  return parser.end()
}

/** Judges a trace while questions about it are answered. */
export async function checkTraceAsync(trace: ParsedTrace): Promise<readonly TraceProblem[]> {
  const checker = findTraceProblemsIncrementally(trace)
  let deadline = performance.now() + TIME_SLICE_MS
  for (;;) {
    const { done, value } = checker.next()
    if (done) return value
    if (performance.now() < deadline) continue
    await new Promise((resolve) => setTimeout(resolve))
    deadline = performance.now() + TIME_SLICE_MS
  }
}

/** What was found, with the lines that show it. */
export async function buildTraceCheckResult(
  trace: ParsedTrace,
  found: readonly TraceProblem[],
  lines: LineIndexedFile,
  positionOf: (line: number) => Pick<LocatedTraceProblem, 'events' | 'at'>,
): Promise<TraceCheckResult> {
  // The sentences have the names that the stage shows.
  const names = shortenServerNames(trace.names)
  const report = buildTraceReport({ ...trace, names }, found)
  const { unreadable } = report
  return {
    ...report,
    problems: report.problems.map((problem) => ({
      ...problem,
      ...positionOf(problem.line),
      server: nodeIndexToServerId(names.indexOf(problem.node)),
      led: problem.then.map((other) => ({ ...other, events: positionOf(other.line).events })),
    })),
    unreadable: unreadable.slice(0, MAX_UNREADABLE_LINES),
    unreadableLines: unreadable.length,
    texts: await lines.readLines(linesToShow(report)),
  }
}

function linesToShow({ problems }: TraceReport): number[] {
  const lines = problems.flatMap(({ line, then }) => [
    line,
    ...then.slice(0, MAX_CONSEQUENCES).map((other) => other.line),
  ])
  return lines.flatMap((line) =>
    Array.from({ length: 2 * CONTEXT_LINES + 1 }, (_, i) => line - CONTEXT_LINES + i),
  )
}
