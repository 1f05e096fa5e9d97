import { expect, test } from 'vitest'
import { ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { frameOfRun } from '#engine/worker/testing/examples.ts'
import { buildLog } from './log-row.ts'

test.for([
  [1, true],
  [2, false],
] as const)('from column %i on, whether a snapshot of entry 1 is drawn is %s', ([first, isDrawn]) => {
  const setup = shortRun({ settings: { snapshotAt: 1 } }, ELECT_S1, [50, put()])
  const [server = expect.unreachable()] = frameOfRun(setup, 100).servers
  const grid = { x: 0, pitch: 60, first, last: 4, fontSize: 20 }
  const shapes = buildLog(server, grid, { y: 0, height: 50 }, { targets: [], hasOpenQuestion: false })
  expect(shapes.some(({ kind }) => kind === 'snapshot')).toBe(isDrawn)
})
