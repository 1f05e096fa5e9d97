import { listLinesAround, locateTraceLine } from '../model/parsing/parser.ts'
import type { TraceCheckResult } from '../worker/protocol.ts'
import { TraceLines } from './TraceLines.tsx'

interface Props {
  /** The line to show. If the trace has several files, their lines are numbered as one sequence. */
  readonly line: number
  readonly result: TraceCheckResult
  /** The JSON field to highlight in the line. */
  readonly field?: string | null
}

/** Quotes a line of a trace at which the checker found something, with up to two lines of context on each side. */
export function TraceExcerpt({ line, result, field = null }: Props) {
  const rows = listLinesAround(result, line).flatMap((nearbyLine) => {
    const text = result.texts.get(nearbyLine)
    // Near the beginning or end of a file, some of these lines do not exist.
    if (text === undefined) return []
    const numberInFile = locateTraceLine(result, nearbyLine).line
    return [{ number: numberInFile, text, isCurrent: nearbyLine === line }]
  })
  return <TraceLines rows={rows} finding={{ field }} />
}
