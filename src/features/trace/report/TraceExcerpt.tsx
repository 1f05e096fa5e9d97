import { listLinesAround, locateTraceLine } from '../model/parsing/parser.ts'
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
  const rows = listLinesAround(result, line).flatMap((near) => {
    const text = result.texts.get(near)
    return text === undefined
      ? []
      : [{ number: locateTraceLine(result, near).line, text, isCurrent: near === line }]
  })
  return <TraceLines rows={rows} finding={{ field }} />
}
