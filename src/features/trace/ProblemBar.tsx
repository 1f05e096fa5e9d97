import { goToEvents } from '../../services/actions/navigate.ts'
import { EventCaption } from '../../ui/cluster/caption/Now.tsx'
import { showPanel } from '../../ui/cluster/panels/show-panel.ts'
import { Button } from '../../ui/components/Button.tsx'
import { bring } from '../../ui/components/bring.ts'
import { useCalm, useRun } from '../../ui/hooks/run-context.ts'
import { ProblemWords } from './ProblemWords.tsx'
import { useProblemHere, useProblems, useTrace } from './trace-context.ts'

/** What has just happened, or which rule is broken there; and the way to the next problem. */
export function ProblemBar() {
  const run = useRun()
  const { judged } = useTrace()
  const problem = useProblemHere()
  const problems = useProblems()
  const events = useCalm(({ frame }) => frame?.events ?? 0)
  const next = problems.find((one) => one.events > events) ?? problems.find((one) => one !== problem)
  return (
    <section className="now" aria-label="Now" data-broken={problem !== null || undefined}>
      {problem === null ? <EventCaption /> : <ProblemWords problem={problem} />}
      {problem !== null && <Button onClick={() => showInPanel('.safety-broken')}>How it came about</Button>}
      {judged === null ? (
        <p className="trace-judging" role="status">
          Comparing with the rules of Raft …
        </p>
      ) : problems.length === 0 ? (
        <Button onClick={() => showInPanel('.trace-verdict')}>
          {judged.undecided === undefined ? 'No problem found' : 'Undecided: lines are missing'}
        </Button>
      ) : next === undefined ? null : (
        <Button onClick={() => goToEvents(run, next.events)}>
          {problem === null && problems.length === 1 ? 'To the problem' : 'Next problem'}
        </Button>
      )}
    </section>
  )
}

function showInPanel(part: string): void {
  showPanel('trace')
  // Another panel may have been open.
  requestAnimationFrame(() => bring(document.querySelector(`.trace-panel ${part}`), 'nearest'))
}
