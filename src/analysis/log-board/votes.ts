import { type ServerId, serverId, type Term } from '../../core/base/ids.ts'
import { isLogEndUpToDate, type LogBoardState, type LogEndPosition } from './board.ts'

interface Vote {
  readonly server: ServerId
  readonly votedFor: ServerId | 'nobody'
}

/** The votes that a board gives for a term: those of the servers that are in it still. */
export function boardVotesInTerm(board: LogBoardState, term: Term): readonly Vote[] {
  return board.flatMap(({ currentTerm, votedFor }, s) =>
    currentTerm === term && votedFor !== null ? [{ server: serverId(s + 1), votedFor }] : [],
  )
}

/** Whether a server can have voted for a candidate in a term, as far as the board says. */
export function canHaveVoted(
  board: LogBoardState,
  server: ServerId,
  candidate: ServerId,
  term: Term,
): boolean {
  const { currentTerm, votedFor } = board[server - 1] as LogBoardState[number]
  // It was a candidate itself, if another has voted for it.
  if (server !== candidate && boardVotesInTerm(board, term).some((vote) => vote.votedFor === server))
    return false
  if (currentTerm === null || currentTerm > term) return true
  return currentTerm === term && (votedFor === null || votedFor === candidate)
}

/** A candidate votes for itself. */
export const canBeCandidate = (board: LogBoardState, server: ServerId, term: Term): boolean =>
  canHaveVoted(board, server, server, term)

/**
 * Checks the votes that a board gives for a term against the logs at its start, if this server led, or none did; `null` if
 * they cannot be. A server that is in the term without a vote heard of it from the leader, or from a candidate that it
 * refused. A server can also vote late, after a leader has replaced its log by an older one: `lowest` has the oldest that
 * each had in the term. Those that are returned had neither leader nor candidate: they heard of it in reply to a request from an earlier term.
 */
export function findServersNeedingReply(
  board: LogBoardState,
  term: Term,
  logEnds: readonly LogEndPosition[],
  leader: ServerId | null,
  lowest = logEnds,
): readonly ServerId[] | null {
  const asking: ServerId[] = []
  for (const { server, votedFor } of boardVotesInTerm(board, term)) {
    if (votedFor === server) continue
    if (votedFor !== 'nobody') {
      if (!canBeCandidate(board, votedFor, term)) return null
      if (!isLogEndUpToDate(logEndOf(logEnds, votedFor), logEndOf(lowest, server))) return null
    } else if (leader === null && findRejectedCandidate(board, term, logEnds, server) === null) {
      const other = board.some((_, s) => s + 1 !== server && canBeCandidate(board, serverId(s + 1), term))
      if (!other || term === 1) return null
      asking.push(server)
    }
  }
  return asking
}

/** A candidate that a server refuses, from which it hears of a term without a vote in it. */
export function findRejectedCandidate(
  board: LogBoardState,
  term: Term,
  logEnds: readonly LogEndPosition[],
  server: ServerId,
): ServerId | null {
  const found = logEnds.findIndex(
    (last, s) =>
      !isLogEndUpToDate(last, logEndOf(logEnds, server)) && canBeCandidate(board, serverId(s + 1), term),
  )
  return found < 0 ? null : serverId(found + 1)
}

const logEndOf = (logEnds: readonly LogEndPosition[], server: ServerId): LogEndPosition =>
  logEnds[server - 1] as LogEndPosition
