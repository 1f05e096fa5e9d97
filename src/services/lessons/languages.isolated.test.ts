import { describe, expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { importInChinese } from '#content/locales/testing/chinese.ts'
import { gradeLesson, listGradedQuestions } from './grading.ts'
import { getOptionOrder } from './option-order.ts'

const chinese = await importInChinese(async () => ({
  ...(await import('#content/lessons/course/course.ts')),
  ...(await import('./grading.ts')),
  ...(await import('./option-order.ts')),
}))

const TEXT_FIELDS = new Set([
  'text',
  'reply',
  'hints',
  'section',
  'title',
  'description',
  'misconception',
  'recap',
  'keywords',
  'topics',
])

describe.each(
  COURSE_LESSONS.map((lesson, i) => [lesson.id, lesson, chinese.COURSE_LESSONS[i] as Lesson] as const),
)('%s in Chinese', (_, english, translated) => {
  test('differs only in its text', () => {
    const withoutText = (lesson: Lesson) =>
      JSON.stringify(lesson, (key, value) => (TEXT_FIELDS.has(key) ? undefined : value))
    expect(translated.title).not.toBe(english.title)
    expect(withoutText(translated)).toBe(withoutText(english))
  })

  test('grades the answers given in English, and the reverse', () => {
    const answer = (questions: ReturnType<typeof listGradedQuestions>) =>
      Object.fromEntries(questions.map(({ id, correct }) => [id, correct]))
    const questions = listGradedQuestions(english)
    const fullMarks = { score: questions.length, total: questions.length }
    expect(chinese.gradeLesson(translated, answer(questions))).toMatchObject(fullMarks)
    expect(gradeLesson(english, answer(chinese.listGradedQuestions(translated)))).toMatchObject(fullMarks)
  })

  test('shows the options in the same order', () => {
    const listOrders = (lesson: Lesson, getOrder: typeof getOptionOrder) =>
      lesson.steps.map(({ question }) => question?.kind === 'choice' && getOrder(question, lesson, 7))
    expect(listOrders(translated, chinese.getOptionOrder)).toEqual(listOrders(english, getOptionOrder))
  })
})
