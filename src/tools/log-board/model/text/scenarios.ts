// Builds the scenarios with which the log board opens the simulator: how a board's logs can arise, a cluster that
// starts from them, and how one of their entries can be lost.

import {
  findLogBoardCommit,
  findLogBoardLeader,
  getLogBoardNumbering,
  type LogBoardCell,
  type LogBoardState,
  toShownIndex,
} from '#analysis/logs/board.ts'
import { withDisplayFormat } from '#core/base/display-format.ts'
import {
  formatNodeName,
  logIndex,
  MANUAL_CLIENT_ID,
  MAX_SERVER_NAME_LENGTH,
  micros,
  term,
  WORKLOAD_CLIENT_ID,
} from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { ENGINE_VERSION, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { type LogEntryOverwritePlan, simulateEntryLoss } from '../entry-loss.ts'
import { type LeaderHistoryReplay, listVotersByTerm } from '../replay.ts'
import { describeCommitInTerm, describeLeaderActionsInTerm } from './answers.ts'

/**
 * Builds a scenario that shows how an empty cluster reaches the user-entered logs. It opens at the final
 * state and has one step per elected leader.
 */
export function buildScenarioProducingLogs(board: LogBoardState, replay: LeaderHistoryReplay): Scenario {
  const names = nameSimulatedServers(board)
  const { setup, end, termEnds } = replay
  const voters = listVotersByTerm(replay)
  const view = { ...afterEventsAt(end), selection: null }
  // Each step shows the end of a leader's term, and highlights that leader and the followers that got its entries.
  const steps = termEnds.map(
    ({ at, leaderTerm, commitPlan }): ScenarioStep => ({
      ...afterEventsAt(at),
      text: withSimulatorNames(board, () =>
        joinSentences(
          describeLeaderActionsInTerm(leaderTerm, voters.get(leaderTerm.term) ?? []),
          describeCommitInTerm(commitPlan),
        ),
      ),
      targets: [leaderTerm.leader, ...leaderTerm.recipients.map(({ server }) => server)].map((server) => ({
        kind: 'server',
        server,
      })),
      shows: ['logs'],
      question: null,
      notes: '',
    }),
  )
  // The servers start empty, so an initial state is needed only to give them names.
  const initial = names.every((name) => name === undefined)
    ? null
    : names.map((name) => ({ currentTerm: term(0), votedFor: null, log: [], ...(name && { name }) }))
  return { ...setup, initial, engine: ENGINE_VERSION, name: t('How these logs can arise'), view, steps }
}

/**
 * Builds a scenario that starts from the user-entered logs in `board`, with its leader, commit index,
 * crashed servers, commands and labels. It has the settings of `FRESH_SCENARIO`, under which a new leader appends
 * no no-op entry.
 */
export function buildScenarioStartingFromLogs(
  board: LogBoardState,
  { disks }: LeaderHistoryReplay,
): Scenario {
  const names = nameSimulatedServers(board)
  const leader = findLogBoardLeader(board)
  const commit = findLogBoardCommit(board)
  const initial = disks.map((persistentState, s) => {
    const isLeader = leader?.server === s + 1
    // A leader has every committed entry (§5.4.1), even if the commit index was given for another server.
    const knowsCommit = commit !== null && (isLeader || commit.server === s + 1)
    return {
      ...persistentState,
      ...(knowsCommit && { commitIndex: logIndex(commit.index) }),
      ...(isLeader && { isLeader }),
      ...(board[s]?.up === false && { isDown: true as const }),
      ...(names[s] && { name: names[s] }),
    }
  })
  return { ...FRESH_SCENARIO, name: t('Starting from these logs'), servers: board.length, initial }
}

/**
 * Builds a scenario that shows how the entry at `cell` is overwritten.
 * @param start The result of `buildScenarioStartingFromLogs`.
 * @param election An election that a server without that entry can win.
 */
export function buildEntryLossScenario(
  board: LogBoardState,
  start: Scenario,
  election: LogEntryOverwritePlan,
  cell: LogBoardCell,
): Scenario {
  // Start without a leader, because the entry can be lost only if the current one replicates nothing more.
  const initial = start.initial?.map(({ isLeader: _, ...server }) => server) ?? null
  const { setup } = simulateEntryLoss(board, initial, election)
  const view = { ...afterEventsAt(micros(0)), selection: null }
  const term = board[cell.server - 1]?.log[cell.index - 1] ?? 0
  const name = t('How entry {index} from term {term} is lost', {
    index: toShownIndex(board, cell.index),
    term,
  })
  return { ...setup, engine: ENGINE_VERSION, name, view, steps: [] }
}

/** Calls `write`, during which `formatNodeName` returns the names that the board's servers have in the simulator. */
export const withSimulatorNames = (board: LogBoardState, write: () => string): string =>
  withDisplayFormat({ serverNames: nameSimulatedServers(board) }, write)

/**
 * Returns each server's name in the simulator, or `undefined` for its default name. A label that does not fit is
 * abbreviated. The label "leader" is left out, because the role may pass to another server. If two servers, or a
 * server and a client, would share a name, all servers keep their default names.
 */
function nameSimulatedServers(board: LogBoardState): (string | undefined)[] {
  const names = board.map(({ label }, s) =>
    label === undefined || label === 'leader' ? getDefaultName(s) : abbreviate(label),
  )
  // This check includes the default names, so it also catches a label that is another server's default name.
  const namesWithClients = [...names, ...[MANUAL_CLIENT_ID, WORKLOAD_CLIENT_ID].map(formatNodeName)]
  const areDistinct = new Set(namesWithClients).size === namesWithClients.length
  return names.map((name, s) => (areDistinct && name !== getDefaultName(s) ? name : undefined))
}

/** Returns the default name of the server at a 0-based position on the board: S1, S2 and so on. */
const getDefaultName = (position: number): string => `S${position + 1}`

/** `(a)` → `(a)`, `2` → `S2`, `Node 0` → `Node0`, `Follower 1` → `F1`, `Charlie` → `Charl` */
function abbreviate(label: string): string {
  const name = label.replaceAll(' ', '').replace(/^(?=\d)/, 'S')
  if (name.length <= MAX_SERVER_NAME_LENGTH) return name
  const number = /\d{1,3}$/.exec(name)?.[0]
  return number === undefined ? name.slice(0, MAX_SERVER_NAME_LENGTH) : `${name.charAt(0)}${number}`
}

/** Says how the simulator's server names and indexes differ from the board's. Empty if they do not. */
export function describeSimulatorDifferences(board: LogBoardState): string {
  const renamed = nameSimulatedServers(board).flatMap((name, s) => {
    const server = name ?? getDefaultName(s)
    const label = board[s]?.label
    return label === undefined || label === server ? [] : t('{server} for {label}', { server, label })
  })
  const { firstIndex, placeholderCount, shift } = getLogBoardNumbering(board)
  return joinSentences(
    renamed.length === 0
      ? ''
      : t(/* id: simulatorNames */ 'The simulator uses {names}.', { names: formatList(renamed) }),
    shift === 0
      ? ''
      : t('Your index {index} is index {simulated} in the simulator.', {
          index: firstIndex,
          simulated: placeholderCount + 1,
        }),
  )
}
