import { describe, expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { importInChinese } from '#content/locales/testing/chinese.ts'
import { listGradedQuestions } from './grading.ts'
import { getOptionOrder } from './option-order.ts'

// A student who knows nothing about Raft must not be able to score well.

/** How far above chance a strategy may score, as a fraction of the questions. */
const MAX_ADVANTAGE = 0.12

const chinese = await importInChinese(() => import('#content/lessons/course/course.ts'))

const listQuestions = (lessons: readonly Lesson[]) =>
  lessons.flatMap((lesson) => listGradedQuestions(lesson).map((graded) => ({ lesson, ...graded })))

const GRADED = listQuestions(COURSE_LESSONS)

type Options = readonly { readonly text: string; readonly isCorrect: boolean }[]

/** Lists every graded multiple-choice question's options, in the order shown. */
const listChoices = (lessons: readonly Lesson[]): Options[] =>
  listQuestions(lessons).flatMap(({ lesson, question }) =>
    question.kind === 'choice'
      ? [
          getOptionOrder(question, lesson).map((i) => ({
            text: question.options[i]?.text ?? '',
            isCorrect: i === question.right,
          })),
        ]
      : [],
  )

const shareCorrect = (options: Options) =>
  options.filter(({ isCorrect }) => isCorrect).length / options.length
const average = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length
const byLength = (extreme: (...lengths: number[]) => number) => (options: Options) =>
  options.filter(({ text }) => text.length === extreme(...options.map((other) => other.text.length)))
const matching = (pattern: RegExp) => (options: Options) => options.filter(({ text }) => pattern.test(text))

/** Each strategy returns the options among which it guesses, or none if it does not apply. */
const STRATEGIES: Record<string, (options: Options) => Options> = {
  'the first option': (options) => options.slice(0, 1),
  'the second option': (options) => options.slice(1, 2),
  'the third option': (options) => options.slice(2, 3),
  'the last option': (options) => options.slice(-1),
  'the longest option': byLength(Math.max),
  'the shortest option': byLength(Math.min),
  'an option of middle length': (options) => {
    const extremes = [Math.min, Math.max].flatMap((extreme) => byLength(extreme)(options))
    return options.filter((option) => !extremes.includes(option))
  },
  '“Yes”': matching(/^Yes\b|^是$/),
  '“No”': matching(/^No\b|^否$/),
}

describe.each([
  ['English', COURSE_LESSONS],
  ['Chinese', chinese.COURSE_LESSONS],
])('in %s', (_, lessons) => {
  test.each(Object.entries(STRATEGIES))(
    'always choosing %s does little better than chance',
    (_, strategy) => {
      const advantages = listChoices(lessons).map((options) => {
        const guesses = strategy(options)
        return guesses.length === 0 ? 0 : shareCorrect(guesses) - shareCorrect(options)
      })
      expect(average(advantages)).toBeLessThanOrEqual(MAX_ADVANTAGE)
    },
  )

  test('every option of a graded question has its own explanation', () => {
    const faulty = listQuestions(lessons).filter(
      ({ question }) =>
        question.kind === 'choice' &&
        new Set(question.options.map(({ reply }) => reply).filter(Boolean)).size < question.options.length,
    )
    expect(faulty.map(({ question }) => question.text)).toEqual([])
  })
})

test('always choosing the first server does little better than choosing one at random', () => {
  const advantages = GRADED.flatMap(({ lesson, question, correct }) => {
    if (question.kind !== 'servers' && question.kind !== 'winners') return []
    const scene = lesson.steps.find((step) => step.question === question)?.scene
    return correct.length === 1 ? Number(correct[0] === 1) - 1 / (scene?.servers ?? 1) : 0
  })
  expect(average(advantages)).toBeLessThanOrEqual(MAX_ADVANTAGE)
})

test('question IDs are unique across the course', () => {
  expect(new Set(GRADED.map(({ id }) => id)).size).toBe(GRADED.length)
})
