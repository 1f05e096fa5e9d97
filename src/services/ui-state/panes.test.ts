import { expect, test } from 'vitest'
import { parsePanePreferences } from './panes.ts'

const DEFAULTS = { state: {}, side: {}, timeline: {} }

test('saved pane preferences are restored', () => {
  const saved = { ...DEFAULTS, side: { isOpen: false, percent: 31.5 } }
  expect(parsePanePreferences(JSON.stringify(saved))).toEqual(saved)
})

test.for([null, '', '{', 'null', '[1]', '{"side":{"percent":1e9,"isOpen":"no"},"state":null}'])(
  'the saved text %j gives the default layout',
  (text) => expect(parsePanePreferences(text)).toEqual(DEFAULTS),
)
