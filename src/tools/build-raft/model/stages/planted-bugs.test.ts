// @module-tag long/build-raft

import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { BUGGY_PROGRAMS } from './programs.ts'
import { failsStage } from './testing/fails-stage.ts'
import { edit, LEGAL_CHOICES, writeProgramWith } from './testing/legal-choices.ts'
import { PLANTED_BUGS } from './testing/planted-bugs.ts'
import { OWN_TERM_CHECK } from './testing/staged-program.ts'

const CASES = PLANTED_BUGS.flatMap(([stage, , from, to, , hasNoEffect]) =>
  LEGAL_CHOICES.filter((choices) => !hasNoEffect?.(choices)).map(
    (choices) => [stage, from, to, choices] as const,
  ),
)
const sample = (...strides: number[]) => CASES.filter((_, i) => strides.some((stride) => i % stride === 0))

test.for(byTestSize({ full: sample(199, 997), long: CASES }))(
  'stage %i fails when “%s” becomes “%s” in a program with %j',
  { tags: 'slow' },
  async ([stage, from, to, choices]) => {
    expect(await failsStage(edit(from, to, writeProgramWith(choices)), stage)).toBe(true)
  },
)

test.for([5, 64, 256])(
  'a leader that backs up on every rejection does not hide a follower that commits too far, with batches of %i',
  { tags: 'slow' },
  async (batch) => {
    const correct = edit(
      'if (request.prevLogIndex !== this.nextIndex[peer] - 1) return',
      'if (this.nextIndex[peer] === 1) return',
      writeProgramWith({ noOp: true, batch, backUp: 'byOne', sends: 'atOnce' }),
    )
    const buggy = edit('leaderCommit, prevLogIndex + entries.length', 'leaderCommit, this.lastIndex', correct)
    expect([await failsStage(correct, 5), await failsStage(buggy, 5)]).toEqual([false, true])
  },
)

test.for([300, 1000, Infinity])(
  '§5.4.2: a no-op and batches of %d do not hide the bug of Figure 8',
  { tags: 'slow' },
  async (batch) => {
    const correct = writeProgramWith({ noOp: true, batch, backUp: 'byTerm', sends: 'atOnce' })
    const buggy = edit(OWN_TERM_CHECK, '', correct)
    expect([await failsStage(correct, 6), await failsStage(buggy, 6)]).toEqual([false, true])
  },
)

test.for([
  [400, 'byTerm', 'Math.min(leaderCommit, this.lastIndex)'],
  [300, 'byOne', 'leaderCommit'],
] as const)(
  'batches of %i and backing up %s do not hide a follower that commits %s',
  { tags: 'slow' },
  async ([batch, backUp, index]) => {
    const correct = writeProgramWith({ noOp: true, batch, backUp, sends: 'atOnce' })
    const buggy = edit('Math.min(leaderCommit, prevLogIndex + entries.length)', index, correct)
    expect([await failsStage(correct, 5), await failsStage(buggy, 5)]).toEqual([false, true])
  },
)

test('the planted bugs include those that the page offers', () => {
  expect(PLANTED_BUGS.map(([, , from, to]) => edit(from, to))).toEqual(
    expect.arrayContaining([...BUGGY_PROGRAMS]),
  )
})
