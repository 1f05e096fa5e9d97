import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import { serverId } from '../../core/base/ids.ts'
import { withEntryTerm, withoutLogEntry } from './change.ts'

/**
 * Returns the board and the selected cell after `key` is pressed on `cell`, or `null` if the key is unbound.
 */
export function applyLogGridKey(
  key: string,
  board: LogBoardState,
  cell: LogBoardCell,
): { board: LogBoardState; cell: LogBoardCell } | null {
  const { server, index } = cell
  const log = board[server - 1]?.log ?? []
  const term = log[index - 1]
  if (/^[1-9]$/.test(key)) {
    const next = withEntryTerm(board, cell, Number(key))
    // Advance after appending, so that a whole log can be typed digit by digit.
    return { board: next, cell: term === undefined && next !== board ? { server, index: index + 1 } : cell }
  }
  if (key === '+' || key === '-')
    return term === undefined
      ? null
      : { board: withEntryTerm(board, cell, term + (key === '+' ? 1 : -1)), cell }
  if (key === 'Backspace' || key === 'Delete') {
    const isBack = key === 'Backspace' && index > 1
    return { board: withoutLogEntry(board, cell), cell: isBack ? { server, index: index - 1 } : cell }
  }
  const moved = cellAfterKey(key, board, cell)
  return moved === null ? null : { board, cell: moved }
}

function cellAfterKey(
  key: string,
  board: LogBoardState,
  { server, index }: LogBoardCell,
): LogBoardCell | null {
  // The "append" cell after the last entry is selectable too.
  const clampedCell = (row: number, column: number): LogBoardCell | null => {
    const log = board[row - 1]?.log
    if (log === undefined) return null
    return { server: serverId(row), index: Math.max(1, Math.min(column, log.length + 1)) }
  }
  switch (key) {
    case 'ArrowLeft':
      return clampedCell(server, index - 1)
    case 'ArrowRight':
      return clampedCell(server, index + 1)
    case 'ArrowUp':
      return clampedCell(server - 1, index)
    case 'ArrowDown':
      return clampedCell(server + 1, index)
    case 'Home':
      return clampedCell(server, 1)
    case 'End':
      return clampedCell(server, Infinity)
    default:
      return null
  }
}
