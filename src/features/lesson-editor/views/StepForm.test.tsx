import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, expect, test, vi } from 'vitest'
import { findIncompleteQuestion } from '#content/lessons/incomplete-questions.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { millis } from '#core/base/ids.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { updateStep } from '../model/edits.ts'
import { EditorSession } from '../state/editor-session.ts'
import { EditorContext } from './editor-context.ts'
import { StepForm } from './StepForm.tsx'

vi.stubGlobal('matchMedia', () => ({ matches: false }))
afterEach(finishPendingWork)
afterEach(cleanup)

/** Shows the form of a lesson's only step. */
function open(step: string) {
  const session = new EditorSession({ text: `---\ntitle: A\n---\n\n## a\n${step}\n` }, 1)
  render(
    <EditorContext value={session}>
      <StepForm />
    </EditorContext>,
  )
  const readSaved = () => {
    const parsed = parseLessonFile(session.state.getState().text)
    return parsed.ok ? parsed.lesson : expect.unreachable()
  }
  const move = () => act(() => session.edit((draft) => updateStep(draft, { at: millis(20) })))
  return { readSaved, move }
}

const chooseKind = (value: string) =>
  fireEvent.change(screen.getByRole('combobox', { name: 'Question' }), { target: { value } })

const PICK_SERVERS = '> at: 10 ms\n> answer: [S2]\n\n### Who?'
const CHOICE = '> at: 10 ms\n\n### Who?\n\n- [x] S1\n- [ ] S2'

test.for([PICK_SERVERS, CHOICE])('moving %j blocks the lesson until the answer is confirmed', (step) => {
  const { readSaved, move } = open(step)
  move()
  expect(findIncompleteQuestion(readSaved())?.message).toMatch(/^The answer on slide 1 .* in the Markdown/)
  fireEvent.click(screen.getByRole('button', { name: 'It fits' }))
  expect(findIncompleteQuestion(readSaved())).toBeNull()
})

test('a question without a correct answer can be moved freely', () => {
  const { readSaved, move } = open(CHOICE.replace('[x]', '[ ]'))
  move()
  expect(readSaved().steps[0]?.needsReview).toBeUndefined()
})

test('an answer that is brought back at another moment is shown, and must be confirmed', () => {
  const { readSaved, move } = open(PICK_SERVERS)
  chooseKind('none')
  move()
  chooseKind('servers')
  expect(screen.getByText('Correct answer: S2')).toBeTruthy()
  expect(findIncompleteQuestion(readSaved())).not.toBeNull()
})

test.for([
  ['> focus: text', '1985. A year', '1985. A year'],
  ['> focus: text', '4. Commit{Enter}Apply{Enter}9. Reply', '4. Commit\n5. Apply\n9. Reply'],
  [
    '> focus: text',
    'Today{Enter}1. Votes{Enter}Logs',
    '- Today\n1. Votes\n2. Logs',
    '- Today\n\n1. Votes\n2. Logs',
  ],
  ['> focus: text', '3. One{Enter}* Two', '3. One\n* Two', '3. One\n\n- Two'],
  ['> at: 10 ms', '1. One{Enter}   1. Two{Enter}5. Three', '1. One\n   1. Two\n5. Three'],
  ['> at: 10 ms', '```{Enter}- a{Enter}7. b{Enter}```', '```\n- a\n7. b\n```'],
])(
  'with %j, typing %j shows %j, and saves the same lists',
  async ([step = '', keys = '', shown, saved = shown]) => {
    const { readSaved } = open(step)
    const field = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Text' })
    await userEvent.type(field, keys)
    expect([field.value, readSaved().steps[0]?.text]).toEqual([shown, saved])
  },
)

test('a pasted bullet stays, though its text starts with a number', async () => {
  const { readSaved } = open('> focus: text\n\nYears:')
  await userEvent.type(screen.getByRole('textbox', { name: 'Text' }), '{Enter}')
  await userEvent.paste('- 1985. A year')
  expect(readSaved().steps[0]?.text).toBe('Years:\n\n- 1985. A year')
})

test('an explanation keeps its numbers, nested ones too', async () => {
  const { readSaved } = open(PICK_SERVERS)
  await userEvent.type(screen.getByRole('textbox', { name: 'Explanation' }), '4. a{Enter}   7. b')
  expect(readSaved().steps[0]?.question).toMatchObject({ reply: '4. a\n   7. b' })
})

test.for([
  [CHOICE, /the correct option’s feedback heads the answer/],
  [PICK_SERVERS, /the explanation heads the answer/],
] as const)('the hint for %j names a field that the form has', ([step, hint]) => {
  open(step)
  expect(screen.getByText(hint)).toBeTruthy()
})
