// People often enter only the logs that matter to them, such as a leader's and one follower's. Those servers may be
// unable to reach that state on their own, so this file looks for the rest of the cluster.
//
// For example, two servers cannot have the logs `1` and `2` (one entry each, from terms 1 and 2): the first would have
// refused to vote for the second. A third server with an empty log can have elected both.

import {
  commonPrefixLength,
  getLogBoardNumbering,
  getServerLabel,
  isSameLabel,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { MAX_SERVERS, type Term } from '#core/base/ids.ts'
import { buildExampleRun, type ExampleRun } from './example-run.ts'
import { findHistoryReachingCommitIndex, listCommittedTerms } from './leader-and-commit.ts'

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
 * Without votes or a commit index, N logs that some cluster can produce need at most N − 1 added servers. Together with
 * any one of the user's servers, those are a majority, so they can elect whichever leader a term needs.
 */
export function findLargerCluster(board: LogBoardState): LargerCluster | null {
  const nextOddSize = board.length % 2 === 0 ? board.length + 1 : board.length + 2
  for (let size = nextOddSize; size <= MAX_SERVERS; size += 2)
    for (const logs of listLogsToAdd(board, size - board.length)) {
      const larger = withAddedServers(board, logs)
      const history = mayBeReachable(larger) ? findHistoryReachingCommitIndex(larger) : null
      const run = history && buildExampleRun(larger, history)
      if (run?.replay.matchesCommitIndex) return { ...run, board: larger }
    }
  return null
}

/**
 * A quick test before the full search, which is very slow to fail if the user entered votes. A board that is
 * unreachable without its votes is also unreachable with them.
 */
const mayBeReachable = (board: LogBoardState): boolean =>
  board.every(({ votedFor }) => votedFor === null) ||
  findHistoryReachingCommitIndex(board.map((server) => ({ ...server, votedFor: null }))) !== null

/**
 * Returns the alternatives to try for the logs of `count` added servers. In the first, all of them are short, because
 * a server with a short log can vote for every leader. But a server for which the user entered a vote or a commit
 * index may be unable to have led some term. The other alternatives give an added server a copy of that server's log,
 * so that the added server can lead instead.
 */
function listLogsToAdd(board: LogBoardState, count: number): Log[][] {
  const shortLog = findShortLog(board)
  const copies = board
    .filter(({ votedFor, commitIndex }) => votedFor !== null || commitIndex !== undefined)
    .map(({ log }) => log)
  const padWithShortLogs = (logs: readonly Log[]) =>
    Array.from({ length: count }, (_, i) => logs[i] ?? shortLog)
  const alternatives = [
    padWithShortLogs([]),
    ...copies.map((log) => padWithShortLogs([log])),
    padWithShortLogs(copies),
  ]
  const distinctAlternatives = new Map(alternatives.map((logs) => [JSON.stringify(logs), logs]))
  return [...distinctAlternatives.values()]
}

/**
 * Returns the default log of an added server: the prefix that all entered logs share. If the committed prefix is
 * longer, returns that instead, because it has to remain on a majority.
 */
function findShortLog(board: LogBoardState): Log {
  const onEveryServer = board.map(({ log }) => log).reduce((a, b) => a.slice(0, commonPrefixLength(a, b)))
  const committed = listCommittedTerms(board)
  return committed.length > onEveryServer.length ? committed : onEveryServer
}

/** Appends a running server for each log. One whose default name is taken gets the first free one of S1, S2, … */
export function withAddedServers(board: LogBoardState, logs: readonly Log[]): LogBoardState {
  const { firstIndex } = getLogBoardNumbering(board)
  const servers = [...board]
  const isFree = (name: string) => !servers.some((_, s) => isSameLabel(getServerLabel(servers, s + 1), name))
  for (const log of logs) {
    // A server needs a label only if its default name is taken.
    const needsLabel = !isFree(`S${servers.length + 1}`)
    const label = needsLabel ? servers.map((_, s) => `S${s + 1}`).find(isFree) : undefined
    servers.push({
      log,
      currentTerm: null,
      votedFor: null,
      up: true,
      ...(label !== undefined && { label }),
      // Every server carries the index at which the user's logs start.
      ...(firstIndex !== 1 && { firstIndex }),
    })
  }
  return servers
}
