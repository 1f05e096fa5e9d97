import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { hasVolatileWork } from '#services/ui-state/language-switch.ts'
import { setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { loadProgram, PROGRAM_VALUES, replaceProgram } from '#tools/build-raft/index.ts'
import { resolveAssignment } from '../data/assignment.ts'
import { gradeSubmission } from '../data/grading.ts'
import { listQuestionIds, type Submission, serializeResultFile } from '../data/result-file.ts'
import { buildPerfectSubmission } from '../data/testing/submissions.ts'
import { getProgramId, loadSubmission, saveFirstAnswer } from '../state/storage.ts'
import { currentStudents, studentWork } from '../state/stored-values.ts'
import { loadCurrentStudent } from '../state/students.ts'
import { StudentAssignment } from './StudentAssignment.tsx'

beforeEach(async () => {
  vi.spyOn(await import('#ui/workspace/PageLayout.tsx'), 'PageLayout').mockImplementation(({ children }) => (
    <main>{children}</main>
  ))
})

const assignment = resolveAssignment({
  title: 'Week 3',
  lessons: [],
  practice: [{ kind: 'vote', count: 4 }],
  challenges: ['elect-s4'],
})
const [FIRST = '', SECOND = ''] = listQuestionIds(assignment)
const lopez = buildPerfectSubmission(assignment, 'López', 'l1')
const LOPEZ = lopez.student
const ADA = { name: 'Ada', id: 'a1' }

function openInNewTab(): void {
  cleanup()
  sessionStorage.clear()
  render(
    <StudentAssignment
      assignment={assignment}
      route={{ kind: 'assignment', source: '', item: null, stepNumber: 1 }}
    />,
  )
}

async function signIn(name: string, id: string): Promise<void> {
  fireEvent.change(screen.getByLabelText('Your full name'), { target: { value: name } })
  await userEvent.type(screen.getByLabelText('Your student ID or email address'), `${id}{Enter}`)
}

async function signInAgain(name: string, id: string): Promise<void> {
  openInNewTab()
  await signIn(name, id)
}

const click = (name: string | RegExp) => userEvent.click(screen.getByRole('button', { name }))
const completed = () => screen.getByRole<HTMLProgressElement>('progressbar').value

async function loadFile(submission: Submission, from = assignment): Promise<void> {
  const text = serializeResultFile(from, submission, 0)
  const file = new File([text], 'a.json')
  await userEvent.upload(screen.getByLabelText('Result file'), file)
  await waitFor(() => expect(uiStore.getState().toast).not.toBeNull())
}

function stubDownloads(): void {
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  URL.createObjectURL = () => 'blob:result'
}

afterEach(() => {
  vi.restoreAllMocks()
  // This also reaches the values that only memory has.
  for (const stored of [studentWork, currentStudents, ...PROGRAM_VALUES])
    for (const id of stored.listIds()) stored.remove(id)
  setToast(null)
})

async function answerAsLopez(): Promise<void> {
  await signInAgain('López', 'l1')
  saveFirstAnswer(assignment, LOPEZ, FIRST, [1])
}

test('the form names no earlier student, and needs an ID', async () => {
  await answerAsLopez()
  openInNewTab()
  expect(document.body.textContent).not.toMatch(/López|l1/)
  await signIn('Ada', ' ')
  expect(loadCurrentStudent(assignment)).toBeNull()
})

test('an ID resumes the work, also under a similar spelling of the name', async () => {
  await answerAsLopez()
  await signInAgain('LOPEZ', 'Ｌ1')
  expect([completed(), loadCurrentStudent(assignment)]).toEqual([1, LOPEZ])
})

test('an ID under another name needs confirmation, which does not reveal that name', async () => {
  await answerAsLopez()
  await signInAgain('Ana', 'l1')
  expect(document.body.textContent).not.toContain('López')
  await click('Continue that work')
  expect(completed()).toBe(1)
})

test('a classmate with the same name starts with nothing, and cannot open the other’s work', async () => {
  await answerAsLopez()
  await signInAgain('López', 'l2')
  expect(screen.queryByRole('button', { name: 'Continue that work' })).toBeNull()
  await click('Start as a new student')
  expect(completed()).toBe(0)
})

test.each([
  ['J. R. López', 'j. r. lópez'],
  ['J. R. Lopez 42', 'j. r. lopez 42'],
])(
  'work under “%s” without an ID goes to the student who claims it, with its questions',
  async (name, key) => {
    localStorage.setItem(`whitewater.homework.${assignment.id}.${FIRST}.${key}`, '[1]')
    localStorage.setItem(`whitewater.homework.${assignment.id}.name.${key}`, JSON.stringify(name))
    replaceProgram(getProgramId(assignment, { name, id: null }), 'code')
    await signInAgain('J. R. López', '42')
    await click('Continue that work')
    expect([completed(), loadCurrentStudent(assignment)]).toEqual([1, { name, id: '42' }])
    expect(loadProgram(getProgramId(assignment, { name, id: '42' }))).toBe('code')
    await signInAgain('J. R. López', '43')
    expect(screen.queryByRole('button', { name: 'Continue that work' })).toBeNull()
  },
)

test('a student can remove their own work once it is in a file, and undo that', async () => {
  stubDownloads()
  saveFirstAnswer(assignment, { ...LOPEZ, id: 'l11' }, FIRST, [1])
  const before = Object.keys(localStorage)
  await answerAsLopez()
  replaceProgram(getProgramId(assignment, LOPEZ), 'code')
  await signInAgain('López', 'l1')
  await click('Save result file')
  saveFirstAnswer(assignment, LOPEZ, SECOND, [1])
  await signInAgain('López', 'l1')
  expect(screen.queryByRole('button', { name: /^Remove/ })).toBeNull()
  await click('Save result file')
  await click(/^Remove/)
  expect([Object.keys(localStorage), Object.keys(sessionStorage)]).toEqual([before, []])
  act(() => uiStore.getState().toast?.action?.run())
  expect(completed()).toBe(2)
})

test('a file without an ID loads only for a student with its name', async () => {
  const earlier = { ...lopez, student: { name: 'López', id: null } }
  await signInAgain('Ada', 'a1')
  await loadFile(earlier)
  expect([completed(), uiStore.getState().toast?.tone]).toEqual([0, 'bad'])
  setToast(null)
  await signInAgain('López', 'l1')
  await loadFile(earlier)
  expect([completed(), loadCurrentStudent(assignment)]).toEqual([5, LOPEZ])
})

test('a result file signs its student in and restores the work', async () => {
  openInNewTab()
  await loadFile(lopez)
  expect(completed()).toBe(5)
  expect(loadSubmission(assignment, LOPEZ)).toEqual(lopez)
  // That is offered only for work that is in a file.
  expect(screen.queryByRole('button', { name: /^Remove/ })).not.toBeNull()
})

test('a result file adds to the work in this browser, but repairs no wrong answer on either side', async () => {
  saveFirstAnswer(assignment, LOPEZ, FIRST, [99])
  saveFirstAnswer(assignment, LOPEZ, SECOND, lopez.answers[SECOND] ?? [])
  openInNewTab()
  await signIn('López', 'l1')
  await loadFile({ ...lopez, answers: { ...lopez.answers, [SECOND]: [99] } })
  expect(completed()).toBe(5)
  expect(gradeSubmission(assignment, loadSubmission(assignment, LOPEZ)).score).toBe(3)
  expect(screen.queryByRole('button', { name: /^Remove/ })).toBeNull()
})

test('a classmate’s file does not change the current student’s work', async () => {
  openInNewTab()
  await signIn('Ada', 'a1')
  await loadFile(lopez)
  expect(loadCurrentStudent(assignment)).toEqual(LOPEZ)
  expect(loadSubmission(assignment, ADA)).toEqual({ student: ADA, answers: {}, scripts: {} })
})

test('a file for another assignment is refused', async () => {
  openInNewTab()
  await loadFile(lopez, { ...assignment, id: 'other' })
  expect(uiStore.getState().toast?.tone).toBe('bad')
  expect(loadCurrentStudent(assignment)).toBeNull()
})

test('with full storage, leaving or reloading needs confirmation until the result file is saved', async () => {
  const canLeave = () => dispatchEvent(new Event('beforeunload', { cancelable: true }))
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError')
  })
  stubDownloads()
  openInNewTab()
  await loadFile(lopez)
  expect(completed()).toBe(5)
  expect(uiStore.getState().toast?.tone).toBe('bad')
  expect(canLeave()).toBe(false)
  expect(hasVolatileWork()).toBe(true)
  await click('Save result file')
  expect(canLeave()).toBe(true)
  expect(hasVolatileWork()).toBe(false)
})

test('the reminder to enter an ID goes once the student has started', async () => {
  await signInAgain('Ada', ' ')
  expect(uiStore.getState().toast).not.toBeNull()
  await signIn('Ada', 'a1')
  expect(uiStore.getState().toast).toBeNull()
})

async function correctId(id: string): Promise<void> {
  await click('Correct my ID')
  await userEvent.keyboard(`{Control>}a{/Control}${id}{Enter}`)
}

test.for(['l7', 'L1'])('a student corrects their ID to %s, and keeps their work', async (id) => {
  await answerAsLopez()
  await correctId(id)
  await signInAgain('López', id)
  expect([completed(), loadCurrentStudent(assignment)]).toEqual([1, { ...LOPEZ, id }])
})

test('a correction cannot take the ID of a namesake’s work', async () => {
  await answerAsLopez()
  await signInAgain('López', 'l2')
  await click('Start as a new student')
  saveFirstAnswer(assignment, { ...LOPEZ, id: 'l2' }, FIRST, [0])
  await correctId('L1')
  expect([loadCurrentStudent(assignment)?.id, uiStore.getState().toast?.tone]).toEqual(['l2', 'bad'])
  expect(loadSubmission(assignment, LOPEZ).answers).toEqual({ [FIRST]: [1] })
})
