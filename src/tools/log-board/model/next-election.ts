// Answers "Who can win an election?" for a board. The logs decide whether a server can win (§5.4.1), and the terms and
// votes decide when. A server refuses a candidate from an earlier term (§5.1), and votes only once in a term (§5.2).

import {
  getLogEnd,
  type LogBasedElectionResult,
  type LogBoardState,
  predictElectionsFromLogs,
} from '#analysis/logs/board.ts'
import type { ServerId } from '#core/base/ids.ts'
import { winsElection } from './votes.ts'

/** How a server fares as the only candidate. A winner's `voters` are those of the election that it wins. */
export interface ElectionPrediction extends LogBasedElectionResult {
  /** Present if the server's log can win, but its next election leaves it without a majority or deposed. */
  readonly retry?: {
    /** The term of its second election, which no running server has reached yet. */
    readonly term: number
    /** What stops the first: `servers` have voted in its term, or are in a later one. Either way, that is `term - 1`. */
    readonly cause: 'already-voted' | 'later-term'
    readonly servers: readonly ServerId[]
  }
}

interface TermAndVote {
  readonly currentTerm: number
  readonly votedFor: ServerId | null
}

/**
 * Predicts each server's election.
 * @param disks The terms and votes that "Play from here" starts with, including those that the user left out.
 */
export function predictElections(
  board: LogBoardState,
  disks: readonly TermAndVote[] = assumeTermsAndVotes(board),
): readonly ElectionPrediction[] {
  const diskOf = (id: ServerId) => disks[id - 1] as TermAndVote
  const results = predictElectionsFromLogs(board)
  const running = results.filter(({ up }) => up).map(({ server }) => server)
  const latestTerm = Math.max(...running.map((id) => diskOf(id).currentTerm))
  const inLatestTerm = running.filter((id) => diskOf(id).currentTerm === latestTerm)
  return results.map((result): ElectionPrediction => {
    const nextTerm = diskOf(result.server).currentTerm + 1
    if (!result.wins || nextTerm > latestTerm) return result
    const term = latestTerm + 1
    // One reply from a later term makes the server step down, even if a majority has voted for it.
    if (nextTerm < latestTerm)
      return { ...result, retry: { term, cause: 'later-term', servers: inLatestTerm } }
    const alreadyVoted = result.voters.filter(
      (id) => inLatestTerm.includes(id) && diskOf(id).votedFor !== null,
    )
    const voters = result.voters.filter((id) => !alreadyVoted.includes(id))
    return winsElection(voters, board)
      ? { ...result, voters }
      : { ...result, retry: { term, cause: 'already-voted', servers: alreadyVoted } }
  })
}

/** Fills in a board that has no run: unless the user says otherwise, a server is in its last entry's term, with no vote. */
const assumeTermsAndVotes = (board: LogBoardState): TermAndVote[] =>
  board.map(({ log, currentTerm, votedFor }) => ({
    currentTerm: currentTerm ?? getLogEnd(log).term,
    votedFor: votedFor === 'nobody' ? null : votedFor,
  }))
