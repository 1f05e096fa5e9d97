import type { ReactNode } from 'react'
import type { ServerViewModel } from '../../../engine/protocol/protocol.ts'
import { formatServerName } from '../../../ui/components/format.ts'

/** Table cells for a server's role, term, vote, commitIndex and log (`children`), as far as they are known. */
export function ServerStateCells({ server, children }: { server: ServerViewModel; children: ReactNode }) {
  const { state, role, currentTerm, votedFor, commitIndex, unknown = [] } = server
  const cell = (field: (typeof unknown)[number], value: ReactNode) => (
    <td>{unknown.includes(field) ? 'unknown' : value}</td>
  )
  return (
    <>
      {state === 'down' ? <td>crashed</td> : cell('role', role)}
      {cell('term', currentTerm)}
      {cell('vote', votedFor === null ? '–' : formatServerName(votedFor))}
      {cell('commit', commitIndex)}
      {cell('log', children)}
    </>
  )
}
