// People draw only the logs that matter, such as a leader's and one follower's. This finds the rest of the cluster.

import {
  commonPrefixLength,
  getLogBoardNumbering,
  getServerLabel,
  isSameLabel,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { MAX_SERVERS, type Term } from '#core/base/ids.ts'
import { findHistoryReachingCommitIndex, listCommittedTerms } from './claims.ts'
import { buildExampleRun, type ExampleRun } from './example-run.ts'

/** A cluster that includes the user's servers, and a run that leaves them in exactly the state that was entered. */
export interface LargerCluster extends ExampleRun {
  /** The user's servers, followed by the added ones. */
  readonly board: LogBoardState
}

type Log = readonly Term[]

/**
 * Adds servers to `board` until a correct cluster can reach it. Tries the odd sizes up to `MAX_SERVERS`, smallest
 * first, with a few choices of logs for each. `null` therefore proves nothing.
 *
 * N logs without votes or a commit index need at most 2N − 1 servers, unless they break a rule that holds in every
 * cluster. The server with the most entries from a term can have led it, with the votes of the N − 1 added servers.
 */
export function findLargerCluster(board: LogBoardState): LargerCluster | null {
  const nextOddSize = board.length + 1 + (board.length % 2)
  for (let size = nextOddSize; size <= MAX_SERVERS; size += 2)
    for (const logs of listLogsToAdd(board, size - board.length)) {
      const larger = withAddedServers(board, logs)
      const history = mayBeReachable(larger) ? findHistoryReachingCommitIndex(larger) : null
      const run = history && buildExampleRun(larger, history)
      if (run?.replay.matchesCommitIndex) return { ...run, board: larger }
    }
  return null
}

/** Votes make a failing search very slow, so this tries a board that has any without them. */
const mayBeReachable = (board: LogBoardState): boolean =>
  board.every(({ votedFor }) => votedFor === null) ||
  findHistoryReachingCommitIndex(board.map((server) => ({ ...server, votedFor: null }))) !== null

/**
 * Returns the choices of `count` logs to try. Short logs come first, because their servers can vote for every leader.
 * But a vote or a commit index can rule out that a server led a term, and a copy of its log lets another one lead.
 */
function listLogsToAdd(board: LogBoardState, count: number): Log[][] {
  const shortLog = findShortLog(board)
  const copies = board
    .filter(({ votedFor, commitIndex }) => votedFor !== null || commitIndex !== undefined)
    .map(({ log }) => log)
  const choices = [[], ...copies.map((log) => [log]), copies].map((first) =>
    Array.from({ length: count }, (_, i) => first[i] ?? shortLog),
  )
  return [...new Map(choices.map((logs) => [JSON.stringify(logs), logs])).values()]
}

/** Returns the entries that all logs start with or, if they are more, the committed ones, which need a majority. */
function findShortLog(board: LogBoardState): Log {
  const onEveryServer = board.map(({ log }) => log).reduce((a, b) => a.slice(0, commonPrefixLength(a, b)))
  const committed = listCommittedTerms(board)
  return committed.length > onEveryServer.length ? committed : onEveryServer
}

/** Appends a running server for each log. If its default name is taken, it gets the first free one of S1, S2 and so on. */
export function withAddedServers(board: LogBoardState, logs: readonly Log[]): LogBoardState {
  const { firstIndex } = getLogBoardNumbering(board)
  const servers = [...board]
  const isFree = (name: string) => !servers.some((_, s) => isSameLabel(getServerLabel(servers, s + 1), name))
  for (const log of logs) {
    const label = isFree(`S${servers.length + 1}`)
      ? undefined
      : servers.map((_, s) => `S${s + 1}`).find(isFree)
    servers.push({
      log,
      currentTerm: null,
      votedFor: null,
      up: true,
      ...(label !== undefined && { label }),
      ...(firstIndex !== 1 && { firstIndex }),
    })
  }
  return servers
}
