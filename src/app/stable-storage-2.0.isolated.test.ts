// What version 2.0 left in a browser and wrote to links and files, and every later release must open whole
// (docs/compatibility.md). Never edit these fixtures.

import { assert, beforeAll, expect, test } from 'vitest'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { getContinueUrlFragment } from '#features/course/read-steps.ts'
import { listReceivedLessons } from '#features/course/received-lessons.ts'
import { loadLessonAnswers } from '#features/course/saved-answers.ts'
import { practiceAnswers, practiceSession } from '#features/course/stored-values.ts'
import { decodeAssignmentLink, encodeAssignmentLink } from '#features/homework/data/assignment.ts'
import { gradeFile } from '#features/homework/data/grading.ts'
import { listSetAsideDrafts, loadDraft } from '#features/homework/state/drafts.ts'
import { listSavedAssignments } from '#features/homework/state/saved-assignments.ts'
import { loadReadingProgress, loadSubmission } from '#features/homework/state/storage.ts'
import { findSavedWork, isWorkSaved, loadCurrentStudent } from '#features/homework/state/students.ts'
import { readBackup } from '#services/backup/backup-file.ts'
import { addLocalEntries } from '#services/backup/local-entries.ts'
import { embedStoredImages, takeImages } from '#services/lessons/images.ts'
import { applyTextPatch, lessonRepository } from '#services/lessons/lesson-repository.ts'
import { loadLinkedLesson } from '#services/lessons/load-lesson.ts'
import { isInFile } from '#services/persistence/filed-work.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { decodeIntroduction, scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { lastScenario } from '#services/persistence/startup.ts'
import { courseProgress } from '#services/persistence/stored-values.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import { isPresentLink } from '#services/routing/present-links.ts'
import { getScenarioLink, parseRoute } from '#services/routing/routes.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import { pageAddresses } from '#services/sharing/stored-values.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { listEarlierPrograms, loadProgram, loadProgramStage } from '#tools/build-raft/state/saved-programs.ts'
import { parseExperimentFile } from '#tools/experiments/model/experiment-file.ts'
import { openExperiment } from '#tools/experiments/state/stored-values.ts'
import { lastBoard } from '#tools/log-board/stored-values.ts'
import { loadStoredWork, readFixture } from './testing/stored-work.ts'

const read = (name: string) => readFixture('2.0', name)
const toFile = (name: string) => new File([read(name)], name)
const LINKS = JSON.parse(read('links.json'))
const ASSIGNMENT_SOURCE = LINKS.assignment.split('/').at(-1)
const WEI = { name: 'Wei Zhang', id: 'W-007' }
/** The link counts only the first: neither the second question nor finishing the lesson. */
const ANSWERS = { q1phq8vr: [2], q3a71pt: [1], 'finish-own-1': [1] }
const ENTRY = { kind: 'entry', server: 4, index: 2, term: 2 }

async function openScenario(fragment: string) {
  const link = getScenarioLink(parseRoute(fragment))
  assert(link !== null)
  const loaded = await loadLinkedScenario(link.source)
  assert(loaded.ok)
  return loaded.scenario
}

async function openLesson(fragment: string) {
  const route = parseRoute(fragment)
  assert(route.kind === 'lesson')
  const lesson = await loadLinkedLesson(route)
  assert(typeof lesson !== 'string')
  return lesson
}

async function openAssignment(source = ASSIGNMENT_SOURCE) {
  const assignment = await decodeAssignmentLink(source)
  assert(typeof assignment !== 'string')
  return assignment
}

beforeAll(() => loadStoredWork('2.0'))

test.each([
  ['caption', { why: { kind: 'caption' } }],
  ['entry', { why: ENTRY }],
  ['stateMachine', { why: { kind: 'server', server: 2, part: 'stateMachine' } }],
  ['message', { why: { kind: 'message', message: { from: 2, to: 1, n: 23, copy: 0 } } }],
  ['client', { why: { kind: 'client', client: 11 } }],
  ['winners', { ask: 'winners' }],
  ['progress', { ask: 'progress' }],
])('a link opens with the answer about %s', async (name, answer) => {
  const { view } = await openScenario(LINKS.why[name] ?? LINKS.ask[name])
  expect(view).toMatchObject({ at: 1_144_000, ...answer })
})

test('present links lead to a topic, a lesson and the run that is saved', async () => {
  expect(Object.values<string>(LINKS.present).map(isPresentLink)).toEqual([true, true, true])
  expect((await openLesson(LINKS.present.topic)).id).toBe('figure-8')
  const { steps } = await openLesson(LINKS.present.lesson)
  expect(steps.map(({ title }) => title)).toEqual(['Our sites', 'Majority', 'Failures'])
  const { script, view } = await openScenario(LINKS.present.run)
  expect([script.at(-1)?.act, view.why]).toEqual([{ kind: 'Crash', server: 3 }, ENTRY])
  const saved = await scenarioRepository.inProgress()
  assert(saved !== null)
  expect(parseEditJournal(saved.journal, saved.view)).toMatchObject({ edits: { scenario: { script } } })
})

test('a lesson is known to be in a file, and that file and its web page have its notes and image', async () => {
  const text = (await lessonRepository.all()).records[0]?.text ?? ''
  expect([text, `${text}\nMore`].map(isInFile)).toEqual([true, false])
  expect(await embedStoredImages(text)).toBe(read('lesson.md'))
  const page = await readWebPageFile(toFile('page.html.txt'))
  assert(typeof page !== 'string')
  expect(page.lessons).toEqual([read('lesson.md')])
  expect((await openLesson(page.fragment)).title).toBe('Week 10')
  expect(parseLessonFile(takeImages(read('lesson.md')))).toMatchObject({
    lesson: { steps: [{ notes: 'Ask who has used one.' }, {}, {}] },
  })
})

test('a student’s result file and browser have the ID, and the answers that do not count', async () => {
  const assignment = await openAssignment()
  const submission = { student: WEI, answers: ANSWERS, scripts: {} }
  const graded = await gradeFile(assignment, toFile('result.json'))
  expect(graded).toMatchObject({ submission, link: assignment, grade: { score: 1, total: 1 } })
  expect(loadCurrentStudent(assignment)).toEqual(WEI)
  expect(findSavedWork(assignment, { name: 'Ada', id: 'w-007' })).toEqual({ kind: 'otherName', owner: WEI })
  expect(loadSubmission(assignment, WEI)).toEqual(submission)
  expect(isWorkSaved(assignment, submission)).toBe(true)
  expect(loadReadingProgress(assignment, WEI, 'own-1')).toEqual({ furthest: 2, unskipped: 2 })
})

async function expectLocalWork() {
  expect(listSavedAssignments()).toMatchObject([{ title: 'Week 10', link: ASSIGNMENT_SOURCE, points: 1 }])
  expect(await openAssignment(await encodeAssignmentLink(loadDraft()))).toEqual(await openAssignment())
  expect(await listSetAsideDrafts()).toMatchObject([
    { title: 'Unfinished', practice: [{ kind: 'vote', count: 2 }] },
  ])
  expect(getContinueUrlFragment(await openLesson('#/learn/two-leaders'))).toBe(
    '#/learn/two-leaders/partition',
  )
}

test('the browser has the link that was handed out, both drafts and the place in a lesson', expectLocalWork)

test('a backup has those too, with the scenario, and the lesson’s image and undo history', async () => {
  const work = await readBackup(toFile('backup.json'))
  assert(typeof work !== 'string')
  expect(work.scenarios).toMatchObject([{ name: 'An old entry has to wait', acts: 6 }])
  expect(Object.keys(work.images)).toEqual(['image-ef461bdec1a34fc763ac'])
  expect(work.lessons.map(({ text, undo }) => undo.reduce(applyTextPatch, text))).toEqual([
    expect.stringContaining('title: Week 9'),
  ])
  localStorage.clear()
  expect(addLocalEntries(work.entries)).toBe(true)
  await expectLocalWork()
})

const INTRODUCTION = { title: 'One down', note: 'Four are enough.', hasLeadIn: true }

function expectLearnersWork() {
  expect(loadLessonAnswers('which-can-win')).toEqual({ winner: [2, 4] })
  expect(courseProgress.get()).toEqual({ done: ['two-leaders'], isWelcomed: true })
  expect(practiceSession.get()).toMatchObject({ topic: 'vote', seed: 7, correct: 1 })
  expect(practiceAnswers.get()).toEqual({ 'vote-7-v2': [1] })
  expect(listReceivedLessons()).toMatchObject([{ title: 'Week 4', credits: 'Staff' }])
  expect(lastBoard.get()).toBe('112.11.1')
  expect([loadProgram('own'), listEarlierPrograms('own')[0]?.source]).toEqual(['// Second', '// First'])
  expect([loadProgramStage('own', 'stage'), loadProgramStage('own', 'passed')]).toEqual([3, 2])
}

test('another browser has a learner’s progress, code, log board, experiment, and a run with a note', async () => {
  localStorage.clear()
  await loadStoredWork('2.0', 'other-storage.json')
  expectLearnersWork()
  expect(parseExperimentFile(openExperiment.get() ?? '').title).toBe('My timeouts')
  expect(pageAddresses.get('my-1')).toBe('https://example.org/week-4.html')
  const id = lastScenario.get()?.id ?? ''
  for (const saved of [await scenarioRepository.find(id), loadScenarioFromSessionStorage(id)])
    expect(saved?.introduction).toEqual(INTRODUCTION)
  expect(decodeIntroduction(INTRODUCTION).opening).toBe('leadIn')
})

test('its backup has those that version 2.0 backed up', async () => {
  const work = await readBackup(toFile('other-backup.json'))
  assert(typeof work !== 'string')
  expect(work.scenarios).toMatchObject([{ introduction: INTRODUCTION }])
  localStorage.clear()
  addLocalEntries(work.entries)
  expectLearnersWork()
})
