import { expect, test } from 'vitest'
import { parseMarkdownDocument } from './document.ts'
import { readLesson } from './parse-lesson.ts'
import { findLessonProblems } from './testing/lesson-problems.ts'

const withGoalAt = (time: string) => `---
title: A vote
---

\`\`\`scenario
servers: 3
script:
  - 10 ms: time-out S1
\`\`\`

## Vote {#vote}
> at: 11 ms
> be: S2
> decide: vote

Do you vote for S1?

## Elected {#elected}
> at: 60 ms

S1 leads.

## Crash {#crash}
> at: ${time}
> goal: {down: [S2]}
> allow: [crash]
> solution: [crash S2]

Crash S2.
`

test('a decision is reported if a later goal’s solution prevents it', () => {
  const listSteps = (time: string) =>
    findLessonProblems(readLesson(parseMarkdownDocument(withGoalAt(time))), 0).map(({ stepId }) => stepId)
  expect(listSteps('70 ms')).toEqual([])
  expect(listSteps('5 ms')).toEqual(['vote'])
})
