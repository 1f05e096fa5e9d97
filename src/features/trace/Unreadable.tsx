import { formatCount, formatInteger } from '../../ui/components/format.ts'
import type { TraceCheckResult } from './worker/trace-messages.ts'

/** Lists the trace lines that could not be parsed, each with the reason. */
export function UnreadableLineList({
  result: { unreadable, unreadableLines },
}: {
  result: TraceCheckResult
}) {
  if (unreadable.length === 0) return null
  const more = unreadableLines - unreadable.length
  return (
    <details className="trace-unreadable">
      <summary>{formatCount(unreadableLines, 'line')} could not be read</summary>
      <ul>
        {unreadable.map(({ line, why }) => (
          <li key={line}>
            <b>Line {formatInteger(line)}</b> {why}
          </li>
        ))}
        {more > 0 && <li>… and {formatInteger(more)} more</li>}
      </ul>
    </details>
  )
}
