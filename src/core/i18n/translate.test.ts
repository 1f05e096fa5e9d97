import { afterEach, expect, test } from 'vitest'
import { formatList, joinSentences, removeSpacesWithinChinese } from './join.ts'
import { activateCatalog, messageKey, SOURCE_CATALOG, t, tInContext, tParts } from './translate.ts'

const ENTRIES = '{count, plural, one {# entry} other {# entries}}'
const VOTE = '{server} <b>voted</b> in term {term}.'

const activateChinese = (messages: Record<string, string> = {}) =>
  activateCatalog({ locale: 'zh-CN', messages })
afterEach(() => activateCatalog(SOURCE_CATALOG))

test('a translation may reorder placeholders and tags', () => {
  activateChinese({ [VOTE]: '在任期 {term}，{server} <b>投了票</b>。' })
  const parts = tParts<{ bold: unknown }>(VOTE, { server: 'S1', term: 1200, b: (bold) => ({ bold }) })
  expect(parts).toEqual(['在任期 1200，S1 ', { bold: ['投了票'] }, '。'])
})

test('a missing or empty translation falls back to English, with English plurals', () => {
  activateChinese({ Share: '' })
  expect([t('Share'), t(ENTRIES, { count: 1 }), t(ENTRIES, { count: 2 })]).toEqual([
    'Share',
    '1 entry',
    '2 entries',
  ])
})

test('a message is formatted again after the catalog changes', () => {
  expect(t(ENTRIES, { count: 1 })).toBe('1 entry')
  activateChinese({ [ENTRIES]: '{count} 个条目' })
  expect(t(ENTRIES, { count: 1 })).toBe('1 个条目')
})

test('a context selects its own translation', () => {
  activateChinese({ Step: '单步', [messageKey('Step', 'noun')]: '步骤' })
  expect([t('Step'), tInContext('noun', 'Step'), tInContext('other', 'Step')]).toEqual([
    '单步',
    '步骤',
    'Step',
  ])
})

test.each(['constructor', '__proto__', "{x} <b> it's '{'"])('the user’s text %s is left as it is', (text) => {
  activateChinese()
  expect(t(text)).toBe(text)
  expect(t('Opened {name}.', { name: text })).toBe(`Opened ${text}.`)
})

test('lists and sentences are joined as the language requires', () => {
  expect(formatList(['S1', 'S2', 'S3'])).toBe('S1, S2 and S3')
  expect(formatList(['S1', 'S2'], 'disjunction')).toBe('S1 or S2')
  expect(joinSentences('One.', '', 'Two.')).toBe('One. Two.')
  activateChinese()
  expect(formatList(['S1', 'S2', 'S3'])).toBe('S1、S2 和 S3')
  expect(formatList(['选举', '日志'])).toBe('选举和日志')
  expect(joinSentences('一。', '**二。**', 'Three.', '四。')).toBe('一。**二。**Three. 四。')
  expect(removeSpacesWithinChinese('x←1（索引 2） 到达 S1')).toBe('x←1（索引 2）到达 S1')
})
