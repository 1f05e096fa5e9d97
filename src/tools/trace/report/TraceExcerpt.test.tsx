import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import type { TraceCheckResult } from '../worker/protocol.ts'
import { TraceExcerpt } from './TraceExcerpt.tsx'

afterEach(cleanup)

const texts = new Map([1, 2, 3, 4, 7, 8, 9, 10].map((line) => [line, `text ${line}`]))
const files = [
  { name: 'a', firstLine: 1 },
  { name: 'b', firstLine: 10 },
]

test.for([
  [1, ['1 text 1', '2 text 2', '3 text 3']],
  [9, ['7 text 7', '8 text 8', '9 text 9']],
  [10, ['1 text 10']],
] as const)('the context of line %i has only nearby lines of the same file', ([line, expected]) => {
  render(<TraceExcerpt line={line} result={{ texts, files } as unknown as TraceCheckResult} />)
  expect(screen.getAllByRole('listitem').map(({ textContent }) => textContent)).toEqual(expected)
})
