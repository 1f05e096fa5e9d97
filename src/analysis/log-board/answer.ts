import type { LogBoardState } from './board.ts'
import { type CommitStatus, computeCommitStatuses } from './committed.ts'
import { type BoardElectionResult, predictBoardElections } from './electable.ts'
import { minimizeReplayScript } from './fewer-steps.ts'
import { findUnreachableReason, type UnreachableBoardReason } from './impossible.ts'
import { findBoardHistory } from './past.ts'
import { type BoardReplay, replayBoardHistory } from './play.ts'
import type { BoardHistory } from './reign.ts'
import { simplifyBoardHistory } from './shorten.ts'

/** All that the log board says about some logs. `src/content/narration/log-board.ts` puts it into words. */
export type LogBoardAnalysis = ReachableBoardAnalysis | UnreachableBoardAnalysis | UndecidedBoardAnalysis

/** The analysis of logs that a correct cluster can reach, including a history that produces them. */
export interface ReachableBoardAnalysis extends BoardDetails {
  readonly kind: 'possible'
  readonly history: BoardHistory
  /** A simulated run from empty logs to these logs. */
  readonly replay: BoardReplay
}

export interface UnreachableBoardAnalysis {
  readonly kind: 'impossible'
  readonly why: UnreachableBoardReason
}

/** No history was found, but one may exist: the search is incomplete for more than five servers. */
export interface UndecidedBoardAnalysis extends BoardDetails {
  readonly kind: 'undecided'
}

interface BoardDetails {
  readonly candidates: readonly BoardElectionResult[]
  /** The commit status of every entry, by server and then by log position. `null` where it is unknown. */
  readonly fates: readonly (readonly (CommitStatus | null)[])[]
}

/**
 * Determines whether a correct cluster can reach the board's logs. If so, also finds which servers can be
 * elected and which entries are committed.
 */
export function analyzeLogBoard(board: LogBoardState): LogBoardAnalysis {
  const candidates = predictBoardElections(board)
  const found = findBoardHistory(board)
  const history = found === null ? null : simplifyBoardHistory(board, found)
  const played = history === null ? null : replayBoardHistory(board, history)
  if (history !== null && played !== null)
    return {
      kind: 'possible',
      history,
      replay: minimizeReplayScript(board, played),
      candidates,
      fates: computeCommitStatuses(board),
    }
  const why = found === null ? findUnreachableReason(board) : null
  if (why !== null) return { kind: 'impossible', why }
  return { kind: 'undecided', candidates, fates: board.map(({ log }) => log.map(() => null)) }
}
