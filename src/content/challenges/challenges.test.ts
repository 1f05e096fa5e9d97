import { expect, test } from 'vitest'
import {
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { findLessonProblems } from '../lessons/markdown/check-lesson.ts'
import { COURSE_CHALLENGES } from './challenges.ts'
import { solvesChallenge } from './replay.ts'
import { CHALLENGE_SOLUTIONS } from './testing/solutions.ts'

test.each(COURSE_CHALLENGES)('$title can be played, and the grader agrees with the player', (challenge) => {
  expect(findLessonProblems(challenge)).toEqual([])
  expect(solvesChallenge(challenge, challenge.scenario.script)).toBe(true)
  expect(solvesChallenge(challenge, CHALLENGE_SOLUTIONS[challenge.id] ?? [])).toBe(true)
  expect(solvesChallenge(challenge, [])).toBe(false)
})

test('the hands-off challenge is not solved by isolating the leader, even with a partition', () => {
  const challenge = COURSE_CHALLENGES.find(({ id }) => id === 'hands-off') ?? expect.fail()
  const faults = [
    isolateServer(3),
    partitionNetwork([3], [1, 2, 4, 5]),
    partitionNetwork([1, 2, 4, 5]),
    partitionNetwork([1], [2, 3, 4, 5]),
  ]
  expect(
    faults.map((fault) =>
      solvesChallenge(challenge, [scriptItemAtMs(300, fault), scriptItemAtMs(900, HEAL_NETWORK)]),
    ),
  ).toEqual([false, false, false, true])
})
