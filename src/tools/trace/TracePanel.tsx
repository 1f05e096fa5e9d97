import { useEffect, useState } from 'react'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { TraceFileLine } from '#engine/protocol/protocol.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { CausalChainList } from '#ui/caption/why/CausalChainList.tsx'
import { formatInteger, formatServerName } from '#ui/components/format.ts'
import { useRun, useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { locateTraceLine } from './model/parsing/parser.ts'
import { formatTraceLines } from './model/text/summary.ts'
import { MissingTraceFields, TraceOutcome, UncheckedTraceParts } from './report/report-sections.tsx'
import { TraceLines } from './report/TraceLines.tsx'
import { TraceProgress } from './report/TraceProgress.tsx'
import { TraceConventionsForm } from './TraceConventionsForm.tsx'
import { useCurrentTraceFinding, useTrace, useTraceFindings } from './trace-context.ts'
import type { SeekableLineNote, SeekableTraceProblem } from './worker/protocol.ts'
import '#ui/debugger/safety/safety.css'
import './styles/trace-workspace.css'
import './styles/trace.css'
import '#ui/debugger/panels/panels.css'

/**
 * The Trace tab: the lines around the current event, the problems found there, and the result for the whole trace.
 * Clicking a line seeks to its event.
 */
export function TracePanel() {
  const run = useRun()
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  const problem = useCurrentTraceFinding()
  const findings = useTraceFindings()
  const explainedProblem = useExplainedProblem(problem, eventCount)
  const { playback, result } = useTrace()
  const locate = (line: number) => locateTraceLine(playback.metadata, line)
  const describeLocation = (mergedLine: number, server: number) => {
    const { file, line } = locate(mergedLine)
    const values = { file, line: formatInteger(line), server: formatServerName(server) }
    return playback.metadata.files.length > 1
      ? tRich('Line <b>{line}</b> of {file}, written by <b>{server}</b>', values)
      : tRich(/* id: traceLine */ 'Line <b>{line}</b> of your trace, written by <b>{server}</b>', values)
  }
  const lines = useLines(eventCount)
  const currentLine = lines.find((line) => line.eventCount === eventCount)
  const rows = lines.map(({ line, text, eventCount: lineEventCount }) => ({
    number: locate(line).line,
    text,
    isCurrent: line === currentLine?.line,
    onSelect: lineEventCount === null ? undefined : () => seekToEvent(run, lineEventCount),
  }))
  const otherFindingsHere = findings.filter(
    (finding) => finding !== problem && finding.eventCount === eventCount,
  )
  return (
    <div className="panel trace-panel">
      {result !== null && <MissingTraceFields result={result} />}
      <p className="trace-location">
        {currentLine?.server == null
          ? t('The beginning of your trace')
          : describeLocation(currentLine.line, currentLine.server)}
      </p>
      {explainedProblem !== null && <p className="trace-hint">{explainedProblem.hint}</p>}
      <div data-violation={problem?.severity}>
        <TraceLines rows={rows} finding={problem} />
      </div>
      {!playback.metadata.hasClock && (
        <p className="trace-note">
          {t('The trace has no usable timestamps, so events are shown 1 ms apart.')}
        </p>
      )}
      {playback.metadata.hasUnloggedEntries && (
        <p className="trace-note">
          {t('Earlier entries that the trace does not show are drawn as a snapshot.')}
        </p>
      )}
      {explainedProblem !== null && <ProblemDetails problem={explainedProblem} eventCount={eventCount} />}
      {otherFindingsHere.map(({ sentence, detail, hint, severity }) => (
        <p key={sentence}>
          {severity === 'warning' ? (
            tRich('Warning: <b>{finding}</b>', { finding: sentence })
          ) : (
            <b>{sentence}</b>
          )}{' '}
          {joinSentences(detail, hint)}
        </p>
      ))}
      <CheckSummary />
    </div>
  )
}

/**
 * Returns the problem to explain, which is normally the one at the playhead. If the user moves back from a problem,
 * that problem is still returned, so that its explanation stays visible while the user steps through its causes.
 */
function useExplainedProblem(
  currentProblem: SeekableTraceProblem | null,
  eventCount: number,
): SeekableTraceProblem | null {
  const [lastProblem, setLastProblem] = useState(currentProblem)
  if (currentProblem !== null) {
    if (currentProblem !== lastProblem) setLastProblem(currentProblem)
    return currentProblem
  }
  return lastProblem !== null && eventCount < lastProblem.eventCount ? lastProblem : null
}

/** Fetches the trace's lines around a playback position from the worker. Returns the previous lines until then. */
function useLines(eventCount: number): readonly TraceFileLine[] {
  const run = useRun()
  const [lines, setLines] = useState<readonly TraceFileLine[]>([])
  useEffect(() => {
    let isCanceled = false
    void run.request({ kind: 'lines', eventCount }).then((response) => {
      if (!isCanceled && response !== null) setLines(response.lines)
    })
    return () => {
      isCanceled = true
    }
  }, [run, eventCount])
  return lines
}

const MAX_CONSEQUENCES = 5

interface ProblemDetailsProps {
  readonly problem: SeekableTraceProblem
  /** The playback position, as the number of trace events played so far. */
  readonly eventCount: number
}

/** Shows a problem's repetitions, consequences and causes. */
function ProblemDetails({ problem, eventCount }: ProblemDetailsProps) {
  const { metadata } = useTrace().playback
  const { again: repeatedLines, consequences } = problem
  return (
    <>
      {repeatedLines.length > 0 && (
        <p>{t('Later occurrences: {lines}.', { lines: formatTraceLines(metadata, repeatedLines) })}</p>
      )}
      {consequences.length > 0 && (
        <section aria-label={t('Consequences')}>
          <h3>{t('Consequences')}</h3>
          <LineList lines={consequences.slice(0, MAX_CONSEQUENCES)} />
          {consequences.length > MAX_CONSEQUENCES && (
            <p>{t('… and {count, number} more', { count: consequences.length - MAX_CONSEQUENCES })}</p>
          )}
        </section>
      )}
      <div className="safety-violation" data-violation={problem.severity}>
        <CausalChainList event={problem.eventCount - 1} eventCount={eventCount} />
      </div>
    </>
  )
}

/** Lists the trace checker's findings with their line numbers. Clicking one seeks to its event. */
function LineList({ lines }: { lines: readonly SeekableLineNote[] }) {
  const run = useRun()
  const { metadata } = useTrace().playback
  return (
    <ol className="trace-findings">
      {lines.map(({ line, sentence, eventCount }) => (
        <li key={`${line} ${sentence}`}>
          <button type="button" onClick={() => seekToEvent(run, eventCount)}>
            {tRich('<b>{line}:</b> {text}', { line: formatTraceLines(metadata, [line]), text: sentence })}
          </button>
        </li>
      ))}
    </ol>
  )
}

/** Shows the result for the whole trace: its problems, warnings, unchecked parts and conventions. */
function CheckSummary() {
  const trace = useTrace()
  const { result } = trace
  if (result === null) return null
  return (
    <section className="trace-verdict" aria-label={t('The whole trace')}>
      <TraceOutcome result={result} Heading="h3" />
      {result.problems.length > 0 && (
        <section aria-label={t('Problems')}>
          <h4>{t('Problems')}</h4>
          <LineList lines={result.problems} />
        </section>
      )}
      {result.warnings.length > 0 && (
        <section aria-label={t('Warnings')} data-violation="warning">
          <h4>{t('Warnings')}</h4>
          <LineList lines={result.warnings} />
        </section>
      )}
      <TraceProgress result={result} Heading="h4" renderLines={(lines) => <LineList lines={lines} />} />
      <UncheckedTraceParts result={result} Heading="h4" />
      <TraceConventionsForm trace={trace} result={result} />
    </section>
  )
}
