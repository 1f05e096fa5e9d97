import { useEffect, useState } from 'react'
import type { TraceLine } from '../../engine/protocol/protocol.ts'
import { goToEvents } from '../../services/actions/navigate.ts'
import { grouped, serverName } from '../../ui/components/format.ts'
import { useCalm, useRun } from '../../ui/hooks/run-context.ts'
import { ProblemHere } from './ProblemHere.tsx'
import { partsAt } from './report/lines.ts'
import { useProblemHere } from './trace-context.ts'
import { Verdict } from './Verdict.tsx'

const AROUND = 3

/** The lines of the trace around the present event, and what was found there. A click on a line goes to its event. */
export function TracePanel() {
  const run = useRun()
  const events = useCalm(({ frame }) => frame?.events ?? 0)
  const problem = useProblemHere()
  // It stays while the viewer walks along what led to it.
  const [last, setLast] = useState(problem)
  if (problem !== null && problem !== last) setLast(problem)
  const followed = problem ?? (last !== null && events < last.events ? last : null)
  const lines = useLines(events)
  const here = lines.find((line) => line.events === events)
  return (
    <div className="panel trace-panel">
      <p className="trace-where">
        {here?.server == null ? (
          'The beginning of your trace'
        ) : (
          <>
            Line <b>{grouped(here.line)}</b> of your trace, written by <b>{serverName(here.server)}</b>
          </>
        )}
      </p>
      <ol className="trace-lines" aria-label="Lines of the trace">
        {lines.map(({ line, text, events: at }) => {
          const isHere = line === here?.line
          const [before, marked, after] = partsAt(text, isHere ? (problem?.field ?? null) : null)
          return (
            <li
              key={line}
              aria-current={isHere || undefined}
              data-broken={(isHere && problem !== null) || undefined}
            >
              <button type="button" disabled={at === null} onClick={() => at !== null && goToEvents(run, at)}>
                <span className="trace-number">{grouped(line)}</span>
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
      {followed !== null && <ProblemHere problem={followed} events={events} />}
      <Verdict here={followed} />
    </div>
  )
}

function useLines(events: number): readonly TraceLine[] {
  const run = useRun()
  const [lines, setLines] = useState<readonly TraceLine[]>([])
  useEffect(() => {
    let isOver = false
    void run.ask({ kind: 'lines', events, around: AROUND }).then((answer) => {
      if (!isOver && answer !== null) setLines(answer.lines)
    })
    return () => {
      isOver = true
    }
  }, [run, events])
  return lines
}
