import { type Micros, type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/script.ts'
import type { LogBoardCell, LogBoardState } from './board.ts'
import { type LogBasedElectionResult, predictElectionsFromLogs } from './board.ts'
import { commonPrefixLength } from './history.ts'
import { ScriptedCluster } from './scripted-cluster.ts'

/** A possible election whose winner lacks a given log entry and would therefore overwrite it. */
export interface LogEntryOverwritePlan {
  readonly winner: ServerId
  readonly voters: readonly ServerId[]
  /** Whether the winner is crashed and has to restart before the election. */
  readonly winnerMustRestart: boolean
  readonly votersMustRestart: boolean
}

/**
 * Finds a server that lacks the entry at `cell` and can win an election, preferring fewer restarts. Returns
 * `null` if there is none, although an uncommitted entry could still be lost later.
 */
export function findLogEntryOverwritePlan(
  board: LogBoardState,
  cell: LogBoardCell,
): LogEntryOverwritePlan | null {
  const lacks = ({ server, wins }: LogBasedElectionResult) => wins && !hasEntry(board, server, cell)
  const winner = predictElectionsFromLogs(board).find(lacks)
  if (winner !== undefined)
    return {
      winner: winner.server,
      voters: winner.voters,
      winnerMustRestart: false,
      votersMustRestart: false,
    }
  for (const [s, { up }] of board.entries()) {
    const restarted = board.map((candidate, other) => (other === s ? { ...candidate, up: true } : candidate))
    const candidate = predictElectionsFromLogs(restarted)[s]
    if (!up && candidate !== undefined && lacks(candidate))
      return {
        winner: candidate.server,
        voters: candidate.voters,
        winnerMustRestart: true,
        votersMustRestart: false,
      }
  }
  const last = predictElectionsFromLogs(board.map((candidate) => ({ ...candidate, up: true }))).find(lacks)
  if (last === undefined) return null
  const winnerMustRestart = board[last.server - 1]?.up === false
  return { winner: last.server, voters: last.voters, winnerMustRestart, votersMustRestart: true }
}

function hasEntry(board: LogBoardState, server: ServerId, { server: holder, index }: LogBoardCell): boolean {
  return commonPrefixLength(board[server - 1]?.log ?? [], board[holder - 1]?.log ?? []) >= index
}

/**
 * Builds a run that shows an entry being lost: all crashed servers restart, then the plan's winner is elected
 * and overwrites the entry. Returns the run's configuration and end time.
 */
export function simulateEntryLoss(
  board: LogBoardState,
  initial: SimulationConfig['initial'],
  { winner }: LogEntryOverwritePlan,
): { setup: SimulationConfig; end: Micros } {
  const cluster = new ScriptedCluster(board.length, { initial })
  for (const [s, { up }] of board.entries())
    if (!up) cluster.intervene({ kind: 'Crash', server: serverId(s + 1) })
  for (const [s, { up }] of board.entries())
    if (!up) cluster.intervene({ kind: 'Restart', server: serverId(s + 1) })
  const latest = Math.max(...cluster.ids.map((id) => cluster.server(id).currentTerm))
  cluster.startElection(winner, (latest + 1) as Term, cluster.ids)
  cluster.runUntil(() => cluster.server(winner).role === 'leader')
  const length = cluster.server(winner).log.length + 1
  cluster.write(winner, length)
  cluster.runUntil(() => cluster.ids.every((id) => cluster.isEqualUpTo(length, id, winner)))
  return { setup: cluster.setup, end: cluster.now }
}
