import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { formatCommandList } from './command-list.ts'

const formatWrites = (first: number, last: number) =>
  formatCommandList(range(first, last + 1).map((value) => `x←${value}`))

test('up to five commands are all named', () => {
  expect(formatWrites(1, 5)).toBe('x←1, x←2, x←3, x←4 and x←5')
  expect(formatCommandList(['x←1', 'y←2', 'x←1'])).toBe('x←1 (twice) and y←2')
})

test('a part of a burst says which commands it counts', () => {
  expect(formatWrites(1, 6)).toBe('x←1, …, x←6 (6 commands)')
  expect(formatWrites(7, 30)).toBe('x←7, …, x←30 (24 commands)')
})
