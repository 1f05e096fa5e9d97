import { cleanup, render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { safeSessionStorage } from '#services/persistence/tab-state.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'
import { hasVolatileWork } from '#services/ui-state/language-switch.ts'
import { setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { resolveAssignment } from '../data/assignment.ts'
import { gradeSubmission } from '../data/grading.ts'
import { listQuestionIds, type Submission, serializeResultFile } from '../data/result-file.ts'
import { buildPerfectSubmission } from '../data/testing/submissions.ts'
import { loadCurrentStudent, loadSubmission, saveFirstAnswer } from '../state/storage.ts'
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
const lopez = buildPerfectSubmission(assignment, 'López')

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

const enterName = (name: string) => userEvent.type(screen.getByLabelText('Your full name'), `${name}{Enter}`)
const click = (name: string | RegExp) => userEvent.click(screen.getByRole('button', { name }))
const completed = () => screen.getByRole<HTMLProgressElement>('progressbar').value

async function loadFile(submission: Submission, from = assignment): Promise<void> {
  const text = serializeResultFile(from, submission, 0)
  // jsdom's files cannot be read as text.
  const file = Object.assign(new File([text], 'a.json'), { text: async () => text })
  await userEvent.upload(screen.getByLabelText('Result file'), file)
  await waitFor(() => expect(uiStore.getState().toast).not.toBeNull())
}

afterEach(() => {
  vi.restoreAllMocks()
  for (const storage of [safeLocalStorage, safeSessionStorage]) storage.keys().forEach(storage.remove)
  setToast(null)
})

test('a name that was used before is offered, and a similar one needs confirmation', async () => {
  openInNewTab()
  await enterName('López')
  saveFirstAnswer(assignment, 'López', FIRST, [1])
  openInNewTab()
  await enterName('Lopez')
  expect(screen.getByRole('alert').textContent).toContain('López')
  await click(/López/)
  expect(completed()).toBe(1)

  openInNewTab()
  await enterName('Lopez')
  await click('Start as a new student')
  expect(completed()).toBe(0)
  openInNewTab()
  await enterName('LÓPEZ')
  expect(completed()).toBe(1)
})

test('only the names from this assignment are offered', async () => {
  localStorage.setItem(`whitewater.homework.${assignment.id}.${FIRST}.j. r. lópez`, '[1]')
  localStorage.setItem(`whitewater.homework.${assignment.id}.name.j. r. lópez`, '"J. R. López"')
  localStorage.setItem('whitewater.homework.other.name.ada', '"Ada"')
  openInNewTab()
  expect(screen.queryByRole('button', { name: /Ada/ })).toBeNull()
  await click(/J\. R\. López/)
  expect(completed()).toBe(1)
})

test('a result file signs its student in and restores the work', async () => {
  openInNewTab()
  await loadFile(lopez)
  expect(completed()).toBe(5)
  expect(loadSubmission(assignment, 'López')).toEqual(lopez)
})

test('a result file adds to the work in this browser, but repairs no wrong answer on either side', async () => {
  saveFirstAnswer(assignment, 'López', FIRST, [99])
  saveFirstAnswer(assignment, 'López', SECOND, lopez.answers[SECOND] ?? [])
  openInNewTab()
  await enterName('López')
  await loadFile({ ...lopez, answers: { ...lopez.answers, [SECOND]: [99] } })
  expect(completed()).toBe(5)
  expect(gradeSubmission(assignment, loadSubmission(assignment, 'López')).score).toBe(3)
})

test('a classmate’s file does not change the current student’s work', async () => {
  openInNewTab()
  await enterName('Ada')
  await loadFile(lopez)
  expect(loadCurrentStudent(assignment)).toBe('López')
  expect(loadSubmission(assignment, 'Ada')).toEqual({ student: 'Ada', answers: {}, scripts: {} })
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
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  URL.createObjectURL = () => 'blob:result'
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
