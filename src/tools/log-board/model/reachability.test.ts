import { expect, test } from 'vitest'
import { forecastElections } from '#analysis/ask/elections.ts'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { analyzeLogBoard, type LogBoardAnalysis, type ReachableLogsAnalysis } from './analyze.ts'
import { parseClusterLogs } from './notation/board-text.ts'
import { enumerateLogCombinations, generateAllPossibleLogs, logBoardFromStrings } from './testing/boards.ts'
import {
  describeElectionResultFromLogs,
  describeLeaderHistory,
  formatVerdict,
  summarizeRunThatProducesLogs,
} from './text/answers.ts'
import { buildScenarioProducingLogs, buildScenarioStartingFromLogs } from './text/scenarios.ts'
import { explainUnreachableLogs } from './text/unreachable.ts'

function parse(text: string): LogBoardState {
  const parsed = parseClusterLogs(text)
  if (!parsed.ok) throw new Error(parsed.sentence)
  return parsed.board
}

function possible(analysis: LogBoardAnalysis): ReachableLogsAnalysis {
  if (analysis.kind !== 'possible') throw new Error(`the logs are ${analysis.kind}`)
  return analysis
}

test('Figure 8 (c): an entry is on a majority, but it is not committed', async () => {
  const board = parse('1 1 2 4\n1 1 2\n1 1 2\n1 1\n1 1 3 down')
  const analysis = possible(analyzeLogBoard(board))
  expect(
    analysis.candidates.map((item) => formatVerdict(describeElectionResultFromLogs(item, board))),
  ).toEqual([
    'S1 wins. S2, S3 and S4 vote for it.',
    'S2 wins. S3 and S4 vote for it.',
    'S3 wins. S2 and S4 vote for it.',
    'S4 loses. S1, S2 and S3 have more up-to-date logs.',
    'S5 is down. It cannot request votes.',
  ])
  expect(analysis.commitStatuses.map((log) => log.join(' '))).toEqual([
    'maybe maybe no no',
    'maybe maybe no',
    'maybe maybe no',
    'maybe maybe',
    'maybe maybe no',
  ])
  expect(describeLeaderHistory(analysis.history)).toBe(
    'Here is one way. S2 was the leader of term 1. S1 was the leader of terms 2 and 4. S5 was the leader of term 3.',
  )
  expect(summarizeRunThatProducesLogs(analysis)).toContain(
    'The run involves 4 successful elections and 5 new entries.',
  )
  expect(buildScenarioProducingLogs(board, analysis.replay).script.length).toBeLessThanOrEqual(15)
  expect(buildScenarioProducingLogs(board, analysis.replay).steps.map(({ text }) => text)).toEqual([
    '**S2 is the leader of term 1.** S1 and S3 voted for it. It appends entries 1–2. It replicates its log to S1, S3, S4 and S5.',
    '**S1 is the leader of term 2.** S2 and S3 voted for it. It appends entry 3. It replicates its log to S2.',
    '**S5 is the leader of term 3.** S3 and S4 voted for it. It appends entry 3.',
    '**S1 is the leader of term 4.** S2 and S3 voted for it. It appends entry 4. It replicates its log up to index 3 to S3.',
  ])
  const link = await decodeScenarioLink(
    await encodeScenarioLink(buildScenarioProducingLogs(board, analysis.replay), null),
  )
  expect(link.ok && link.scenario).toEqual(buildScenarioProducingLogs(board, analysis.replay))
})

test.each([
  [
    '1 2 1\n-\n-',
    'In S1’s log, term 1 follows term 2. Terms in a log never decrease from one entry to the next. §5.3',
  ],
  [
    '1 2 term 1\n-\n-',
    'S1 has an entry from term 2, but its current term is only 1. A server must enter a term before it can store entries from that term. §5.1',
  ],
  [
    '1 3\n2 3\n-',
    'S1 and S2 both have an entry from term 3 at index 2. Their logs must therefore be identical up to that index, but they differ. Log Matching §5.3',
  ],
  [
    '2\n1 2\n-',
    'Term 2 begins at index 1 on S1, but at index 2 on S2. That would require two leaders in one term, but a term has at most one. Election Safety §5.2',
  ],
  [
    '1\n2\n3',
    'S3 cannot have won the election in term 3. At the time, its log was empty, and S1 and S2 had more up-to-date logs. §5.4.1',
  ],
  [
    '1 3\n1 1\n2',
    'S1 cannot have won the election in term 3. At the time, its log ended at index 1, and S2 and S3 had more up-to-date logs. §5.4.1',
  ],
  [
    '1 term 2 vote S2\n1 term 2 vote S3\n1 term 2',
    'S1 voted for S2 in term 2, but S2 did not vote for itself. A candidate always votes for itself. §5.2',
  ],
  [
    '1 1 2\n1\n- term 2 vote S2',
    'S3 cannot have voted for S2 in term 2. Another candidate needed that vote to win. §5.4.1',
  ],
  [
    '1 1 term 2 vote S2\n1 term 2\n1 1 term 2',
    'S1 cannot have voted for S2 in term 2. Either the voter’s log was more up-to-date, or another candidate needed that vote to win. §5.4.1',
  ],
  [
    '2\n- term 2 vote S2\n- term 2 vote S3',
    'S3 cannot have voted for itself in term 2. The leader of that term needed this server’s vote to win. §5.2',
  ],
  [
    '- term 1 vote none\n- term 0\n- term 0',
    'S1 cannot be in term 1 without having voted in that term. §5.2',
  ],
  ['1 term 2 vote S2\n1 term 1\n1', 'S1 voted for S2 in term 2, but S2 never reached that term. §5.2'],
  [
    '1 term 1\n- term 0\n- term 0',
    'S1 cannot have won the election in term 1. S2 and S3 never reached that term. §5.2',
  ],
])('%j cannot occur: %s', (text, reason) => {
  const board = parse(text)
  const analysis = analyzeLogBoard(board)
  if (analysis.kind !== 'impossible') throw new Error(`the logs are ${analysis.kind}`)
  expect(Object.values(explainUnreachableLogs(analysis.why, board)).flat().filter(Boolean).join(' ')).toBe(
    reason,
  )
})

test('scenarios built from a board are valid, and the simulator agrees on who can win', {
  tags: 'slow',
}, () => {
  const all = generateAllPossibleLogs(2, 3)
  let count = 0
  for (const logs of enumerateLogCombinations([all, all, all, ['', '12'], ['', '1']])) {
    if (count++ % 60 > 0) continue
    const board: LogBoardState = logBoardFromStrings(logs).map((item, s) => ({
      ...item,
      up: s !== count % 7,
    }))
    const analysis = analyzeLogBoard(board)
    if (analysis.kind !== 'possible') continue
    const { replay, candidates } = analysis
    const start = buildScenarioStartingFromLogs(board, replay)
    const run = buildScenarioProducingLogs(board, replay)
    expect(validateScenario(start)).toEqual({ ok: true, scenario: start })
    expect(validateScenario(run)).toEqual({ ok: true, scenario: run })
    const world = new World(start)
    advanceWorldTo(world, start.view.at)
    const winners = forecastElections(start, world.snapshot()).filter(({ wins }) => wins)
    expect(
      winners.map(({ server }) => server),
      logs.join(),
    ).toEqual(candidates.filter(({ wins }) => wins).map(({ server }) => server))
  }
})
