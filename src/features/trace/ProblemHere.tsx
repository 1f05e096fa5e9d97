import { goToEvents } from '../../services/actions/navigate.ts'
import { CausalChainList } from '../../ui/cluster/safety/Causes.tsx'
import { grouped } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { someLines } from './report/lines.ts'
import type { ShownLine, ShownProblem } from './worker/trace-messages.ts'
import '../../ui/cluster/safety/safety.css'

/** Of what a mistake led to, the first few show enough. */
const MOST = 5

interface Props {
  readonly problem: ShownProblem
  /** How many events are over on the screen. */
  readonly events: number
}

/** Where in the program to look, how it came to the mistake, and what that led to. */
export function ProblemHere({ problem, events }: Props) {
  const { hint, again, led } = problem
  return (
    <>
      <p className="trace-hint">{hint}</p>
      {again.length > 0 && (
        <p>
          The same mistake shows again in {again.length === 1 ? 'line' : 'lines'} {someLines(again)}.
        </p>
      )}
      {led.length > 0 && (
        <section aria-label="What it led to">
          <h3>What it led to</h3>
          <LineList lines={led.slice(0, MOST)} />
          {led.length > MOST && <p>… and {grouped(led.length - MOST)} more</p>}
        </section>
      )}
      <div className="safety-broken">
        <CausalChainList event={problem.events - 1} events={events} />
      </div>
    </>
  )
}

/** What lines of the trace show. A click on one goes to its event. */
export function LineList({ lines }: { lines: readonly ShownLine[] }) {
  const run = useRun()
  return (
    <ol className="trace-found">
      {lines.map(({ line, sentence, events }) => (
        <li key={`${line} ${sentence}`}>
          <button type="button" onClick={() => goToEvents(run, events)}>
            <b>Line {grouped(line)}:</b> {sentence}
          </button>
        </li>
      ))}
    </ol>
  )
}
