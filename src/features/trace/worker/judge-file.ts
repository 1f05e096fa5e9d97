import { findTraceProblemsIncrementally } from '../../../analysis/trace/checks/judge.ts'
import type { TraceProblem } from '../../../analysis/trace/checks/problem.ts'
import { nodeIndexToServerId } from '../../../analysis/trace/checks/recorded-cluster.ts'
import { shortenServerNames } from '../../../analysis/trace/playing/shown-names.ts'
import type { ParsedTrace } from '../../../analysis/trace/reading/reading.ts'
import { TraceParser } from '../../../analysis/trace/reading/reading.ts'
import { buildTraceReport, type TraceReport } from '../../../content/narration/trace/report.ts'
import type { LineIndexedFile } from './file-lines.ts'
import type { LocatedTraceProblem, TraceCheckResult } from './trace-messages.ts'

/** Lines shown before and after each problem. */
const CONTEXT_LINES = 2
/** Line texts are loaded for at most this many consequences per problem. */
const MAX_CONSEQUENCES = 10
const MAX_UNREADABLE_LINES = 100
/** How long the checker runs before it yields to the event loop. */
const TIME_SLICE_MS = 30

/** Parses a trace file in chunks, calling `onProgress` with the fraction read (0 to 1). */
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

/**
 * Finds a trace's problems, yielding to the event loop regularly so that playback requests are still served.
 */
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

/** Builds the report for the UI, adding each problem's playback position and the text of nearby lines. */
export async function buildTraceCheckResult(
  trace: ParsedTrace,
  found: readonly TraceProblem[],
  lines: LineIndexedFile,
  positionOf: (line: number) => Pick<LocatedTraceProblem, 'events' | 'at'>,
): Promise<TraceCheckResult> {
  // Use the same server names as the stage.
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
