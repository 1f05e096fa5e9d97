import { useEffect, useRef } from 'react'
import { MAX_SERVERS } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import type { TraceProblemSummary } from './model/text/report.ts'
import { formatTraceLines } from './model/text/summary.ts'
import {
  formatTraceSize,
  MissingTraceFields,
  TraceOutcome,
  UncheckedTraceParts,
} from './report/report-sections.tsx'
import { TraceExcerpt } from './report/TraceExcerpt.tsx'
import { TraceProgress } from './report/TraceProgress.tsx'
import type { LoadedTrace } from './state/trace-check.ts'
import { TraceConventionsForm } from './TraceConventionsForm.tsx'
import { TraceFormatGuide } from './TraceFormatGuide.tsx'
import type { SeekableTraceProblem, TraceCheckResult } from './worker/protocol.ts'
import './styles/trace.css'

/**
 * Shows the result of checking a trace that cannot be played back, because it has no events or more servers than can be
 * drawn.
 */
export function TraceCheckResults({ trace, result }: { trace: LoadedTrace; result: TraceCheckResult }) {
  const { servers, events: eventCount, problems, warnings } = result
  const [firstProblem, ...otherProblems] = problems
  const summaryRef = useRef<HTMLParagraphElement>(null)
  // The control that opened the trace is gone, so move the focus here for screen reader and keyboard users.
  useEffect(() => summaryRef.current?.focus({ preventScroll: true }), [])
  return (
    <>
      <p ref={summaryRef} className="trace-about" tabIndex={-1}>
        <b>{trace.name}</b>
        {eventCount > 0 && ` · ${formatTraceSize(servers, eventCount, result.runStarts.length)}`}
      </p>
      {eventCount > 0 && (
        <p className="trace-note">
          {t(
            /* id: traceNotReplayed */ 'This trace cannot be replayed, because it has more than {limit} servers.',
            {
              limit: MAX_SERVERS,
            },
          )}
        </p>
      )}
      <MissingTraceFields result={result} />
      {firstProblem === undefined ? (
        <section className="card trace-card">
          <TraceOutcome result={result} Heading="h2" />
        </section>
      ) : (
        <ProblemCard problem={firstProblem} result={result} isFirst />
      )}
      <ProblemSection title={t('Other problems')} findings={otherProblems} result={result} />
      <ProblemSection title={t('Warnings')} findings={warnings} result={result} />
      <TraceProgress result={result} Heading="h2" />
      <UncheckedTraceParts result={result} Heading="h2" />
      {eventCount === 0 ? <TraceFormatGuide /> : <TraceConventionsForm trace={trace} result={result} />}
    </>
  )
}

interface ProblemSectionProps {
  readonly title: string
  readonly findings: readonly SeekableTraceProblem[]
  readonly result: TraceCheckResult
}

function ProblemSection({ title, findings, result }: ProblemSectionProps) {
  if (findings.length === 0) return null
  return (
    <section className="trace-others" aria-label={title}>
      <h2>{title}</h2>
      {findings.map((problem) => (
        <ProblemCard
          key={`${problem.line} ${problem.sentence}`}
          problem={problem}
          result={result}
          isFirst={false}
        />
      ))}
    </section>
  )
}

interface ProblemCardProps {
  readonly problem: SeekableTraceProblem
  readonly result: TraceCheckResult
  /** Whether this is the problem to investigate first, which is displayed larger. */
  readonly isFirst: boolean
}

/** Shows one problem with its trace excerpt, a debugging hint and its consequences. */
function ProblemCard({ problem, result, isFirst }: ProblemCardProps) {
  const { line, detail, hint, again: repeatedLines, then: consequences } = problem
  // List only the consequences whose lines can be quoted. The worker sends the text of just the first few.
  const listed = consequences.filter((consequence) => result.texts.has(consequence.line))
  const omittedCount = consequences.length - listed.length
  const Heading = isFirst ? 'h2' : 'h3'
  return (
    <article
      className="card trace-problem"
      data-violation={problem.severity}
      data-first={isFirst || undefined}
    >
      <Heading>
        <LineSummary result={result} summary={problem} /> <PaperSectionLink rule={problem.section} />
      </Heading>
      {detail !== '' && <p>{detail}</p>}
      <TraceExcerpt line={line} result={result} field={problem.field} />
      <p className="trace-hint">{hint}</p>
      {repeatedLines.length > 0 && (
        <p>{t('Later occurrences: {lines}.', { lines: formatTraceLines(result, repeatedLines) })}</p>
      )}
      {consequences.length > 0 && (
        <section className="trace-consequences" aria-label={t('Consequences')}>
          <p>{t('This led to:')}</p>
          {listed.map((consequence) => (
            <details key={`${consequence.line} ${consequence.sentence}`}>
              <summary>
                <LineSummary result={result} summary={consequence} />
              </summary>
              <TraceExcerpt line={consequence.line} result={result} />
              <p>
                {tRich('What Raft guarantees: {citation}', {
                  citation: <PaperSectionLink rule={consequence.section} />,
                })}
              </p>
            </details>
          ))}
          {omittedCount > 0 && <p>{t('… and {count, number} more', { count: omittedCount })}</p>}
        </section>
      )}
    </article>
  )
}

const LineSummary = ({
  summary: { line, sentence },
  result,
}: {
  summary: TraceProblemSummary
  result: TraceCheckResult
}) =>
  tRich('<b>{line}:</b> {text}', {
    b: (text) => <span className="trace-line">{text}</span>,
    line: formatTraceLines(result, [line]),
    text: sentence,
  })
