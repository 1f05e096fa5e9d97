import { expect, test } from 'vitest'
import { getSurroundingTraceLines } from './TraceExcerpt.tsx'

test('context includes only nearby lines', () => {
  const texts = new Map([1, 2, 3, 4, 7, 8, 9].map((line) => [line, `text ${line}`]))
  expect(getSurroundingTraceLines(1, texts).map(({ line }) => line)).toEqual([1, 2, 3])
  expect(getSurroundingTraceLines(9, texts)).toEqual(
    [7, 8, 9].map((line) => ({ line, text: `text ${line}` })),
  )
})
