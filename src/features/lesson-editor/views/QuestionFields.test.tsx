import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { EditorSession } from '../state/editor-session.ts'
import { EditorContext, useEditorState } from './editor-context.ts'
import { QuestionFields } from './QuestionFields.tsx'

const SCENE = '```scenario\nservers: 3\nscript:\n  - 10 ms: time-out S1\n```'

function FirstQuestion() {
  const step = useEditorState(({ draft }) => draft?.lesson.steps[0])
  return step && <QuestionFields step={step} />
}

vi.stubGlobal('matchMedia', () => ({ matches: false }))
afterEach(finishPendingWork)
afterEach(cleanup)

test.for([
  ['choice', '\n### Who?\n\n- [x] S1\n- [ ] S2'],
  ['servers', '> answer: [S1]\n\n### Who?'],
])('a decision that moves the answer of a %s question marks it, until that is reversed', ([kind, step]) => {
  const session = new EditorSession({
    text: `---\ntitle: A\n---\n\n${SCENE}\n\n## a\n> at: 10 ms\n${step}\n`,
  })
  render(
    <EditorContext value={session}>
      <FirstQuestion />
    </EditorContext>,
  )
  const marks = ['decide', kind].map((value) => {
    fireEvent.change(screen.getByRole('combobox', { name: 'Question' }), { target: { value } })
    return session.state.getState().text.includes('> review: true')
  })
  expect(marks).toEqual([true, false])
})

test('choosing another decision keeps what the author wrote', () => {
  const session = new EditorSession({ text: `---\ntitle: A\n---\n\n${SCENE}\n\n## a\n> at: 10 ms\n` }, 1)
  render(
    <EditorContext value={session}>
      <FirstQuestion />
    </EditorContext>,
  )
  fireEvent.change(screen.getByRole('combobox', { name: 'Question' }), { target: { value: 'decide' } })
  for (const field of screen.getAllByRole('textbox')) fireEvent.change(field, { target: { value: 'Mine' } })
  const decisions = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Decision' })
  fireEvent.focus(decisions)
  const { value } = [...decisions.options].find(({ selected }) => !selected) ?? expect.unreachable()
  fireEvent.change(decisions, { target: { value } })
  expect(decisions.value).toBe(value)
  expect(session.state.getState().draft?.lesson.steps[0]?.question).toMatchObject({
    text: 'Mine',
    reply: 'Mine',
  })
})
