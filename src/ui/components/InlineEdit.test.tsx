import { act, cleanup, render, screen } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, expect, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { fieldRequestStore, requestFieldEdit } from '#services/ui-state/field-request.ts'
import { RunContext } from './hooks/run-context.ts'
import { InlineEdit } from './InlineEdit.tsx'

afterEach(cleanup)

/** Renders the value 7, which accepts only digits. */
function renderValue() {
  const run = new Run()
  run.player.play()
  const commit = vi.fn((text: string) => (/^\d+$/.test(text) ? null : 'refused'))
  render(
    <RunContext value={run}>
      <InlineEdit value={{ label: 'count', getText: () => '7', commit }} field="time">
        7
      </InlineEdit>
    </RunContext>,
  )
  return { run, commit, button: screen.getByRole('button', { name: '7' }) }
}

const field = () => screen.queryByRole<HTMLInputElement>('textbox', { name: 'count' })

test('by keyboard, it pauses, replaces the value and gives the focus back', async () => {
  const { run, commit, button } = renderValue()
  await userEvent.keyboard('{Tab}{Enter}')
  expect(run.state.getState().playing).toBe(false)
  await userEvent.keyboard('12 {Enter}')
  expect(commit.mock.calls).toEqual([['12']])
  expect(field()).toBeNull()
  expect(document.activeElement).toBe(button)
})

test('leaving the field commits it once', async () => {
  const { commit, button } = renderValue()
  await userEvent.click(button)
  await userEvent.keyboard('3')
  await userEvent.click(document.body)
  expect(commit.mock.calls).toEqual([['3']])
  expect(field()).toBeNull()
})

test.each(['{Enter}', '7{Enter}', '9{Escape}'])('%s closes the field without a change', async (keys) => {
  const { commit, button } = renderValue()
  await userEvent.click(button)
  await userEvent.keyboard(keys)
  expect(commit).not.toHaveBeenCalled()
  expect(field()).toBeNull()
})

test('a refused text stays with its reason, even without the focus, until it is corrected', async () => {
  const { commit, button } = renderValue()
  await userEvent.click(button)
  await userEvent.keyboard('4x{Enter}')
  await userEvent.click(document.body)
  const input = screen.getByRole<HTMLInputElement>('textbox', { description: 'refused' })
  expect([input.value, input.getAttribute('aria-invalid')]).toEqual(['4x', 'true'])
  await userEvent.type(input, '{Backspace}')
  expect(screen.queryByRole('alert')).toBeNull()
  await userEvent.keyboard('{Enter}')
  expect(commit).toHaveBeenLastCalledWith('4')
  expect(field()).toBeNull()
})

test('playing closes the field without a change', async () => {
  const { run, commit, button } = renderValue()
  await userEvent.click(button)
  await userEvent.keyboard('5')
  act(() => run.player.play())
  expect(commit).not.toHaveBeenCalled()
  expect(field()).toBeNull()
})

test('a request opens the field once it is on the page', () => {
  requestFieldEdit('time')
  renderValue()
  expect(document.activeElement).toBe(field())
  expect(fieldRequestStore.getState().field).toBeNull()
})
