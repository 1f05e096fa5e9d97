import { expect, test } from 'vitest'
import { findLesson } from '#content/built-in/find-lesson.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { listGradedQuestions } from './grading.ts'
import { resolveLessonStep } from './load-lesson.ts'

const lesson = findLesson('raft-in-ten-minutes') ?? expect.fail()
const { steps } = lesson

const TEXT_FIELDS = new Set(['text', 'reply', 'hints'])

function listTexts(value: unknown, isText = false): string[] {
  if (typeof value === 'string') return isText ? [value] : []
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, field]) => listTexts(field, isText || TEXT_FIELDS.has(name)))
}

test('the introduction has at most 1,200 words, including titles, hints and every reply', () => {
  const texts = [
    lesson.title,
    ...new Set(steps.map(({ section }) => section)),
    ...steps.map(({ title }) => title),
    ...listTexts(steps),
    ...lesson.recap,
  ]
  expect(texts.join(' ').split(/\s+/).length).toBeLessThanOrEqual(1200)
})

test('it comes first, grades nothing, and sets a goal in most steps', () => {
  expect(COURSE_LESSONS[0]).toBe(lesson)
  expect(listGradedQuestions(lesson)).toEqual([])
  expect(steps.filter(({ question }) => question?.kind === 'goal').length).toBeGreaterThan(steps.length / 2)
})

test('a link to any step of the former introduction opens its first step', () => {
  const id = 'raft-in-three-minutes'
  expect(findLesson(id)).toBe(lesson)
  expect(resolveLessonStep(lesson, { id, stepNumber: 5 }).stepNumber).toBe(1)
})
