// Works out what the currentTerm and votedFor values on a board imply about past elections. For example, "S2 is in term
// 3 and voted for S1" implies that S1 was a candidate in term 3, that S1's log was at least as up-to-date as S2's at
// the time of the vote, and that neither voted for anyone else in that term.

import { isLogEndUpToDate, type LogBoardState } from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { LogEndPosition } from '#core/raft/model/log-end.ts'

interface Vote {
  readonly server: ServerId
  readonly votedFor: ServerId | 'nobody'
}

/** Returns the user-entered votes of the servers whose currentTerm is `term`. */
export function listLogBoardVotesInTerm(board: LogBoardState, term: Term): readonly Vote[] {
  return board.flatMap(({ currentTerm, votedFor }, s) =>
    currentTerm === term && votedFor !== null ? [{ server: serverId(s + 1), votedFor }] : [],
  )
}

/** Whether the terms and votes in `board` allow `server` to have voted for `candidate` in `term`. */
export function couldHaveVotedFor(
  board: LogBoardState,
  server: ServerId,
  candidate: ServerId,
  term: Term,
): boolean {
  const { currentTerm, votedFor } = board[server - 1] as LogBoardState[number]
  // A server that received a vote was a candidate, so it voted for itself.
  if (server !== candidate && listLogBoardVotesInTerm(board, term).some((vote) => vote.votedFor === server))
    return false
  if (currentTerm === null || currentTerm > term) return true
  return currentTerm === term && (votedFor === null || votedFor === candidate)
}

/** Whether the terms and votes in `board` allow `server` to have been a candidate in `term`. */
export const couldHaveBeenCandidate = (board: LogBoardState, server: ServerId, term: Term): boolean =>
  couldHaveVotedFor(board, server, server, term)

/** Whether a candidate's own vote and those of `otherVoters` are a majority of the board's servers (§5.2). */
export const winsElection = (otherVoters: readonly ServerId[], board: LogBoardState): boolean =>
  otherVoters.length + 1 > board.length / 2

/**
 * Checks the votes entered for `term`, and returns `null` if they are impossible. Otherwise, returns the servers that
 * must have learned of the term from the reply to a request of their own. The list is empty if no server must.
 *
 * A server can enter a term without voting in three ways: it hears from the term's leader, it rejects a candidate with
 * an outdated log, or it sees the term in a reply. The result lists the servers for which only the third is possible.
 * @param logEnds Each server's last entry at the start of the term.
 * @param leader The term's leader, or `null` if nobody won.
 * @param leastUpToDate The end of each server's least up-to-date log during the term. A voter with the log `1 3`
 * rejects a candidate with `1 2`. If that candidate wins anyway and overwrites the voter's log with `1 2`, the voter
 * can still grant a delayed request.
 */
export function findServersLearningTermFromReply(
  board: LogBoardState,
  term: Term,
  logEnds: readonly LogEndPosition[],
  leader: ServerId | null,
  leastUpToDate = logEnds,
): readonly ServerId[] | null {
  const learnedFromReply: ServerId[] = []
  for (const { server, votedFor } of listLogBoardVotesInTerm(board, term)) {
    if (votedFor === server) continue
    if (votedFor === 'nobody') {
      const couldLearnFromRequest =
        leader !== null || findRejectedCandidate(board, term, logEnds, server) !== null
      if (couldLearnFromRequest) continue
      if (!couldHaveLearnedTermFromReply(board, server, term)) return null
      learnedFromReply.push(server)
    } else {
      const isVotePossible =
        couldHaveBeenCandidate(board, votedFor, term) &&
        isLogEndUpToDate(logEndOf(logEnds, votedFor), logEndOf(leastUpToDate, server))
      if (!isVotePossible) return null
    }
  }
  return learnedFromReply
}

/** Whether `server` could have sent a request in an earlier term, and seen `term` in the reply. */
function couldHaveLearnedTermFromReply(board: LogBoardState, server: ServerId, term: Term): boolean {
  // No request is sent before term 1.
  if (term === 1) return false
  // A term exists only once some candidate has started it.
  const otherServers = board.map((_, s) => serverId(s + 1)).filter((id) => id !== server)
  return otherServers.some((id) => couldHaveBeenCandidate(board, id, term))
}

/** Returns a possible candidate in `term` that `server` would reject for its outdated log, or `null`. */
export function findRejectedCandidate(
  board: LogBoardState,
  term: Term,
  logEnds: readonly LogEndPosition[],
  server: ServerId,
): ServerId | null {
  const candidatePosition = logEnds.findIndex(
    (candidateLogEnd, s) =>
      !isLogEndUpToDate(candidateLogEnd, logEndOf(logEnds, server)) &&
      couldHaveBeenCandidate(board, serverId(s + 1), term),
  )
  return candidatePosition < 0 ? null : serverId(candidatePosition + 1)
}

const logEndOf = (logEnds: readonly LogEndPosition[], server: ServerId): LogEndPosition =>
  logEnds[server - 1] as LogEndPosition
