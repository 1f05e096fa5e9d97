// Answers "Is this entry safe?" for a board. An entry can be lost exactly if a server that lacks it can become the
// leader. The possibilities are tried from the simplest:
// 1. Such a server can win an election now.
// 2. It is down, and can win after it restarts.
// 3. It can win after all crashed servers restart.
// 4. It can win after other leaders have changed the voters' logs.
//
// An example of case 4, with each entry written as its term:
//
//   S1: 1 2 4    S2: empty    S3: 1 5    S4: 3    S5: 1 2 4 4
//
// Only S4 and the empty S2 lack the entry from term 1. S4 cannot win now, because only S2 would vote for it. But S1 can
// win, with the votes of S2 and S4. As the leader, it replaces S3's conflicting entry 5 with its own entry 2, and then
// crashes. S3's log, now `1 2`, is older than S4's. So S2 and S3 elect S4, which overwrites the entry from term 1.

import { dequal } from 'dequal'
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
  /** Whether the election needs all crashed servers to restart first. */
  readonly votersMustRestart: boolean
  /** Set if the loss takes several elections (case 4). `voters` is then empty, because they are not worked out. */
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
  const toPlan = ({ server, voters }: LogBasedElectionResult, { votersMustRestart = false } = {}) => ({
    winner: server,
    voters,
    winnerMustRestart: board[server - 1]?.up === false,
    votersMustRestart,
  })
  const afterOwnRestart = predictElectionsAfterOwnRestart(board)
  const winner =
    predictElectionsFromLogs(board).find(winsWithoutEntry) ?? afterOwnRestart.find(winsWithoutEntry)
  if (winner !== undefined) return toPlan(winner)
  const allUp = board.map((state) => ({ ...state, up: true }))
  const winnerIfAllUp = predictElectionsFromLogs(allUp).find(winsWithoutEntry)
  if (winnerIfAllUp !== undefined) return toPlan(winnerIfAllUp, { votersMustRestart: true })
  return findLaterOverwritePlan(allUp, cell)
}

/** Returns how each crashed server would fare in an election if it alone restarted. */
function predictElectionsAfterOwnRestart(board: LogBoardState): LogBasedElectionResult[] {
  return board.flatMap((state, position) => {
    if (state.up) return []
    const restarted = board.with(position, { ...state, up: true })
    return predictElectionsFromLogs(restarted).filter(({ server }) => server === serverId(position + 1))
  })
}

/**
 * Finds a loss that takes several elections. A leader that has the entry never removes it, but it may replace a
 * follower's later entries with older ones and then crash. That follower can then vote for a server that it
 * would have rejected.
 *
 * The set of possible leaders starts with the servers that can win now. It grows by one server at a time, until a
 * server without the entry joins it or no more can join.
 *
 * To test a candidate, cut every possible leader's log back until it is no more up-to-date than the candidate's. A
 * server that held such a cut log would vote for the candidate. But a leader can shorten a follower's log only where
 * the two logs conflict, so the test is whether two of the cut logs differ.
 *
 * If the cut logs of leaders A and B differ, the candidate can win:
 * 1. A and B each append an entry, which keeps them electable.
 * 2. A copies its log to the other servers.
 * 3. B overwrites the copies from the point of conflict with a single old entry. Those servers can now vote for the
 *    candidate.
 *
 * If the cut logs are all the same, no possible leader can make another's log old enough to vote for the candidate.
 * That leaves the servers that are not possible leaders, and they are not a majority.
 *
 * In the example above, testing S4 cuts S1's log back to `1 2` and S3's to `1`. These differ, so S4 can win.
 */
function findLaterOverwritePlan(board: LogBoardState, cell: LogBoardCell): LogEntryOverwritePlan | null {
  const winners = predictElectionsFromLogs(board).filter(({ wins }) => wins)
  const possibleLeaders = new Set(winners.map(({ server }) => server))
  const logOf = (server: ServerId) => board[server - 1]?.log ?? []
  const canWinLater = (candidate: ServerId) => {
    if (possibleLeaders.has(candidate)) return false
    const candidateLogEnd = getLogEnd(logOf(candidate))
    const cutBack = (log: readonly Term[]) =>
      log.filter((_, i) => isLogEndUpToDate(candidateLogEnd, getLogEnd(log, i + 1)))
    const cutLogs = [...possibleLeaders].map((id) => cutBack(logOf(id)))
    return cutLogs.some((log) => !dequal(log, cutLogs[0]))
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
    possibleLeaders.add(winner)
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
  const latestTerm = Math.max(...cluster.ids.map((id) => cluster.server(id).currentTerm))
  cluster.startElection(winner, (latestTerm + 1) as Term, cluster.ids)
  cluster.runUntil(() => cluster.server(winner).role === 'leader')
  // The winner appends one entry, and replicates its log to every server.
  const newLength = cluster.server(winner).log.length + 1
  cluster.write(winner, newLength, board)
  cluster.runUntil(() => cluster.ids.every((id) => cluster.isEqualUpTo(newLength, id, winner)))
  return { setup: cluster.setup, end: cluster.now }
}
