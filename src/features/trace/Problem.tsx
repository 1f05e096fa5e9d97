import type { ReportedTraceProblem, TraceProblemSummary } from '../../content/narration/trace/report.ts'
import { formatInteger } from '../../ui/components/format.ts'
import { PaperSectionLink } from '../../ui/components/Section.tsx'
import { TraceExcerpt } from './report/Excerpt.tsx'
import { formatLineNumbers } from './report/lines.ts'

interface ProblemCardProps {
  readonly problem: ReportedTraceProblem
  readonly texts: ReadonlyMap<number, string>
  /** The first problem is displayed larger. */
  readonly isFirst: boolean
}

/** Shows one problem with its trace excerpt, a debugging hint and its consequences. */
export function ProblemCard({ problem, texts, isFirst }: ProblemCardProps) {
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
