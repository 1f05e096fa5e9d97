import { expect, test } from 'vitest'
import { getLogBoardNumbering, type LogBoardState } from '#analysis/logs/board.ts'
import { runRandomRaftModel } from '#analysis/logs/random-model.ts'
import { serverId } from '#core/base/ids.ts'
import { analyzeLogBoard } from './analyze.ts'
import { formatClusterLogs, parseClusterLogs } from './notation/board-text.ts'
import { askWhetherEntryIsSafe, describeEarlierEntries } from './text/answers.ts'
import { describeWhetherLogsCanOccur } from './text/reachability.ts'
import { buildScenarioStartingFromLogs, describeSimulatorDifferences } from './text/scenarios.ts'

function parse(text: string): LogBoardState {
  const parsed = parseClusterLogs(text)
  if (!parsed.ok) throw new Error(parsed.sentence)
  return parsed.board
}

function listShownStatuses(board: LogBoardState) {
  const analysis = analyzeLogBoard(board)
  const { placeholderCount } = getLogBoardNumbering(board)
  return analysis.kind === 'possible'
    ? analysis.commitStatuses.map((log) => log.slice(placeholderCount))
    : analysis.kind
}

test.for([0, 10, 101])(
  'starting at index %i does not change what is reachable or committed',
  { tags: 'slow' },
  (first) => {
    for (let seed = 1; seed <= 12; seed++) {
      const { board } = runRandomRaftModel(seed, 3 + (seed % 3), 8, 6)
      const text = formatClusterLogs(
        board.map((server) => ({ ...server, currentTerm: null, votedFor: null })),
      )
      expect(listShownStatuses(parse(`index ${first}\n${text}`)), text).toEqual(
        listShownStatuses(parse(text)),
      )
    }
  },
)

test.for([0, 10, 1045])('sentences use the user’s indexes, which start at %i', (first) => {
  const explain = (logs: string) => {
    const board = parse(`index ${first}; ${logs}`)
    return describeWhetherLogsCanOccur(analyzeLogBoard(board), board)
  }
  expect(explain('1 3; 2 3; -')).toContain(`index ${first + 1}.`)
  expect(explain('1 3; 1 1; 2')).toContain(`index ${first},`)
  expect(explain(`1 1 commit ${first + 1}; 1; 1`)).toContain(`is ${first + 1},`)
  const board = parse(`index ${first}; 4 5`)
  const last = { server: serverId(1), index: board[0]?.log.length ?? 0 }
  expect(askWhetherEntryIsSafe(board, last).match(/\d+/g)).toEqual([`${first + 1}`, '5'])
  expect(describeEarlierEntries(board).includes(`index ${first}`)).toBe(first > 1)
  expect(describeSimulatorDifferences(board).includes(`index ${first}`)).toBe(first !== 10)
})

test('the simulator has the entries at the user’s indexes', () => {
  const board = parse('index 10 11 12; 2 2 3 commit 11; 2 2; 2 2')
  const analysis = analyzeLogBoard(board)
  if (analysis.kind !== 'possible') throw new Error(analysis.kind)
  const [first] = buildScenarioStartingFromLogs(board, analysis.replay).initial ?? []
  expect(first?.log.slice(9).map(({ term }) => term)).toEqual([2, 2, 3])
  expect(first?.commitIndex).toBe(11)
})
