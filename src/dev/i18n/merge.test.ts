import { expect, test } from 'vitest'
import { compileCatalog, listUnfinished } from './catalog.ts'
import { extractMessages } from './extract.ts'
import { mergeCatalog } from './merge.ts'

const usesIn = (file: string, ...messages: string[]) =>
  extractMessages(file, messages.map((message) => `t(${JSON.stringify(message)})`).join('\n'))
const merge = (previous: string, ...messages: string[]) =>
  mergeCatalog('fr', previous, usesIn('a.ts', ...messages))
const catalogOf = (translations: Record<string, string>) =>
  Object.entries(translations)
    .map(([message, translation]) => `#: a.ts\nmsgid "${message}"\nmsgstr "${translation}"\n`)
    .join('\n')

const FRENCH = catalogOf({
  First: 'Premier',
  '{server} gives its vote.': '{server} vote.',
  '{server} denies its vote.': '{server} refuse.',
  Last: 'Dernier',
})

test('keeps translations and translator comments, and lists new messages as missing', () => {
  const text = merge(`# A note.\n${catalogOf({ Kept: 'Gardé' })}`, 'New', 'Kept')
  expect(compileCatalog(text)).toEqual({ Kept: 'Gardé' })
  expect(text).toContain('# A note.')
  expect(listUnfinished(text)).toEqual([{ state: 'missing', file: 'a.ts', message: 'New' }])
  expect(merge(text, 'New', 'Kept')).toBe(text)
})

test('a reworded message keeps its translation, marked for review with the English that was translated', () => {
  const once = merge(FRENCH, 'First', '{server} grants its vote.', '{server} denies its vote.', 'Last')
  const twice = merge(once, 'First', '{server} grants a vote.', '{server} denies its vote.', 'Last')
  expect(compileCatalog(twice)['{server} grants a vote.']).toBe('{server} vote.')
  expect(twice).toContain('#, fuzzy\n#| msgid "{server} gives its vote."\nmsgid "{server} grants a vote."')
  expect(listUnfinished(twice)).toEqual([
    { state: 'review', file: 'a.ts', message: '{server} grants a vote.' },
  ])
})

test('neighbors that are rewritten entirely each keep their own translation', () => {
  const text = merge(FRENCH, 'First', 'Yes, says {server}.', 'The answer of {server} is no.', 'Last')
  expect(compileCatalog(text)).toMatchObject({
    'Yes, says {server}.': '{server} vote.',
    'The answer of {server} is no.': '{server} refuse.',
  })
})

test('a message that is reworded and moved keeps its translation', () => {
  const text = mergeCatalog('fr', FRENCH, usesIn('b.ts', '{server} denies the vote.'))
  expect(compileCatalog(text)).toEqual({ '{server} denies the vote.': '{server} refuse.' })
})

test.each(['a.ts', 'b.ts'])(
  'a message that two files share keeps its translation when %s rewords it',
  (file) => {
    const usesWith = (wording: string) =>
      ['a.ts', 'b.ts'].flatMap((name) => usesIn(name, name, name === file ? wording : '{server} steps down.'))
    const shared = mergeCatalog(
      'fr',
      catalogOf({ '{server} steps down.': '{server} abdique.' }),
      usesWith('{server} steps down.'),
    )
    expect(compileCatalog(mergeCatalog('fr', shared, usesWith('Leadership ends for {server}.')))).toEqual({
      '{server} steps down.': '{server} abdique.',
      'Leadership ends for {server}.': '{server} abdique.',
    })
  },
)

test('a new message does not take the translation of a similar one that is still used', () => {
  const messages = [
    'First',
    '{server} gives its vote.',
    '{server} gives no vote.',
    '{server} denies its vote.',
  ]
  expect(compileCatalog(merge(FRENCH, ...messages, 'Last'))).not.toHaveProperty(['{server} gives no vote.'])
})

test('a translation that lacks a new placeholder is kept for review, but not shown', () => {
  const text = merge(
    FRENCH,
    'First',
    '{server} gives its vote to {peer}.',
    '{server} denies its vote.',
    'Last',
  )
  expect(text).toContain('msgid "{server} gives its vote to {peer}."\nmsgstr "{server} vote."')
  expect(Object.values(compileCatalog(text))).not.toContain('{server} vote.')
})

test('the translation of a removed message is not shipped, and returns with the message', () => {
  const removed = merge(FRENCH, 'First')
  expect(compileCatalog(removed)).toEqual({ First: 'Premier' })
  const restored = merge(removed, 'First', 'Last')
  expect(compileCatalog(restored)).toEqual({ First: 'Premier', Last: 'Dernier' })
  expect(listUnfinished(restored)).toEqual([])
})
