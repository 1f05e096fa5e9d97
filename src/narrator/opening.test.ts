import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { chooseOpening, formatOpening } from './opening.ts'
import { OPENING_ORACLES } from './testing/oracles/opening.ts'
import { type StatedValues, StateEvidence } from './testing/state-evidence.ts'

test.for(range(1, 10))('the opening is true of %i servers', (servers) => {
  checkOpening(new StateEvidence({ ...FRESH_SCENARIO, servers }))
})

test('the opening names the leader if there is one', () => {
  const run = new StateEvidence(FRESH_SCENARIO)
  run.reaches(({ leaders }) => leaders.length > 0)
  expect(checkOpening(run).values).toEqual({ server: 3 })
})

function checkOpening(run: StateEvidence) {
  const opening = chooseOpening(run.ids.length, run.leaders[0])
  expect(OPENING_ORACLES[opening.id](opening.values as StatedValues, run), opening.id).toBe(true)
  expect(formatOpening(opening)).toBe(formatClaim(opening))
  return opening
}
