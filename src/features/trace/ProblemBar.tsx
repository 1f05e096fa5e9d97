import { seekToEvent } from '../../services/actions/navigate.ts'
import { EventCaption } from '../../ui/cluster/caption/EventCaption.tsx'
import { showPanel } from '../../ui/cluster/panels/show-panel.ts'
import { Button } from '../../ui/components/Button.tsx'
import { smoothScrollIntoView } from '../../ui/components/bring.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { TraceProblemCaption } from './ProblemWords.tsx'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'

/** Describes the current event or rule violation, with a button that seeks to the next problem. */
export function TraceProblemBar() {
  const run = useRun()
  const { result } = useTrace()
  const problem = useCurrentTraceProblem()
  const problems = useTraceProblems()
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  const next = problems.find((one) => one.events > events) ?? problems.find((one) => one !== problem)
  return (
    <section className="live-caption" aria-label="Now" data-violation={problem !== null || undefined}>
      {problem === null ? <EventCaption /> : <TraceProblemCaption problem={problem} />}
      {problem !== null && (
        <Button onClick={() => showInPanel('.safety-violation')}>How it came about</Button>
      )}
      {result === null ? (
        <p className="trace-checking" role="status">
          Comparing with the rules of Raft …
        </p>
      ) : problems.length === 0 ? (
        <Button onClick={() => showInPanel('.trace-verdict')}>
          {result.undecided === undefined ? 'No problem found' : 'Undecided: lines are missing'}
        </Button>
      ) : next === undefined ? null : (
        <Button onClick={() => seekToEvent(run, next.events)}>
          {problem === null && problems.length === 1 ? 'To the problem' : 'Next problem'}
        </Button>
      )}
    </section>
  )
}

function showInPanel(selector: string): void {
  showPanel('trace')
  // Wait a frame, since the trace panel may not be mounted yet.
  requestAnimationFrame(() =>
    smoothScrollIntoView(document.querySelector(`.trace-panel ${selector}`), 'nearest'),
  )
}
