// What version 1.7 left in a browser and wrote to files, and every later release must open whole (docs/compatibility.md).
// Never edit these fixtures.

import { assert, beforeAll, expect, test } from 'vitest'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { parseScenarioFile } from '#core/scenario/file.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { applyEditOperation } from '#engine/client/run/edit-history.ts'
import { openPracticeSession } from '#features/course/practice-session.ts'
import { listReceivedLessons } from '#features/course/received-lessons.ts'
import { loadLessonAnswers } from '#features/course/saved-answers.ts'
import { decodeAssignmentLink, encodeAssignmentLink } from '#features/homework/data/assignment.ts'
import { buildClassReport } from '#features/homework/data/class-report.ts'
import { gradeFile, gradeSubmission } from '#features/homework/data/grading.ts'
import { loadDraft } from '#features/homework/state/drafts.ts'
import { listSavedAssignments } from '#features/homework/state/saved-assignments.ts'
import { loadReadingProgress, loadSubmission } from '#features/homework/state/storage.ts'
import { claimWork, findSavedWork } from '#features/homework/state/students.ts'
import { embedStoredImages, takeImages } from '#services/lessons/images.ts'
import { loadLessonText } from '#services/lessons/lesson-links.ts'
import { applyTextPatch } from '#services/lessons/lesson-repository.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { courseProgressStore, syncCourseProgress } from '#services/persistence/progress.ts'
import { scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { listEarlierPrograms, loadProgram } from '#tools/build-raft/index.ts'
import { loadStoredWork, readFixture } from './testing/stored-work.ts'

const read = (name: string) => readFixture('1.7', name)
const toFile = (name: string) => new File([read(name)], name)
const LINKS = JSON.parse(read('links.json'))
const getSource = (fragment: string) => fragment.split('/').at(-1) ?? ''

async function openAssignment(fragment: string) {
  const assignment = await decodeAssignmentLink(getSource(fragment))
  assert(typeof assignment !== 'string')
  return assignment
}

beforeAll(() => loadStoredWork('1.7'))

test('a scenario has its edits and its undone one, and its link and file have the same run', async () => {
  const saved = await scenarioRepository.inProgress()
  assert(saved !== null)
  expect(loadScenarioFromSessionStorage(saved.id)?.journal).toBe(saved.journal)
  const parsed = parseEditJournal(saved.journal, saved.view)
  assert(parsed.ok)
  const { script } = parsed.edits.scenario
  expect(script.map(({ act }) => act)).toMatchObject([1, 2].map((server) => ({ kind: 'Crash', server })))
  expect(applyEditOperation(parsed.edits, 'redo').scenario.script).toHaveLength(3)
  expect(parseScenarioFile(read('scenario.json'))).toMatchObject({ scenario: { script } })
  expect(await decodeScenarioLink(LINKS.scenario)).toMatchObject({
    scenario: { script },
    title: 'Two crashes',
    note: 'Can it still commit?',
  })
})

test('a lesson has its notes, image, undo history and answers, and its link, file and page lead to it', async () => {
  const loaded = await loadLessonText(getSource(LINKS.lesson))
  assert(typeof loaded !== 'string' && loaded.saved !== undefined)
  const { text, undo, redo } = loaded.saved
  expect(await embedStoredImages(text)).toBe(read('lesson.md'))
  expect(text).toContain('Ask who has used one.')
  expect(undo.reduce(applyTextPatch, text)).toContain('title: Week 7')
  expect(redo.reduce(applyTextPatch, text)).toContain('## Our data centers')
  expect(Object.values(loadLessonAnswers(getSource(LINKS.lessonInPage)))).toEqual([[2]])
  const page = await readWebPageFile(toFile('page.html.txt') as unknown as Blob)
  assert(typeof page !== 'string')
  expect(page.fragment).toBe(LINKS.lessonInPage)
  expect(parseLessonFile(takeImages(page.lessons[0] ?? ''))).toMatchObject({ lesson: { title: 'Week 8' } })
})

test('progress, practice, received lessons and programs are all there', () => {
  syncCourseProgress()
  expect(courseProgressStore.getState().done).toEqual(['raft-in-ten-minutes'])
  const practice = openPracticeSession({ kind: 'practice', topic: null, seed: null }, 0)
  expect(practice).toEqual({ topic: 'vote', seed: 7, answer: [1], answered: 1, correct: 1 })
  expect(listReceivedLessons().map(({ title }) => title)).toEqual(['Week 3'])
  expect([loadProgram('own'), listEarlierPrograms('own')[0]?.source]).toEqual([
    'class Raft extends Server {} // From a file',
    '// Mine',
  ])
})

test('the teacher’s list and draft give the link that was handed out last', async () => {
  const link = getSource(LINKS.assignmentWithFinishing)
  expect(listSavedAssignments()).toMatchObject([{ id: 'ya15m7', title: 'Week 8', link, points: 6 }])
  // Node.js compresses differently from the browser that made the link.
  expect(await openAssignment(await encodeAssignmentLink(loadDraft()))).toEqual(await openAssignment(link))
})

test('a student resumes unfinished homework under an ID, with the same questions', async () => {
  const assignment = await openAssignment(LINKS.assignment)
  const work = findSavedWork(assignment, { name: 'wei zhang', id: 'w1' })
  assert(work?.kind === 'noId')
  const student = claimWork(assignment, work.owner, 'w1')
  const submission = loadSubmission(assignment, student)
  expect(gradeSubmission(assignment, submission)).toMatchObject({ score: 3, answered: 3, total: 5 })
  expect(submission.program?.source).toBe('// Wei’s draft')
  expect(loadReadingProgress(assignment, student, 'own-1')).toEqual({ furthest: 1, unskipped: 1 })
})

test('two students with one name keep their own scores, by the link that they used', async () => {
  const used = await openAssignment(LINKS.assignment)
  const later = await openAssignment(LINKS.assignmentWithFinishing)
  const names = ['result-1.json', 'result-2.json']
  const files = await Promise.all(names.map((name) => gradeFile(later, toFile(name), undefined, [used])))
  expect(buildClassReport(files).students).toMatchObject([
    { grade: { score: 4, total: 5 }, hasNamesake: true },
    { grade: { score: 1, total: 5 }, hasNamesake: true },
  ])
})
