import { buildJoinUrl } from '../../services/sharing/join.ts'
import { createQrCode, isScannableWhenProjected } from '../../services/sharing/qr.ts'
import { TourMarkupText } from '../../ui/tour/Marked.tsx'
import { PrintedQuestion } from './Question.tsx'
import { PrintedSolution } from './Solution.tsx'
import { HandoutFigure } from './Still.tsx'
import type { HandoutStep } from './take-pictures.ts'

/** The content of a printable handout, with one part per lesson or scenario. */
export interface Handout {
  readonly parts: readonly { readonly title: string; readonly steps: readonly HandoutStep[] }[]
  /** URL fragment of the interactive version. */
  readonly fragment: string
}

/** Renders a handout's steps and questions, followed by the solutions on a separate page. */
export function HandoutSheets({ parts, fragment }: Handout) {
  const numbered = numberSteps(parts)
  const asked = numbered.flatMap(({ items }) => items.filter(({ picture }) => hasQuestion(picture)))
  return (
    // Always printed in the light theme.
    <article className="handout-paper" data-theme="light">
      {numbered.map(({ title, items }, i) => (
        <section key={i}>
          <header>
            <h2>{title}</h2>
            {i === 0 && <HandoutQrCode to={fragment} />}
          </header>
          <ol>
            {items.map(({ number, picture }) => (
              <PrintedStep key={number} number={number} {...picture} />
            ))}
          </ol>
        </section>
      ))}
      {asked.length > 0 && (
        <section className="handout-solutions">
          <header>
            <h2>Solutions</h2>
          </header>
          <ol>
            {asked.map(({ number, picture }) => (
              <li key={number} value={number}>
                <PrintedSolution {...picture} />
              </li>
            ))}
          </ol>
        </section>
      )}
    </article>
  )
}

const hasQuestion = ({ stop: { question } }: HandoutStep): boolean =>
  question !== null && question.kind !== 'do'

/** Numbers the steps consecutively across all parts. */
function numberSteps(parts: Handout['parts']) {
  let last = 0
  return parts.map(({ title, steps }) => ({
    title,
    items: steps.map((picture) => ({ number: ++last, picture })),
  }))
}

function PrintedStep({ number, stop, frozenRun, hasLogs }: HandoutStep & { number: number }) {
  const { text, question } = stop
  const servers = frozenRun.state.getState().frame?.servers ?? []
  return (
    <li value={number}>
      <p className="handout-text">
        <TourMarkupText text={text} />
      </p>
      <HandoutFigure frozenRun={frozenRun} hasLogs={hasLogs}>
        {question !== null && <PrintedQuestion question={question} servers={servers} />}
      </HandoutFigure>
    </li>
  )
}

/** A QR code for the interactive version. Omitted for local files and links too long to scan reliably. */
function HandoutQrCode({ to }: { to: string }) {
  const code = location.protocol === 'file:' ? null : createQrCode(buildJoinUrl(to))
  if (code === null || !isScannableWhenProjected(code)) return null
  return (
    <p className="handout-qr-code">
      See it run
      <svg
        viewBox={`0 0 ${code.width} ${code.width}`}
        shapeRendering="crispEdges"
        role="img"
        aria-label="QR code"
      >
        <path d={code.path} />
      </svg>
    </p>
  )
}
