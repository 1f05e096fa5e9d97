import { findTraceProblemsIncrementally } from '../../../analysis/trace/checks/checker.ts'
import type { TraceProblem } from '../../../analysis/trace/checks/problem.ts'
import { nodeIndexToServerId } from '../../../analysis/trace/checks/recorded-cluster.ts'
import { type ParsedTrace, TraceParser } from '../../../analysis/trace/parsing/parser.ts'
import { shortenServerNames } from '../../../analysis/trace/replay/server-names.ts'
import { buildTraceReport, type TraceReport } from '../../../content/narration/trace/report.ts'
import type { SeekableTraceProblem, TraceCheckResult } from './protocol.ts'

/** The number of trace lines shown before and after a line that has a problem. */
const CONTEXT_LINES = 2
/** For each problem, the maximum number of follow-on violations that get an excerpt of the trace. */
const MAX_CONSEQUENCES = 10
const MAX_UNREADABLE_LINES = 100
/** How long the checker runs before it yields to the event loop. */
const TIME_SLICE_MS = 30

/** Parses a trace file in chunks, calling `onProgress` with the fraction read (0 to 1). */
export async function parseTraceFile(
  lines: LineIndexedFile,
  onProgress: (fractionRead: number) => void,
): Promise<ParsedTrace> {
  const parser = new TraceParser()
  for await (const { text, fractionRead } of lines.chunks()) {
    parser.write(text)
    onProgress(fractionRead)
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
  positionOf: (line: number) => Pick<SeekableTraceProblem, 'events' | 'at'>,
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
      consequences: problem.then.map((other) => ({ ...other, events: positionOf(other.line).events })),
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

const CHUNK_BYTES = 1_000_000
/** The number of characters to which a trace line is truncated for display. */
const MAX_LINE_LENGTH = 2000
const NEWLINE = 10

/** Streams a text file and indexes its line offsets, so that lines can be reread by number afterward. */
export class LineIndexedFile {
  private readonly file: Blob | ArrayBuffer
  private readonly size: number
  /** The byte offset at which each line starts. */
  private readonly starts: number[] = [0]

  constructor(file: Blob | ArrayBuffer) {
    this.file = file
    this.size = file instanceof Blob ? file.size : file.byteLength
  }

  /** Yields the text in chunks, with the fraction read so far, and builds the line index. */
  async *chunks(): AsyncGenerator<{ readonly text: string; readonly fractionRead: number }> {
    const decoder = new TextDecoder()
    const read = (start: number) => this.bytes(start, start + CHUNK_BYTES)
    let nextChunk = read(0)
    for (let start = 0; start < this.size; start += CHUNK_BYTES) {
      const end = Math.min(start + CHUNK_BYTES, this.size)
      const bytes = new Uint8Array(await nextChunk)
      // Prefetch the next chunk while this one is processed.
      if (end < this.size) nextChunk = read(end)
      for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1))
        this.starts.push(start + at + 1)
      // A chunk can end inside a multibyte character.
      yield { text: decoder.decode(bytes, { stream: end < this.size }), fractionRead: end / this.size }
    }
  }

  /** Returns the text of each requested line (1-based), omitting lines that do not exist. */
  async readLines(lines: Iterable<number>): Promise<Map<number, string>> {
    const wanted = [...new Set(lines)].filter((line) => (this.starts[line - 1] ?? Infinity) < this.size)
    const texts = await Promise.all(wanted.map((line) => this.readLine(line)))
    return new Map(wanted.map((line, i) => [line, texts[i] ?? '']))
  }

  private async bytes(start: number, end: number): Promise<ArrayBuffer> {
    const part = this.file.slice(start, end)
    return part instanceof Blob ? part.arrayBuffer() : part
  }

  private async readLine(line: number): Promise<string> {
    const start = this.starts[line - 1] ?? 0
    const end = (this.starts[line] ?? this.size + 1) - 1
    // UTF-8 needs at most three bytes per UTF-16 code unit.
    const text = new TextDecoder().decode(await this.bytes(start, Math.min(end, start + 3 * MAX_LINE_LENGTH)))
    return text.slice(0, MAX_LINE_LENGTH).replace(/\r$/, '')
  }
}
