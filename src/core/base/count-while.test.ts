import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { countLeadingMatches } from './count-while.ts'

test('counts the matching prefix with a logarithmic number of calls', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer()), fc.integer(), (numbers, bound) => {
      const sorted = numbers.toSorted((a, b) => a - b)
      let calls = 0
      const found = countLeadingMatches(sorted, (value) => {
        calls++
        return value <= bound
      })
      expect(found).toBe(sorted.filter((value) => value <= bound).length)
      expect(calls).toBeLessThanOrEqual(Math.ceil(Math.log2(sorted.length + 1)))
    }),
    { seed: 1 },
  )
})
