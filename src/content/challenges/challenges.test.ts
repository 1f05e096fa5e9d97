import { expect, test } from 'vitest'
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
