import type { ReactNode } from 'react'
import { displayCommitIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { ROLE_NAMES } from '#ui/cluster/selectors/roles.ts'
import { formatServerName } from '#ui/components/format.ts'

/** Table cells for a server's role, term, vote, commitIndex and log (`children`), as far as they are known. */
export function ServerStateCells({ server, children }: { server: ServerViewModel; children: ReactNode }) {
  const { state, role, currentTerm, votedFor, commitIndex, unknown = [] } = server
  const cell = (field: (typeof unknown)[number], value: ReactNode) => (
    <td>{unknown.includes(field) ? t('unknown') : value}</td>
  )
  return (
    <>
      {state === 'down' ? <td>{t('crashed')}</td> : cell('role', ROLE_NAMES[role])}
      {cell('term', displayTerm(currentTerm))}
      {cell('vote', votedFor === null ? '–' : formatServerName(votedFor))}
      {cell('commit', displayCommitIndex(commitIndex))}
      {cell('log', children)}
    </>
  )
}
