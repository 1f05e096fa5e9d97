import { expect, test } from 'vitest'
import { getSurroundingTraceLines, splitAroundJsonField } from './TraceExcerpt.tsx'

test('context includes only nearby lines', () => {
  const texts = new Map([1, 2, 3, 4, 7, 8, 9].map((line) => [line, `text ${line}`]))
  expect(getSurroundingTraceLines(1, texts).map(({ line }) => line)).toEqual([1, 2, 3])
  expect(getSurroundingTraceLines(9, texts)).toEqual(
    [7, 8, 9].map((line) => ({ line, text: `text ${line}` })),
  )
})

test.for([
  ['{"reply":{"VoteGranted":true},"vote":3}', 'VoteGranted', '"VoteGranted":true'],
  ['{"reply":{"vote_granted": true}}', 'VoteGranted', '"vote_granted": true'],
  ['{"msg":{"LeaderCommit":1},"commit":2,"role":"leader"}', 'commit', '"commit":2'],
  ['{"commit":2,"role":"leader"}', 'role', '"role":"leader"'],
  ['1->2 MsgVoteResp', 'VoteGranted', ''],
  ['{"log":[1]}', null, ''],
] as const)('in %s, field %s matches %j', ([text, field, marked]) => {
  const parts = splitAroundJsonField(text, field)
  expect(parts[1]).toBe(marked)
  expect(parts.join('')).toBe(text)
})
