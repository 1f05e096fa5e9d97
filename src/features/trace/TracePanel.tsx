import { useEffect, useState } from 'react'
import type { TraceSourceLine } from '../../engine/protocol/protocol.ts'
import { seekToEvent } from '../../services/actions/navigate.ts'
import { formatInteger, formatServerName } from '../../ui/components/format.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { ProblemDetails } from './ProblemHere.tsx'
import { splitAroundJsonField } from './report/lines.ts'
import { useCurrentTraceProblem } from './trace-context.ts'
import { CheckSummary } from './Verdict.tsx'

const CONTEXT_LINES = 3

/**
 * Shows the trace lines around the current event and the problems found. Clicking a line seeks to its event.
 */
export function TracePanel() {
  const run = useRun()
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  const problem = useCurrentTraceProblem()
  // Keep showing the last problem while the user steps back through its causes.
  const [last, setLast] = useState(problem)
  if (problem !== null && problem !== last) setLast(problem)
  const followed = problem ?? (last !== null && events < last.events ? last : null)
  const lines = useLines(events)
  const here = lines.find((line) => line.events === events)
  return (
    <div className="panel trace-panel">
      <p className="trace-location">
        {here?.server == null ? (
          'The beginning of your trace'
        ) : (
          <>
            Line <b>{formatInteger(here.line)}</b> of your trace, written by{' '}
            <b>{formatServerName(here.server)}</b>
          </>
        )}
      </p>
      <ol className="trace-lines" aria-label="Lines of the trace">
        {lines.map(({ line, text, events: at }) => {
          const isHere = line === here?.line
          const [before, marked, after] = splitAroundJsonField(text, isHere ? (problem?.field ?? null) : null)
          return (
            <li
              key={line}
              aria-current={isHere || undefined}
              data-violation={(isHere && problem !== null) || undefined}
            >
              <button
                type="button"
                disabled={at === null}
                onClick={() => at !== null && seekToEvent(run, at)}
              >
                <span className="trace-number">{formatInteger(line)}</span>
                <code>
                  {before}
                  {marked !== '' && <mark>{marked}</mark>}
                  {after}
                </code>
              </button>
            </li>
          )
        })}
      </ol>
      {followed !== null && <ProblemDetails problem={followed} events={events} />}
      <CheckSummary here={followed} />
    </div>
  )
}

function useLines(events: number): readonly TraceSourceLine[] {
  const run = useRun()
  const [lines, setLines] = useState<readonly TraceSourceLine[]>([])
  useEffect(() => {
    let isCanceled = false
    void run.request({ kind: 'lines', events, around: CONTEXT_LINES }).then((response) => {
      if (!isCanceled && response !== null) setLines(response.lines)
    })
    return () => {
      isCanceled = true
    }
  }, [run, events])
  return lines
}
