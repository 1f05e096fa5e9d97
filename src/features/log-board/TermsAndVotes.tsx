import { useState } from 'react'
import type { LogBoardServer, LogBoardState } from '../../analysis/log-board/board.ts'
import { formatNodeName, serverId, type Term, term } from '../../core/base/ids.ts'
import { withCurrentTerm, withVotedFor } from './change.ts'
import type { BoardChangeHandler } from './use-board.ts'

/** Edits each server's currentTerm and votedFor. Both may be left unspecified. */
export function TermAndVoteEditor({
  board,
  onChange,
}: {
  board: LogBoardState
  onChange: BoardChangeHandler
}) {
  const latest = Math.max(0, ...board.flatMap(({ log, currentTerm }) => [...log, currentTerm ?? 0]))
  const terms = Array.from({ length: Math.min(99, latest + 3) }, (_, i) => term(i + 1))
  // Only the initial state: afterward the user controls the disclosure.
  const [isOpen] = useState(() => board.some(({ currentTerm }) => currentTerm !== null))
  return (
    <details className="board-votes" open={isOpen}>
      <summary>Current terms and votes</summary>
      <p>Leave them open if your question does not say.</p>
      {board.map(({ currentTerm, votedFor }, s) => {
        const server = serverId(s + 1)
        const name = formatNodeName(server)
        return (
          <div key={s}>
            <b>{name}</b>
            <select
              className="field"
              aria-label={`Current term of ${name}`}
              value={currentTerm ?? ''}
              onChange={({ currentTarget: { value } }) =>
                onChange(withCurrentTerm(board, server, value === '' ? null : (Number(value) as Term)))
              }
            >
              <option value="">any term</option>
              {terms.map((one) => (
                <option key={one} value={one}>
                  term {one}
                </option>
              ))}
            </select>
            <select
              className="field"
              aria-label={`Vote of ${name} in that term`}
              disabled={currentTerm === null}
              value={votedFor ?? ''}
              onChange={({ currentTarget: { value } }) =>
                onChange(withVotedFor(board, server, parseVote(value)))
              }
            >
              <option value="">any vote</option>
              <option value="nobody">no vote</option>
              {board.map((_, other) => (
                <option key={other} value={other + 1}>
                  voted for {formatNodeName(serverId(other + 1))}
                </option>
              ))}
            </select>
          </div>
        )
      })}
    </details>
  )
}

const parseVote = (value: string): LogBoardServer['votedFor'] =>
  value === '' ? null : value === 'nobody' ? value : serverId(Number(value))
