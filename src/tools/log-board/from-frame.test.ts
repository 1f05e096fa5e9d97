import { expect, test } from 'vitest'
import { millis, term } from '#core/base/ids.ts'
import { FRESH_SCENARIO, listServerNames, type Scenario } from '#core/scenario/scenario.ts'
import type { InitialServerState } from '#core/simulation/model/script.ts'
import { type Act, ELECT_S1, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { copyFrameToBoard } from './from-frame.ts'
import { analyzeLogBoard } from './model/analyze.ts'
import { formatClusterLogs } from './model/notation/board-text.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'

const put = (value: string) => ({ kind: 'Put', key: 'x', value }) as const
const write = (server: number, value: string): Act => ({
  kind: 'Command',
  server,
  command: put(value),
  once: true,
})

/** Returns the board as text, with its notes, or else only the reason that there is none. */
function copyAt(ms: number, setup: Partial<Scenario>) {
  const scenario = { ...FRESH_SCENARIO, ...setup }
  const frame = new HeadlessPlayback(scenario).frameAt({ kind: 'time', at: millis(ms) })
  const copy = copyFrameToBoard(frame, listServerNames(scenario.initial))
  if (!copy.ok) return { refusal: copy.sentence }
  const decoded = decodeClusterLogsFromUrl(copy.logs)
  const board = decoded.ok ? decoded.board : expect.unreachable()
  return { lines: formatClusterLogs(board).split('\n'), notes: copy.notes, board }
}

/** A cluster in term 1, where each server has the given values of x in its log. */
const startingWith = (logs: string[][], state: Partial<InitialServerState> = {}): Partial<Scenario> => ({
  servers: logs.length,
  initial: logs.map((values) => ({
    currentTerm: term(1),
    votedFor: null,
    log: values.map((value) => ({ term: term(1), command: put(value) })),
    ...state,
  })),
})

const CUT_OFF_S1: Act = { kind: 'Partition', groups: [[1], [2, 3]] }

test('a new cluster gives empty logs', () => {
  expect(copyAt(0, { servers: 2 })).toMatchObject({ lines: ['S1: - term 0', 'S2: - term 0'], notes: [] })
})

test('the board has the commands, terms, votes, leader, commit index and crashes', () => {
  const {
    lines,
    notes,
    board = [],
  } = copyAt(
    200,
    shortRun(
      {},
      ELECT_S1,
      [30, write(1, '1')],
      [100, CUT_OFF_S1, write(1, '2'), timeOut(2)],
      [130, write(2, '3')],
      [190, { kind: 'Crash', server: 1 }],
    ),
  )
  expect(lines).toEqual([
    'S1: 1:x=1 1:x=2 term 1 vote S1 down',
    'S2: 1:x=1 2:x=3 leader term 2 commit 2 vote S2',
    'S3: 1:x=1 2:x=3 term 2 vote S2',
  ])
  expect(notes).toEqual(['Cut links and pauses are not copied.'])
  expect(analyzeLogBoard(board).kind).toBe('possible')
})

test('a no-op keeps its index and term, and an outdated leader is not marked', () => {
  const { lines, notes } = copyAt(
    101,
    shortRun({ settings: { noOp: true } }, ELECT_S1, [100, CUT_OFF_S1, timeOut(2)]),
  )
  expect(lines?.[0]).toBe('S1: 1 term 1 commit 1 vote S1')
  expect(notes?.join(' ')).toMatch(/^No-op .* only one leader/)
})

test('a server keeps its name', () => {
  expect(copyAt(0, startingWith([['1']], { name: 'Ada' })).lines).toEqual(['Ada: 1:x=1 term 1 vote none'])
})

test.for<[string, RegExp, () => Partial<Scenario>]>([
  ['a long log', /S2 has 31 entries/, () => startingWith([[], Array(31).fill('1')])],
  ['a high term', /terms up to 999,000/, () => startingWith([[]], { currentTerm: term(999_001) })],
  ['two commands for one entry', /index 1 of S2/, () => startingWith([['1'], ['2']])],
  [
    'a snapshot',
    /S1 has replaced entries/,
    () =>
      shortRun({ settings: { snapshotAt: 2 } }, ELECT_S1, [30, write(1, '1'), write(1, '2'), write(1, '3')]),
  ],
  [
    'a membership change',
    /no membership changes/,
    () =>
      shortRun({ settings: { noOp: true } }, ELECT_S1, [40, { kind: 'ChangeMembers', add: [], remove: [3] }]),
  ],
])('%s is refused with its reason', ([, reason, setup]) => {
  expect(copyAt(100, setup()).refusal).toMatch(reason)
})
