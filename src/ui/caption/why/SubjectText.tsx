import { formatClaim } from '#content/narration/facts/claim.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { CommandRow } from '#narrator/about/client.ts'
import type { SubjectAnswer } from '#narrator/about/explain-subject.ts'
import { formatCommandRows } from './command-rows.ts'
import { GroupDiagram } from './GroupDiagram.tsx'
import './why.css'

/** The answer about what the user has pointed at. */
export function SubjectText({ answer, hasDiagram }: { answer: SubjectAnswer; hasDiagram: boolean }) {
  const [headline, ...sentences] = answer.claims.map(formatClaim)
  return (
    <div className="why-reason why-subject">
      <div className="why-text">
        <p>
          <b>{headline}</b>
        </p>
        {answer.rows.length > 0 && <CommandTable rows={answer.rows} />}
        {sentences.length > 0 && <p>{joinSentences(...sentences)}</p>}
      </div>
      {hasDiagram && answer.diagram && <GroupDiagram {...answer.diagram} />}
    </div>
  )
}

const CommandTable = ({ rows }: { rows: readonly CommandRow[] }) => (
  <table className="why-commands" aria-label={t('Commands without a result')}>
    <tbody>
      {formatCommandRows(rows).map(({ commands, state }) => (
        <tr key={state}>
          <th scope="row">{commands}</th>
          <td>{state}</td>
        </tr>
      ))}
    </tbody>
  </table>
)
