import { expect, test } from 'vitest'
import { estimateTextWidthEm } from './text-width.ts'

test.for([
  ['Zürich', 3],
  ['多数派：3/5', 5.5],
  ['𠮷', 1],
] as const)('%s is about %d em wide', ([text, width]) => {
  expect(estimateTextWidthEm(text, 0.5)).toBe(width)
})
