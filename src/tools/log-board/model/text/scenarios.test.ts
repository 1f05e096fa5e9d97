import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { analyzeLogBoard } from '../analyze.ts'
import { parseClusterLogs } from '../notation/board-text.ts'
import { buildScenarioProducingLogs, buildScenarioStartingFromLogs } from './scenarios.ts'

function buildRuns(text: string) {
  const parsed = parseClusterLogs(text)
  if (!parsed.ok) throw new Error(parsed.sentence)
  const analysis = analyzeLogBoard(parsed.board)
  if (analysis.kind !== 'possible') throw new Error(analysis.kind)
  return {
    fromHere: buildScenarioStartingFromLogs(parsed.board, analysis.replay),
    how: buildScenarioProducingLogs(parsed.board, analysis.replay),
  }
}

function logsAt(scenario: Scenario, at = scenario.view.at): string[] {
  const world = new World(scenario)
  advanceWorldTo(world, at)
  return world.hosts.map(({ server: { log } }) =>
    log.buffer
      .slice(0, log.length)
      .map(({ command }) => formatEntryPayload(command))
      .join(' '),
  )
}

test.for([
  ['S1: 1:x=100 1:x=101\nS2: 2:y=7\nS3: 2:y=7', ['x←100 x←101', 'y←7', 'y←7']],
  ['S1: 1 1\nS2: 2\nS3: 2', ['x←1 x←2', 'x←3', 'x←3']],
  ['S1: 1 1\nS2: 2:x=1\nS3: 2', ['x←2 x←3', 'x←1', 'x←1']],
] as const)('the runs of %j have its commands, and conflicting entries differ', ([text, logs]) => {
  const { fromHere, how } = buildRuns(text)
  expect(logsAt(fromHere)).toEqual(logs)
  expect(logsAt(how)).toEqual(logs)
})

test('playing from the logs adds no entries', () => {
  const { fromHere } = buildRuns('S1: 1:x=100 1:x=101\nS2: 2:y=7\nS3: 2:y=7')
  expect(logsAt(fromHere, millis(2000)).slice(1)).toEqual(['y←7', 'y←7'])
})
