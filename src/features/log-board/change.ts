import type { LogBoardCell, LogBoardServer, LogBoardState } from '../../analysis/log-board/board.ts'
import { MAX_BOARD_LOG_ENTRIES, MAX_BOARD_TERM } from '../../content/log-board/board-text.ts'
import { type ServerId, type Term, term } from '../../core/base/ids.ts'

// Immutable edits of a log board, and their keyboard bindings.

const EMPTY_SERVER: LogBoardServer = { log: [], currentTerm: null, votedFor: null, up: true }

const withServer = (
  board: LogBoardState,
  server: ServerId,
  change: (one: LogBoardServer) => LogBoardServer,
): LogBoardState => board.map((one, s) => (s === server - 1 ? change(one) : one))

/**
 * Sets an entry's term, or appends an entry if the cell follows the log's end. Returns `board` if out of
 * range.
 */
export function withEntryTerm(
  board: LogBoardState,
  { server, index }: LogBoardCell,
  wanted: number,
): LogBoardState {
  const length = board[server - 1]?.log.length ?? 0
  if (wanted < 1 || wanted > MAX_BOARD_TERM || index > Math.min(length + 1, MAX_BOARD_LOG_ENTRIES))
    return board
  return withServer(board, server, (one) => {
    const log = [...one.log]
    log[index - 1] = term(wanted)
    return { ...one, log }
  })
}

/** Removes a log entry. A cell beyond the end of the log removes the last entry. */
export const withoutLogEntry = (board: LogBoardState, { server, index }: LogBoardCell): LogBoardState =>
  withServer(board, server, (one) => ({
    ...one,
    log: one.log.toSpliced(Math.min(index, one.log.length) - 1, one.log.length === 0 ? 0 : 1),
  }))

/** Returns the term of the server's last entry, or 1 if its log is empty. */
export const defaultNewEntryTerm = (board: LogBoardState, server: ServerId): Term =>
  board[server - 1]?.log.at(-1) ?? term(1)

export const withServerUp = (board: LogBoardState, server: ServerId, up: boolean): LogBoardState =>
  withServer(board, server, (one) => ({ ...one, up }))

/** Sets a server's currentTerm. A term of `null` (unspecified) or 0 also clears its vote. */
export const withCurrentTerm = (
  board: LogBoardState,
  server: ServerId,
  currentTerm: Term | null,
): LogBoardState =>
  withServer(board, server, (one) => ({
    ...one,
    currentTerm,
    votedFor: currentTerm === null || currentTerm === 0 ? null : one.votedFor,
  }))

export const withVotedFor = (
  board: LogBoardState,
  server: ServerId,
  votedFor: LogBoardServer['votedFor'],
): LogBoardState => withServer(board, server, (one) => ({ ...one, votedFor }))

/** Resizes the cluster. New servers have empty logs, and votes for removed servers become unspecified. */
export function withServerCount(board: LogBoardState, servers: number): LogBoardState {
  const kept = board.slice(0, servers).map((one) => {
    const isGone = typeof one.votedFor === 'number' && one.votedFor > servers
    return isGone ? { ...one, votedFor: null } : one
  })
  return [...kept, ...Array.from({ length: servers - kept.length }, () => EMPTY_SERVER)]
}
