import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { UNSAFE_RAFT_VARIANTS } from '#core/scenario/settings/unsafe-variants.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { SAFETY_PROPERTY_TEXT } from '../../narration/safety/safety.ts'
import { explainDemonstration } from './explain-demonstration.ts'

test.for(UNSAFE_RAFT_VARIANTS)('the steps of $id lead from the bug to the outcome', (variant) => {
  const scenario = explainDemonstration(variant)
  const { outcome } = variant.demonstration
  const subject =
    outcome.kind === 'violation' ? SAFETY_PROPERTY_TEXT[outcome.property].name : `${outcome.atMs} ms`
  expect(validateScenario(scenario)).toMatchObject({ ok: true })
  expect(scenario.steps).toMatchObject([
    { at: 0, text: expect.stringContaining(variant.label) },
    { at: millis(outcome.atMs), text: expect.stringContaining(subject) },
  ])
})
