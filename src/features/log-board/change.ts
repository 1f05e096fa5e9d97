import type { LogBoardCell, LogBoardServer, LogBoardState } from '../../analysis/log-board/board.ts'
import { MAX_BOARD_LOG_ENTRIES, MAX_BOARD_TERM } from '../../content/log-board/board-text.ts'
import { type ServerId, type Term, term } from '../../core/base/ids.ts'

// What the viewer does to the logs. Each gives a new board, or the same one if it cannot be done.

const EMPTY_SERVER: LogBoardServer = { log: [], currentTerm: null, votedFor: null, up: true }

const withServer = (
  board: LogBoardState,
  server: ServerId,
  change: (one: LogBoardServer) => LogBoardServer,
): LogBoardState => board.map((one, s) => (s === server - 1 ? change(one) : one))

/** Sets an entry's term. The cell after the last entry begins a new one. */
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

/** Takes an entry away; the cell after the last entry stands for the last one. */
export const withoutLogEntry = (board: LogBoardState, { server, index }: LogBoardCell): LogBoardState =>
  withServer(board, server, (one) => ({
    ...one,
    log: one.log.toSpliced(Math.min(index, one.log.length) - 1, one.log.length === 0 ? 0 : 1),
  }))

/** The term that a new entry most likely has: that of the entry before it. */
export const defaultNewEntryTerm = (board: LogBoardState, server: ServerId): Term =>
  board[server - 1]?.log.at(-1) ?? term(1)

export const withServerUp = (board: LogBoardState, server: ServerId, up: boolean): LogBoardState =>
  withServer(board, server, (one) => ({ ...one, up }))

/** A vote belongs to a term, so it goes with it. */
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

/** New servers have empty logs. Votes for a server that goes are left open. */
export function withServerCount(board: LogBoardState, servers: number): LogBoardState {
  const kept = board.slice(0, servers).map((one) => {
    const isGone = typeof one.votedFor === 'number' && one.votedFor > servers
    return isGone ? { ...one, votedFor: null } : one
  })
  return [...kept, ...Array.from({ length: servers - kept.length }, () => EMPTY_SERVER)]
}
