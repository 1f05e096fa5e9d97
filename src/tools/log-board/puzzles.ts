import {
  getServerLabel,
  type LogBoardCell,
  type LogBoardState,
  predictElectionsFromLogs,
  toShownIndex,
} from '#analysis/logs/board.ts'
import type { ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { CommitStatus } from './model/analyze.ts'
import { findServersWithEntry, type LogEntryOverwritePlan } from './model/entry-loss.ts'
import {
  describeElectionResultFromLogs,
  describeLeaderHistory,
  describeWhetherEntryIsSafe,
} from './model/text/answers.ts'
import { withServerLabels } from './model/text/server-labels.ts'
import { explainUnreachableLogs } from './model/text/unreachable.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/** The user's answers to a log puzzle. `null` marks an unanswered question. */
export interface PuzzleGuess {
  readonly isReachable: boolean | null
  /** The servers that the user thinks can win an election. */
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
  if (result.kind === 'impossible') {
    if (!isReachable) return []
    const { sentences } = withServerLabels(board, () => explainUnreachableLogs(result.why, board))
    return [joinSentences(t('These logs cannot occur in this cluster.'), ...sentences)]
  }
  // If the analysis could not decide, no answer counts as wrong.
  if (result.kind === 'undecided') return []
  if (isReachable === false)
    return [
      joinSentences(
        t(/* id: puzzleReachable */ 'These logs can occur.'),
        withServerLabels(board, () => describeLeaderHistory(result.history)),
      ),
    ]
  // A puzzle gives no terms or votes, so its reasons compare only the logs.
  const candidates = predictElectionsFromLogs(board)
  const hasFoundWinner = candidates.some(({ server, wins }) => wins && winners.includes(server))
  const winnerMistakes = candidates
    .filter(({ server, wins }) => wins !== winners.includes(server))
    .map((candidate) => {
      const { verdict, reason } = describeElectionResultFromLogs(candidate, board)
      const server = getServerLabel(board, candidate.server)
      const omission = hasFoundWinner
        ? t(/* id: puzzleAlsoWins */ '{server} can also win, but you did not select it.', { server })
        : t('{server} can win, but you did not select it.', { server })
      return joinSentences(candidate.wins ? omission : verdict, reason)
    })
  const actualStatus =
    cell === null ? null : (result.commitStatuses[cell.server - 1]?.[cell.index - 1] ?? null)
  if (cell === null || actualStatus === null || actualStatus === commitStatus) return winnerMistakes
  const loss = losses[cell.server - 1]?.[cell.index - 1] ?? null
  return [...winnerMistakes, explainCommitStatus(actualStatus, board, cell, loss)]
}

/** Explains an entry's true commit status. `loss` is an election that would overwrite the entry, if there is one. */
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
      : describeWhetherEntryIsSafe(status, holders, board, loss).reason,
  )
}
