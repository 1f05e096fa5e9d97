import { navigate } from '../../services/routing/navigation.ts'
import { COURSE_URL_FRAGMENT } from '../../services/routing/routes.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { ToastRegion } from '../../ui/components/ToastRegion.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { downloadTraceReport } from './report/html-report.tsx'
import { formatTraceSize } from './report/report-sections.tsx'
import { startReferenceSimulation } from './state/reference-run.ts'
import { unloadTraceFile } from './state/trace-check.ts'
import '../../ui/workspace/header.css'
import { useTraceFilePicker } from './TracePicker.tsx'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'

/** Shows the trace's name and size, with actions to open, compare, present, close and save a report. */
export function TraceHeader() {
  const run = useRun()
  const trace = useTrace()
  const { name, playback } = trace
  const currentProblem = useCurrentTraceProblem()
  const [first] = useTraceProblems()
  const { input, choose } = useTraceFilePicker()
  const { names, events, hasSends } = playback.metadata
  const runs = trace.result?.runStarts.length ?? 1
  return (
    <header className="header">
      <h1 className="header-logo">
        <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M2 17c2.5 0 2.5-1.7 5-1.7S9.5 17 12 17s2.5-1.7 5-1.7 2.5 1.7 5 1.7" />
          <path d="M5 11.5h14M7 7h10" />
        </svg>
        <a href="#/">Whitewater</a>
      </h1>
      <span className="trace-name" title={name}>
        {name}
      </span>
      <span className="chip trace-size">Your Raft · {formatTraceSize(names.length, events, runs)}</span>
      <ToastRegion />
      <nav className="header-nav" aria-label="Page">
        <Button variant="quiet" className="header-wide" onClick={() => navigate(COURSE_URL_FRAGMENT)}>
          Learn
        </Button>
        {input}
        <Button variant="quiet" onClick={choose}>
          <span className="header-wide">Open another trace</span>
          <span className="header-narrow">Open</span>
        </Button>
        <Button
          variant="quiet"
          title="See what a correct Raft makes of the same faults and commands"
          onClick={() => void startReferenceSimulation(run, { runs, hasSends })}
        >
          <span className="header-wide">Open as scenario</span>
          <span className="header-narrow">Compare</span>
        </Button>
        <CommandButton command="presentation.toggle" className="header-wide">
          Present
        </CommandButton>
        <Button onClick={unloadTraceFile}>Close</Button>
        {trace.result !== null && (
          <Button
            variant="primary"
            onClick={() => void downloadTraceReport(run, trace, currentProblem ?? first)}
          >
            <span className="header-wide">Save report</span>
            <span className="header-narrow">Report</span>
          </Button>
        )}
      </nav>
    </header>
  )
}
