import type { CommitStatus } from '#analysis/log-board/analyze.ts'
import { type LogBoardCell, type LogBoardState, toShownIndex } from '#analysis/log-board/board.ts'
import { findServersWithEntry, type LogEntryOverwritePlan } from '#analysis/log-board/entry-loss.ts'
import {
  describeElectionResultFromLogs,
  describeLeaderHistory,
  describeWhetherEntryIsSafe,
  formatVerdict,
} from '#content/narration/log-board.ts'
import { explainUnreachableLogs } from '#content/narration/log-board-unreachable.ts'
import type { ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/** The puzzles' logs in their URL encoding, easiest first. A test checks them against `generateLogPuzzles`. */
export const LOG_PUZZLES: readonly string[] = [
  '112.111.1',
  '3.44.4',
  '1113.21.222',
  '44.46.4',
  '11.1.111',
  '1.13.11d',
  '111.22.2225d.226.221',
  '12.12222.1222',
  '2244.2246.224',
  '24444446.24554d.24558',
  '13333.15.13',
  '1111.11.114d',
  '22556d.22.222',
  '114.116.14',
  '33.35.3336.33.38',
  '2.22224.2225.2.1',
  '11345d.1134.114',
  '1244.124446.1244447d',
  '46.45.4558.49.455',
  '24.35d.336',
]

/** URL path segment that opens logs as a quiz instead of in the editor, as in `#/board/ask/112.11.1`. */
export const PUZZLE_ROUTE_PREFIX = 'ask/'

/** Returns the ID under which a solved puzzle is saved in the user's progress. */
export const puzzleProgressId = (logs: string): string => `board/${logs}`

/** The user's answers to a log puzzle. `null` marks an unanswered question. */
export interface PuzzleGuess {
  readonly isReachable: boolean | null
  readonly winners: readonly ServerId[]
  readonly commitStatus: CommitStatus | null
}

/** The initial state of a log puzzle's form, with no question answered. */
export const EMPTY_PUZZLE_GUESS: PuzzleGuess = { isReachable: null, winners: [], commitStatus: null }

/**
 * Whether the user has answered enough to submit a puzzle. If they say that the logs are impossible, the
 * other questions do not apply.
 */
export const isPuzzleGuessComplete = (
  { isReachable, commitStatus }: PuzzleGuess,
  cell: LogBoardCell | null,
): boolean => isReachable === false || (isReachable === true && (commitStatus !== null || cell === null))

/** Returns an explanation for each wrong answer in a guess, or an empty array if all are correct. */
export function explainPuzzleMistakes(
  { isReachable, winners, commitStatus }: PuzzleGuess,
  analysis: AnalyzedLogs,
  cell: LogBoardCell | null,
): string[] {
  const { result, board, losses } = analysis
  if (result.kind === 'impossible')
    return isReachable
      ? [joinSentences(t('These logs cannot occur.'), ...explainUnreachableLogs(result.why, board).sentences)]
      : []
  if (result.kind === 'undecided') return []
  if (isReachable === false)
    return [
      joinSentences(
        t(/* id: puzzleReachable */ 'These logs can occur.'),
        describeLeaderHistory(result.history),
      ),
    ]
  const winnerMistakes = result.candidates
    .filter(({ server, wins }) => wins !== winners.includes(server))
    .map((candidate) => formatVerdict(describeElectionResultFromLogs(candidate, board.length)))
  const actualStatus =
    cell === null ? null : (result.commitStatuses[cell.server - 1]?.[cell.index - 1] ?? null)
  if (cell === null || actualStatus === null || actualStatus === commitStatus) return winnerMistakes
  const loss = losses[cell.server - 1]?.[cell.index - 1] ?? null
  return [...winnerMistakes, explainCommitStatus(actualStatus, board, cell, loss)]
}

function explainCommitStatus(
  status: CommitStatus,
  board: LogBoardState,
  cell: LogBoardCell,
  loss: LogEntryOverwritePlan | null,
): string {
  const index = toShownIndex(board, cell.index)
  if (status === 'yes')
    return t(
      /* id: puzzleDefinitelyCommitted */ 'Entry {index} is definitely committed. Every run that produces these logs commits it.',
      {
        index,
      },
    )
  if (status === 'maybe')
    return t(
      'Entry {index} may or may not be committed. It is stored on a majority, but the logs do not show the term in which it reached that majority.',
      { index },
    )
  const holders = findServersWithEntry(board, cell).length
  return joinSentences(
    t('Entry {index} is not committed.', { index }),
    loss === null
      ? t('No run that produces these logs commits the entry.')
      : describeWhetherEntryIsSafe(status, holders, board.length, loss).reason,
  )
}
