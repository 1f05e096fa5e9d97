import { expect, test } from 'vitest'
import { formatTraceLines } from './summary.ts'

test.for([
  [[1204], 'Line 1,204'],
  [[58, 59], 'Lines 58 and 59'],
  [[1, 2, 3, 4, 5, 6, 7, 8], 'Lines 1, 2, 3, 4, 5, 6, 7 and 8'],
  [Array.from({ length: 2000 }, (_, i) => i + 1), 'Lines 1, 2, 3, 4, 5, 6, 7, 8 and 1,992 more'],
] as const)('line list %# is formatted', ([lines, text]) =>
  expect(formatTraceLines({ files: [] }, lines)).toBe(text),
)

test('lines of merged files are counted within their file', () => {
  const files = [
    { name: 'a', firstLine: 1 },
    { name: 'b', firstLine: 11 },
  ]
  expect(formatTraceLines({ files }, [10, 11])).toBe('a:10 and b:1')
})
