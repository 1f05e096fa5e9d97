import { expect, test } from 'vitest'
import { extractMessages } from '../i18n/extract.ts'
import { anyOf, inOrder, messageToPattern, sourcePattern, sourceText } from './source-text.ts'

test('an ID comes from the comment before a message, or else from its claim', () => {
  const source = `t(/* id: one */ 'A.'); t('B {x}.', { x: t(/* id: two */ 'C') })
    claim('three', 'D.'); claim('three', /* id: four */ 'E.')`
  expect(extractMessages('a.ts', source).map(({ id }) => id)).toEqual(['one', null, 'two', 'three', 'four'])
})

test('a text has its values and no markup, and its pattern finds it', () => {
  const text = sourceText('becameCandidate', { server: 'S3', term: 7 })
  expect(text).toMatch(/^[^<{]*S3[^<{]*$/)
  expect(text).toMatch(sourcePattern('becameCandidate', { term: 7 }))
  expect(text).not.toMatch(sourcePattern('becameCandidate', { term: 8 }))
})

test('an unknown ID, a missing value and a stray value are errors', () => {
  expect(() => sourceText('noSuchId')).toThrow('“noSuchId”')
  expect(() => sourceText('becameCandidate', { server: 'S3' })).toThrow('"term"')
  expect(() => sourcePattern('becameCandidate', { trem: 7 })).toThrow('{trem}')
})

const MESSAGE = '{server} <b>lost {count, plural, =0 {no oars} one {# oar} other {# oars}}</b> (**sadly**).'

test.each([
  [{}, /lost (?:no oars|.* oar|.* oars) \(sadly\)\./],
  [{ server: 'S1', count: 0 }, /S1 lost no oars \(sadly\)\./],
  [{ count: 1 }, /lost 1 oar \(sadly\)\./],
  [{ server: /S\d/, count: 1200 }, /(?:S\d) lost 1,200 oars \(sadly\)\./],
])('the pattern for the values %o is %s', (values, pattern) => {
  expect(messageToPattern(MESSAGE, values)).toEqual(pattern)
})

test('patterns can be combined', () => {
  const pattern = inOrder(anyOf('a.', /b+/), 'c')
  expect(['a.\nc', 'bb c', 'ax c', 'c a.'].map((text) => pattern.test(text))).toEqual([
    true,
    true,
    false,
    false,
  ])
})
