import { seekToEvent } from '../../services/actions/navigate.ts'
import { CausalChainList } from '../../ui/cluster/safety/CausalChainList.tsx'
import { formatInteger } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { formatLineNumbers } from './report/lines.ts'
import type { LocatedTraceLine, LocatedTraceProblem } from './worker/trace-messages.ts'
import '../../ui/cluster/safety/safety.css'

const MAX_CONSEQUENCES = 5

interface ProblemDetailsProps {
  readonly problem: LocatedTraceProblem
  /** The number of events up to the playhead. */
  readonly events: number
}

/** Shows a problem's debugging hint, consequences and causes. */
export function ProblemDetails({ problem, events }: ProblemDetailsProps) {
  const { hint, again, consequences } = problem
  return (
    <>
      <p className="trace-hint">{hint}</p>
      {again.length > 0 && (
        <p>
          The same mistake shows again in {again.length === 1 ? 'line' : 'lines'} {formatLineNumbers(again)}.
        </p>
      )}
      {consequences.length > 0 && (
        <section aria-label="What it led to">
          <h3>What it led to</h3>
          <LineList lines={consequences.slice(0, MAX_CONSEQUENCES)} />
          {consequences.length > MAX_CONSEQUENCES && (
            <p>… and {formatInteger(consequences.length - MAX_CONSEQUENCES)} more</p>
          )}
        </section>
      )}
      <div className="safety-violation">
        <CausalChainList event={problem.events - 1} events={events} />
      </div>
    </>
  )
}

/** Lists findings by line number. Clicking one seeks to its event. */
export function LineList({ lines }: { lines: readonly LocatedTraceLine[] }) {
  const run = useRun()
  return (
    <ol className="trace-findings">
      {lines.map(({ line, sentence, events }) => (
        <li key={`${line} ${sentence}`}>
          <button type="button" onClick={() => seekToEvent(run, events)}>
            <b>Line {formatInteger(line)}:</b> {sentence}
          </button>
        </li>
      ))}
    </ol>
  )
}
