import { expect, test } from 'vitest'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { resolveAssignment } from './assignment.ts'
import { buildClassReport } from './class-report.ts'
import { type GradedFile, gradeSubmission } from './grading.ts'
import { describeIrregularities, formatGradesAsCsv } from './report-text.ts'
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
const ada = buildPerfectSubmission(assignment, 'Ada', 'a1')
const IDS = listQuestionIds(assignment)
const [LESSON_QUESTION = ''] = IDS
const PRACTICE_QUESTION = IDS.at(-1) ?? ''

const correct = (...ids: string[]) =>
  Object.fromEntries(Object.entries(ada.answers).filter(([id]) => ids.includes(id)))

function toFile(work: Partial<Submission>): GradedFile {
  const submission = { student: ada.student, answers: {}, scripts: {}, ...work }
  const grade = gradeSubmission(assignment, submission)
  return { fileName: 'a.json', submission, link: assignment, statedScore: grade.score, grade }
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

const fileOf = (name: string, id: string | null, answers: Submission['answers']) =>
  toFile({ student: { name, id }, answers })
const RIGHT = correct(LESSON_QUESTION)
const WRONG = { [LESSON_QUESTION]: [99] }

test('two students with one name get their own scores and IDs, with nothing to flag', () => {
  const report = buildClassReport([fileOf('Wei Zhang', 'w2', WRONG), fileOf('Wei Zhang', 'w1', RIGHT)])
  const total = IDS.length + 1
  expect(formatGradesAsCsv(report).trim().split('\n').slice(1)).toEqual([
    `Wei Zhang,w1,1,${total},1,1,0,0,,a.json`,
    `Wei Zhang,w2,0,${total},1,0,0,0,,a.json`,
  ])
})

test('a file that is not graded has empty cells, and the reason under Notes', () => {
  const report = buildClassReport([{ ...fileOf('Ada', 'a1', RIGHT), link: null }])
  const reason = sourceText('fileMatchesNoLink', { fileName: 'a.json' })
  expect(formatGradesAsCsv(report)).toContain(`\nAda,a1,,,1,,0,0,"${reason}",a.json`)
})

test('a revealed answer is neither wrong nor unanswered, in a lesson or in practice', () => {
  const answerBoth = (id: string, answer: number[]) =>
    fileOf(id, id, { [LESSON_QUESTION]: answer, [PRACTICE_QUESTION]: answer })
  // Of one student's files, the wrong answer counts.
  const files = [answerBoth('a', []), answerBoth('b', []), answerBoth('c', [99]), fileOf('d', 'd', {})]
  const { missed } = buildClassReport([
    ...files,
    fileOf('c', 'c', { ...ada.answers, [PRACTICE_QUESTION]: [] }),
  ])
  const find = (id: string) => missed.find((question) => question.id === id)
  expect(find(LESSON_QUESTION)).toMatchObject({ missed: 4, wrong: 1, revealed: 2, unanswered: 1, asked: 4 })
  expect(find('vote')).toMatchObject({ revealed: 2, unanswered: 34, asked: 48 })
})

test('equal answers under two IDs are no duplicates', () => {
  const { students } = buildClassReport([fileOf('Wei Zhang', 'w1', RIGHT), fileOf('Wei Zhang', 'w2', RIGHT)])
  expect(students).toHaveLength(2)
})

test.each([
  ['at once', RIGHT],
  ['after more work', ada.answers],
])('a corrected ID that is handed in %s gives two rows, and each names the other', (_, answers) => {
  const { students } = buildClassReport([fileOf('Ada', '0123', RIGHT), fileOf('ADA', '0132', answers)])
  expect(students.map((row) => [row.student.id, describeIrregularities(row)]).sort()).toEqual([
    ['0123', sourceText('nameUnderTwoIds', { ids: '0132' })],
    ['0132', sourceText('nameUnderTwoIds', { ids: '0123' })],
  ])
})

test('one ID under two names gives two rows, and each names the other', () => {
  const { students } = buildClassReport([fileOf('Bob Li', 'B7', RIGHT), fileOf('Robert Li', 'b7', RIGHT)])
  expect(students.map(({ namesWithSameId }) => namesWithSameId)).toEqual([['Robert Li'], ['Bob Li']])
})

test.each<[string, [string | null, Submission['answers']][], boolean | null, string[]]>([
  [
    'that disagree stay apart',
    [
      [null, RIGHT],
      [null, WRONG],
    ],
    null,
    ['1 flagged combine', '0 flagged combine'],
  ],
  [
    'that are both wrong can disagree too',
    [
      [null, { [LESSON_QUESTION]: [98] }],
      [null, WRONG],
    ],
    null,
    ['0 flagged combine', '0 flagged combine'],
  ],
  [
    'that disagree can be combined',
    [
      [null, RIGHT],
      [null, WRONG],
    ],
    true,
    ['0 separate'],
  ],
  [
    'that agree are combined',
    [
      [null, RIGHT],
      [null, {}],
    ],
    null,
    ['1 separate'],
  ],
  [
    'that agree can be separated',
    [
      [null, RIGHT],
      [null, {}],
    ],
    false,
    ['1 flagged combine', '0 flagged combine'],
  ],
  [
    'do not join one with an ID',
    [
      [null, RIGHT],
      ['w1', {}],
    ],
    null,
    ['1 flagged combine', '0 flagged combine'],
  ],
  [
    'can be combined with one that has an ID',
    [
      [null, RIGHT],
      ['w1', {}],
    ],
    true,
    ['w1 1 separate'],
  ],
  [
    'cannot join either of two IDs',
    [
      [null, RIGHT],
      ['w1', {}],
      ['w2', {}],
    ],
    true,
    ['1 flagged', '0 flagged', '0 flagged'],
  ],
])('files without an ID %s', (_, files, choice, rows) => {
  const { students } = buildClassReport(
    files.map(([id, answers]) => fileOf('Wei Zhang', id, answers)),
    { isOneStudent: new Map(choice === null ? [] : [['wei zhang', choice]]) },
  )
  const describe = ({ student, grade, hasNamesake, offer }: (typeof students)[number]) =>
    [!hasNamesake && student.id, `${grade.score}`, hasNamesake && 'flagged', offer].filter(Boolean).join(' ')
  expect(students.map(describe)).toEqual(rows)
})
