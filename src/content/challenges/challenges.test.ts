import { expect, test } from 'vitest'
import { findGoalOutcome } from '#analysis/goals/attempt.ts'
import { millis } from '#core/base/ids.ts'
import { scheduleGoalMoves } from '#core/scenario/goal-moves.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { findLessonProblems } from '../lessons/markdown/testing/lesson-problems.ts'
import { COURSE_CHALLENGES } from './challenges.ts'
import { solvesChallenge } from './replay.ts'
import { CHALLENGE_SOLUTIONS } from './testing/solutions.ts'

test.each(COURSE_CHALLENGES)(
  '$title can be played, and the grader agrees with the player',
  { tags: 'slow' },
  (challenge) => {
    expect(findLessonProblems(challenge)).toEqual([])
    expect(solvesChallenge(challenge, challenge.scenario.script)).toBe(true)
    expect(
      solvesChallenge(challenge, CHALLENGE_SOLUTIONS[challenge.id] ?? [], { acceptsFormerGoals: true }),
    ).toBe(true)
    expect(solvesChallenge(challenge, [])).toBe(false)
  },
)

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

test('erasures in earlier tries do not complete Figure 8 before its entry is overwritten', () => {
  const { scenario, question, steps } =
    COURSE_CHALLENGES.find(({ id }) => id === 'build-figure-8') ?? expect.unreachable()
  const loseWrite = (ms: number, minority: number[], majority: number[], [old, next]: [number, number]) => [
    scriptItemAtMs(ms, partitionNetwork(minority, majority)),
    scriptItemAtMs(ms + 1, clientRequest(old, buildPutCommand('y', '1'))),
    scriptItemAtMs(ms + 50, expireElectionTimer(next)),
    scriptItemAtMs(ms + 100, clientRequest(next, buildPutCommand('y', '2'))),
    scriptItemAtMs(ms + 150, HEAL_NETWORK),
  ]
  const tries = [...loseWrite(300, [3, 1], [2, 4, 5], [3, 2]), ...loseWrite(700, [2], [1, 3, 4, 5], [2, 3])]
  const solution = scheduleGoalMoves(millis(1100), question.solution)
  const rivalReturns = solution.findLast(({ act }) => act.kind === 'Restart') ?? expect.unreachable()
  const script = [...tries, ...solution]
  const outcome = findGoalOutcome({ ...scenario, script }, question.goal, steps[0] ?? expect.unreachable())
  expect(outcome.kind === 'reached' && outcome.at).toBeGreaterThan(rivalReturns.at)
})
