import { expect, test } from 'vitest'
import {
  COURSE_CHALLENGES,
  type CourseChallenge,
  findAttemptedChallenge,
  hasChallengeSetup,
} from '#content/challenges/challenges.ts'
import { CHALLENGE_SOLUTIONS } from '#content/challenges/testing/solutions.ts'
import {
  crashServer,
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { replayChallenge } from './replay.ts'

const byId = (id: string) => COURSE_CHALLENGES.find((challenge) => challenge.id === id) as CourseChallenge

test.each(COURSE_CHALLENGES)('$title is solved by its solution, and not by waiting', (challenge) => {
  expect(replayChallenge(challenge, [])).toEqual({ kind: 'unsolved' })
  expect(replayChallenge(challenge, CHALLENGE_SOLUTIONS[challenge.id] ?? []).kind).toBe('solved')
  expect(findAttemptedChallenge(challenge.scenario)).toBe(challenge)
})

test('a goal stays reached when a later intervention undoes it', () => {
  const solution = CHALLENGE_SOLUTIONS['elect-s4'] ?? []
  const undone = [...solution, scriptItemAtMs(500, crashServer(4))]
  expect(replayChallenge(byId('elect-s4'), undone)).toEqual(replayChallenge(byId('elect-s4'), solution))
})

test('acting on the leader does not solve the hands-off challenge', () => {
  const script = [scriptItemAtMs(300, isolateServer(3)), scriptItemAtMs(900, HEAL_NETWORK)]
  expect(replayChallenge(byId('hands-off'), script)).toEqual({ kind: 'unsolved' })
})

test('a partition solves the hands-off challenge only if it does not isolate the leader', () => {
  const replay = (...groups: number[][]) =>
    replayChallenge(byId('hands-off'), [
      scriptItemAtMs(300, partitionNetwork(...groups)),
      scriptItemAtMs(900, HEAL_NETWORK),
    ]).kind
  expect(replay([3], [1, 2, 4, 5])).toBe('unsolved')
  expect(replay([1, 2, 4, 5])).toBe('unsolved')
  expect(replay([1], [2, 3, 4, 5])).toBe('solved')
})

test('a replay stops at its event limit', () => {
  const script = [scriptItemAtMs(900_000_000, isolateServer(3))]
  expect(replayChallenge(byId('two-leaders-at-once'), script).kind).toBe('tooLong')
})

test('another seed or other settings are not the challenge’s setup', () => {
  const challenge = byId('elect-s4')
  const { scenario } = challenge
  expect(hasChallengeSetup(challenge, { ...scenario, settings: { ...scenario.settings } })).toBe(true)
  expect(hasChallengeSetup(challenge, { ...scenario, seed: 1 })).toBe(false)
  expect(hasChallengeSetup(challenge, byId('read-the-past').scenario)).toBe(false)
})
