import { fireEvent } from '@testing-library/react'
import { expect, onTestFinished, test } from 'vitest'
import { startTypeAhead } from './type-ahead.ts'

/** Returns whether the key was left to the page. */
const press = (key: string, modifiers = {}) => fireEvent.keyDown(document.body, { key, ...modifiers })

/** Opens a field whose text is selected, and returns its text afterward. */
async function openField(): Promise<string> {
  const field = document.body.appendChild(document.createElement('input'))
  onTestFinished(() => field.remove())
  field.value = 'old'
  field.focus()
  field.select()
  await Promise.resolve()
  return field.value
}

test('what was typed goes to the field instead of the page', async () => {
  onTestFinished(startTypeAhead())
  expect([...'S1 x', 'Backspace', 'é', 'Enter'].filter((key) => press(key))).toEqual([])
  expect([press('F5'), press('r', { ctrlKey: true })]).toEqual([true, true])
  expect(await openField()).toBe('S1 é')
  expect(press('x')).toBe(true)
})

test.for([
  ['Escape', () => press('Escape')],
  ['a click', () => fireEvent.pointerDown(document.body)],
] as const)('%s discards the text and frees the keys', async ([, cancel]) => {
  onTestFinished(startTypeAhead())
  press('x')
  cancel()
  expect(press('x')).toBe(true)
  expect(await openField()).toBe('old')
})
