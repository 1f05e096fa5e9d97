import { render, screen } from '@testing-library/react'
import { assert, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { decodeAssignmentLink, encodeAssignmentLink } from './data/assignment.ts'
import { buildClassReport } from './data/class-report.ts'
import { gradeFile } from './data/grading.ts'
import { describeIrregularities } from './data/report-text.ts'
import { serializeResultFile } from './data/result-file.ts'
import { UpdateNotice } from './sharing/UpdateNotice.tsx'
import { loadDraft } from './state/drafts.ts'
import { getAnswerKey, loadSubmission } from './state/storage.ts'

// Version 0.1 made these links and result files. It still had the challenge `race-ahead`.
const ONE_OF_TWO = {
  link: 'h0.H7-8yu8GV2VlayAxAAACCGVsZWN0LXM0CnJhY2UtYWhlYWQC',
  file: '{"whitewaterResult":1,"title":"Week 1","student":"Ada","score":2,"assignment":"18c25r6","questions":"u48tf4","answers":{},"scripts":{"elect-s4":[{"at":20000,"skip":0,"act":{"kind":"TimeOut","server":4}}],"race-ahead":[{"at":300000,"skip":0,"act":{"kind":"Isolate","server":1}}]}}',
  remaining: 1,
}
const THE_ONLY_ONE = {
  link: 'h0.FhO6KdAGV2VlayAxAAABCnJhY2UtYWhlYWQC',
  file: '{"whitewaterResult":1,"title":"Week 1","student":"Ada","score":1,"assignment":"2y4y47","questions":"u48tf4","answers":{},"scripts":{"race-ahead":[{"at":300000,"skip":0,"act":{"kind":"Isolate","server":1}}]}}',
  remaining: 0,
}

async function openAssignment(link: string) {
  const assignment = await decodeAssignmentLink(link)
  assert(typeof assignment !== 'string')
  return assignment
}

test.for([ONE_OF_TWO, THE_ONLY_ONE])(
  'a result file is graded on the $remaining remaining challenges',
  async ({ link, file, remaining }) => {
    const assignment = await openAssignment(link)
    const graded = await gradeFile(assignment, new File([file], 'a.json'))
    expect(graded).toMatchObject({ grade: { score: remaining, total: remaining } })
    // The file states its old score, which is no sign of tampering.
    expect(buildClassReport([graded]).students.map(describeIrregularities)).toEqual([''])
  },
)

test('the notice counts the removed challenges', async () => {
  render(<UpdateNotice assignment={await openAssignment(ONE_OF_TWO.link)} />)
  expect(screen.getByRole('note').textContent).toBe(sourceText('challengesRemoved', { count: 1 }))
})

test('a saved solution to a removed challenge can still be downloaded', async () => {
  const assignment = await openAssignment(THE_ONLY_ONE.link)
  const ada = { name: 'Ada', id: null }
  const { scripts } = JSON.parse(THE_ONLY_ONE.file)
  localStorage.setItem(getAnswerKey(assignment, ada, 'race-ahead'), JSON.stringify(scripts['race-ahead']))
  const file = serializeResultFile(assignment, loadSubmission(assignment, ada), 0)
  expect(JSON.parse(file).scripts).toEqual(scripts)
})

test('a draft still gives the link that was sent', async () => {
  const draft = {
    title: 'Week 1',
    lessons: [],
    practice: [],
    challenges: ['elect-s4', 'race-ahead'],
    version: 2,
  }
  localStorage.setItem('whitewater.homework.draft', JSON.stringify(draft))
  expect(await encodeAssignmentLink(loadDraft())).toBe(ONE_OF_TWO.link)
})
