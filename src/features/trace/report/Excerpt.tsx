import { formatInteger } from '../../../ui/components/format.ts'
import { getContextLines, splitAroundJsonField } from './lines.ts'

interface Props {
  readonly line: number
  readonly texts: ReadonlyMap<number, string>
  /** The JSON field to highlight in the line. */
  readonly field?: string | null
}

/** Shows a trace line with up to two lines of context on each side. */
export function TraceExcerpt({ line, texts, field = null }: Props) {
  return (
    <ol className="trace-excerpt" aria-label="Lines of the trace">
      {getContextLines(line, texts).map((one) => {
        const [before, marked, after] = splitAroundJsonField(one.text, one.line === line ? field : null)
        return (
          <li key={one.line} aria-current={one.line === line || undefined}>
            <span className="trace-number">{formatInteger(one.line)}</span>
            <code>
              {before}
              {marked !== '' && <mark>{marked}</mark>}
              {after}
            </code>
          </li>
        )
      })}
    </ol>
  )
}
