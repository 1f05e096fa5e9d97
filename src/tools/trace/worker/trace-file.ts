// The trace worker's handling of a trace: parsing its files, checking it, and preparing the result for the page. It
// also keeps the text of the lines, so that the page can quote them.

import { type Micros, serverId } from '#core/base/ids.ts'
import { FIGURE_3_PROPERTIES } from '#core/check/properties.ts'
import { checkTraceIncrementally } from '../model/checks/checker.ts'
import type { TraceVerdict } from '../model/checks/finding.ts'
import type { TraceMapping } from '../model/normalize/conventions.ts'
import { listLinesAround, type ParsedTrace } from '../model/parsing/parser.ts'
import { readTraceFiles } from '../model/parsing/read-files.ts'
import { shortenServerNames } from '../model/replay/server-names.ts'
import { buildTraceReport, type ReportedTraceProblem, type TraceReport } from '../model/text/report.ts'
import type { LineNote } from '../model/text/run-progress.ts'
import type { SeekableTraceProblem, TraceCheckResult, TraceFileData, TraceLinePosition } from './protocol.ts'

/** For each problem, the maximum number of follow-on violations that get an excerpt of the trace. */
const MAX_CONSEQUENCES = 10
/** How many unreadable lines the result lists. The others are only counted. */
const MAX_UNREADABLE_LINES = 100
/** How long the checker runs before it yields to the event loop. */
const TIME_SLICE_MS = 30
const CHUNK_BYTES = 1_000_000
/** The position given to every line of a trace that cannot be played back. */
const START_POSITION: TraceLinePosition = { eventCount: 0, at: 0 as Micros, server: serverId(1) }

/** Parses files as one trace and keeps their text. Calls `onProgress` with the fraction read (0 to 1). */
export async function parseTraceFiles(
  files: readonly TraceFileData[],
  mapping: TraceMapping,
  onProgress: (fractionRead: number) => void,
): Promise<{ readonly trace: ParsedTrace; readonly lines: TraceLineStore }> {
  const sizeOf = ({ data }: TraceFileData) => (data instanceof Blob ? data.size : data.byteLength)
  const totalBytes = files.reduce((sum, file) => sum + sizeOf(file), 0)
  let bytesRead = 0
  async function* readChunks(file: TraceFileData) {
    for (let start = 0; start < sizeOf(file); start += CHUNK_BYTES) {
      const part = file.data.slice(start, start + CHUNK_BYTES)
      const bytes = new Uint8Array(part instanceof Blob ? await part.arrayBuffer() : part)
      yield bytes
      bytesRead += bytes.length
      onProgress(bytesRead / totalBytes)
    }
  }
  const lines = new TraceLineStore()
  const sources = files.map((file) => ({ name: file.name, open: () => readChunks(file) }))
  const { trace } = await readTraceFiles(sources, {
    mapping,
    onText: (text, file) => lines.write(text, file),
  })
  return { trace, lines }
}

/** Finds a trace's problems, yielding to the event loop regularly so that playback requests are still served. */
export async function checkTraceAsync(trace: ParsedTrace): Promise<TraceVerdict> {
  const checker = checkTraceIncrementally(trace)
  let deadline = performance.now() + TIME_SLICE_MS
  for (;;) {
    const { done, value } = checker.next()
    if (done) return value
    if (performance.now() < deadline) continue
    await new Promise((resolve) => setTimeout(resolve))
    deadline = performance.now() + TIME_SLICE_MS
  }
}

/** Builds the report for the UI, adding playback positions and the text of nearby lines. */
export function buildTraceCheckResult(
  trace: ParsedTrace,
  verdict: TraceVerdict,
  lines: TraceLineStore,
  positionOf: (line: number) => TraceLinePosition = () => START_POSITION,
): TraceCheckResult {
  // Use the same short server names as the ring.
  const report = buildTraceReport({ ...trace, names: shortenServerNames(trace.names) }, verdict)
  const withEventCount = <Note extends LineNote>(note: Note) => ({
    ...note,
    eventCount: positionOf(note.line).eventCount,
  })
  const withPosition = (finding: ReportedTraceProblem, severity: SeekableTraceProblem['severity']) => {
    const { line, then: consequences } = finding
    return { ...finding, ...positionOf(line), severity, consequences: consequences.map(withEventCount) }
  }
  const progress = report.progress.map((run) => ({
    ...run,
    since: run.since.map(withEventCount),
    lastActions: run.lastActions.map(withEventCount),
  }))
  const unreadableLineCount = report.unreadable.length
  const linesToShow = listQuotedLines(report).flatMap((line) => listLinesAround(trace, line))
  return {
    ...report,
    files: trace.files,
    runStarts: trace.runs.map(({ events }) => events[0]?.line ?? 1),
    problems: report.problems.map((problem) => withPosition(problem, 'problem')),
    warnings: report.warnings.map((warning) => withPosition(warning, 'warning')),
    progress,
    violations: findFirstPropertyViolations(verdict, positionOf),
    unreadable: report.unreadable.slice(0, MAX_UNREADABLE_LINES),
    unreadableLines: unreadableLineCount,
    texts: lines.readLines(trace, linesToShow),
  }
}

/** Returns where each safety property of the paper's Figure 3 is first violated, if it is. */
function findFirstPropertyViolations(
  { findings }: TraceVerdict,
  positionOf: (line: number) => TraceLinePosition,
): TraceCheckResult['violations'] {
  return FIGURE_3_PROPERTIES.flatMap((rule) => {
    const line = findings.find((finding) => finding.rule === rule)?.line
    return line === undefined ? [] : [{ rule, line, ...positionOf(line) }]
  })
}

/** Returns the line of each problem and warning, and the lines of its first few consequences. */
const listQuotedLines = ({ problems, warnings }: TraceReport): number[] =>
  [...problems, ...warnings].flatMap(({ line, then: consequences }) => [
    line,
    ...consequences.slice(0, MAX_CONSEQUENCES).map((consequence) => consequence.line),
  ])

/** The number of characters to which a trace line is truncated for display. */
const MAX_LINE_LENGTH = 2000
const LINES_PER_BLOCK = 200

/** The text of one file, as far as it has been read. */
interface StoredFile {
  /** Its complete lines, in blocks. */
  readonly blocks: LineBlock[]
  completeLineCount: number
  /** The text after the last newline. */
  unfinishedLine: string
}

interface LineBlock {
  /** The number of lines in the file before this block. */
  readonly firstOffset: number
  /** The lines, joined with newlines and encoded as UTF-8, which keeps them outside the JavaScript heap. */
  readonly bytes: Uint8Array
}

/** Keeps the beginning of each line of a trace's files for display, since gzip data cannot be reread by line. */
export class TraceLineStore {
  private readonly files: StoredFile[] = []

  /** Appends text, which may end in the middle of a line, to the file with the given index. */
  write(text: string, fileIndex: number): void {
    this.files[fileIndex] ??= { blocks: [], completeLineCount: 0, unfinishedLine: '' }
    const file = this.files[fileIndex]
    const lines = (file.unfinishedLine + text).split('\n').map((line) => line.slice(0, MAX_LINE_LENGTH))
    file.unfinishedLine = lines.pop() ?? ''
    for (let i = 0; i < lines.length; i += LINES_PER_BLOCK) {
      const bytes = new TextEncoder().encode(lines.slice(i, i + LINES_PER_BLOCK).join('\n'))
      file.blocks.push({ firstOffset: file.completeLineCount + i, bytes })
    }
    file.completeLineCount += lines.length
  }

  /** Returns the text of each requested line of `trace` (1-based), omitting lines that do not exist. */
  readLines(trace: Pick<ParsedTrace, 'files'>, lines: readonly number[]): Map<number, string> {
    const texts = new Map<number, string>()
    for (const line of lines) {
      const fileIndex = trace.files.findLastIndex(({ firstLine }) => firstLine <= line)
      const text = this.readLine(fileIndex, line - (trace.files[fileIndex]?.firstLine ?? 1))
      if (text !== undefined) texts.set(line, text.replace(/\r$/, ''))
    }
    return texts
  }

  /** Returns a file's line at a 0-based offset, or `undefined` if there is none. */
  private readLine(fileIndex: number, offset: number): string | undefined {
    const file = this.files[fileIndex]
    if (file === undefined) return undefined
    // A file that ends with a newline has no further line after it.
    if (offset === file.completeLineCount) return file.unfinishedLine === '' ? undefined : file.unfinishedLine
    const block = file.blocks.findLast(({ firstOffset }) => firstOffset <= offset)
    if (block === undefined) return undefined
    return new TextDecoder().decode(block.bytes).split('\n')[offset - block.firstOffset]
  }
}
