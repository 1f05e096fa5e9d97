import { pairs } from 'd3-array'
import { expect, test } from 'vitest'
import { buildRunScene, growingRun, playToEnd } from '../testing/logs-runs.ts'

test.for([110, 150, 440])('the trays of five logs stay apart in a pane that is %i px high', (height) => {
  const run = growingRun(2, 5)
  const { marks } = buildRunScene(run, playToEnd(run), { width: 390, height, omitted: ['terms'] })
  const trays = marks.flatMap((shape) => (shape.kind === 'rect' && shape.style === 'card' ? shape.box : []))
  expect(trays).toHaveLength(5)
  for (const [upper, lower] of pairs(trays)) expect(lower.y - upper.y - upper.height).toBeGreaterThan(1.99)
})
