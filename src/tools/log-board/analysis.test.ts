import { expect, test } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { buildWatchHowScenario, pickLogEntryToExplain } from './analysis.ts'
import { LOG_BOARD_EXAMPLES } from './examples.ts'
import { analyzeLogBoard } from './model/analyze.ts'
import { findServersWithEntry, listLogEntryOverwritePlans } from './model/entry-loss.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'
import { buildScenarioProducingLogs } from './model/text/scenarios.ts'

function analyzeEncodedLogs(encodedLogs: string) {
  const decoded = decodeClusterLogsFromUrl(encodedLogs)
  if (!decoded.ok) throw new Error(decoded.sentence)
  const { board } = decoded
  const losses = listLogEntryOverwritePlans(board)
  return { board, result: analyzeLogBoard(board), losses }
}

test.for([
  ['1124.112.112.11.113d', { server: 1, index: 3 }, 'on a majority, and yet it can be lost'],
  ['112.112.112.11.1', { server: 1, index: 3 }, 'the last one that a majority has'],
  ['1.2.3', null, 'no entry is on a majority'],
  ['i10.1.2.3', null, 'the entries on a majority are not shown'],
  ['0.0.0', null, 'there is no entry'],
] as const)('the most instructive entry of %s is %o: %s', ([encodedLogs, cell]) => {
  expect(pickLogEntryToExplain(analyzeEncodedLogs(encodedLogs))).toEqual(cell)
})

test('a server holds an entry only if all preceding entries match', () => {
  expect(
    findServersWithEntry(analyzeEncodedLogs('12.12.22').board, { server: serverId(1), index: 2 }),
  ).toEqual([1, 2])
})

test.for(LOG_BOARD_EXAMPLES)(
  '$name is either unreachable or has steps that end at its logs',
  ({ name, logs }) => {
    const { board, result } = analyzeEncodedLogs(logs)
    expect(result.kind).toBe(name === 'Impossible logs' ? 'impossible' : 'possible')
    if (result.kind !== 'possible') return
    const withSteps = buildWatchHowScenario({ board, replay: result.replay })
    expect(validateScenario(withSteps)).toEqual({ ok: true, scenario: withSteps })
    expect(withSteps.view.at).toBe(0)
    expect(withSteps.steps.at(-1)?.text).toContain('now have the given logs')
    expect(withSteps.steps.at(-1)?.at).toBe(buildScenarioProducingLogs(board, result.replay).view.at)
    const times = withSteps.steps.map(({ at }) => at)
    expect(times).toEqual([...new Set(times)].sort((a, b) => a - b))
  },
)

test('empty logs give one step', () => {
  const { board, result } = analyzeEncodedLogs('0.0.0')
  expect(
    result.kind === 'possible' && buildWatchHowScenario({ board, replay: result.replay }).steps,
  ).toHaveLength(1)
})
