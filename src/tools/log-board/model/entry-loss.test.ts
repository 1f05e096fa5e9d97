import { expect, test } from 'vitest'
import { type LogBoardState, predictElectionsFromLogs } from '#analysis/logs/board.ts'
import { serverId } from '#core/base/ids.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { World } from '#core/simulation/world.ts'
import { analyzeLogBoard, computeCommitStatuses } from './analyze.ts'
import { findLogEntryOverwritePlan, listLogEntryOverwritePlans } from './entry-loss.ts'
import { findLeaderHistoryProducingLogs } from './history.ts'
import {
  enumerateLogCombinations,
  generateAllPossibleLogs,
  logBoardFromStrings,
  logBoardFromWorld,
} from './testing/boards.ts'
import { describeWhetherEntryIsSafe, formatVerdict } from './text/answers.ts'
import { buildEntryLossScenario, buildScenarioStartingFromLogs } from './text/scenarios.ts'

const entry = (server: number, index: number) => ({ server: serverId(server), index })
const down = (board: LogBoardState, ...ids: number[]): LogBoardState =>
  board.map((server, s) => (ids.includes(s + 1) ? { ...server, up: false } : server))

const figure8c = down(logBoardFromStrings(['1124', '112', '112', '11', '113']), 5)

test('Figure 8 (c): the entry on a majority can be lost, and the engine shows it', () => {
  const loss = findLogEntryOverwritePlan(figure8c, entry(1, 3))
  const analysis = analyzeLogBoard(figure8c)
  if (loss === null || analysis.kind !== 'possible') throw new Error('it can be lost')
  expect(formatVerdict(describeWhetherEntryIsSafe('no', 3, figure8c, loss))).toBe(
    'No, it is not safe. It is stored on 3 of 5 servers. If S5 restarts, it can win with votes from S2, S3 and S4 and overwrite the entry.',
  )
  const run = buildEntryLossScenario(
    figure8c,
    buildScenarioStartingFromLogs(figure8c, analysis.replay),
    loss,
    entry(1, 3),
  )
  expect(validateScenario(run)).toEqual({ ok: true, scenario: run })
  const world = new World(run)
  while (world.now < 1_000_000 && world.advance());
  expect(logBoardFromWorld(world).map(({ log }) => log.join(''))).toEqual(Array(5).fill('1135'))
})

test.each([
  [logBoardFromStrings(['112', '112', '112', '11', '1']), entry(1, 3), null],
  [
    logBoardFromStrings(['112', '112', '11', '11', '1']),
    entry(1, 3),
    'No, it is not safe. It is stored on 2 of 5 servers. S3 can win with votes from S4 and S5 and overwrite the entry.',
  ],
  [
    down(logBoardFromStrings(['112', '112', '11', '11', '1']), 3, 4),
    entry(1, 3),
    'No, it is not safe. It is stored on 2 of 5 servers. If all crashed servers restart, S3 can win with votes from S4 and S5 and overwrite the entry.',
  ],
])('%#', (board, cell, sentence) => {
  const loss = findLogEntryOverwritePlan(board, cell)
  const holders = board.filter(({ log }) => log[cell.index - 1] === 2).length
  expect(loss && formatVerdict(describeWhetherEntryIsSafe('no', holders, board, loss))).toBe(sentence)
})

test('an entry that can be lost was never committed', { tags: 'slow' }, () => {
  const all = generateAllPossibleLogs(2, 3)
  let lost = 0
  for (const logs of enumerateLogCombinations([all, all, all])) {
    const board = logBoardFromStrings(logs)
    if (findLeaderHistoryProducingLogs(board) === null) continue
    for (const [s, statuses] of computeCommitStatuses(board).entries())
      for (const [i, status] of statuses.entries()) {
        if (findLogEntryOverwritePlan(board, entry(s + 1, i + 1)) === null) continue
        expect(status, `${logs}, S${s + 1}, entry ${i + 1}`).toBe('no')
        lost++
      }
  }
  expect(lost).toBeGreaterThan(50)
})

test.for([
  [['11', '11', '11'], 3, /^Yes.*Every server has it/],
  [['11', '11', '1'], 2, /^Yes.*No server that lacks it/],
] as const)('in %j, entry 2 is safe although it may not be committed', ([logs, holders, answer]) => {
  const board = logBoardFromStrings(logs)
  const status = computeCommitStatuses(board)[0]?.[1] ?? null
  const loss = findLogEntryOverwritePlan(board, entry(1, 2))
  expect([status, loss]).toEqual(['maybe', null])
  expect(formatVerdict(describeWhetherEntryIsSafe(status, holders, board, loss))).toMatch(answer)
})

test('an entry that every electable server has can still be lost after two elections', () => {
  // S1 wins and replaces S3's entry from term 5 with one from term 2. S3 then votes for S4.
  const board = logBoardFromStrings(['124', '', '15', '3', '1244'])
  expect(analyzeLogBoard(board).kind).toBe('possible')
  expect(findLogEntryOverwritePlan(board, entry(1, 1))).toMatchObject({
    winner: 4,
    needsOtherLeaders: true,
  })
})

test('an entry is safe exactly if every leader has it, however leaders replicate their logs', {
  tags: 'slow',
}, () => {
  const some = ['', '15', '124']
  for (const logs of enumerateLogCombinations([['124'], some, ['124'], ['3', '15'], ['1244', '124']])) {
    const board = logBoardFromStrings(logs)
    if (findLeaderHistoryProducingLogs(board) === null) continue
    const leaderLogs = listFutureLeaderLogs(logs)
    const isSafe = (log: string) =>
      [...log].map((_, i) => leaderLogs.every((other) => other.startsWith(log.slice(0, i + 1))))
    expect(
      listLogEntryOverwritePlans(board).map((plans) => plans.map((plan) => plan === null)),
      `${logs}`,
    ).toEqual(logs.map(isSafe))
  }
})

/**
 * Lets every possible winner send every prefix of its log to every server, or append an entry in a new term up to 7.
 * Returns the winners' logs.
 */
function listFutureLeaderLogs(start: readonly string[]): string[] {
  const states = new Set([start.join()])
  const leaderLogs = new Set<string>()
  for (const state of states) {
    const logs = state.split(',')
    const elections = predictElectionsFromLogs(logBoardFromStrings(logs))
    for (const leaderLog of logs.filter((_, s) => elections[s]?.wins)) {
      leaderLogs.add(leaderLog)
      const newTerm = Math.max(5, ...logs.map((log) => Number(log.at(-1) ?? 0))) + 1
      if (newTerm <= 7)
        states.add(
          logs
            .with(logs.indexOf(leaderLog), leaderLog + newTerm)
            .sort()
            .join(),
        )
      for (const [s, log] of logs.entries())
        for (let length = leaderLog.length; !log.startsWith(leaderLog.slice(0, length)); length--)
          states.add(logs.with(s, leaderLog.slice(0, length)).sort().join())
    }
  }
  return [...leaderLogs]
}
