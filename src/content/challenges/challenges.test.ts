import { expect, test } from 'vitest'
import { findGoalOutcome } from '#analysis/goals/attempt.ts'
import { findLessonProblems } from '../lessons/markdown/testing/lesson-problems.ts'
import { COURSE_CHALLENGES } from './challenges.ts'
import { solvesChallenge } from './replay.ts'
import { CHALLENGE_SOLUTIONS } from './testing/solutions.ts'

test.each(COURSE_CHALLENGES)('$title can be played, and the grader agrees with the player', (challenge) => {
  expect(findLessonProblems(challenge)).toEqual([])
  expect(solvesChallenge(challenge, challenge.scenario.script)).toBe(true)
  expect(solvesChallenge(challenge, CHALLENGE_SOLUTIONS[challenge.id] ?? [])).toBe(true)
  expect(solvesChallenge(challenge, [])).toBe(false)
})

test.for([
  ['build-figure-8', 'a rival entry'],
  ['longer-than-the-leader', 'an entry in the leader’s log'],
] as const)('the goal of %s is not reached without %s', ([id]) => {
  const { scenario, question, steps } =
    COURSE_CHALLENGES.find((other) => other.id === id) ?? expect.unreachable()
  const script = CHALLENGE_SOLUTIONS[id] ?? expect.unreachable()
  const outcome = findGoalOutcome({ ...scenario, script }, question.goal, steps[0] ?? expect.unreachable())
  expect(outcome.kind).toBe('missed')
})
