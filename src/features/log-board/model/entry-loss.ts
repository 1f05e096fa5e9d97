import {
  commonPrefixLength,
  getLogEnd,
  isLogEndUpToDate,
  type LogBasedElectionResult,
  type LogBoardCell,
  type LogBoardState,
  predictElectionsFromLogs,
} from '#analysis/logs/board.ts'
import { ScriptedCluster } from '#analysis/logs/scripted-cluster.ts'
import { type Micros, type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'

/** A possible election whose winner lacks a given log entry and would therefore overwrite it. */
export interface LogEntryOverwritePlan {
  readonly winner: ServerId
  readonly voters: readonly ServerId[]
  /** Whether the winner is crashed and has to restart before the election. */
  readonly winnerMustRestart: boolean
  readonly votersMustRestart: boolean
  /** Set if the winner has no `voters` yet: other leaders must first replace later entries with older ones. */
  readonly needsOtherLeaders?: true
}

/**
 * Finds a server that lacks the entry at `cell` and can win an election, preferring fewer restarts. Returns
 * `null` if there is none, now or after other elections, so that the entry is safe. Assumes that no messages
 * are in flight.
 */
export function findLogEntryOverwritePlan(
  board: LogBoardState,
  cell: LogBoardCell,
): LogEntryOverwritePlan | null {
  const winsWithoutEntry = ({ server, wins }: LogBasedElectionResult) =>
    wins && !hasEntry(board, server, cell)
  const toPlan = ({ server, voters }: LogBasedElectionResult, votersMustRestart: boolean) => ({
    winner: server,
    voters,
    winnerMustRestart: board[server - 1]?.up === false,
    votersMustRestart,
  })
  const afterOwnRestart = board.flatMap((state, s) =>
    state.up ? [] : (predictElectionsFromLogs(board.with(s, { ...state, up: true }))[s] ?? []),
  )
  const winner =
    predictElectionsFromLogs(board).find(winsWithoutEntry) ?? afterOwnRestart.find(winsWithoutEntry)
  if (winner !== undefined) return toPlan(winner, false)
  const allUp = board.map((candidate) => ({ ...candidate, up: true }))
  const winnerIfAllUp = predictElectionsFromLogs(allUp).find(winsWithoutEntry)
  return winnerIfAllUp === undefined ? findLaterOverwritePlan(allUp, cell) : toPlan(winnerIfAllUp, true)
}

/**
 * Finds a loss that takes several elections. A leader that has the entry never removes it, but it may replace a
 * follower's later entries with older ones and then crash. That follower can then vote for a server that it
 * would have rejected.
 *
 * Cut every possible leader's log back until it is no more up-to-date than a candidate's. If two of the results
 * differ, the candidate can win: both leaders append an entry, which keeps them electable, one copies its log
 * to the other servers, and the other overwrites those copies with a single old entry. If the results are all
 * the same, no leader can make another vote for the candidate, and the remaining servers are not a majority.
 */
function findLaterOverwritePlan(board: LogBoardState, cell: LogBoardCell): LogEntryOverwritePlan | null {
  const leaders = new Set(predictElectionsFromLogs(board).flatMap(({ server, wins }) => (wins ? server : [])))
  const logOf = (server: ServerId) => board[server - 1]?.log ?? []
  const canWinLater = (candidate: ServerId) => {
    const end = getLogEnd(logOf(candidate))
    const cutBack = (log: readonly Term[]) =>
      log.filter((_, i) => isLogEndUpToDate(end, getLogEnd(log, i + 1)))
    return !leaders.has(candidate) && new Set([...leaders].map((id) => cutBack(logOf(id)).join())).size > 1
  }
  const ids = board.map((_, s) => serverId(s + 1))
  for (let winner = ids.find(canWinLater); winner !== undefined; winner = ids.find(canWinLater)) {
    if (!hasEntry(board, winner, cell))
      return {
        winner,
        voters: [],
        winnerMustRestart: false,
        votersMustRestart: false,
        needsOtherLeaders: true,
      }
    leaders.add(winner)
  }
  return null
}

/** Returns a way to lose each entry, by server and then by log position, or `null` where the entry is safe. */
export const listLogEntryOverwritePlans = (board: LogBoardState): (LogEntryOverwritePlan | null)[][] =>
  board.map(({ log }, s) =>
    log.map((_, i) => findLogEntryOverwritePlan(board, { server: serverId(s + 1), index: i + 1 })),
  )

/** Returns the servers whose logs contain the given entry and all entries before it. */
export const findServersWithEntry = (board: LogBoardState, cell: LogBoardCell): readonly ServerId[] =>
  board.map((_, s) => serverId(s + 1)).filter((server) => hasEntry(board, server, cell))

function hasEntry(board: LogBoardState, server: ServerId, { server: holder, index }: LogBoardCell): boolean {
  return commonPrefixLength(board[server - 1]?.log ?? [], board[holder - 1]?.log ?? []) >= index
}

/**
 * Builds a run that shows an entry being lost: all crashed servers restart, then the plan's winner is elected
 * and overwrites the entry. Returns the run's configuration and end time. The plan must not have `needsOtherLeaders`.
 */
export function simulateEntryLoss(
  board: LogBoardState,
  initial: SimulationConfig['initial'],
  { winner }: LogEntryOverwritePlan,
): { setup: SimulationConfig; end: Micros } {
  const cluster = new ScriptedCluster(board.length, { initial })
  for (const [s, { up }] of board.entries())
    if (!up) cluster.intervene({ kind: 'Restart', server: serverId(s + 1) })
  const latest = Math.max(...cluster.ids.map((id) => cluster.server(id).currentTerm))
  cluster.startElection(winner, (latest + 1) as Term, cluster.ids)
  cluster.runUntil(() => cluster.server(winner).role === 'leader')
  const length = cluster.server(winner).log.length + 1
  cluster.write(winner, length, board)
  cluster.runUntil(() => cluster.ids.every((id) => cluster.isEqualUpTo(length, id, winner)))
  return { setup: cluster.setup, end: cluster.now }
}
