import { type ServerId, serverId, type Term } from '../../core/base/ids.ts'
import { isLogEndUpToDate, type LogBoardState, type LogEndPosition } from './board.ts'

interface Vote {
  readonly server: ServerId
  readonly votedFor: ServerId | 'nobody'
}

/** Returns the votes that the board specifies for servers whose currentTerm is `term`. */
export function boardVotesInTerm(board: LogBoardState, term: Term): readonly Vote[] {
  return board.flatMap(({ currentTerm, votedFor }, s) =>
    currentTerm === term && votedFor !== null ? [{ server: serverId(s + 1), votedFor }] : [],
  )
}

/** Whether the board is consistent with `server` having voted for `candidate` in `term`. */
export function canHaveVoted(
  board: LogBoardState,
  server: ServerId,
  candidate: ServerId,
  term: Term,
): boolean {
  const { currentTerm, votedFor } = board[server - 1] as LogBoardState[number]
  // A server that received a vote was a candidate, so it voted for itself.
  if (server !== candidate && boardVotesInTerm(board, term).some((vote) => vote.votedFor === server))
    return false
  if (currentTerm === null || currentTerm > term) return true
  return currentTerm === term && (votedFor === null || votedFor === candidate)
}

/** Whether the board is consistent with `server` having been a candidate, and voted for itself, in `term`. */
export const canBeCandidate = (board: LogBoardState, server: ServerId, term: Term): boolean =>
  canHaveVoted(board, server, server, term)

/**
 * Checks the board's votes in `term` against the logs at the start of that term, and returns `null` if they
 * conflict. Otherwise returns the non-voting servers that can only have learned the term from the reply to an
 * older request, because there was no leader and no candidate for them to reject.
 *
 * A server can vote late, after the leader has replaced its log with an older one, so `lowest` gives the
 * least up-to-date log that each server had during the term.
 */
export function findServersNeedingReply(
  board: LogBoardState,
  term: Term,
  logEnds: readonly LogEndPosition[],
  leader: ServerId | null,
  lowest = logEnds,
): readonly ServerId[] | null {
  const awaitingReply: ServerId[] = []
  for (const { server, votedFor } of boardVotesInTerm(board, term)) {
    if (votedFor === server) continue
    if (votedFor !== 'nobody') {
      if (!canBeCandidate(board, votedFor, term)) return null
      if (!isLogEndUpToDate(logEndOf(logEnds, votedFor), logEndOf(lowest, server))) return null
    } else if (leader === null && findRejectedCandidate(board, term, logEnds, server) === null) {
      const other = board.some((_, s) => s + 1 !== server && canBeCandidate(board, serverId(s + 1), term))
      if (!other || term === 1) return null
      awaitingReply.push(server)
    }
  }
  return awaitingReply
}

/** Returns a possible candidate in `term` that `server` would reject for its outdated log, or `null`. */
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
