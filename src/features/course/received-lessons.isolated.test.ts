import { expect, test } from 'vitest'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import { listReceivedLessons, rememberReceivedLesson } from './received-lessons.ts'

test('each lesson is listed once, at its latest step, even if another has the same title', () => {
  for (const [id, step] of [
    ['m1.abc', 'one'],
    ['m1.abcd', 'one'],
    ['m1.abc', 'two'],
  ] as const)
    rememberReceivedLesson({ ...BLANK_LESSON, id, title: 'Week 7' }, `#/learn/${id}/${step}`)
  expect(listReceivedLessons().map(({ fragment }) => fragment)).toEqual([
    '#/learn/m1.abc/two',
    '#/learn/m1.abcd/one',
  ])
})
