import { expect, test } from 'vitest'
import { LOG_PUZZLES } from '#content/practice/log-puzzles.ts'
import { serverId } from '#core/base/ids.ts'
import { pickLogEntryToExplain } from './analysis.ts'
import { analyzeLogBoard } from './model/analyze.ts'
import { findLogEntryOverwritePlan } from './model/entry-loss.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'
import { EMPTY_PUZZLE_GUESS, explainPuzzleMistakes, isPuzzleGuessComplete } from './puzzles.ts'
import { generateLogPuzzles, ratePuzzleDifficulty } from './testing/puzzle-generator.ts'

function analyzeEncodedLogs(logs: string) {
  const decoded = decodeClusterLogsFromUrl(logs)
  if (!decoded.ok) throw new Error(decoded.sentence)
  const { board } = decoded
  const losses = board.map(({ log }, s) =>
    log.map((_, i) => findLogEntryOverwritePlan(board, { server: serverId(s + 1), index: i + 1 })),
  )
  return { board, result: analyzeLogBoard(board), losses }
}

test("the puzzles match the generator's output and are sorted by difficulty", { tags: 'slow' }, () => {
  expect(LOG_PUZZLES).toEqual(generateLogPuzzles())
  const points = LOG_PUZZLES.map((logs) => ratePuzzleDifficulty(analyzeEncodedLogs(logs).board)?.points ?? 0)
  expect(points).toEqual(points.toSorted((a, b) => a - b))
  expect(new Set(LOG_PUZZLES).size).toBe(20)
})

test.for(LOG_PUZZLES)('%s: correct answers are accepted and wrong ones explained', (logs) => {
  const analysis = analyzeEncodedLogs(logs)
  const { result } = analysis
  if (result.kind === 'undecided') throw new Error('it is not decided')
  if (result.kind === 'impossible') {
    expect(explainPuzzleMistakes({ ...EMPTY_PUZZLE_GUESS, isReachable: false }, analysis, null)).toEqual([])
    expect(explainPuzzleMistakes({ ...EMPTY_PUZZLE_GUESS, isReachable: true }, analysis, null)).toHaveLength(
      1,
    )
    return
  }
  const cell = pickLogEntryToExplain(analysis)
  const commitStatus =
    cell === null ? null : (result.commitStatuses[cell.server - 1]?.[cell.index - 1] ?? null)
  const winners = result.candidates.filter(({ wins }) => wins).map(({ server }) => server)
  const correctGuess = { isReachable: true, winners, commitStatus }
  expect(isPuzzleGuessComplete(correctGuess, cell)).toBe(true)
  expect(explainPuzzleMistakes(correctGuess, analysis, cell)).toEqual([])
  expect(explainPuzzleMistakes({ ...correctGuess, isReachable: false }, analysis, cell)).toHaveLength(1)
  expect(explainPuzzleMistakes({ ...correctGuess, winners: [] }, analysis, cell)).toHaveLength(winners.length)
})

test.for([
  [1, 'S2 can also win, but you did not select it. S1 and S3 vote for it.'],
  [3, 'S1 can win, but you did not select it. S3 votes for it.'],
] as const)('a guess of only S%i is told which winner it left out', ([id, mistake]) => {
  const guess = { isReachable: true, winners: [serverId(id)], commitStatus: null }
  expect(explainPuzzleMistakes(guess, analyzeEncodedLogs('44.46.4'), null)[0]).toBe(mistake)
})
