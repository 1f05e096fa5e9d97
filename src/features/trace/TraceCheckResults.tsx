import { CircleCheck } from 'lucide-react'
import { useEffect, useRef } from 'react'
import type { ReportedTraceProblem, TraceProblemSummary } from '../../content/narration/trace/report.ts'
import { formatCountWithNoun, formatInteger } from '../../ui/components/format.ts'
import { PaperSectionLink } from '../../ui/components/rich-text.tsx'
import { formatLineNumbers, TraceExcerpt } from './report/TraceExcerpt.tsx'
import { TraceFormatGuide } from './TraceFormatGuide.tsx'
import type { TraceCheckResult } from './worker/protocol.ts'

/** Lists the problems found in a trace, earliest first. Used for traces that cannot be played back. */
export function TraceCheckResults({ name, result }: { name: string; result: TraceCheckResult }) {
  const { servers, events, problems, texts } = result
  const [first, ...others] = problems
  const summaryRef = useRef<HTMLParagraphElement>(null)
  // The control that opened the trace is gone, so move the focus here for screen reader and keyboard users.
  useEffect(() => summaryRef.current?.focus({ preventScroll: true }), [])
  return (
    <>
      <p ref={summaryRef} className="trace-about" tabIndex={-1}>
        <b>{name}</b>
        {events > 0 &&
          ` · ${formatCountWithNoun(servers, 'server')} · ${formatCountWithNoun(events, 'event')} · ${formatCountWithNoun(problems.length, 'problem')}`}
      </p>
      {first !== undefined && <ProblemCard problem={first} texts={texts} isFirst />}
      {others.length > 0 && (
        <section className="trace-others" aria-label="Other problems">
          <h2>Other problems</h2>
          {others.map((problem) => (
            <ProblemCard
              key={`${problem.line} ${problem.sentence}`}
              problem={problem}
              texts={texts}
              isFirst={false}
            />
          ))}
        </section>
      )}
      {first === undefined && events > 0 && result.undecided === undefined && <NoProblem />}
      {result.undecided !== undefined && (
        <section className="trace-card">
          <h2>Undecided</h2>
          <p>{result.undecided}</p>
        </section>
      )}
      {events === 0 && (
        <section className="trace-card">
          <h2>No line says what a server did</h2>
          <p>Whitewater found no event of a server in this file. It needs lines like those below.</p>
        </section>
      )}
      <UnparsableTraceLineList result={result} />
      {events === 0 && <TraceFormatGuide />}
    </>
  )
}

const NoProblem = () => (
  <section className="trace-card" data-good>
    <h2>
      <CircleCheck aria-hidden="true" /> Raft allows everything in this trace
    </h2>
    <p>
      Every vote, answer and commit in it was compared with the rules of Raft, and the whole cluster with the
      promises of Figure 3. A mistake can still hide in what did not happen here. Try a run with crashes and
      lost messages too.
    </p>
  </section>
)

interface ProblemCardProps {
  readonly problem: ReportedTraceProblem
  readonly texts: ReadonlyMap<number, string>
  /** Whether this is the trace's earliest problem, which is displayed larger. */
  readonly isFirst: boolean
}

/** Shows one problem with its trace excerpt, a debugging hint and its consequences. */
function ProblemCard({ problem, texts, isFirst }: ProblemCardProps) {
  const { line, detail, hint, again, then } = problem
  // The worker sends line texts only for the first few consequences.
  const shown = then.filter((other) => texts.has(other.line))
  const more = then.length - shown.length
  const Heading = isFirst ? 'h2' : 'h3'
  return (
    <article className="trace-problem" data-first={isFirst || undefined}>
      <Heading>
        <LineSummary summary={problem} /> <PaperSectionLink rule={problem.section} />
      </Heading>
      {detail !== '' && <p>{detail}</p>}
      <TraceExcerpt line={line} texts={texts} field={problem.field} />
      <p className="trace-hint">{hint}</p>
      {again.length > 0 && (
        <p>
          The same mistake shows again in {again.length === 1 ? 'line' : 'lines'} {formatLineNumbers(again)}.
        </p>
      )}
      {then.length > 0 && (
        <section className="trace-consequences" aria-label="What it led to">
          <p>It led to this:</p>
          {shown.map((other) => (
            <details key={`${other.line} ${other.sentence}`}>
              <summary>
                <LineSummary summary={other} />
              </summary>
              <TraceExcerpt line={other.line} texts={texts} />
              <p>
                What Raft promises: <PaperSectionLink rule={other.section} />
              </p>
            </details>
          ))}
          {more > 0 && <p>… and {formatInteger(more)} more</p>}
        </section>
      )}
    </article>
  )
}

const LineSummary = ({ summary: { line, sentence } }: { summary: TraceProblemSummary }) => (
  <>
    <span className="trace-line">Line {formatInteger(line)}:</span> {sentence}
  </>
)

/** Lists the trace lines that could not be parsed, each with the reason. */
export function UnparsableTraceLineList({
  result: { unreadable, unreadableLines },
}: {
  result: TraceCheckResult
}) {
  if (unreadable.length === 0) return null
  const more = unreadableLines - unreadable.length
  return (
    <details className="trace-unreadable">
      <summary>{formatCountWithNoun(unreadableLines, 'line')} could not be read</summary>
      <ul>
        {unreadable.map(({ line, why }) => (
          <li key={line}>
            <b>Line {formatInteger(line)}</b> {why}
          </li>
        ))}
        {more > 0 && <li>… and {formatInteger(more)} more</li>}
      </ul>
    </details>
  )
}
