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
const MAX_UNREADABLE_LINES = 100
/** How long the checker runs before it yields to the event loop. */
const TIME_SLICE_MS = 30
const CHUNK_BYTES = 1_000_000
const START_POSITION: TraceLinePosition = { eventCount: 0, at: 0 as Micros, server: serverId(1) }

/** Parses files as one trace and keeps their text. Calls `onProgress` with the fraction read (0 to 1). */
export async function parseTraceFiles(
  files: readonly TraceFileData[],
  mapping: TraceMapping,
  onProgress: (fractionRead: number) => void,
): Promise<{ readonly trace: ParsedTrace; readonly lines: TraceLineStore }> {
  const sizeOf = ({ data }: TraceFileData) => (data instanceof Blob ? data.size : data.byteLength)
  const total = files.reduce((sum, file) => sum + sizeOf(file), 0)
  let done = 0
  async function* readChunks(file: TraceFileData) {
    for (let start = 0; start < sizeOf(file); start += CHUNK_BYTES) {
      const part = file.data.slice(start, start + CHUNK_BYTES)
      const bytes = new Uint8Array(part instanceof Blob ? await part.arrayBuffer() : part)
      yield bytes
      done += bytes.length
      onProgress(done / total)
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

/**
 * Finds a trace's problems, yielding to the event loop regularly so that playback requests are still served.
 */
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

/** Builds the report for the UI, adding each problem's playback position and the text of nearby lines. */
export function buildTraceCheckResult(
  trace: ParsedTrace,
  verdict: TraceVerdict,
  lines: TraceLineStore,
  positionOf: (line: number) => TraceLinePosition = () => START_POSITION,
): TraceCheckResult {
  // Use the same server names as the ring.
  const report = buildTraceReport({ ...trace, names: shortenServerNames(trace.names) }, verdict)
  const withEvents = <Note extends LineNote>(note: Note) => ({
    ...note,
    eventCount: positionOf(note.line).eventCount,
  })
  const locate = (finding: ReportedTraceProblem, severity: SeekableTraceProblem['severity']) => ({
    ...finding,
    ...positionOf(finding.line),
    severity,
    consequences: finding.then.map(withEvents),
  })
  return {
    ...report,
    files: trace.files,
    runStarts: trace.runs.map(({ events }) => events[0]?.line ?? 1),
    problems: report.problems.map((problem) => locate(problem, 'problem')),
    warnings: report.warnings.map((warning) => locate(warning, 'warning')),
    progress: report.progress.map((run) => ({
      ...run,
      since: run.since.map(withEvents),
      lastActions: run.lastActions.map(withEvents),
    })),
    violations: FIGURE_3_PROPERTIES.flatMap((rule) => {
      const line = verdict.findings.find((finding) => finding.rule === rule)?.line
      return line === undefined ? [] : [{ rule, line, ...positionOf(line) }]
    }),
    unreadable: report.unreadable.slice(0, MAX_UNREADABLE_LINES),
    unreadableLines: report.unreadable.length,
    texts: lines.readLines(
      trace,
      linesToShow(report).flatMap((line) => listLinesAround(trace, line)),
    ),
  }
}

const linesToShow = ({ problems, warnings }: TraceReport): number[] =>
  [...problems, ...warnings].flatMap(({ line, then }) => [
    line,
    ...then.slice(0, MAX_CONSEQUENCES).map((other) => other.line),
  ])

/** The number of characters to which a trace line is truncated for display. */
const MAX_LINE_LENGTH = 2000
const BLOCK_LINES = 200

/** Keeps the beginning of each line of a trace's files for display, since gzip data cannot be reread by line. */
export class TraceLineStore {
  /** Each file's whole lines in blocks of UTF-8, outside the JavaScript heap, and its unfinished last line. */
  private readonly files: { blocks: { first: number; bytes: Uint8Array }[]; count: number; rest: string }[] =
    []

  /** Appends text, which may end in the middle of a line, to the file with the given index. */
  write(text: string, index: number): void {
    this.files[index] ??= { blocks: [], count: 0, rest: '' }
    const file = this.files[index]
    const lines = (file.rest + text).split('\n').map((line) => line.slice(0, MAX_LINE_LENGTH))
    file.rest = lines.pop() ?? ''
    for (let i = 0; i < lines.length; i += BLOCK_LINES) {
      const bytes = new TextEncoder().encode(lines.slice(i, i + BLOCK_LINES).join('\n'))
      file.blocks.push({ first: file.count + i, bytes })
    }
    file.count += lines.length
  }

  /** Returns the text of each requested line of `trace` (1-based), omitting lines that do not exist. */
  readLines(trace: Pick<ParsedTrace, 'files'>, lines: readonly number[]): Map<number, string> {
    const texts = new Map<number, string>()
    for (const line of lines) {
      const index = trace.files.findLastIndex(({ firstLine }) => firstLine <= line)
      const text = this.readLine(index, line - (trace.files[index]?.firstLine ?? 1))
      if (text !== undefined) texts.set(line, text.replace(/\r$/, ''))
    }
    return texts
  }

  private readLine(index: number, offset: number): string | undefined {
    const file = this.files[index]
    if (offset === file?.count) return file.rest || undefined
    const block = file?.blocks.findLast(({ first }) => first <= offset)
    return block && new TextDecoder().decode(block.bytes).split('\n')[offset - block.first]
  }
}
