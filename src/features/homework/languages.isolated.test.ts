// @module-tag slow

import { expect, test } from 'vitest'
import { PRACTICE_KINDS } from '#analysis/practice/practice.ts'
import { importInChinese } from '#content/locales/testing/chinese.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import type { Assignment } from './data/assignment.ts'

async function loadHomework() {
  return {
    ...(await import('#content/challenges/challenges.ts')),
    ...(await import('./data/assignment.ts')),
    ...(await import('./data/class-report.ts')),
    ...(await import('./data/grading.ts')),
    ...(await import('./data/result-file.ts')),
    ...(await import('./data/testing/submissions.ts')),
    ...(await import('./data/variant.ts')),
    ...(await import('#content/lessons/course/course.ts')),
    ...(await import('#services/lessons/grading.ts')),
    ...(await import('#services/lessons/option-order.ts')),
    ...(await import('./data/report-text.ts')),
  }
}

type Homework = Awaited<ReturnType<typeof loadHomework>>

const english = await loadHomework()
const chinese = await importInChinese(loadHomework)

const link = await english.encodeAssignmentLink({
  title: '第 3 周 Raft',
  lessons: english.COURSE_LESSONS.map(({ id }) => id),
  practice: PRACTICE_KINDS.map((kind) => ({ kind, count: 2 })),
  challenges: english.COURSE_CHALLENGES.map(({ id }) => id),
})
const open = async (page: Homework) => (await page.decodeAssignmentLink(link)) as Assignment

/** Completes the assignment in Chinese with one wrong answer, and returns the result file. */
async function handIn(student: string) {
  const assignment = await open(chinese)
  const perfect = chinese.buildPerfectSubmission(assignment, student)
  const [first = ''] = chinese.listQuestionIds(assignment)
  const submission = { ...perfect, answers: { ...perfect.answers, [first]: [99] } }
  const { score } = chinese.gradeSubmission(assignment, submission)
  return new File([chinese.serializeResultFile(assignment, submission, score)], `${student}.result.json`)
}

async function gradeClass(page: Homework, files: readonly File[]) {
  const assignment = await open(page)
  const graded = await Promise.all(files.map((file) => page.gradeFile(assignment, file)))
  return page.buildClassReport(graded)
}

test('a student gets the same questions and order of options in both languages', async () => {
  const describeVariant = async (page: Homework) => {
    const assignment = await open(page)
    const variant = page.getAssignmentVariant(assignment, '张三')
    const questions = assignment.lessons.flatMap((lesson) =>
      page.listGradedQuestions(lesson).map(({ id, question, correct }) => ({
        id,
        correct,
        order: question.kind === 'choice' && page.getOptionOrder(question, lesson, variant.shuffleSeed),
      })),
    )
    return { id: assignment.id, variant, questions }
  }
  expect(await describeVariant(chinese)).toEqual(await describeVariant(english))
})

test('a file made in Chinese gets the same score in both languages', async () => {
  const file = await handIn('张三')
  for (const page of [english, chinese]) {
    const total = page.listQuestionIds(await open(page)).length + page.COURSE_CHALLENGES.length
    const { students } = await gradeClass(page, [file])
    expect(students).toMatchObject([
      { files: [{ statedScore: total - 1 }], grade: { score: total - 1, total } },
    ])
  }
})

test('a challenge has the same cluster and goal in every language', () => {
  const listRules = ({ COURSE_CHALLENGES }: typeof english) =>
    COURSE_CHALLENGES.map(({ scenario, question }) => [{ ...scenario, steps: [] }, question.goal])
  expect(listRules(chinese)).toEqual(listRules(english))
  for (const { question } of chinese.COURSE_CHALLENGES) expect(question.text).toMatch(/\p{Script=Han}/u)
})

test('the Chinese CSV is marked as UTF-8, sorted by pinyin, and free of formulas', async () => {
  const files = await Promise.all(['张三', '李四', '\u3000＝1＋1', '陈五'].map(handIn))
  const [header = '', ...rows] = chinese
    .formatGradesAsCsv(await gradeClass(chinese, files))
    .trimEnd()
    .split('\n')
  expect(header).toMatch(/^\ufeff学生,/)
  expect(rows.map((row) => row.split(',')[0])).toEqual(["'＝1＋1", '陈五', '李四', '张三'])
  expect(rows[0]?.split(',').at(-1)).toBe("'\u3000＝1＋1.result.json")
})

test('a Chinese title and name are kept in a file name', () => {
  expect(toFileNameStem('第 3 周：选举 张\u3000三')).toBe('第-3-周-选举-张-三')
})
