import { locateTraceLine } from '../model/parsing/parser.ts'
import type { TraceCheckResult } from '../worker/protocol.ts'
import { TraceLines } from './TraceLines.tsx'

interface Props {
  readonly line: number
  readonly result: TraceCheckResult
  /** The JSON field to highlight in the line. */
  readonly field?: string | null
}

/** Shows a trace line with up to two lines of context on each side. */
export function TraceExcerpt({ line, result, field = null }: Props) {
  const { file } = locateTraceLine(result, line)
  const rows = getSurroundingTraceLines(line, result.texts).flatMap((row) => {
    const place = locateTraceLine(result, row.line)
    return place.file === file ? [{ number: place.line, text: row.text, isCurrent: row.line === line }] : []
  })
  return <TraceLines rows={rows} finding={{ field }} />
}

interface NumberedLine {
  readonly line: number
  readonly text: string
}

/** Returns `line` and the two lines on each side of it, skipping any that are not in `texts`. */
export function getSurroundingTraceLines(line: number, texts: ReadonlyMap<number, string>): NumberedLine[] {
  const near = [-2, -1, 0, 1, 2].map((by) => line + by)
  return near.flatMap((lineNumber) => {
    const text = texts.get(lineNumber)
    return text === undefined ? [] : [{ line: lineNumber, text }]
  })
}
