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

/** Shows the result of checking a trace that cannot be played back. */
export function TraceCheckResults({ trace, result }: { trace: LoadedTrace; result: TraceCheckResult }) {
  const { servers, events: eventCount, problems, warnings } = result
  const [first, ...others] = problems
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
      {first === undefined ? (
        <section className="card trace-card">
          <TraceOutcome result={result} Heading="h2" />
        </section>
      ) : (
        <ProblemCard problem={first} result={result} isFirst />
      )}
      {[
        { title: t('Other problems'), findings: others },
        { title: t('Warnings'), findings: warnings },
      ].map(({ title, findings }) =>
        findings.length === 0 ? null : (
          <section key={title} className="trace-others" aria-label={title}>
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
        ),
      )}
      <TraceProgress result={result} Heading="h2" />
      <UncheckedTraceParts result={result} Heading="h2" />
      {eventCount === 0 ? <TraceFormatGuide /> : <TraceConventionsForm trace={trace} result={result} />}
    </>
  )
}

interface ProblemCardProps {
  readonly problem: SeekableTraceProblem
  readonly result: TraceCheckResult
  /** Whether this is the trace's earliest problem, which is displayed larger. */
  readonly isFirst: boolean
}

/** Shows one problem with its trace excerpt, a debugging hint and its consequences. */
function ProblemCard({ problem, result, isFirst }: ProblemCardProps) {
  const { line, detail, hint, again, then } = problem
  // The worker sends line texts only for the first few consequences.
  const shown = then.filter((other) => result.texts.has(other.line))
  const more = then.length - shown.length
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
      {again.length > 0 && (
        <p>{t('Later occurrences: {lines}.', { lines: formatTraceLines(result, again) })}</p>
      )}
      {then.length > 0 && (
        <section className="trace-consequences" aria-label={t('Consequences')}>
          <p>{t('This led to:')}</p>
          {shown.map((other) => (
            <details key={`${other.line} ${other.sentence}`}>
              <summary>
                <LineSummary result={result} summary={other} />
              </summary>
              <TraceExcerpt line={other.line} result={result} />
              <p>
                {tRich('What Raft guarantees: {citation}', {
                  citation: <PaperSectionLink rule={other.section} />,
                })}
              </p>
            </details>
          ))}
          {more > 0 && <p>{t('… and {count, number} more', { count: more })}</p>}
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
