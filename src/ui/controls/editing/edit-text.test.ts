import { expect, test } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import { parseDuration, parseEntries, parseVote } from './edit-text.ts'

const put = (key: string, value: string) => ({ kind: 'Put', key, value })

test.each([
  ['1 1 2', [{ term: 1 }, { term: 1 }, { term: 2 }]],
  ['1,2，3', [{ term: 1 }, { term: 2 }, { term: 3 }]],
  ['1 x=3 2 2 y←4', [{ term: 1, command: put('x', '3') }, { term: 2 }, { term: 2, command: put('y', '4') }]],
  ['1 put x 3, 2', [{ term: 1, command: put('x', '3') }, { term: 2 }]],
  ['4 x = 3', [{ term: 4, command: put('x', '3') }]],
])('the entries %s', (text, value) => expect(parseEntries(text)).toEqual({ value }))

test.each(['x=3', '1 x=3 y=4', '-1', '1.5', '1 put x 3 2', '1 jump', ','])(
  '%s is not a list of entries',
  (text) => expect(parseEntries(text)).toHaveProperty('error'),
)

test('a vote is a server, by name or number, or nobody', () => {
  const parse = (text: string) => parseVote(text, [1, 2, 3].map(serverId))
  expect(['S2', 's3', '1', '', 'null'].map(parse)).toEqual([2, 3, 1, null, null].map((value) => ({ value })))
  for (const text of ['S4', '0', 'me']) expect(parse(text)).toHaveProperty('error')
})

test('a duration is typed in milliseconds, and is never rounded', () => {
  expect(['150', '0.001', '20 ms'].map(parseDuration)).toEqual(
    [150_000, 1, 20_000].map((value) => ({ value })),
  )
  for (const text of ['0.0001', '-1', '']) expect(parseDuration(text)).toHaveProperty('error')
})
