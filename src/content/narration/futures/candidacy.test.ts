import { expect, test } from 'vitest'
import { winnersHeading } from './candidacy.ts'

test('the heading says that none can win only if every server is ruled out', () => {
  const ruledOut = { wins: false, isRuledOut: true }
  expect(winnersHeading([ruledOut, ruledOut])).toBe('None of them can win')
  expect(winnersHeading([ruledOut, { wins: false, isRuledOut: false }])).toBe(
    'None of them won when they tried',
  )
  expect(winnersHeading([ruledOut, { wins: true, isRuledOut: false }])).toBe('One can win')
})
