import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, assert, expect, test, vi } from 'vitest'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { estimatePresentationMinutes } from '#services/lessons/duration.ts'
import { addLesson, savedLessonStore, updateLesson } from '#services/lessons/saved-lessons.ts'
import { gradingUrlFragment } from '#services/routing/routes.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { decodeAssignmentLink } from '../data/assignment.ts'
import { EMPTY_DRAFT } from '../data/draft.ts'
import { AssignmentChooser } from '../grading/AssignmentChooser.tsx'
import { loadDraft, saveDraft } from '../state/drafts.ts'
import { listSavedAssignments, removeSavedAssignment, saveAssignment } from '../state/saved-assignments.ts'
import { AssignmentEditor } from './AssignmentEditor.tsx'

vi.spyOn(await import('#ui/workspace/PageLayout.tsx'), 'PageLayout').mockImplementation(({ children }) => (
  <main>{children}</main>
))
const copyText = vi
  .spyOn(await import('#services/sharing/share.ts'), 'copyTextToClipboard')
  .mockResolvedValue(true)

afterEach(() => {
  cleanup()
  localStorage.clear()
})

const QUIZ = '---\ntitle: Quiz\n---\n## A\n> answer: 3\n\nHow many?\n\n## B\n> ask: winners\n\nWho can win?\n'
const EARLIER = { ...EMPTY_DRAFT, title: 'Week 1', challenges: ['elect-s4'] }

/** Saves a lesson, and opens the editor for it as a new page does, which has loaded no lessons yet. */
async function assign(text: string, id = addLesson(text)): Promise<void> {
  await waitFor(() => expect(savedLessonStore.getState().unsaved).toEqual([]))
  savedLessonStore.setState({ all: null })
  await openEditor(id)
}

async function openEditor(lessonId: string | null): Promise<void> {
  cleanup()
  render(<AssignmentEditor lessonId={lessonId} />)
  await screen.findByText(/^Copy link/)
}

async function copyLink() {
  await userEvent.click(screen.getByText('Copy link'))
  await waitFor(() => expect(listSavedAssignments()).toHaveLength(1))
  const [saved] = listSavedAssignments()
  const assignment = await decodeAssignmentLink(saved?.link ?? '')
  assert(saved !== undefined && typeof assignment !== 'string')
  return { saved, assignment }
}

const status = () => document.querySelector('[role=status]')?.textContent

test('a question whose run contradicts its step gets no link for as long as it counts', async () => {
  const stale = QUIZ.replace('> answer: 3', '> at: 10 ms\n> expect: {leaders: [S2]}\n> answer: 3')
  await assign(stale.replace('Quiz', 'Stale'))
  expect(status()).toMatch(/slide 1 may not fit its run.*leaders: \[S2\]/)
  await userEvent.click(screen.getByText('Copy link'))
  expect(listSavedAssignments()).toEqual([])
  await userEvent.click(screen.getByRole('checkbox', { name: /How many/, hidden: true }))
  expect(status()).toBe('Total points: 1')
})

test('one click gives a link for just the lesson, and the earlier draft is kept', async () => {
  saveDraft(EARLIER)
  await assign(QUIZ)
  const { saved, assignment } = await copyLink()
  expect(assignment).toMatchObject({ title: 'Quiz', lessons: [{ title: 'Quiz' }], challenges: [] })
  expect(saved).toMatchObject({ id: assignment.id, title: 'Quiz', summary: '1 item · 2 points' })
  expect(loadDraft()).toEqual(EARLIER)

  await userEvent.click(screen.getByText('Add the lesson to that draft instead'))
  expect(loadDraft()).toMatchObject({ title: 'Week 1', challenges: ['elect-s4'], ownLessons: [QUIZ] })
  await waitFor(() => expect(status()).toBe('Total points: 3'))
})

test('a lesson takes as many minutes as its editor says', async () => {
  await assign(QUIZ)
  const parsed = parseLessonFile(QUIZ)
  assert(parsed.ok)
  expect(screen.getByLabelText(/^Quiz/).closest('label')?.textContent).toContain(
    `${estimatePresentationMinutes(parsed.lesson)} min`,
  )
})

test('the teacher leaves a question out, and makes finishing count', async () => {
  await assign(QUIZ)
  await userEvent.click(screen.getByLabelText(/How many\?/))
  expect(status()).toBe('Total points: 1')
  await userEvent.click(screen.getByLabelText(/Finish the lesson/))
  const { assignment } = await copyLink()
  expect(assignment.lessons[0]?.countedIds).toEqual([expect.stringMatching(/^q/), 'finish-own-1'])
})

test('a copied assignment is offered for grading, and can be removed and restored', async () => {
  await assign(QUIZ)
  const { saved } = await copyLink()
  removeSavedAssignment(saved)
  expect(listSavedAssignments()).toEqual([])
  saveAssignment(saved)
  localStorage.setItem('whitewater.assignment.damaged', '{"title":1}')
  cleanup()
  render(<AssignmentChooser />)
  expect(screen.getByRole('link', { name: /Quiz/ }).getAttribute('href')).toBe(gradingUrlFragment(saved.link))
})

test.for([
  [sourceText('draftLessonUnreadable', { title: 'Quiz' }), `${QUIZ}\n## C\n> nonsense: 1\n`],
  [sourceText('assignmentTooLongForLink'), QUIZ + `\n## C\n${'word '.repeat(200)}\n`.repeat(70)],
])('there is no link, and the page says “%s”', { tags: 'slow' }, async ([problem, text = '']) => {
  await assign(text)
  await screen.findByText(problem ?? '', { selector: 'p' })
  expect(screen.getByText('Copy link').getAttribute('aria-disabled')).toBe('true')
})

test('a lesson that this browser does not have is reported', async () => {
  render(<AssignmentEditor lessonId="my-gone" />)
  await screen.findByText('Copy link')
  expect(uiStore.getState().toast).toMatchObject({ tone: 'bad' })
})

const readTitle = () => screen.getByLabelText<HTMLInputElement>('Title').value

test('assigning a reworded lesson again keeps the title and what counts', async () => {
  const id = addLesson(QUIZ)
  await assign(QUIZ, id)
  await userEvent.click(screen.getByLabelText(/How many\?/))
  await userEvent.type(screen.getByLabelText('Title'), ' 1')
  updateLesson(id, QUIZ.replace('Who can win?', 'Who may win?'))
  await assign('', id)
  expect([readTitle(), status()]).toEqual(['Quiz 1', 'Total points: 1'])
  expect(screen.getByLabelText<HTMLInputElement>(/Who may win/).checked).toBe(true)
})

test('a new assignment is empty, and only an unfinished draft stays on offer', async () => {
  saveDraft(EARLIER)
  await openEditor(null)
  await copyLink()
  for (const title of ['Unfinished', 'Latest']) {
    await openEditor('new')
    expect([readTitle(), status()]).toEqual(['', 'Enter a title to get a link.'])
    fireEvent.change(screen.getByLabelText('Title'), { target: { value: title } })
    fireEvent.change(screen.getByLabelText(/^Last stage/), { target: { value: '1' } })
  }
  await openEditor(null)
  const listOffers = () => screen.getAllByText(/^Your earlier draft/).map((row) => row.textContent)
  expect([readTitle(), ...listOffers()]).toEqual(['Latest', expect.stringContaining('“Unfinished”')])
  await userEvent.click(screen.getByText('Open that draft'))
  await waitFor(() =>
    expect([readTitle(), ...listOffers()]).toEqual(['Unfinished', expect.stringContaining('“Latest”')]),
  )
})

test('a link is kept even if the teacher has to copy it by hand', async () => {
  copyText.mockResolvedValueOnce(false)
  await assign(QUIZ)
  expect((await copyLink()).saved.title).toBe('Quiz')
})

const typeTitle = (value: string) => fireEvent.change(screen.getByLabelText('Title'), { target: { value } })

test.for(['New assignment', 'Clear'])('what counts in a lesson outlasts %s, and is shown', async (action) => {
  const id = addLesson(QUIZ)
  await assign(QUIZ, id)
  expect(screen.getByLabelText(/How many\?/).closest('details')?.open).toBe(false)
  await userEvent.click(screen.getByLabelText(/How many\?/))
  await (action === 'Clear' ? userEvent.click(screen.getByText('Clear')) : openEditor('new'))
  typeTitle('Another')
  await assign(QUIZ, id)
  expect(status()).toBe('Total points: 1')
  expect(screen.getByText('1 question is left out')).toBeTruthy()
  expect(screen.getByLabelText(/How many\?/).closest('details')?.open).toBe(true)
})

test('a draft stays on offer if other points count in it than in its link', async () => {
  await assign(QUIZ)
  await copyLink()
  await userEvent.click(screen.getByLabelText(/How many\?/))
  await userEvent.click(screen.getByLabelText(/Finish the lesson/))
  await openEditor('new')
  typeTitle('Another')
  await openEditor(null)
  await userEvent.click(screen.getByText('Open that draft'))
  expect((await screen.findByLabelText<HTMLInputElement>(/Finish the lesson/)).checked).toBe(true)
})

test('the button says that the link lacks a lesson’s images', async () => {
  await assign(`${QUIZ}\n## C\n> focus: text\n\n![A dot](data:image/gif;base64,R0lGOD)\n`)
  expect(screen.getByText(/^Copy link/).textContent).toBe('Copy link without images')
})
