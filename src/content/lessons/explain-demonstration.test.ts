import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { SAFETY_PROPERTY_TEXT } from '../narration/safety/safety.ts'
import { explainDemonstration, findDemonstration } from './explain-demonstration.ts'

test.for(BUGS)('the steps of $name lead from the bug to the outcome', (bug) => {
  const lesson = explainDemonstration(bug)
  const { outcome } = bug.demonstration
  const subject =
    outcome.kind === 'violation' ? SAFETY_PROPERTY_TEXT[outcome.property].name : `${outcome.atMs} ms`
  expect(validateScenario(lesson.steps[0]?.scene)).toMatchObject({ ok: true })
  expect(findDemonstration(`bug-${bug.name}`)).toEqual(lesson)
  expect(lesson.steps).toMatchObject([
    { at: 0, text: expect.stringContaining(bug.label) },
    { at: millis(outcome.atMs), text: expect.stringContaining(subject) },
  ])
})
