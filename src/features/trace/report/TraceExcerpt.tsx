import { locateTraceLine } from '#analysis/trace/parsing/parser.ts'
import { t } from '#core/i18n/translate.ts'
import { formatInteger } from '#ui/components/format.ts'
import type { TraceCheckResult } from '../worker/protocol.ts'

interface Props {
  readonly line: number
  readonly result: TraceCheckResult
  /** The JSON field to highlight in the line. */
  readonly field?: string | null
}

/** Shows a trace line with up to two lines of context on each side. */
export function TraceExcerpt({ line, result, field = null }: Props) {
  return (
    <ol className="trace-excerpt" aria-label={t('Lines of the trace')}>
      {getSurroundingTraceLines(line, result.texts).map((row) => {
        const place = locateTraceLine(result, row.line)
        if (place.file !== locateTraceLine(result, line).file) return null
        const [before, marked, after] = splitAroundJsonField(row.text, row.line === line ? field : null)
        return (
          <li key={row.line} aria-current={row.line === line || undefined}>
            <span className="trace-number">{formatInteger(place.line)}</span>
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

/**
 * Splits `text` into `[before, match, after]` around `"field": value`. Returns `[text, '', '']` if it is
 * absent.
 */
export function splitAroundJsonField(text: string, field: string | null): readonly [string, string, string] {
  if (field === null) return [text, '', '']
  // Match `VoteGranted`, `voteGranted` and `vote_granted` alike.
  const name = field.replace(/(?<=[a-z])(?=[A-Z])/g, '_?')
  const found = new RegExp(`"${name}"\\s*:\\s*("[^"]*"|[^\\s,}\\]]+)`, 'i').exec(text)
  if (found === null) return [text, '', '']
  const end = found.index + found[0].length
  return [text.slice(0, found.index), found[0], text.slice(end)]
}
