import type { CommitStatus } from '../../analysis/log-board/analyze.ts'
import type { LogBoardCell } from '../../analysis/log-board/board.ts'
import type { LogEntryOverwritePlan } from '../../analysis/log-board/entry-loss.ts'
import {
  describeElectionResultFromLogs,
  describeLeaderHistory,
  describeWhetherEntryIsSafe,
  explainUnreachableLogs,
} from '../../content/narration/log-board.ts'
import { formatNodeName, type ServerId } from '../../core/base/ids.ts'
import { findServersWithEntry } from './analysis.ts'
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
    return isReachable ? [`These logs cannot occur. ${explainUnreachableLogs(result.why).text}`] : []
  if (result.kind === 'undecided') return []
  if (isReachable === false) return [`These logs can occur. ${describeLeaderHistory(result.history)}`]
  const winnerMistakes = result.candidates
    .filter(({ server, wins }) => wins !== winners.includes(server))
    .map(
      (candidate) =>
        `${formatNodeName(candidate.server)} ${describeElectionResultFromLogs(candidate, board.length)}.`,
    )
  const actualStatus =
    cell === null ? null : (result.commitStatuses[cell.server - 1]?.[cell.index - 1] ?? null)
  if (cell === null || actualStatus === null || actualStatus === commitStatus) return winnerMistakes
  const loss = losses[cell.server - 1]?.[cell.index - 1] ?? null
  const holders = findServersWithEntry(board, cell).length
  return [
    ...winnerMistakes,
    `Entry ${cell.index} ${COMMIT_STATUS_PHRASES[actualStatus]}. ${explainCommitStatus(actualStatus, holders, analysis, loss)}`,
  ]
}

function explainCommitStatus(
  commitStatus: CommitStatus,
  holders: number,
  { board }: AnalyzedLogs,
  loss: LogEntryOverwritePlan | null,
): string {
  if (commitStatus === 'yes') return 'Every run that ends in these logs commits it.'
  if (commitStatus === 'maybe') return 'A majority has it, but the logs do not tell when it got there.'
  if (loss === null) return 'No run that ends in these logs commits it.'
  return describeWhetherEntryIsSafe(commitStatus, holders, board.length, loss).replace(/^No\. /, '')
}

/** User-facing text for each commit status, completing a sentence such as "Entry 3 …". */
export const COMMIT_STATUS_PHRASES = {
  yes: 'is certainly committed',
  maybe: 'may be committed',
  no: 'is not committed',
} as const
