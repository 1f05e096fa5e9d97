import { expect, test } from 'vitest'
import {
  type Assignment,
  decodeAssignmentLink,
  encodeAssignmentLink,
  hasAssignedItem,
  resolveAssignment,
} from './assignment.ts'
import { gradeFile, gradeSubmission } from './grading.ts'
import { listQuestionIds } from './result-file.ts'

async function decode(link: string): Promise<Assignment> {
  const assignment = await decodeAssignmentLink(link)
  if (typeof assignment === 'string') throw new Error(assignment)
  return assignment
}

function grade(assignment: Assignment, result: object) {
  const text = JSON.stringify({ whitewaterResult: 1, student: 'Ada', answers: {}, scripts: {}, ...result })
  return gradeFile(assignment, { name: 'a.json', size: text.length, text: async () => text })
}

test('a link from before the lessons were revised opens and says so, and its results are not misgraded', async () => {
  const assignment = await decode('h0.LSj7UlMGV2VlayAyAhVyYWZ0LWluLXRocmVlLW1pbnV0ZXMLdHdvLWxlYWRlcnMAAAI')
  expect(assignment).toMatchObject({ id: '15t2nhj', isRevised: true, lessons: [{}, { id: 'two-leaders' }] })
  const answers = { q1dh0to2: [1], q26r0nz: [2], q1evqj12: [0], qur48dl: [2] }
  expect(await grade(assignment, { assignment: '15t2nhj', questions: 'q88hed', answers })).toMatchObject({
    problem: 'otherVersion',
  })
})

test('an old link without lessons is not revised, and its results are still graded', async () => {
  const assignment = await decode('h0.Ht9_f7MGV2VlayA0AAACCGVsZWN0LXM0CWhhbmRzLW9mZgI')
  expect(assignment.isRevised).toBeUndefined()
  const scripts = { 'elect-s4': [{ at: 20_000, skip: 0, act: { kind: 'TimeOut', server: 4 } }] }
  expect(await grade(assignment, { assignment: '1om0x5m', questions: 'u48tf4', scripts })).toMatchObject({
    grade: { score: 1, total: 1 },
  })
})

test('a teacher’s own lesson travels in the link and is graded, even with two questions at one moment', async () => {
  const question = (title: string) => `## ${title}\n> answer: 3\n\nHow many?\n`
  const text = `---\ntitle: Mine\nid: two-leaders\n---\n${question('A')}${question('B')}`
  const assignment = await decode(
    await encodeAssignmentLink({
      title: 'Own',
      lessons: [],
      ownLessons: [text],
      practice: [],
      challenges: [],
    }),
  )
  expect(assignment.isRevised).toBeUndefined()
  expect(assignment.lessons).toMatchObject([{ id: 'own-1', title: 'Mine' }])
  const [first = '', second = ''] = listQuestionIds(assignment)
  const answers = { [first]: [3], [second]: [2] }
  expect(gradeSubmission(assignment, { student: 'Ada', answers, scripts: {} })).toMatchObject({
    score: 1,
    total: 2,
  })
})

test('a link can name any assigned item, including a challenge and a lesson that has been replaced', () => {
  const assignment = resolveAssignment({
    title: '',
    lessons: ['raft-in-three-minutes'],
    practice: [{ kind: 'vote', count: 1 }],
    challenges: ['elect-s4'],
  })
  const assigned = ['raft-in-three-minutes', 'raft-in-ten-minutes', 'vote', 'elect-s4']
  const items = [...assigned, 'two-leaders', 'three-crashes']
  expect(items.filter((item) => hasAssignedItem(assignment, item))).toEqual(assigned)
})
