import { expect, test } from 'vitest'
import {
  createLessonScene,
  createLessonStep,
  electionWinnersQuestion,
  type Lesson,
  multipleChoiceQuestion,
  pickServersQuestion,
} from '#content/lessons/lesson.ts'
import { NO_SERVER_ANSWER, type TourQuestion } from '#core/scenario/tour-step.ts'
import { gradeLesson, listGradedQuestions } from './grading.ts'
import { getOptionOrder } from './option-order.ts'

const createLesson = (...questions: readonly TourQuestion[]): Lesson => ({
  id: 'example',
  title: '',
  description: '',
  chapter: null,
  minutes: 1,
  thumbnail: '',
  misconception: '',
  recap: [],
  scenes: [
    createLessonScene(
      { seed: 1, servers: 3 },
      ...questions.map((question, i) => createLessonStep(i, '', { question, claims: { winners: [] } })),
    ),
  ],
})

const choice = (text: string, right: number) =>
  multipleChoiceQuestion(
    text,
    ...[0, 1, 2].map((i) => (i === right ? ([text + i, '', 'right'] as const) : ([text + i, ''] as const))),
  )
const listIds = (lesson: Lesson) => listGradedQuestions(lesson).map(({ id }) => id)

test('a question keeps its ID when it is reworded, but not when its answer changes', () => {
  const ids = listIds(createLesson(choice('Before', 1)))
  expect(listIds(createLesson(choice('After', 1)))).toEqual(ids)
  expect(listIds(createLesson(choice('Before', 2)))).not.toEqual(ids)
})

test('only exact answers score, and showing the solution leaves a question unanswered', () => {
  const ungraded = choice('Open', -1)
  const lesson = createLesson(
    ungraded,
    choice('A', 1),
    pickServersQuestion('B', [1, 3]),
    electionWinnersQuestion('C'),
  )
  const grade = (...answers: readonly number[][]) =>
    gradeLesson(lesson, Object.fromEntries(answers.map((answer, i) => [listIds(lesson)[i], answer])))
  expect(grade([1], [3, 1], [NO_SERVER_ANSWER])).toMatchObject({ score: 3, total: 3 })
  expect(grade([0, 1], [1, 1], [2]).score).toBe(0)
  expect(grade([0], [], []).questions.map(({ isAnswered, isCorrect }) => [isAnswered, isCorrect])).toEqual([
    [true, false],
    [false, false],
    [false, false],
  ])
})

test('seeds give every order of the options about equally often, and only lessons are shuffled', () => {
  const question = choice('A', 0)
  if (question.kind !== 'choice') throw new Error('expected a multiple-choice question')
  const lesson = createLesson(question)
  const orders = Array.from({ length: 1200 }, (_, seed) => getOptionOrder(question, lesson, seed).join(''))
  for (const order of ['012', '021', '102', '120', '201', '210'])
    expect(orders.filter((other) => other === order).length).toBeGreaterThan(150)
  expect(getOptionOrder(question, undefined, 7)).toEqual([0, 1, 2])
})
