import { afterEach, expect, onTestFinished, test } from 'vitest'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { findSavedLesson } from '#services/lessons/saved-lessons.ts'
import { EditorSession } from './editor-session.ts'

afterEach(finishPendingWork)

const LESSON = `---
title: A
---

\`\`\`scenario
servers: 3
script:
  - 10 ms: time-out S1
\`\`\`

## Start
> at: 10 ms

## Early
> answer: 1

How many candidates?

## Late
> at: 90 ms
> answer: [S1]

### Who leads?

## Sum
> focus: text
> answer: 2

One and one?
`
const CRASHED = LESSON.replace('time-out S1', '$&\n  - 50 ms: crash S1')

function typeInMarkdown(...texts: string[]) {
  const session = new EditorSession({ text: LESSON })
  const disconnect = session.connect()
  onTestFinished(disconnect)
  session.showView('markdown')
  for (const text of texts) session.write(text)
  const readSaved = () => findSavedLesson(session.save())?.text ?? ''
  const listMarked = () => {
    const parsed = parseLessonFile(readSaved())
    return parsed.ok && parsed.lesson.steps.filter((step) => step.needsReview).map(({ title }) => title)
  }
  return { session, disconnect, readSaved, listMarked }
}

test.for([
  ['an action before it', CRASHED, ['Late']],
  ['another cluster', LESSON.replace('servers: 3', 'servers: 5'), ['Early', 'Late']],
  ['another moment', LESSON.replace('90 ms', '20 ms'), ['Late']],
  ['a new heading and run', CRASHED.replace('Late', 'Later'), ['Later']],
  [
    'a decision that moves the step after it',
    LESSON.replace('at: 10 ms', '$&\n> be: S2\n> decide: vote\n\n### Vote?'),
    ['Early'],
  ],
  ['an action after it', CRASHED.replace('50 ms', '95 ms'), []],
  ['a new answer along with the run', CRASHED.replace('[S1]', '[S2]'), []],
  ['new words', LESSON.replace('Who leads', 'Who is the leader'), []],
] as const)('typing %s marks the answers that it outdates', ([, text, marked]) => {
  const { session, listMarked } = typeInMarkdown(text)
  session.showView('slides')
  expect([session.read(), listMarked()]).toEqual([null, marked])
})

test('the mark is saved when the editor or its tab is closed', () => {
  const left = typeInMarkdown(CRASHED)
  left.disconnect()
  const closed = typeInMarkdown(CRASHED)
  dispatchEvent(new Event('pagehide'))
  expect([left.listMarked(), closed.listMarked()]).toEqual([['Late'], ['Late']])
})

test('a mistake on the way does not hide the change', () => {
  const { session, listMarked } = typeInMarkdown(CRASHED.replace('crash', 'crsh'))
  expect(session.read()).not.toBeNull()
  session.write(CRASHED)
  session.read()
  expect(listMarked()).toEqual(['Late'])
})

test('one undo reverts the typing and the mark, and a deleted mark stays away', () => {
  const { session, readSaved, listMarked } = typeInMarkdown(CRASHED)
  session.showView('slides')
  session.undoOrRedo('undo')
  expect(readSaved()).toBe(LESSON)
  session.undoOrRedo('redo')
  expect(listMarked()).toEqual(['Late'])
  session.showView('markdown')
  session.write(CRASHED)
  session.showView('slides')
  expect(readSaved()).toBe(CRASHED)
})
