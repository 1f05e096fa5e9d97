import { assert, expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { NO_SERVER_ANSWER } from '#core/scenario/step.ts'
import { getCompletionId, gradeLesson, listGradedQuestions } from './grading.ts'
import { getOptionOrder } from './option-order.ts'

/** Creates a lesson with one step for each question, which is given as what follows the step's title. */
const createLesson = (...questions: readonly string[]): Lesson =>
  readLesson(
    parseMarkdownDocument(
      `---\ntitle: Example\n---\n${questions.map((question, i) => `## Step ${i}\n> at: ${i} ms\n${question}\n`).join('\n')}`,
    ),
  )

const choice = (text: string, right: number) =>
  `\n### ${text}\n${[0, 1, 2].map((i) => `- [${i === right ? 'x' : ' '}] ${text}${i}`).join('\n')}`
const listIds = (lesson: Lesson) => listGradedQuestions(lesson).map(({ id }) => id)

test('a question keeps its ID when it is reworded, but not when its answer changes', () => {
  const ids = listIds(createLesson(choice('Before', 1)))
  expect(listIds(createLesson(choice('After', 1)))).toEqual(ids)
  expect(listIds(createLesson(choice('Before', 2)))).not.toEqual(ids)
})

test('when an update removes an included step, the other questions keep their IDs', () => {
  const listIncluding = (...steps: string[]) => {
    const parsed = parseLessonFile(
      `---\ntitle: Mine\n---\n\`\`\`include\nlesson: two-leaders\nsteps: [${steps.join(', ')}]\n\`\`\`\n\n## Own${choice('A', 1)}`,
    )
    assert(parsed.ok)
    return listIds(parsed.lesson)
  }
  // The first step is the only one of its scene here.
  const ids = listIncluding('one-leader', 'higher-term', 'minority-write')
  expect(ids).toHaveLength(3)
  expect(listIncluding('gone', 'higher-term', 'minority-write')).toEqual(ids)
  expect(listIncluding('gone', 'gone-too', 'minority-write')).toEqual(ids.slice(1))
})

test('an assigned lesson is graded on the points that its teacher chose', () => {
  const lesson = createLesson(choice('A', 1), choice('B', 2))
  const [first = '', second = ''] = listIds(lesson)
  const completion = getCompletionId(lesson.id)
  const assigned = { ...lesson, countedIds: [second, completion] }
  expect(gradeLesson(assigned, { [first]: [1], [second]: [2] })).toMatchObject({ score: 1, total: 2 })
  expect(gradeLesson(assigned, { [second]: [2], [completion]: [1] })).toMatchObject({ score: 2, total: 2 })
  expect(gradeLesson(lesson, { [completion]: [1] })).toMatchObject({ score: 0, total: 2 })
})

test('only exact answers score, and showing the solution leaves a question unanswered', () => {
  const ungraded = choice('Open', -1)
  const lesson = createLesson(
    ungraded,
    choice('A', 1),
    '> answer: [S1, S3]',
    '> ask: winners\n> expect: {winners: []}',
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
  const lesson = createLesson(choice('A', 0))
  const question = lesson.steps[0]?.question
  if (question?.kind !== 'choice') throw new Error('expected a multiple-choice question')
  const orders = Array.from({ length: 1200 }, (_, seed) => getOptionOrder(question, lesson, seed).join(''))
  for (const order of ['012', '021', '102', '120', '201', '210'])
    expect(orders.filter((other) => other === order).length).toBeGreaterThan(150)
  expect(getOptionOrder(question, { ...lesson, id: '' }, 7)).toEqual([0, 1, 2])
})

// Saved answers and result files refer to these IDs, and moving a step by a millisecond changes one.
test('the graded questions of the course keep their IDs', async () => {
  const lines = COURSE_LESSONS.flatMap((lesson) =>
    listGradedQuestions(lesson).map(({ id, stepIndex }) => `${lesson.id} ${stepIndex + 1} ${id}\n`),
  )
  await expect(lines.join('')).toMatchFileSnapshot('testing/question-ids.txt')
})
