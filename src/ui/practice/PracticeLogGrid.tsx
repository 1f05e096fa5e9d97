import { Crown } from 'lucide-react'
import type { CSSProperties } from 'react'
import { listServerIds } from '#analysis/practice/clusters.ts'
import { getPracticeServer, type PracticeQuestion } from '#analysis/practice/question.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { termColor } from '../components/format.ts'
import '../course/log-grid.css'

/** One row of the grid: a server's log, the entries of a request, or the user's answer. */
export interface PracticeLogRow {
  readonly name: string
  /** Variables to show under the name, such as `term 3`. */
  readonly details?: readonly string[]
  /** The term of each entry. */
  readonly entries: readonly number[]
  /** The log index just before the first entry. Defaults to 0. */
  readonly offset?: number
  readonly isLeader?: boolean
  readonly isDown?: boolean
}

function listRows(question: PracticeQuestion): PracticeLogRow[] {
  const { cluster } = question
  const row = (id: ServerId, ...details: string[]): PracticeLogRow => {
    const { log, up, isLeader = false } = getPracticeServer(cluster, id)
    return {
      name: formatNodeName(id),
      details: up ? details : [t('down')],
      entries: log,
      isLeader,
      isDown: !up,
    }
  }
  const termOf = (id: ServerId) => t('term {term}', { term: getPracticeServer(cluster, id).currentTerm })
  switch (question.kind) {
    case 'vote': {
      const { candidate, voter } = question
      const { votedFor } = getPracticeServer(cluster, voter)
      const vote =
        votedFor === 'nobody'
          ? t('no vote yet')
          : t('voted for {server}', { server: formatNodeName(votedFor) })
      return [row(candidate, termOf(candidate), t('candidate')), row(voter, termOf(voter), vote)]
    }
    case 'append': {
      const { entries, prevLogIndex: offset } = question.request
      const request = entries.length === 0 ? [] : [{ name: t('Request'), entries, offset }]
      return [...request, row(question.follower, termOf(question.follower))]
    }
    case 'commit':
      return listServerIds(cluster).map((id) =>
        row(id, id === question.leader ? termOf(id) : `matchIndex ${question.matchIndex[id - 1]}`),
      )
    case 'winners':
      return listServerIds(cluster).map((id) => row(id))
  }
}

interface Props {
  readonly question: PracticeQuestion
  /** Rows to show below those of the question. */
  readonly extraRows?: readonly PracticeLogRow[]
}

/** The logs that a question is about, drawn like those of the log board but not editable. */
export function PracticeLogGrid({ question, extraRows = [] }: Props) {
  const rows = [...listRows(question), ...extraRows]
  const columns = Math.max(...rows.map(({ entries, offset = 0 }) => offset + entries.length))
  const indexes = Array.from({ length: columns }, (_, i) => i + 1)
  return (
    <div className="practice-logs">
      <div className="board-scroll" style={{ '--columns': Math.max(columns, 7) } as CSSProperties}>
        <table className="board-grid" aria-label={t('Logs')}>
          <thead>
            <tr>
              <th scope="col" className="board-name">
                <small>{t('Index')}</small>
              </th>
              {indexes.map((index) => (
                <th scope="col" key={index}>
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ name, details = [], entries, offset = 0, isLeader, isDown }) => (
              <tr key={name} data-down={isDown ? '' : undefined}>
                <th scope="row" className="board-name">
                  {name}
                  {isLeader && <Crown role="img" aria-label={t('leader')} />}
                  {details.map((detail) => (
                    <small key={detail}> {detail}</small>
                  ))}
                </th>
                {indexes.map((index) => (
                  <Cell key={index} term={entries[index - offset - 1]} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p>{t('Each box is a log entry, labeled with its term.')}</p>
    </div>
  )
}

const Cell = ({ term }: { term: number | undefined }) => (
  <td>
    {term !== undefined && (
      <span className="board-cell" style={{ '--term': termColor(term) } as CSSProperties}>
        {term}
      </span>
    )}
  </td>
)
