// Keeps some built-in steps as SVG files, so that a change to a picture can be seen in a review.

import { expect, test } from 'vitest'
import { renderSvgFile } from '#dev/testing/svg-file.ts'
import { drawStep } from './testing/draw-step.tsx'

test.for([
  ['election', 'two-ask-at-once', 'rivals', 'ring'],
  ['partition', 'two-leaders', 'both-sides', 'ring'],
  ['lost-messages', 'failure-model', 'silence', 'ring'],
  ['clients', 'may-the-leader-answer-alone', 'broken-promise', 'ring'],
  ['sites', 'data-center-lost', 'east-is-lost', 'ring'],
  ['commitment', 'when-is-a-command-safe', 'stored', 'logs'],
  ['log-repair', 'raft-in-ten-minutes', 'erase', 'logs'],
  ['snapshot', 'install-snapshot', 'last-chunk', 'logs'],
  ['message-close-up', 'append-entries', 'previous-entry', 'message'],
  ['variables-close-up', 'when-is-a-command-safe', 'applied', 'variables'],
  ['figure-1', 'replicated-state-machine', 'consensus', 'state-machines'],
  ['figure-4', 'who-decides-who-leads', 'silent-leader', 'roles'],
] as const)('%s.svg is the picture of %s, step %s', async ([file, lesson, step, view]) => {
  await expect(renderSvgFile(drawStep(lesson, step, view))).toMatchFileSnapshot(`testing/${file}.svg`)
})
