import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { sourcePattern } from '#dev/testing/source-text.ts'
import { GRADING_URL_FRAGMENT, gradingUrlFragment } from '#services/routing/routes.ts'
import { encodeAssignmentLink, resolveAssignment } from '../data/assignment.ts'
import { changeDraft, EMPTY_DRAFT } from '../data/draft.ts'
import { listQuestionIds, serializeResultFile } from '../data/result-file.ts'
import { buildPerfectSubmission } from '../data/testing/submissions.ts'
import { rememberAssignment } from '../editor/draft-actions.ts'
import { listKeptFiles } from '../state/result-files.ts'
import { listSavedAssignments } from '../state/saved-assignments.ts'
import { GradingPage } from './GradingPage.tsx'

vi.spyOn(await import('#ui/workspace/PageLayout.tsx'), 'PageLayout').mockImplementation(({ children }) => (
  <main>{children}</main>
))

afterEach(() => {
  const clear = screen.queryByText('Clear')
  if (clear !== null) fireEvent.click(clear)
  cleanup()
  localStorage.clear()
})

function createVersion(question: string, countsFinishing = false) {
  const ownLessons = [`---\ntitle: Quiz\n---\n## A\n> answer: 3\n\n${question}\n`]
  const plain = changeDraft(EMPTY_DRAFT, { title: 'Quiz', ownLessons })
  const ids = [...listQuestionIds(resolveAssignment(plain)), 'finish-own-1']
  const draft = countsFinishing ? changeDraft(plain, { counted: [{ lesson: 'own-1', ids }] }) : plain
  const assignment = resolveAssignment(draft)
  function handIn(student: string): File {
    const text = serializeResultFile(assignment, buildPerfectSubmission(assignment, student), 1)
    return new File([text], 'result.json')
  }
  return { draft, assignment, handIn }
}

/** Links are numbered by the time at which they were handed out. */
let now = 0
vi.spyOn(Date, 'now').mockImplementation(() => ++now)

const WITH_TYPO = createVersion('How mnay?')
const CORRECTED = createVersion('How many?')

const WITH_FINISHING = createVersion('How many?', true)

const gradeCorrected = (...files: File[]) => gradeBy(CORRECTED, ...files)

function gradeBy({ assignment }: typeof CORRECTED, ...files: File[]): void {
  render(<GradingPage assignment={assignment} />)
  fireEvent.change(document.querySelector('input[type=file]') ?? expect.unreachable(), { target: { files } })
}

const listPrimaryButtons = () =>
  [...document.querySelectorAll('.primary')].map((each) => each.textContent.trim())

test('files for another version are graded there with one click, and the rest with one more', async () => {
  for (const { draft, assignment } of [WITH_TYPO, CORRECTED]) await rememberAssignment(draft, assignment)
  gradeCorrected(WITH_TYPO.handIn('Ada'), WITH_TYPO.handIn('Bo'), CORRECTED.handIn('Cy'))
  await screen.findByText('2 files are for link 1 of “Quiz”.')
  expect(listPrimaryButtons()).toEqual(['Export CSV'])
  fireEvent.click(screen.getByText('Grade that version'))
  await screen.findByText('Students graded: 2 · Files not counted: 1')
  expect(screen.getByText('Ada').closest('tr')?.textContent).toContain('1 / 1')
  expect(location.hash).toBe(gradingUrlFragment(await encodeAssignmentLink(WITH_TYPO.draft)))
  fireEvent.click(screen.getByText('Grade that version'))
  await screen.findByText('Students graded: 1 · Files not counted: 2')
})

test('canceling keeps the grades that are shown, forgets the other files, and lets more be added', async () => {
  const addFiles = (...students: string[]) =>
    fireEvent.change(document.querySelector('input[type=file]') ?? expect.unreachable(), {
      target: { files: students.map(CORRECTED.handIn) },
    })
  gradeCorrected(CORRECTED.handIn('Ada'))
  await screen.findByText('Students graded: 1 · Files not counted: 0')
  addFiles('Bo', 'Cy')
  fireEvent.click(screen.getByText('Cancel'))
  screen.getByText('Students graded: 1 · Files not counted: 0')
  addFiles('Di')
  await screen.findByText('Students graded: 2 · Files not counted: 0')
  expect(screen.queryByText('Bo')).toBeNull()
  expect(listKeptFiles()).toHaveLength(2)
})

test('without the version that a file is for, the page says how to get it', async () => {
  gradeCorrected(WITH_TYPO.handIn('Ada'))
  await screen.findByText(/^1 file is for an assignment or version that is not saved in this browser/)
  expect(listPrimaryButtons()).toEqual(['Open another assignment'])
  expect(screen.getByText('Open another assignment').getAttribute('href')).toBe(GRADING_URL_FRAGMENT)
})

test.for([10, 3_000_000])('a ZIP file of %i bytes has to be extracted', async (size) => {
  gradeCorrected(new File(['PK\x03\x04', new Uint8Array(size).fill(0xff)], 'Submissions.ZIP'))
  const row = (await screen.findByText('Submissions.ZIP')).closest('tr')
  expect(row?.querySelector('td')?.textContent).toMatch(/^This is an archive.* Extract the result files/)
})

const readScore = (name: string) => screen.getByText(name).closest('tr')?.querySelector('td')?.textContent

test('a second link does not rescore the files of the first, unless the teacher chooses that', async () => {
  for (const { draft, assignment } of [CORRECTED, WITH_FINISHING]) await rememberAssignment(draft, assignment)
  gradeBy(WITH_FINISHING, CORRECTED.handIn('Ada'), WITH_FINISHING.handIn('Bo'))
  await screen.findByText(sourcePattern('filesOfOtherLinks', { count: 1 }))
  expect(['Ada', 'Bo'].map(readScore)).toEqual(['1 / 1', '2 / 2'])
  fireEvent.click(screen.getByRole('checkbox'))
  expect(['Ada', 'Bo'].map(readScore)).toEqual(['1 / 2', '2 / 2'])
  expect(screen.getAllByText(sourcePattern('gradedByOtherRules'))).toHaveLength(1)
})

test('a file that matches no saved link is flagged, and has no score until the teacher chooses the rules', async () => {
  gradeBy(WITH_FINISHING, CORRECTED.handIn('Ada'))
  await screen.findByText(sourcePattern('fileMatchesNoLink', { fileName: 'result.json' }))
  expect(readScore('Ada')).toBe('Not graded')
  fireEvent.click(screen.getByRole('checkbox'))
  expect(readScore('Ada')).toBe('1 / 2')
})

test('links keep their numbers, which the list, the notice and the scores share', async () => {
  for (const { draft, assignment } of [CORRECTED, WITH_FINISHING, WITH_TYPO, CORRECTED])
    await rememberAssignment(draft, assignment)
  expect(listSavedAssignments().map(({ summary }) => summary)).toEqual([
    'Link 3 · 1 item · 1 point',
    'Link 2 · 1 item · 2 points',
    'Link 1 · 1 item · 1 point',
  ])
  gradeBy(WITH_TYPO, CORRECTED.handIn('Ada'), WITH_FINISHING.handIn('Bo'))
  await screen.findByText('2 files are for link 1 or 2 of “Quiz”.')
  fireEvent.click(screen.getByText('Grade that version'))
  expect((await screen.findByText('Ada')).closest('tr')?.textContent).toContain('Link 1')
  expect(screen.getByText('Bo').closest('tr')?.textContent).toContain('Link 2')
})

test('the files, and which of them the teacher has separated, outlast a visit to another page', async () => {
  for (const { draft, assignment } of [CORRECTED, WITH_FINISHING]) await rememberAssignment(draft, assignment)
  gradeCorrected(CORRECTED.handIn('Ada'), WITH_FINISHING.handIn('Ada'))
  fireEvent.click(await screen.findByText('Separate'))
  cleanup()
  render(<GradingPage assignment={WITH_FINISHING.assignment} />)
  await screen.findByText('Students graded: 2 · Files not counted: 0')
})
