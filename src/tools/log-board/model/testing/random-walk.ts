import type { LogBoardState } from '#analysis/logs/board.ts'
import { commonPrefixLength } from '#analysis/logs/board.ts'
import { runRandomRaftModel } from '#analysis/logs/random-model.ts'
import { analyzeLogBoard } from '../analyze.ts'
import { serializeLogBoardState } from './boards.ts'

/** Checks `analyzeLogBoard` against one random Raft execution per seed. Returns the mismatches. */
export function checkLogBoardAgainstRandomRuns(seeds: readonly number[]): string[] {
  return seeds.flatMap((seed) => {
    const { board, committed } = runRandomRaftModel(seed, serversFor(seed), 8, 6)
    const analysis = analyzeLogBoard(board)
    const label = `seed ${seed}, ${serializeLogBoardState(board)}`
    if (analysis.kind !== 'possible') return [`${label}: ${analysis.kind}`]
    return analysis.commitStatuses.flatMap((statuses, s) =>
      statuses.flatMap((status, i) => {
        const isCommitted = commonPrefixLength(board[s]?.log ?? [], committed) > i
        return status === (isCommitted ? 'no' : 'yes')
          ? [`${label}: S${s + 1}, entry ${i + 1}: ${status}`]
          : []
      }),
    )
  })
}

const serversFor = (seed: number): number => 2 + (seed % 4)

/** Returns the final logs, terms and votes of a random Raft execution with two to five servers. */
export const randomReachableLogBoard = (seed: number): LogBoardState =>
  runRandomRaftModel(seed, serversFor(seed), 8, 6).board
