import { expect, test } from 'vitest'
import { decodeScenarioBytes, encodeScenarioBytes } from '#core/scenario/scenario-codec.ts'
import { parseMarkdownDocument } from './document.ts'
import { formatLesson } from './format-lesson.ts'
import { readLesson } from './parse-lesson.ts'
import { findLessonProblems } from './testing/lesson-problems.ts'

const SOURCE = `---
title: Goals
---

\`\`\`scenario
servers: 3
break: [vote-twice]
script:
  - 900 ms: crash S1
\`\`\`

## Make two leaders {#goal}
> at: 100 ms
> goal: { violations: [ElectionSafety, ...], happened: [vote-granted S3], not: { any: [{ down: [S1] }] } }
> allow: [time-out, cut-link, put x 1 to S1]
> solution: [cut-link S1 S2, time-out S1, wait 5 ms, time-out S2]
> alsoSolvedBy: [[time-out S2, time-out S1]]

### Get two leaders elected.

1. A hint.

## Two leaders {#after}
> expect: { leaders: [S1, S2], inOrder: [{ leaders: 1+ }, { violations: [ElectionSafety, ...] }] }

Both lead.

\`\`\`scenario
servers: 3
\`\`\`

## Try again {#again}
> goal: { violations: [ElectionSafety, ...] }
> allow: [time-out]
> impossible: true

Try it.
`

const read = (source: string) => readLesson(parseMarkdownDocument(source))

test('the step after a goal shows the moment at which its solution reaches it', () => {
  const lesson = read(SOURCE)
  expect(findLessonProblems(lesson, 3)).toEqual([])
  const { steps } = lesson
  const { script } = steps[0]?.scene ?? expect.fail()
  expect(script.map(({ act }) => act.kind)).toEqual(['Cut', 'Cut', 'TimeOut', 'TimeOut', 'Crash'])
  expect(steps[0]?.question).toMatchObject({
    allow: ['time-out', 'cut-link'],
    time: 'manual',
    hints: ['A hint.'],
  })
})

test('a lesson with goals reads back as it was written', () => {
  const lesson = read(SOURCE)
  expect(read(formatLesson(lesson))).toEqual(lesson)
})

test('a false claim and a broken solution are reported at their steps', () => {
  const listSteps = (from: string, to: string) =>
    findLessonProblems(read(SOURCE.replace(from, to)), 0).map(({ stepId }) => stepId)
  expect(listSteps('leaders: [S1, S2]', 'leaders: [S1]')).toEqual(['after'])
  expect(listSteps('[[time-out S2, time-out S1]]', '[[time-out S2]]')).toEqual(['goal'])
  expect(listSteps('[cut-link S1 S2,', '[cut S1 S2,')).toEqual(['goal'])
})

test('a scene with a goal survives a link', () => {
  for (const { scene, at, skip, text, targets, shows, question, notes } of read(SOURCE).steps) {
    const scenario = {
      ...(scene ?? expect.fail()),
      steps: [{ at, skip, text, targets, shows, question, notes }],
    }
    expect(decodeScenarioBytes(encodeScenarioBytes(scenario, null)).scenario).toEqual(scenario)
  }
})
