import { beforeEach, expect, test, vi } from 'vitest'
import { clearLessonAnswers, loadLessonAnswers, saveLessonAnswer } from './saved-answers.ts'

const stored = new Map<string, string>()
vi.stubGlobal('localStorage', {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => stored.set(key, value),
  removeItem: (key: string) => stored.delete(key),
})
beforeEach(() => stored.clear())

test('the first answer counts until the lesson is retaken', () => {
  saveLessonAnswer('a', 'q1', [0])
  saveLessonAnswer('b', 'q2', [2])
  expect(saveLessonAnswer('a', 'q1', [1])).toEqual({ q1: [0] })
  clearLessonAnswers('a')
  expect(saveLessonAnswer('a', 'q1', [1])).toEqual({ q1: [1] })
  expect(loadLessonAnswers('b')).toEqual({ q2: [2] })
})

test.each([
  ['{', {}],
  ['null', {}],
  ['{"q1":"x","q2":[null],"q3":[1]}', { q3: [1] }],
])('damaged answers are left out of %s', (text, expected) => {
  stored.set('whitewater.answers.a', text)
  expect(loadLessonAnswers('a')).toEqual(expected)
})
