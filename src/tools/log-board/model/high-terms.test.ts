import { expect, test } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { analyzeLogBoard } from './analyze.ts'
import { formatClusterLogs, parseClusterLogs } from './notation/board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './notation/board-url.ts'
import { answerWhetherLogsCanOccur } from './text/reachability.ts'
import { buildScenarioProducingLogs, buildScenarioStartingFromLogs } from './text/scenarios.ts'

function read(text: string): LogBoardState {
  const result = parseClusterLogs(text)
  if (!result.ok) throw new Error(result.sentence)
  return result.board
}
const listLastTerms = (board: LogBoardState) => board.map(({ log }) => log.at(-1))

test.for([
  ['index 500100 500101\nleader: 340 340\nfollower: 310 310', [340, 310]],
  ['S1: 340\nS2: 112', [340, 112]],
  ['S1: 111 111\nS2: 111', [111, 111]],
  ['index 70\nS1: 345\nS2: 344', [345, 344]],
  ['S1: T112\nS2: T111 T44', [112, 44]],
  ['S1: 1 999000 leader\nS2: 1', [999_000, 1]],
] as const)('%j has high terms, which survive as text and as a link', ([text, terms]) => {
  const board = read(text)
  expect(listLastTerms(board)).toEqual(terms)
  expect(read(formatClusterLogs(board))).toEqual(board)
  expect(decodeClusterLogsFromUrl(encodeClusterLogsForUrl(board))).toMatchObject({ board })
})

test('digits in a link are still one term each', () => {
  expect(decodeClusterLogsFromUrl('112.-112')).toMatchObject({ board: [{ log: [1, 1, 2] }, { log: [112] }] })
})

test.for(['S1: 1 1 2\nS2: 112', 'S1: 111 44', 'S1: 144\nS2: 141'])('%j may lack spaces', (text) => {
  expect(() => read(text)).toThrow('may be one term or several')
})

test.for(['1 999001', '1 term 999001', '999001'])('%j is refused with the limit', (text) => {
  expect(() => read(text)).toThrow('Term 999001 is too high. The limit is 999,000.')
})

test.for([
  'S1: 310 340 leader\nS2: 310 340 commit 2\nS3: 310 320',
  'S1: 7 999000\nS2: 7 500000 term 999000 vote none\nS3: 7 term 999000 vote S1',
])('%j has a short run that the simulator accepts', (text) => {
  const board = read(text)
  const analysis = analyzeLogBoard(board)
  if (analysis.kind !== 'possible') throw new Error(analysis.kind)
  const { replay } = analysis
  expect(replay.disks.map(({ log }) => log.map(({ term }) => term))).toEqual(board.map(({ log }) => log))
  expect(replay.setup.script.length).toBeLessThan(50)
  for (const build of [buildScenarioProducingLogs, buildScenarioStartingFromLogs])
    expect(validateScenario(build(board, replay)).ok).toBe(true)
})

test('votes among very many terms are left undecided, with the reason', () => {
  const log = Array.from({ length: 30 }, (_, i) => 1000 * (i + 1))
  const board = read(
    `S1: ${log.join(' ')} term 31000 vote S3\nS2: ${log.slice(0, -1).join(' ')} term 31000 vote none\nS3: 1000`,
  )
  const analysis = analyzeLogBoard(board)
  expect(analysis.kind).toBe('undecided')
  expect(answerWhetherLogsCanOccur(analysis, board).reasons).toContain(sourceText('tooManyTermsForVotes'))
})
