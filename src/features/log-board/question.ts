import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import { type ServerId, serverId } from '../../core/base/ids.ts'
import type { AnalyzedBoard } from './use-answers.ts'

/** Returns the servers whose logs contain the given entry and all entries before it. */
export function findServersWithEntry(
  board: LogBoardState,
  { server, index }: LogBoardCell,
): readonly ServerId[] {
  const log = board[server - 1]?.log.slice(0, index) ?? []
  return board.flatMap((other, s) => (log.every((term, i) => other.log[i] === term) ? [serverId(s + 1)] : []))
}

/**
 * Returns the last entry that is stored on a majority and can still be lost (Raft Figure 8). Falls back to
 * the last entry on a majority, or `null` if there is none.
 */
export function findMostInstructiveEntry({ board, losses }: AnalyzedBoard): LogBoardCell | null {
  const cells = board.flatMap(({ log }, s) =>
    log.map((_, i) => ({ server: serverId(s + 1), index: i + 1 }) satisfies LogBoardCell),
  )
  const common = cells
    .filter((cell) => findServersWithEntry(board, cell).length * 2 > board.length)
    .sort((a, b) => b.index - a.index)
  const isLost = ({ server, index }: LogBoardCell) => (losses[server - 1]?.[index - 1] ?? null) !== null
  return common.find(isLost) ?? common[0] ?? null
}
