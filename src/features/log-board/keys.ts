import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import { serverId } from '../../core/base/ids.ts'
import { withoutEntry, withTerm } from './change.ts'

/** What a key does at a cell: it changes the logs, or leads to another cell. `null` if it means nothing here. */
export function afterKey(
  key: string,
  board: LogBoardState,
  cell: LogBoardCell,
): { board: LogBoardState; cell: LogBoardCell } | null {
  const { server, index } = cell
  const log = board[server - 1]?.log ?? []
  const term = log[index - 1]
  if (/^[1-9]$/.test(key)) {
    const next = withTerm(board, cell, Number(key))
    // Logs can be typed entry by entry.
    return { board: next, cell: term === undefined && next !== board ? { server, index: index + 1 } : cell }
  }
  if (key === '+' || key === '-')
    return term === undefined ? null : { board: withTerm(board, cell, term + (key === '+' ? 1 : -1)), cell }
  if (key === 'Backspace' || key === 'Delete') {
    const isBack = key === 'Backspace' && index > 1
    return { board: withoutEntry(board, cell), cell: isBack ? { server, index: index - 1 } : cell }
  }
  const moved = movedBy(key, board, cell)
  return moved === null ? null : { board, cell: moved }
}

function movedBy(key: string, board: LogBoardState, { server, index }: LogBoardCell): LogBoardCell | null {
  // The cell after the last entry counts.
  const within = (row: number, column: number): LogBoardCell | null => {
    const log = board[row - 1]?.log
    if (log === undefined) return null
    return { server: serverId(row), index: Math.max(1, Math.min(column, log.length + 1)) }
  }
  switch (key) {
    case 'ArrowLeft':
      return within(server, index - 1)
    case 'ArrowRight':
      return within(server, index + 1)
    case 'ArrowUp':
      return within(server - 1, index)
    case 'ArrowDown':
      return within(server + 1, index)
    case 'Home':
      return within(server, 1)
    case 'End':
      return within(server, Infinity)
    default:
      return null
  }
}
