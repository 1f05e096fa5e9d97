// @module-tag long/content

// Checks generated questions against the simulator, and against Figure 2 as the situations restate it.

import { expect, test } from 'vitest'
import { forecastElections } from '#analysis/ask/elections.ts'
import { APPEND_ANSWERS, getFirstErasedIndex, VOTE_ANSWERS } from '#analysis/decisions/answers.ts'
import { findNextDecision } from '#analysis/decisions/next-decision.ts'
import {
  generatePracticeQuestion,
  type PracticeKind,
  type PracticeQuestion,
} from '#analysis/practice/practice.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { explainDecision } from '../decisions/explanation.ts'
import { buildPracticeLesson } from './practice-lesson.ts'

const QUESTION_COUNT = byTestSize({ quick: 6, full: 300, long: 1000 })

const questionsOf = (kind: PracticeKind, count = QUESTION_COUNT) =>
  Array.from({ length: count }, (_, seed) => generatePracticeQuestion(kind, seed))

/** Opens a question's lesson at its step, and checks that the logs are those of the question. */
function open(question: PracticeQuestion) {
  const step = buildPracticeLesson(question).steps[0] ?? expect.unreachable()
  const scenario = step.scene ?? expect.unreachable()
  expect(validateScenario(scenario)).toMatchObject({ ok: true })
  const world = new World(scenario)
  advanceWorldTo(world, step.at, step.skip ?? undefined)
  const logs = world.hosts.map(({ server: { log } }) =>
    log.buffer.slice(0, log.length).map(({ term }) => term),
  )
  expect(logs).toEqual(question.cluster.map(({ log }) => log))
  return { scenario, step, world }
}

test.each(['vote', 'append', 'commit'] as const)(
  'the step about a %s finds the decision that is graded',
  { tags: 'sized' },
  (kind) => {
    for (const question of questionsOf(kind)) {
      const { scenario, step } = open(question)
      if (step.question?.kind !== 'decide') expect.unreachable()
      const found = findNextDecision(scenario, step, step.question) ?? expect.unreachable()
      const { message, rightAnswer, until, evaluations } = found
      expect(question.decision).toMatchObject({ message, rightAnswer, until, evaluations })
      expect(explainDecision(found)).not.toMatch(/undefined|NaN/)
    }
  },
)

test('the core gives the answer that each situation was drawn for', { tags: 'sized' }, () => {
  const situationsWith = (
    questions: PracticeQuestion[],
    matches: (answer: number, commitIndex: number) => boolean,
  ) => {
    const passes = ({ decision }: PracticeQuestion) =>
      decision && matches(decision.rightAnswer, decision.server.commitIndex)
    const found = new Set(questions.filter(passes).map(({ situation }) => situation))
    expect(questions.filter(({ situation }) => found.has(situation)).every(passes)).toBe(true)
    return [...found].sort().join(' ')
  }
  // Enough for every situation to occur.
  const count = Math.max(QUESTION_COUNT, 40)
  const appends = questionsOf('append', count)
  expect(situationsWith(questionsOf('vote', count), (answer) => answer === VOTE_ANSWERS.grant)).toBe(
    'equal longer repeatedRequest shorterButNewer',
  )
  expect(situationsWith(appends, (answer) => answer === APPEND_ANSWERS.reject)).toBe(
    'missingEntry olderTerm termMismatch',
  )
  expect(situationsWith(appends, (answer) => getFirstErasedIndex(answer) !== null)).toBe('conflict')
  expect(situationsWith(questionsOf('commit', count), (answer, before) => answer === before)).toBe(
    'minority olderTerm',
  )
})

test('the servers that win a simulated election are those that are graded as right', {
  tags: 'sized',
}, () => {
  for (const question of questionsOf('winners')) {
    const { scenario, world } = open(question)
    const winners = forecastElections(scenario, world).flatMap(({ server, wins }) => (wins ? [server] : []))
    expect(winners).toEqual(question.solution)
  }
})

test('the step shows the rule that decided', () => {
  const rulesOf = (kind: PracticeKind, seed: number) =>
    buildPracticeLesson(generatePracticeQuestion(kind, seed)).steps[0]?.rules
  expect([rulesOf('vote', 0), rulesOf('vote', 1), rulesOf('append', 0), rulesOf('append', 1)]).toEqual([
    ['requestVote.upToDate'],
    ['requestVote.votedFor'],
    ['appendEntries.truncate'],
    ['appendEntries.prevLog'],
  ])
})
