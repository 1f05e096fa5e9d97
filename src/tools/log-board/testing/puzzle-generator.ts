import {
  getLogEnd,
  isLogEndUpToDate,
  type LogBoardState,
  predictElectionsFromLogs,
} from '#analysis/logs/board.ts'
import { runRandomRaftModel } from '#analysis/logs/random-model.ts'
import { term } from '#core/base/ids.ts'
import { RandomPurpose, randomIntBetween } from '#core/base/random.ts'
import { computeCommitStatuses } from '../model/analyze.ts'
import { findLeaderHistoryProducingLogs } from '../model/history.ts'
import { encodeClusterLogsForUrl } from '../model/notation/board-url.ts'
import { findUnreachableLogsReason, type UnreachableLogsReason } from '../model/unreachable.ts'

const PUZZLE_COUNT = 20
const UNREACHABLE_PUZZLE_NUMBERS = [3, 7, 10, 14, 17, 20]
const SEED_COUNT = 8000
const [EASIEST, HARDEST] = [8, 23]

interface Difficulty {
  /** Whether a correct cluster can produce the logs. */
  readonly isReachable: boolean
  readonly points: number
}

/**
 * Generates the URL-encoded logs for the log puzzles, easiest first and evenly spread in difficulty. The logs
 * come from random cluster histories, some of them mutated.
 */
export function generateLogPuzzles(): string[] {
  const found = new Map<string, Difficulty>()
  for (let seed = 1; seed <= SEED_COUNT; seed++) {
    const board = boardFor(seed)
    const difficulty = ratePuzzleDifficulty(board)
    if (difficulty !== null) found.set(encodeClusterLogsForUrl(board), difficulty)
  }
  const puzzles: string[] = []
  for (let i = 0, minPoints = 0; i < PUZZLE_COUNT; i++) {
    const targetPoints = EASIEST + ((HARDEST - EASIEST) * i) / (PUZZLE_COUNT - 1)
    const isReachable = !UNREACHABLE_PUZZLE_NUMBERS.includes(i + 1)
    const [next] = [...found]
      .filter(([, rating]) => rating.isReachable === isReachable && rating.points >= minPoints)
      .sort(([, a], [, b]) => Math.abs(a.points - targetPoints) - Math.abs(b.points - targetPoints))
    if (next === undefined) break
    puzzles.push(next[0])
    found.delete(next[0])
    minPoints = next[1].points
  }
  return puzzles
}

function boardFor(seed: number): LogBoardState {
  const pick = (drawIndex: number, max: number) =>
    randomIntBetween(seed, RandomPurpose.Search, 2, drawIndex, 0, max)
  const { board } = runRandomRaftModel(seed, pick(0, 2) === 0 ? 3 : 5, 3 + pick(1, 4), 3 + pick(2, 2))
  const latest = Math.max(0, ...board.flatMap(({ log }) => log))
  const down = pick(3, 2) === 0 ? pick(4, board.length - 1) : -1
  const isMutated = pick(5, 1) === 0
  return board.map(({ log }, s) => {
    // A mutation either appends an entry of a new term or replaces the last entry with another server's.
    const mutations = [
      [...log, latest + 1 + s],
      [...log.slice(0, -1), board[pick(6, board.length - 1)]?.log.at(-1) ?? term(1)],
    ]
    const other = isMutated && log.length > 0 ? mutations[pick(10 + s, 4)] : undefined
    return {
      log: (other ?? log).map((value) => term(value)),
      currentTerm: null,
      votedFor: null,
      up: s !== down,
    }
  })
}

const POINTS_BY_REASON: Readonly<Partial<Record<UnreachableLogsReason['kind'], number>>> = {
  TermsFall: 0,
  TermAhead: 0,
  EntriesBefore: 7,
  TwoLeaders: 9,
  NoMajority: 12,
  NoCandidate: 0,
  WrongVote: 0,
}

/** Scores how hard the logs are as a puzzle (higher is harder). Returns `null` if they make a poor puzzle. */
export function ratePuzzleDifficulty(board: LogBoardState): Difficulty | null {
  const logs = new Set(board.map(({ log }) => `${log}`))
  if (logs.size < 3 || board.some(({ log }) => log.length === 0)) return null
  const size =
    board.length +
    Math.max(...board.map(({ log }) => log.length)) +
    new Set(board.flatMap(({ log }) => log)).size
  if (findLeaderHistoryProducingLogs(board) === null) {
    const reason = findUnreachableLogsReason(board)
    return reason === null
      ? null
      : { isReachable: false, points: size + (POINTS_BY_REASON[reason.kind] ?? 0) }
  }
  const candidates = predictElectionsFromLogs(board)
  const winners = candidates.filter(({ wins }) => wins).length
  if (winners === 0 || winners === candidates.filter(({ up }) => up).length) return null
  // Two classic traps earn extra points: a short log that beats a longer one, and an unsafe entry on a
  // majority.
  const short = board.filter(({ log }) =>
    board.some(
      (other) => other.log.length > log.length && isLogEndUpToDate(getLogEnd(log), getLogEnd(other.log)),
    ),
  )
  const unsafe = computeCommitStatuses(board)
    .flat()
    .filter((commitStatus) => commitStatus === 'maybe')
  const isDown = board.some(({ up }) => !up)
  return {
    isReachable: true,
    points: size + 2 * short.length + Math.min(4, unsafe.length) + (isDown ? 2 : 0),
  }
}
