import { buildJoinUrl } from '../../services/sharing/join.ts'
import { createQrCode, isScannableWhenProjected } from '../../services/sharing/qr.ts'
import { Marked } from '../../ui/tour/Marked.tsx'
import { QuestionOnPaper } from './Question.tsx'
import { Solution } from './Solution.tsx'
import { Still } from './Still.tsx'
import type { Pictured } from './take-pictures.ts'

/** The content of a printable handout, with one part per lesson or scenario. */
export interface Handout {
  readonly parts: readonly { readonly title: string; readonly pictures: readonly Pictured[] }[]
  /** URL fragment of the interactive version. */
  readonly address: string
}

/** Renders a handout's steps and questions, followed by the solutions on a separate page. */
export function Sheets({ parts, address }: Handout) {
  const numbered = number(parts)
  const asked = numbered.flatMap(({ stops }) => stops.filter(({ picture }) => isAsked(picture)))
  return (
    // Always printed in the light theme.
    <article className="handout-paper" data-theme="light">
      {numbered.map(({ title, stops }, i) => (
        <section key={i}>
          <header>
            <h2>{title}</h2>
            {i === 0 && <Code to={address} />}
          </header>
          <ol>
            {stops.map(({ number, picture }) => (
              <Stop key={number} number={number} {...picture} />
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
                <Solution {...picture} />
              </li>
            ))}
          </ol>
        </section>
      )}
    </article>
  )
}

const isAsked = ({ stop: { question } }: Pictured): boolean => question !== null && question.kind !== 'do'

/** Numbers the steps consecutively across all parts. */
function number(parts: Handout['parts']) {
  let last = 0
  return parts.map(({ title, pictures }) => ({
    title,
    stops: pictures.map((picture) => ({ number: ++last, picture })),
  }))
}

function Stop({ number, stop, still, hasLogs }: Pictured & { number: number }) {
  const { text, question } = stop
  const servers = still.state.getState().frame?.servers ?? []
  return (
    <li value={number}>
      <p className="handout-text">
        <Marked text={text} />
      </p>
      <Still still={still} hasLogs={hasLogs}>
        {question !== null && <QuestionOnPaper question={question} servers={servers} />}
      </Still>
    </li>
  )
}

/** A QR code for the interactive version. Omitted for local files and links too long to scan reliably. */
function Code({ to }: { to: string }) {
  const code = location.protocol === 'file:' ? null : createQrCode(buildJoinUrl(to))
  if (code === null || !isScannableWhenProjected(code)) return null
  return (
    <p className="handout-code">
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
