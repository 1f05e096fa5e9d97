import { Columns2, FolderOpen, X } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { downloadTraceReport } from './report/html-report.tsx'
import { formatTraceSize } from './report/report-sections.tsx'
import { startReferenceSimulation } from './state/reference-run.ts'
import { unloadTraceFile } from './state/trace-check.ts'
import { useTraceFilePicker } from './TracePicker.tsx'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'

/** The site header, with actions to present the trace and save a report. */
export function TraceHeader() {
  const run = useRun()
  const trace = useTrace()
  const currentProblem = useCurrentTraceProblem()
  const [first] = useTraceProblems()
  return (
    <SiteHeader
      subject={<TraceTitle />}
      secondaryAction={
        <CommandButton command="presentation.toggle" hideShortcut>
          {t('Present')}
        </CommandButton>
      }
    >
      {trace.result !== null && (
        <Button
          variant="primary"
          onClick={() => void downloadTraceReport(run, trace, currentProblem ?? first)}
        >
          {t('Save report')}
        </Button>
      )}
    </SiteHeader>
  )
}

/** Shows the trace's name and size, with actions to compare it, open another or close it. */
function TraceTitle() {
  const run = useRun()
  const { name, playback, result } = useTrace()
  const { input, choose } = useTraceFilePicker()
  const { names, events, hasSends } = playback.metadata
  const runs = result?.runStarts.length ?? 1
  return (
    <>
      <div className="trace-title">
        <h1 title={name}>{name}</h1>
        <p>{formatTraceSize(names.length, events, runs)}</p>
      </div>
      <Button
        variant="quiet"
        aria-label={t('Open as scenario')}
        title={t('See what a correct implementation does with the same faults and commands')}
        onClick={() => void startReferenceSimulation(run, { runs, hasSends })}
      >
        <Columns2 aria-hidden="true" />
        <span className="trace-compare-label">{t('Open as scenario')}</span>
      </Button>
      {input}
      <Button variant="quiet" label={t('Open another trace')} onClick={choose}>
        <FolderOpen aria-hidden="true" />
      </Button>
      <Button variant="quiet" label={t('Close the trace')} onClick={unloadTraceFile}>
        <X aria-hidden="true" />
      </Button>
    </>
  )
}
