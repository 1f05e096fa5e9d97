import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { stubBrowserApis } from '#app/testing/browser-stubs.ts'
import { Run } from '#engine/client/run/run.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { EditorSession } from '../state/editor-session.ts'
import { EditorContext } from './editor-context.ts'
import { StepList } from './StepList.tsx'

stubBrowserApis()
afterEach(async () => {
  cleanup()
  await finishPendingWork()
})

/** Opens the steps a to d at the first one, and clicks the checkboxes with the given numbers. */
function check(numbers: readonly number[]) {
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      observe = vi.fn()
      disconnect = vi.fn()
    },
  )
  const steps = [...'abcd'].map((title) => `## ${title}\n\nText.\n`).join('\n')
  const session = new EditorSession({ text: `---\ntitle: A\n---\n\n${steps}` })
  onTestFinished(session.connect())
  render(
    <EditorContext value={session}>
      <RunContext value={new Run()}>
        <StepList />
      </RunContext>
    </EditorContext>,
  )
  for (const number of numbers) fireEvent.click(screen.getByLabelText(`Select slide ${number}`))
  return () =>
    session.state
      .getState()
      .draft?.lesson.steps.map(({ title }) => title)
      .join('')
}

const press = (key: string) =>
  fireEvent.keyDown(document.activeElement as Element, { key, ctrlKey: key !== 'Delete' })

test.for([
  [[3, 4], 'Delete', 'ab'],
  [[1, 3], 'Delete', 'bd'],
  [[2, 2, 3], 'Delete', 'abd'],
  [[3, 4], 'd', 'abcdcd'],
  [[3, 4], 'ArrowUp', 'acdb'],
] as const)('after checking %j, the shortcut with %s leaves %s', ([numbers, key, titles]) => {
  const readTitles = check(numbers)
  press(key)
  expect(readTitles()).toBe(titles)
})

test('a deletion offers Undo until the next change', () => {
  const readTitles = check([3, 4])
  press('Delete')
  act(() => uiStore.getState().toast?.action?.run())
  expect(readTitles()).toBe('abcd')
  expect(uiStore.getState().toast).toBeNull()
})
