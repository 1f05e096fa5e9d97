// Immutable edits of a board, and the keys that make them. Cells count the hidden entries, but those cannot be selected
// or edited.

import {
  findLogBoardCommit,
  getLogBoardNumbering,
  type LogBoardCell,
  type LogBoardServer,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term, term } from '#core/base/ids.ts'
import { withAddedServers } from './model/larger-cluster.ts'
import { chooseCommitIndexOwner, suggestLeaderTerm } from './model/leader-and-commit.ts'
import { formatClusterLogs, parseClusterLogs } from './model/notation/board-text.ts'
import { MAX_LOG_BOARD_ENTRIES, MAX_LOG_BOARD_TERM } from './model/notation/read-logs.ts'

const withServer = (
  board: LogBoardState,
  server: ServerId,
  change: (state: LogBoardServer) => LogBoardServer,
): LogBoardState => board.map((state, s) => (s === server - 1 ? change(state) : state))

/**
 * Returns a copy of the log board with one entry's term set. Using a log's next free index appends an entry.
 * An invalid term or index changes nothing.
 */
export function withLogBoardEntryTerm(
  board: LogBoardState,
  { server, index }: LogBoardCell,
  newTerm: number,
): LogBoardState {
  const length = board[server - 1]?.log.length ?? 0
  const maxIndex = getLogBoardNumbering(board).placeholderCount + MAX_LOG_BOARD_ENTRIES
  if (newTerm < 1 || newTerm > MAX_LOG_BOARD_TERM) return board
  if (index > length + 1 || index > maxIndex) return board
  return withServer(board, server, (state) => {
    const log = [...state.log]
    log[index - 1] = term(newTerm)
    return { ...state, log }
  })
}

/**
 * Returns a copy of the log board without the given entry. If the cell is past the end of its log, removes
 * the log's last entry.
 */
export const withoutLogBoardEntry = (board: LogBoardState, { server, index }: LogBoardCell): LogBoardState =>
  withServer(board, server, (state) => {
    const hasShownEntries = state.log.length > getLogBoardNumbering(board).placeholderCount
    if (!hasShownEntries) return state
    const removedIndex = Math.min(index, state.log.length)
    return { ...state, log: state.log.toSpliced(removedIndex - 1, 1) }
  })

/** Returns the term of the server's last entry, or 1 if its log is empty. */
export const defaultNewEntryTerm = (board: LogBoardState, server: ServerId): Term =>
  board[server - 1]?.log.at(-1) ?? term(1)

/** Returns a copy of the log board's state with `server` marked as running or crashed. A crash ends its leadership. */
export const withLogBoardServerUp = (board: LogBoardState, server: ServerId, up: boolean): LogBoardState =>
  withServer(board, server, (state) => ({ ...(up ? state : withoutLeadership(state)), up }))

/**
 * Returns a copy of the log board's state with a server's currentTerm set. `null` or 0 also clears its vote,
 * and ends its leadership.
 */
export const withLogBoardCurrentTerm = (
  board: LogBoardState,
  server: ServerId,
  currentTerm: Term | null,
): LogBoardState =>
  withServer(board, server, (state) =>
    currentTerm === null || currentTerm === 0
      ? { ...withoutLeadership(state), currentTerm, votedFor: null }
      : { ...state, currentTerm },
  )

/** Removes a server's leader role, and also its label if that is "leader". */
function withoutLeadership({ isLeader: _, ...state }: LogBoardServer): LogBoardServer {
  const { label, ...unlabeled } = state
  return label === 'leader' ? unlabeled : state
}

/**
 * Returns a copy of the log board with another leader, or with none. The new leader gets a term that suits the
 * logs, and takes over the commit index.
 */
export function withLogBoardLeader(board: LogBoardState, server: ServerId | null): LogBoardState {
  // Clear the old leader's term too, because it was usually filled in along with the role. Keep the term if the server
  // has a vote, which belongs to that term.
  const leaderless = board.map((state) =>
    state.isLeader
      ? { ...withoutLeadership(state), ...(state.votedFor === null && { currentTerm: null }) }
      : state,
  )
  if (server === null) return leaderless
  const currentTerm = term(Math.min(MAX_LOG_BOARD_TERM, suggestLeaderTerm(leaderless, server)))
  const next = withServer(leaderless, server, (state) => ({
    ...state,
    currentTerm,
    votedFor: state.currentTerm === currentTerm ? state.votedFor : null,
    up: true,
    isLeader: true,
  }))
  return withLogBoardCommitIndex(next, findLogBoardCommit(board)?.index ?? 0)
}

/** Returns a copy of the log board with another commit index. 0 leaves it unspecified. */
export function withLogBoardCommitIndex(board: LogBoardState, commitIndex: number): LogBoardState {
  const cleared = board.map(({ commitIndex: _, ...state }) => state)
  if (commitIndex === 0) return cleared
  return withServer(cleared, chooseCommitIndexOwner(cleared), (state) => ({ ...state, commitIndex }))
}

/**
 * Returns a copy of the log board with a server renamed, or `null` if the board's text form cannot hold that
 * label, for example because it is taken or is a keyword such as "down". An empty label restores the default.
 */
export function withLogBoardLabel(
  board: LogBoardState,
  server: ServerId,
  label: string,
): LogBoardState | null {
  const isDefault = label === '' || label === `S${server}`
  const next = withServer(board, server, ({ label: _, ...state }) =>
    isDefault ? state : { ...state, label },
  )
  // The label is usable if the board comes back the same after being written as text and parsed again.
  const parsed = parseClusterLogs(formatClusterLogs(next))
  return parsed.ok && formatClusterLogs(parsed.board) === formatClusterLogs(next) ? next : null
}

/** Returns a copy of the log board's state with a server's votedFor set. `null` means unspecified. */
export const withLogBoardVotedFor = (
  board: LogBoardState,
  server: ServerId,
  votedFor: LogBoardServer['votedFor'],
): LogBoardState => withServer(board, server, (state) => ({ ...state, votedFor }))

/** Resizes the cluster. New servers have empty logs, and votes for removed servers become unspecified. */
export function withLogBoardServerCount(board: LogBoardState, servers: number): LogBoardState {
  const remaining = board.slice(0, servers).map((state) => {
    const votedForRemovedServer = typeof state.votedFor === 'number' && state.votedFor > servers
    return votedForRemovedServer ? { ...state, votedFor: null } : state
  })
  const hiddenEntries = board[0]?.log.slice(0, getLogBoardNumbering(board).placeholderCount) ?? []
  return withAddedServers(
    remaining,
    Array.from({ length: servers - remaining.length }, () => hiddenEntries),
  )
}

/**
 * Returns the logs and the selection after `key` is pressed on a log grid cell, or `null` if the key is
 * ignored. With `canAppend`, the cell after a log's last entry can be selected too.
 *
 * A digit sets the entry's term, + and - change it, Backspace and Delete remove the entry, and the arrows, Home and End
 * move the selection.
 */
export function applyLogGridKeyPress(
  key: string,
  board: LogBoardState,
  cell: LogBoardCell,
  { canAppend = true } = {},
): { board: LogBoardState; cell: LogBoardCell } | null {
  const { server, index } = cell
  const log = board[server - 1]?.log ?? []
  const term = log[index - 1]
  if (/^[1-9]$/.test(key)) {
    const next = withLogBoardEntryTerm(board, cell, Number(key))
    // Advance after appending, so that a whole log can be typed digit by digit.
    const didAppend = term === undefined && next !== board
    return { board: next, cell: didAppend ? { server, index: index + 1 } : cell }
  }
  if (key === '+' || key === '-') {
    if (term === undefined) return null
    return { board: withLogBoardEntryTerm(board, cell, key === '+' ? term + 1 : term - 1), cell }
  }
  if (key === 'Backspace' || key === 'Delete') {
    const movesLeft = key === 'Backspace' && index > getLogBoardNumbering(board).placeholderCount + 1
    return { board: withoutLogBoardEntry(board, cell), cell: movesLeft ? { server, index: index - 1 } : cell }
  }
  const moved = cellAfterKey(key, board, cell, canAppend)
  return moved === null ? null : { board, cell: moved }
}

/** Returns the cell to which a navigation key moves the selection, or `null` if there is none. */
function cellAfterKey(
  key: string,
  board: LogBoardState,
  { server, index }: LogBoardCell,
  canAppend: boolean,
): LogBoardCell | null {
  const first = getLogBoardNumbering(board).placeholderCount + 1
  const clampedCell = (row: number, column: number): LogBoardCell | null => {
    const log = board[row - 1]?.log
    if (log === undefined) return null
    const last = canAppend ? log.length + 1 : log.length
    // Skip a row without cells, by going one row further in the same direction.
    if (last < first) return row === server ? null : clampedCell(row + Math.sign(row - server), column)
    return { server: serverId(row), index: Math.max(first, Math.min(column, last)) }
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
