import { beforeEach, expect, test } from 'vitest'
import {
  getSessionQuestion,
  openPracticeSession,
  savePracticeSession,
  withSubmittedAnswer,
} from './practice-session.ts'

const open = (topic: string | null, seed: number | null) =>
  openPracticeSession({ kind: 'practice', topic, seed }, 99)

beforeEach(() => {
  localStorage.clear()
})

test('a question counts once, after going back to it and in a second tab', () => {
  const [first, otherTab] = [open('vote', 7), open('vote', 7)]
  const { solution } = getSessionQuestion(first)
  savePracticeSession(withSubmittedAnswer(first, solution))
  savePracticeSession(open('vote', 8))
  const counted = { answer: solution, answered: 1, correct: 1 }
  expect(open('vote', 7)).toMatchObject(counted)
  expect(withSubmittedAnswer(otherTab, [99])).toMatchObject(counted)
})

test('an answer comes back with its question, and another question keeps only the tally', () => {
  const first = open('vote', 7)
  const answered = withSubmittedAnswer(first, getSessionQuestion(first).solution)
  savePracticeSession(answered)
  expect(open('vote', 7)).toEqual(answered)
  expect(open(null, null)).toEqual(answered)
  const unanswered = { answer: null, answered: 1, correct: 1 }
  expect(open('vote', 8)).toEqual({ topic: 'vote', seed: 8, ...unanswered })
  expect(open('commit', null)).toEqual({ topic: 'commit', seed: 99, ...unanswered })
})

test.each([
  '{',
  'null',
  '{"topic":"mix","seed":99,"version":1,"draft":["x"],"isSubmitted":true,"correct":3}',
])('an invalid URL and the damaged session %s start a new mix', (text) => {
  localStorage.setItem('whitewater.practice', text)
  const fresh = { topic: 'mix', seed: 99, answer: null, answered: 0, correct: 0 }
  expect(open('unknown', 2 ** 32)).toEqual(fresh)
})

test('a tab that was opened earlier adds to the tally of the others', () => {
  const [earlier, later] = [open('vote', 7), open('vote', 8)]
  for (const session of [later, earlier])
    savePracticeSession(withSubmittedAnswer(session, getSessionQuestion(session).solution))
  expect(open(null, null)).toMatchObject({ seed: 7, answered: 2, correct: 2 })
})

test('a session from version 0.1 keeps its tally, and its answer is still right', () => {
  localStorage.setItem(
    'whitewater.practice',
    '{"topic":"mix","seed":5,"draft":[1,1,1,2],"isSubmitted":true,"answered":7,"correct":5,"version":2}',
  )
  const session = open(null, null)
  expect(session).toEqual({
    topic: 'mix',
    seed: 5,
    answer: getSessionQuestion(session).solution,
    answered: 7,
    correct: 5,
  })
})

test('asking for the solution closes the question, and leaves the tally alone', () => {
  savePracticeSession(withSubmittedAnswer(open('vote', 7), []))
  expect(open('vote', 7)).toMatchObject({ answer: [], answered: 0, correct: 0 })
})
