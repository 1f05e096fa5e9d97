import { expect, test } from 'vitest'
import { parseTypedNumber } from './parse-number.ts'

test.for([
  ['1,000', 1, 1000],
  ['1 000 000', 1, 1_000_000],
  ['1,500', 1000, 1_500_000],
  ['1,5', 1000, 1500],
  ['0,125', 1000, 125],
  ['.5', 1000, 500],
  ['1.005', 1000, 1005],
  ['１５０', 1, 150],
] as const)('%j at scale %i is %i', ([text, scale, value]) => {
  expect(parseTypedNumber(text, scale)).toBe(value)
})

test.for(['', '2.5', '1,5', '1 5', '1,2,3', '-3', '0x10', '1e3', '3 apples'])(
  '%j is not a whole number',
  (text) => {
    expect(parseTypedNumber(text)).toBeNull()
  },
)

test('a value finer than the stored unit is rejected, not rounded to zero', () => {
  expect(parseTypedNumber('0.0004', 1000)).toBeNull()
})
