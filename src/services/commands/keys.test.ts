import { expect, test } from 'vitest'
import { formatShortcut, getKeyCapLabels, isSingleKeyShortcut, shortcutFromKeyEvent } from './keys.ts'

const none = { shiftKey: false, ctrlKey: false, metaKey: false, altKey: false }

test.for([
  ['under caps lock', { key: 'X' }, 'x'],
  ['with Shift, where a keyboard needs it', { key: '?', shiftKey: true }, '?'],
  ['with ⌘', { key: 'z', metaKey: true }, 'Control+z'],
  ['with ⌘ and Shift', { key: 'Z', metaKey: true, shiftKey: true }, 'Control+Shift+z'],
  ['a bracket typed with Option', { key: '[', altKey: true }, '['],
  ['a bracket typed with AltGr', { key: ']', altKey: true, ctrlKey: true }, ']'],
  ['a bracket with Command', { key: '[', altKey: true, metaKey: true }, null],
  ['a digit with Alt', { key: '1', altKey: true }, null],
  ['with Alt', { key: 'x', altKey: true }, null],
  ['B in Russian', { key: 'и', code: 'KeyB' }, 'b'],
  ['Ctrl+Z in Russian', { key: 'я', code: 'KeyZ', ctrlKey: true }, 'Control+z'],
  ['a clicker’s period in Russian', { key: 'ю', code: 'Period' }, '.'],
  ['the Russian period', { key: '.', code: 'Slash' }, '.'],
  ['a clicker’s period in French', { key: ':', code: 'Period' }, '.'],
  ['the French period', { key: '.', code: 'Comma', shiftKey: true }, '.'],
  ['a French digit without Shift', { key: 'é', code: 'Digit2' }, '2'],
  ['a French digit with Shift', { key: '2', code: 'Digit2', shiftKey: true }, '2'],
  ['a French A', { key: 'a', code: 'KeyQ' }, 'a'],
  ['a French question mark', { key: '?', code: 'KeyM', shiftKey: true }, '?'],
  ['a Dvorak V', { key: 'v', code: 'Period' }, 'v'],
  ['a symbol above a digit', { key: '!', code: 'Digit1', shiftKey: true }, '!'],
] as const)('%s', ([, event, shortcut]) => {
  expect(shortcutFromKeyEvent({ ...none, ...event })).toBe(shortcut)
})

test('formats shortcuts with key cap labels', () => {
  expect(getKeyCapLabels('Shift+ArrowRight', false)).toEqual(['Shift', '→'])
  expect(getKeyCapLabels('Control+z', false)).toEqual(['Ctrl', 'Z'])
  expect(getKeyCapLabels('Control+z', true)).toEqual(['⌘', 'Z'])
  expect(getKeyCapLabels('Space', false)).toEqual(['Space'])
  expect(formatShortcut('Control+Shift+z')).toBe('Ctrl+Shift+Z')
})

test('only unmodified letters, digits and symbols are single-key shortcuts (WCAG 2.1.4)', () => {
  expect(['x', 'X', '3', '?', '['].every(isSingleKeyShortcut)).toBe(true)
  expect(['Space', 'Enter', 'ArrowLeft', 'Escape', 'Control+z'].filter(isSingleKeyShortcut)).toEqual([])
})
