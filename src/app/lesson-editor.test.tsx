// @module-tag slow
// Writing a lesson in the whole app: where typing goes, what moves a step, and what reaches students.

import { fireEvent, screen, within } from '@testing-library/react'
import { assert, expect, test } from 'vitest'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { decodeAssignmentLink, encodeAssignmentLink } from '#features/homework/data/assignment.ts'
import { encodeLesson, loadWrittenLesson } from '#services/lessons/lesson-links.ts'
import { addLesson, findSavedLesson } from '#services/lessons/saved-lessons.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { button, clickButton, clickLink, expectText, region } from './testing/controls.ts'
import { click, press, reloadApp, renderApp, settled } from './testing/render-app.tsx'
import { readTexts } from './testing/simulator.ts'

const HEAD = '---\ntitle: Quiz\n---\n\n```scenario\nservers: 3\nscript:\n  - 10 ms: time-out S1\n```\n'
const lessonWith = (question: string) =>
  `${HEAD}\n## First {#first}\n> at: 5 ms\n> highlight: [S3]\n\n${question}\n\n## Second {#second}\n> at: 100 ms\n`
const CHOICE = '### Who leads?\n\n- [x] Nobody\n- [ ] S1'

const encodeAssignment = (text: string) =>
  encodeAssignmentLink({ title: 'Week 1', lessons: [], practice: [], challenges: [], ownLessons: [text] })

/** Opens a lesson in the editor. Returns its ID, and a function that reads its saved steps. */
async function edit(text: string, stepNumber = 1) {
  const id = addLesson(text)
  await renderApp(`#/write/${id}/${stepNumber}`)
  await screen.findByRole('region', { name: 'Selected slide' })
  const readSteps = () => {
    const parsed = parseLessonFile(findSavedLesson(id)?.text ?? '')
    assert(parsed.ok)
    return parsed.lesson.steps
  }
  return { id, readSteps }
}

const form = () => within(region('Selected slide'))
const field = (name: string) => form().getByRole<HTMLTextAreaElement>('textbox', { name })
const kindList = () => form().getByRole('combobox', { name: 'Question' })
const toast = () => uiStore.getState().toast?.text
const listPrimaryButtons = () => readTexts('.button.primary:not(.action-bar *)').map((text) => text.trim())

async function chooseKind(value: string): Promise<void> {
  fireEvent.change(kindList(), { target: { value } })
  await settled()
}

async function visitSecondStep(): Promise<void> {
  await clickButton('2. Second')
  await clickButton('1. First')
}

test('typing goes into a new question or option, and no key in the form acts on the cluster', async () => {
  const { readSteps } = await edit(lessonWith(''))
  const { scene } = readSteps()[0] ?? expect.unreachable()
  await chooseKind('choice')
  await press('Who keeps x?')
  await clickButton('Add an option')
  await press('S3 keeps x=1')
  expect(readSteps()[0]?.question).toMatchObject({
    text: 'Who keeps x?',
    options: [{ text: '' }, { text: '' }, { text: 'S3 keeps x=1' }],
  })
  await clickButton('Remove option 1')
  expect(document.activeElement).toBe(region('Selected slide'))
  await press('x1 ')
  await click(form().getByRole('radio', { name: 'Option 2 is correct' }))
  await press('x1')
  await clickButton('1. First')
  await press('x1')
  expect(readSteps()[0]).toMatchObject({ scene, question: { right: 1, options: { length: 2 } } })
})

test('browsing the kinds of question with an arrow key leaves the focus in the list', async () => {
  await edit(lessonWith(''))
  kindList().focus()
  fireEvent.keyDown(kindList(), { key: 'ArrowDown' })
  await chooseKind('choice')
  expect(document.activeElement).toBe(kindList())
})

test('typing goes into the title of a new lesson, and of each new step', async () => {
  await renderApp('#/write')
  await screen.findByRole('region', { name: 'Selected slide' })
  await press('Week 1')
  expect(screen.getByRole('textbox', { name: 'Title of the lesson' })).toHaveProperty('value', 'Week 1')
  for (const name of ['Add this moment', 'Text slide']) {
    await clickButton(name)
    await press('x1')
    expect(field('Title').value).toBe('x1')
  }
  await clickButton('New cluster')
  await click(await screen.findByRole('menuitem', { name: '3 servers' }))
  await press('Three')
  expect(field('Title').value).toBe('Three')
})

test('"Be the server" announces its move, and changing back restores the step after a visit elsewhere', async () => {
  const { readSteps } = await edit(lessonWith(CHOICE))
  const [original] = readSteps()
  await chooseKind('decide')
  expect(toast()).toMatch(/^The slide has moved to the moment of this decision/)
  await press('Do you vote?')
  const [asDecision] = readSteps()
  expect(asDecision?.question?.text).toBe('Do you vote?')
  expect(asDecision?.at).toBeGreaterThan(10_000)
  await visitSecondStep()
  await chooseKind('choice')
  expect(toast()).toBe('The slide has moved back to its earlier moment.')
  expect(readSteps()[0]).toEqual(original)
  await visitSecondStep()
  await chooseKind('decide')
  expect(readSteps()[0]).toEqual(asDecision)
})

test('changing back restores a question and its moment after a reload', async () => {
  const { readSteps } = await edit(lessonWith(CHOICE))
  const [original] = readSteps()
  await chooseKind('decide')
  await reloadApp()
  await screen.findByRole('region', { name: 'Selected slide' })
  await chooseKind('choice')
  expect(readSteps()[0]).toEqual(original)
})

test('the offer to undo an edit ends with the editor', async () => {
  await edit(lessonWith(CHOICE))
  await chooseKind('decide')
  await clickButton('Assign')
  expect(uiStore.getState().toast?.action?.label).toBe('Back up')
})

test('a kind of question from the Markdown can be chosen again', async () => {
  const { readSteps } = await edit(`${HEAD}\n## First\n> answer: 2\n\nHow many?\n`)
  const [original] = readSteps()
  await chooseKind('none')
  expect(form().getByRole('option', { name: 'Another kind' })).toHaveProperty('value', 'number')
  await chooseKind('number')
  expect(readSteps()[0]).toEqual(original)
})

test('an action that would prevent the decision is refused with a reason', async () => {
  const { readSteps } = await edit(lessonWith(''))
  await chooseKind('decide')
  const [before] = readSteps()
  assert(before?.question?.kind === 'decide')
  field('What you ask').blur()
  await press(`x${before.question.server}`)
  expect(toast()).toMatch(/^This slide keeps its run/)
  expect(readSteps()[0]).toEqual(before)
})

test.for(['Assign', 'Share', 'Present'])('%s first leads to what a question lacks', async (name) => {
  const { id } = await edit(lessonWith('### Who leads?\n\n- [ ] S1\n- [x] …\n- [ ] S2'), 2)
  expect(screen.getByRole('img', { name: 'Incomplete question' })).toBeTruthy()
  await clickButton(name)
  expect(toast()).toMatch(/^The question on slide 1 is incomplete\. Write the correct answer/)
  expect([location.hash, uiStore.getState().dialog]).toEqual([`#/write/${id}`, null])
  await press('Nobody')
  expect(field('Option 2').value).toBe('Nobody')
  expect(toast()).toBeUndefined()
  await clickButton(name)
  expect([location.hash, uiStore.getState().dialog]).not.toEqual([`#/write/${id}`, null])
})

test('the Teach and assignment pages lead to an incomplete question too', async () => {
  const id = addLesson(lessonWith('###\n\n- [x] Nobody\n- [ ] S1'))
  await renderApp(`#/homework/${id}`)
  await screen.findByText('“Quiz”: The question on slide 1 is incomplete. Write what you ask.')
  expect(button('Copy link').getAttribute('aria-disabled')).toBe('true')
  expect(button('Grade homework').getAttribute('aria-disabled')).toBeNull()
  expect(listPrimaryButtons()).toEqual(['Go to the question'])
  await renderApp('#/teach')
  await screen.findAllByText('The question on slide 1 is incomplete. Write what you ask.')
  await click(within(region('Your lessons')).getAllByRole('button', { name: 'Share' })[0] as HTMLElement)
  await clickLink('Go to the question')
  await screen.findByRole('region', { name: 'Selected slide' })
  expect(field('What you ask').value).toBe('')
})

test('students and slides get no spare option, and the right answer stays right', async () => {
  const text = lessonWith('### Who leads?\n\n- [ ] …\n- [ ] S1\n- [ ] …\n- [x] Nobody')
  const link = await encodeAssignment(text)
  await renderApp(`#/assignment/${link}/own-1/1`)
  await click(await screen.findByLabelText('Your full name'))
  await press('Ada{Tab}a1{Enter}')
  await screen.findByRole('button', { name: 'Nobody' })
  expect(readTexts('.question-option').sort()).toEqual(['Nobody', 'S1'])
  await clickButton('Nobody')
  await clickButton('Check answer')
  await expectText(() => document.querySelector('.question-option[data-correct]'), 'Nobody')
  await edit(text)
  const options = document.querySelector('.editor-slide .slide-options')?.children ?? []
  expect([...options].map(({ textContent }) => textContent)).toEqual(['A. S1', 'B. Nobody'])
})

test('a link whose question has no written option opens without that question', async () => {
  const text = lessonWith('###\n\n- [x] …\n- [ ] …')
  const assignment = await decodeAssignmentLink(await encodeAssignment(text))
  const lesson = await loadWrittenLesson(await encodeLesson(text))
  const withoutQuestion = { steps: [{ id: 'first', question: null }, { id: 'second' }] }
  expect(assignment).toMatchObject({ lessons: [{ ...withoutQuestion, countedIds: [] }] })
  expect(lesson).toMatchObject(withoutQuestion)
})

test('the primary button is Present, or "Add this moment" away from the step', async () => {
  await edit(lessonWith(''))
  expect(listPrimaryButtons()).toEqual(['Present'])
  await press('{ArrowRight}')
  expect(listPrimaryButtons()).toEqual(['Add this moment'])
})
