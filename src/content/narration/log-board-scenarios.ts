import {
  findLogBoardCommit,
  findLogBoardLeader,
  type LogBoardCell,
  type LogBoardState,
} from '#analysis/log-board/board.ts'
import { type LogEntryOverwritePlan, simulateEntryLoss } from '#analysis/log-board/entry-loss.ts'
import { type LeaderHistoryReplay, listVotersByTerm } from '#analysis/log-board/replay.ts'
import { logIndex, micros, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import {
  choosePlaybackSlowdown,
  DEFAULT_SCENARIO,
  ENGINE_VERSION,
  type Scenario,
} from '#core/scenario/scenario.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import { describeLeaderActionsInTerm } from './log-board.ts'

/**
 * Builds a scenario that shows how an empty cluster reaches the user-entered logs. It opens at the final
 * state and has one tour step per elected leader.
 */
export function buildScenarioProducingLogs(replay: LeaderHistoryReplay): Scenario {
  const { setup, end, termEnds } = replay
  const voters = listVotersByTerm(replay)
  const view = { at: end, skip: null, selection: null, slowdown: choosePlaybackSlowdown(end) }
  const stops = termEnds.map(
    ({ at, leaderTerm }): TourStep => ({
      at,
      skip: null,
      text: describeLeaderActionsInTerm(leaderTerm, voters.get(leaderTerm.term) ?? []),
      targets: [leaderTerm.leader, ...leaderTerm.recipients.map(({ server }) => server)].map((server) => ({
        kind: 'server',
        server,
      })),
      shows: ['logs'],
      question: null,
      notes: '',
    }),
  )
  return { ...setup, engine: ENGINE_VERSION, name: t('How these logs can arise'), view, stops }
}

/**
 * Builds a scenario that starts from the user-entered logs in `board`, with its leader and commit index.
 * Servers marked as down crash at time 0.
 */
export function buildScenarioStartingFromLogs(
  board: LogBoardState,
  { disks }: LeaderHistoryReplay,
): Scenario {
  const script = board.flatMap(({ up }, s) =>
    up ? [] : [{ at: micros(0), skip: 0, act: { kind: 'Crash', server: serverId(s + 1) } as const }],
  )
  const leader = findLogBoardLeader(board)
  const commit = findLogBoardCommit(board)
  const initial = disks.map((disk, s) => {
    const isLeader = leader?.server === s + 1
    // A leader has every committed entry (§5.4.1), even if the commit index was given for another server.
    const knowsCommit = commit !== null && (isLeader || commit.server === s + 1)
    return {
      ...disk,
      ...(knowsCommit && { commitIndex: logIndex(commit.index) }),
      ...(isLeader && { isLeader }),
    }
  })
  return { ...DEFAULT_SCENARIO, name: t('Starting from these logs'), servers: board.length, initial, script }
}

/** Builds a scenario that shows how one entry in the user-entered logs can be overwritten. */
export function buildEntryLossScenario(
  board: LogBoardState,
  start: Scenario,
  loss: LogEntryOverwritePlan,
  cell: LogBoardCell,
): Scenario {
  // The entry can be lost only if the current leader stops before it replicates anything more.
  const initial = start.initial?.map(({ isLeader: _, ...server }) => server) ?? null
  const { setup, end } = simulateEntryLoss(board, initial, loss)
  const view = { at: micros(0), skip: null, selection: null, slowdown: choosePlaybackSlowdown(end) }
  const term = board[cell.server - 1]?.log[cell.index - 1] ?? 0
  const name = t('How entry {index} from term {term} is lost', { index: cell.index, term })
  return { ...setup, engine: ENGINE_VERSION, name, view, stops: [] }
}
