import { expect, test } from 'vitest'
import { findQuestionGap } from './incomplete-questions.ts'

test.for([
  { text: 'Who?', options: ['A', '', 'B'], right: 2, gap: undefined },
  { text: 'Who?', options: ['A', 'B'], right: null, gap: undefined },
  { text: ' ', options: ['A', 'B'], right: 0, gap: null },
  { text: 'Who?', options: ['A', 'B', ' '], right: 2, gap: 2 },
  { text: 'Who?', options: ['A', '', ''], right: 0, gap: 1 },
])('“$text” with $options and the answer $right has its gap at $gap', ({ text, options, right, gap }) => {
  const question = {
    kind: 'choice',
    text,
    options: options.map((text) => ({ text, reply: '' })),
    right,
  } as const
  expect(findQuestionGap(question)?.option).toBe(gap)
})
