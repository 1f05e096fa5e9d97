import { expect, test } from 'vitest'
import { describeOutcomeProbability, formatConfidenceInterval, formatProbability } from './probability.ts'

test.for([
  [0, '0%'],
  [0.001, '<1%'],
  [0.345, '35%'],
  [0.9967, '>99%'],
  [1, '100%'],
] as const)('formats %f as %s', ([probability, text]) => {
  expect(formatProbability(probability)).toBe(text)
})

test.for([
  [0.87, 0.827, 0.903, '83–90%'],
  [0, 0, 0.0127, 'at most 2%'],
  [1, 0.9873, 1, 'at least 98%'],
  [0.5, 0.501, 0.502, '50%'],
] as const)('formats the estimate %f with bounds %f and %f as %s', ([probability, low, high, text]) => {
  expect(formatConfidenceInterval({ trialCount: 300, probability, low, high })).toBe(text)
})

test('spells out 0% and 100% as "None" and "All"', () => {
  const phrase = (probability: number) =>
    describeOutcomeProbability({ trialCount: 300, probability, low: 0, high: 1 }, 'no leader', null)
      .map(({ text }) => text)
      .join('')
  expect(phrase(0)).toMatch(/^None of 300 futures from here have no leader for a second \(at most 100%/)
  expect(phrase(1)).toMatch(/^All 300 futures from here have/)
  expect(phrase(0.5)).toMatch(/^50% of 300 futures from here have .* with 95% confidence\)\.$/)
})
