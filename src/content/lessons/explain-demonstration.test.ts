import { expect, test } from 'vitest'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { SAFETY_PROPERTY_TEXT } from '../narration/safety/safety.ts'
import { explainDemonstration, findDemonstration } from './explain-demonstration.ts'
import { listScenes } from './lesson.ts'

test.for(BUGS)('the steps of $name lead from the bug to the harm, and then add the rule', (bug) => {
  const lesson = explainDemonstration(bug)
  const { steps } = lesson
  const { outcome } = bug.demonstration
  expect(findDemonstration(`bug-${bug.name}`)).toEqual(lesson)
  expect(listScenes(lesson).map((scene) => validateScenario(scene).ok)).toEqual([true, true])
  expect(steps.map(({ id }) => id).join()).toMatch(/^bug,(mistake,)?harm,rule$/)
  expect(steps[0]?.title).toContain(bug.label)
  const times = steps.slice(0, -1).map(({ at }) => at)
  expect(times).toEqual([...new Set(times)].sort((a, b) => a - b))
  // The harm is told in bold, and the property's name comes after it.
  const property = outcome.kind === 'violation' ? SAFETY_PROPERTY_TEXT[outcome.property].name : ''
  expect(steps.at(-2)?.text).toMatch(new RegExp(`\\*\\*.+\\*\\*.*${property}`))
})
