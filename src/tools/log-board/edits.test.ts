import { expect, test } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { serverId, term } from '#core/base/ids.ts'
import {
  applyLogGridKeyPress,
  withLogBoardCommitIndex,
  withLogBoardCurrentTerm,
  withLogBoardEntryTerm,
  withLogBoardLabel,
  withLogBoardLeader,
  withLogBoardServerCount,
  withLogBoardServerUp,
  withLogBoardVotedFor,
  withoutLogBoardEntry,
} from './edits.ts'
import { parseClusterLogs } from './model/notation/board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './model/notation/board-url.ts'
import { logBoardFromStrings } from './model/testing/boards.ts'

function boardAt(encodedLogs: string): LogBoardState {
  const decoded = decodeClusterLogsFromUrl(encodedLogs)
  if (!decoded.ok) throw new Error(decoded.sentence)
  return decoded.board
}

const at = (server: number, index: number) => ({ server: serverId(server), index })
const S2 = serverId(2)

test.for([
  [
    'changes the term of an entry',
    (board: LogBoardState) => withLogBoardEntryTerm(board, at(2, 1), 3),
    '112.31.0',
  ],
  [
    'the cell after the last entry appends',
    (board: LogBoardState) => withLogBoardEntryTerm(board, at(2, 3), 3),
    '112.113.0',
  ],
  [
    'rejects a gap in the log',
    (board: LogBoardState) => withLogBoardEntryTerm(board, at(2, 4), 3),
    '112.11.0',
  ],
  ['rejects terms below 1', (board: LogBoardState) => withLogBoardEntryTerm(board, at(2, 1), 0), '112.11.0'],
  [
    'removing an entry shifts later entries',
    (board: LogBoardState) => withoutLogBoardEntry(board, at(1, 1)),
    '12.11.0',
  ],
  [
    'removing past the end removes the last entry',
    (board: LogBoardState) => withoutLogBoardEntry(board, at(2, 3)),
    '112.1.0',
  ],
  [
    'removing from an empty log does nothing',
    (board: LogBoardState) => withoutLogBoardEntry(board, at(3, 1)),
    '112.11.0',
  ],
  [
    'new servers have empty logs',
    (board: LogBoardState) => withLogBoardServerCount(board, 5),
    '112.11.0.0.0',
  ],
] as const)('%s', ([, change, encodedLogs]) => {
  expect(encodeClusterLogsForUrl(change(boardAt('112.11.0')))).toBe(encodedLogs)
})

test('a vote is cleared when its term or its candidate is removed', () => {
  const voted = withLogBoardVotedFor(
    withLogBoardCurrentTerm(boardAt('1.1.1'), serverId(1), term(4)),
    serverId(1),
    serverId(3),
  )
  expect(encodeClusterLogsForUrl(voted)).toBe('1t4v3.1.1')
  expect(encodeClusterLogsForUrl(withLogBoardServerCount(voted, 2))).toBe('1t4.1')
  expect(encodeClusterLogsForUrl(withLogBoardCurrentTerm(voted, serverId(1), null))).toBe('1.1.1')
})

test('entries can be typed in sequence and deleted', () => {
  let state = { board: boardAt('0.0.0'), cell: at(2, 1) }
  const press = (keys: string[]) => {
    for (const key of keys) state = applyLogGridKeyPress(key, state.board, state.cell) ?? state
  }
  press(['1', '1', '2', 'x', '3'])
  expect([encodeClusterLogsForUrl(state.board), state.cell]).toEqual(['0.1123.0', at(2, 5)])
  press(['Backspace', 'Home', '+'])
  expect([encodeClusterLogsForUrl(state.board), state.cell]).toEqual(['0.212.0', at(2, 1)])
})

test.for([
  ['ArrowUp', at(1, 2)],
  ['ArrowDown', at(3, 1)],
  ['ArrowLeft', at(2, 1)],
  ['End', at(2, 3)],
] as const)('%s moves the selection within the logs', ([key, cell]) => {
  expect(applyLogGridKeyPress(key, boardAt('112.11.0'), { server: S2, index: 2 })?.cell).toEqual(cell)
})

test('the commit index moves to a new leader, and a crash ends the leadership', () => {
  const committed = withLogBoardCommitIndex(logBoardFromStrings(['11', '112', '1']), 2)
  const led = withLogBoardLeader(committed, serverId(2))
  expect(encodeClusterLogsForUrl(led)).toBe('11.112t2Lc2.1')
  expect(encodeClusterLogsForUrl(withLogBoardLeader(led, serverId(1)))).toBe('11t3Lc2.112.1')
  expect(encodeClusterLogsForUrl(withLogBoardServerUp(led, serverId(2), false))).toBe('11.112t2dc2.1')
})

test.for([
  ['Node 0', 'Node 0'],
  ['', undefined],
  ['S2', null],
  ['down', null],
  ['leader', null],
  ['a:b', null],
] as const)('renaming S1 to %j gives %j', ([label, expected]) => {
  const renamed = withLogBoardLabel(logBoardFromStrings(['1', '1']), serverId(1), label)
  expect(renamed === null ? null : renamed[0]?.label).toBe(expected)
})

test('edits never reach the entries before the first index', () => {
  const parsed = parseClusterLogs('index 10; 2; -')
  if (!parsed.ok) throw new Error(parsed.sentence)
  const { board } = parsed
  const cell = { server: serverId(2), index: 10 }
  for (const key of ['Backspace', 'ArrowLeft', 'Home'])
    expect(applyLogGridKeyPress(key, board, cell)).toEqual({ board, cell })
  expect({ ok: true, board: withLogBoardServerCount(board, 3) }).toEqual(
    parseClusterLogs('index 10; 2; -; -'),
  )
})

test('where nothing can be appended, the arrow keys stay on entries', () => {
  const board = [[1, 1], [], [1]].map((log) => ({
    log: log.map(term),
    currentTerm: null,
    votedFor: null,
    up: true,
  }))
  const move = (key: string) =>
    applyLogGridKeyPress(key, board, { server: serverId(1), index: 2 }, { canAppend: false })?.cell
  expect(move('ArrowRight')).toEqual({ server: 1, index: 2 })
  expect(move('ArrowDown')).toEqual({ server: 3, index: 1 })
})
