import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { APPEND_ANSWERS, acceptAndErase, OTHER_LOG_ANSWER } from '#analysis/decisions/answers.ts'
import {
  generatePracticeQuestion,
  type PracticeKind,
  type PracticeQuestion,
} from '#analysis/practice/practice.ts'
import { isCorrectAnswer } from '../lessons/grading.ts'
import { upgradePracticeAnswer } from './practice-answers.ts'

const ROWS = readFileSync(new URL('testing/practice-questions.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(' | '))

function formatMessage({ cluster, decision }: PracticeQuestion): string {
  if (decision === null) return `down ${cluster.findIndex(({ up }) => !up) + 1}`
  const { message } = decision
  const route = `S${message.from}>S${message.to}`
  if (message.kind === 'AppendEntries')
    return `${route} ${message.term}/${message.prevLogIndex}/${message.entries.map(({ term }) => term).join('')}`
  return message.kind === 'AppendEntriesReply' ? `${route} ${message.lastNewEntryIndex}` : route
}

const upgrade = (question: PracticeQuestion, digits: string) =>
  upgradePracticeAnswer(question, [...digits].map(Number))

test('a seed gives the question that it gave in version 0.1, and the answers of that time get the same marks', {
  tags: 'slow',
}, () => {
  expect(ROWS).toHaveLength(160)
  for (const [kind, seed, logs, message, right = '', wrong = ''] of ROWS) {
    const question = generatePracticeQuestion(kind as PracticeKind, Number(seed))
    const isCorrect = (digits: string) => isCorrectAnswer(upgrade(question, digits), question.solution)
    expect(question.cluster.map(({ log }) => log.join('')).join(' ')).toBe(logs)
    expect(formatMessage(question)).toBe(message)
    expect([right, ...wrong.split(' ')].filter(isCorrect), `${kind} ${seed}`).toEqual([right])
  }
})

test('a wrong log becomes the decision that leads to it, if there is one', () => {
  // The follower has 1 2 2, and the request puts 6 6 after index 2.
  const question = generatePracticeQuestion('append', 4)
  expect(['0122', '1122', '11', '11266', '112'].flatMap((digits) => upgrade(question, digits))).toEqual([
    APPEND_ANSWERS.reject,
    APPEND_ANSWERS.accept,
    acceptAndErase(2),
    acceptAndErase(3),
    OTHER_LOG_ANSWER,
  ])
})
