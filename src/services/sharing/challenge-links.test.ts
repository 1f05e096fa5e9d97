import { expect, test } from 'vitest'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { findLinkedChallengeId } from './challenge-links.ts'

test('each of the nine challenges that had a link is found by its name', () => {
  const found = COURSE_CHALLENGES.filter(
    ({ id, title }) => findLinkedChallengeId({ ...DEFAULT_SCENARIO, name: title }) === id,
  )
  expect(found).toHaveLength(9)
})

test('no library scenario is taken for a challenge', () => {
  expect(SCENARIO_LIBRARY.filter(({ scenario }) => findLinkedChallengeId(scenario))).toEqual([])
})
