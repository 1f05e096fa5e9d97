import { expect, test } from 'vitest'
import { parsePanePreferences } from './panes.ts'

const DEFAULTS = { state: {}, side: {}, timeline: {} }

test('saved pane preferences are restored', () => {
  const saved = { ...DEFAULTS, side: { isOpen: false, percent: 31.5 } }
  expect(parsePanePreferences(saved)).toEqual(saved)
})

test.for(['null', '[1]', '{"side":{"percent":1e9,"isOpen":"no"},"state":null}'])(
  'the saved text %j gives the default layout',
  (text) => expect(parsePanePreferences(JSON.parse(text))).toEqual(DEFAULTS),
)
