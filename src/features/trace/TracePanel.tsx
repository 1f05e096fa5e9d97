import { CircleCheck } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { TraceFileLine } from '../../engine/protocol/protocol.ts'
import { seekToEvent } from '../../services/actions/playback.ts'
import { CausalChainList } from '../../ui/cluster/safety/CausalChainList.tsx'
import { formatInteger, formatServerName } from '../../ui/components/format.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { formatLineNumbers, splitAroundJsonField } from './report/TraceExcerpt.tsx'
import { UnparsableTraceLineList } from './TraceCheckResults.tsx'
import { useCurrentTraceProblem, useTrace } from './trace-context.ts'
import type { SeekableTraceProblem, SeekableTraceProblemSummary } from './worker/protocol.ts'
import '../../ui/cluster/safety/safety.css'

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
  const currentLine = lines.find((line) => line.events === events)
  return (
    <div className="panel trace-panel">
      <p className="trace-location">
        {currentLine?.server == null ? (
          'The beginning of your trace'
        ) : (
          <>
            Line <b>{formatInteger(currentLine.line)}</b> of your trace, written by{' '}
            <b>{formatServerName(currentLine.server)}</b>
          </>
        )}
      </p>
      <ol className="trace-lines" aria-label="Lines of the trace">
        {lines.map(({ line, text, events: at }) => {
          const isCurrent = line === currentLine?.line
          const [before, marked, after] = splitAroundJsonField(
            text,
            isCurrent ? (problem?.field ?? null) : null,
          )
          return (
            <li
              key={line}
              aria-current={isCurrent || undefined}
              data-violation={(isCurrent && problem !== null) || undefined}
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
      <CheckSummary shownProblem={followed} />
    </div>
  )
}

function useLines(events: number): readonly TraceFileLine[] {
  const run = useRun()
  const [lines, setLines] = useState<readonly TraceFileLine[]>([])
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

const MAX_CONSEQUENCES = 5

interface ProblemDetailsProps {
  readonly problem: SeekableTraceProblem
  /** The playback position, as the number of trace events played so far. */
  readonly events: number
}

/** Shows a problem's debugging hint, consequences and causes. */
function ProblemDetails({ problem, events }: ProblemDetailsProps) {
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

/** Lists the trace checker's findings with their line numbers. Clicking one seeks to its event. */
function LineList({ lines }: { lines: readonly SeekableTraceProblemSummary[] }) {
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

/** Shows a trace's problems other than `shownProblem`, its inconclusive findings and its unreadable lines. */
function CheckSummary({ shownProblem }: { shownProblem: SeekableTraceProblem | null }) {
  const { result } = useTrace()
  if (result === null) return null
  const others = result.problems.filter((problem) => problem !== shownProblem)
  return (
    <section className="trace-verdict" aria-label="The whole trace">
      {result.problems.length === 0 && result.undecided === undefined && <NoProblems />}
      {others.length > 0 && (
        <>
          <h3>{shownProblem === null ? 'What is wrong in this trace' : 'Other problems'}</h3>
          <LineList lines={others} />
        </>
      )}
      {result.undecided !== undefined && (
        <>
          <h3>Undecided</h3>
          <p>{result.undecided}</p>
        </>
      )}
      <UnparsableTraceLineList result={result} />
    </section>
  )
}

const NoProblems = () => (
  <>
    <h3 className="trace-allowed">
      <CircleCheck aria-hidden="true" /> Raft allows everything in this trace
    </h3>
    <p>
      Every vote, answer and commit was compared with the rules of Raft. A mistake can still hide in what did
      not happen here. Try a run with crashes and lost messages too.
    </p>
  </>
)
