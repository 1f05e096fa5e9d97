import { expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { resolveAssignment } from './assignment.ts'
import { buildClassReport } from './class-report.ts'
import { type GradedFile, gradeSubmission } from './grading.ts'
import { listQuestionIds, type Submission } from './result-file.ts'
import { buildPerfectSubmission } from './testing/submissions.ts'

const assignment = resolveAssignment({
  title: 'Week 3',
  lessons: COURSE_LESSONS.filter((lesson) => listGradedQuestions(lesson).length > 0)
    .slice(0, 1)
    .map(({ id }) => id),
  practice: [{ kind: 'vote', count: 12 }],
  challenges: ['elect-s4'],
})
const ada = buildPerfectSubmission(assignment, 'Ada')
const IDS = listQuestionIds(assignment)
const [LESSON_QUESTION = ''] = IDS
const PRACTICE_QUESTION = IDS.at(-1) ?? ''

const correct = (...ids: string[]) =>
  Object.fromEntries(Object.entries(ada.answers).filter(([id]) => ids.includes(id)))

function toFile(work: Partial<Submission>): GradedFile {
  const submission = { student: 'Ada', answers: {}, scripts: {}, ...work }
  const grade = gradeSubmission(assignment, submission)
  return { fileName: 'a.json', submission, statedScore: grade.score, grade }
}

test.each<[string, Partial<Submission>[], { score: number; conflicts: number }]>([
  [
    '8 and 3 different points add up',
    [
      { answers: correct(...IDS.slice(0, 8)) },
      { answers: correct(...IDS.slice(8, 10)), scripts: ada.scripts },
    ],
    { score: 11, conflicts: 0 },
  ],
  [
    'a point that is in several files counts once',
    [0, 2, 4].map((start) => ({ answers: correct(...IDS.slice(start, start + 3)) })),
    { score: 7, conflicts: 0 },
  ],
  [
    'a wrong answer is not repaired by a fuller file',
    [{ answers: { [PRACTICE_QUESTION]: [99] } }, { answers: ada.answers }],
    { score: IDS.length - 1, conflicts: 1 },
  ],
  [
    'a revealed answer cannot be given elsewhere',
    [{ answers: { [LESSON_QUESTION]: [] } }, { answers: correct(LESSON_QUESTION) }],
    { score: 0, conflicts: 1 },
  ],
  [
    'two wrong answers are no conflict',
    [{ answers: { [LESSON_QUESTION]: [98] } }, { answers: { [LESSON_QUESTION]: [99] } }],
    { score: 0, conflicts: 0 },
  ],
  [
    'a challenge may be tried again',
    [{ scripts: { 'elect-s4': [] } }, { scripts: ada.scripts }],
    { score: 1, conflicts: 0 },
  ],
])('%s, in either order', (_, works, { score, conflicts }) => {
  const files = works.map(toFile)
  for (const ordered of [files, [...files].reverse()]) {
    const { students, duplicates } = buildClassReport(ordered)
    expect(students).toMatchObject([{ grade: { score }, conflicts }])
    expect(duplicates).toEqual([])
    for (const { submission, grade } of students)
      expect(grade).toEqual(gradeSubmission(assignment, submission))
  }
})

test.each([
  ['Ana López', 'Ana Lopez', true],
  ['Ana López', 'LOPEZ, Ana', true],
  ['Søren O’Brien', 'Soren OBrien', true],
  ['Anne-Marie de la Cruz', 'Anne Marie Delacruz', true],
  ['Łukasz Weiß', 'Lukasz Weiss', true],
  ['Ana López', 'Ada López', false],
  ['张伟 12', '张伟 21', false],
  ['张三', '张山', false],
])('%s and %s are graded separately, and flagged: %s', (a, b, isSimilar) => {
  const files = [a, b].map((name) => toFile(buildPerfectSubmission(assignment, name)))
  const { students } = buildClassReport(files)
  expect(students.map(({ grade }) => grade.score)).toEqual([IDS.length + 1, IDS.length + 1])
  expect(students.flatMap(({ similarNames }) => similarNames).sort()).toEqual(isSimilar ? [a, b].sort() : [])
})
