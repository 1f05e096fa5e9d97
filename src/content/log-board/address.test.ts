import { expect, test } from 'vitest'
import { decodeBoardFromUrl, encodeBoardForUrl } from './address.ts'
import { formatBoard, parseBoard } from './parse.ts'

test.for([
  ['1124.112.112.11.113d', 'S1: 1 1 2 4\nS2: 1 1 2\nS3: 1 1 2\nS4: 1 1\nS5: 1 1 3 down'],
  ['0.0.0', 'S1: -\nS2: -\nS3: -'],
  ['-9-10-11.9.0t12v0.0t12v2d', 'S1: 9 10 11\nS2: 9\nS3: - term 12 vote none\nS4: - term 12 vote S2 down'],
] as const)('%s round-trips', ([encoded, text]) => {
  const read = decodeBoardFromUrl(encoded)
  expect(read.ok && formatBoard(read.board)).toBe(text)
  const typed = parseBoard(text)
  expect(typed.ok && encodeBoardForUrl(typed.board)).toBe(encoded)
})

test.for([
  ['11x.1', 'The address of these logs is not complete.'],
  ['', 'The address of these logs is not complete.'],
  ['1.1.1.1.1.1.1.1.1.1', 'There are 10 logs, but a cluster has at most 9 servers.'],
] as const)('%s: %s', ([encoded, sentence]) => {
  expect(decodeBoardFromUrl(encoded)).toEqual({ ok: false, sentence })
})

test('oversized input is rejected by its length, before it is parsed', () => {
  expect(decodeBoardFromUrl('1'.repeat(200_000))).toEqual({
    ok: false,
    sentence: 'The address of these logs is too long.',
  })
})
