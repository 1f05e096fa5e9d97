import { expect, test } from 'vitest'
import { formatWinnersHeading } from './candidacy.ts'

test('the heading says that none can win only if every server is ruled out', () => {
  const ruledOut = { wins: false, isRuledOut: true }
  expect(formatWinnersHeading([ruledOut, ruledOut])).toBe('None of them can win')
  expect(formatWinnersHeading([ruledOut, { wins: false, isRuledOut: false }])).toBe(
    'None of them won when they tried',
  )
  expect(formatWinnersHeading([ruledOut, { wins: true, isRuledOut: false }])).toBe('One can win')
})
