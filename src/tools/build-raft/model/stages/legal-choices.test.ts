// @module-tag long/build-raft

import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { checkStages } from './check-program.ts'
import { failsStage } from './testing/fails-stage.ts'
import { edit, LEGAL_CHOICES, writeProgramWith } from './testing/legal-choices.ts'
import { PLANTED_BUGS } from './testing/planted-bugs.ts'
import { playSampledRuns } from './testing/sample-runs.ts'
import { OWN_TERM_CHECK } from './testing/staged-program.ts'

const CHOICES = byTestSize({ full: LEGAL_CHOICES.slice(6, 7), long: LEGAL_CHOICES })

test.for(CHOICES)('a correct program with %j passes every stage', { tags: 'slow' }, async (choices) => {
  const verdict = await checkStages(writeProgramWith(choices), playSampledRuns)
  expect(verdict).toMatchObject({ passed: true, finding: null })
})

const editAll = (source: string, edits: readonly (readonly [from: string, to: string])[]) =>
  edits.reduce((edited, [from, to]) => edit(from, to, edited), source)

test.for([
  [
    'notes in its request how much it sent',
    [
      ['leaderCommit: this.commitIndex,', 'leaderCommit: this.commitIndex, last: this.lastIndex,'],
      ['request.prevLogIndex + request.entries.length', 'request.last'],
    ],
  ],
  [
    'compares an index with that of its no-op',
    [
      ['this.onHeartbeatTimeout() // to', 'this.noOpIndex = this.lastIndex; this.onHeartbeatTimeout() // to'],
      [OWN_TERM_CHECK, 'if (index < this.noOpIndex) return'],
    ],
  ],
  [
    'commits an old entry that every server has',
    [
      [
        '.term !== this.currentTerm) return\n    this.commit',
        '.term !== this.currentTerm && copies <= this.peers.length) return\n    this.commit',
      ],
    ],
  ],
] as const)('stage 6 passes a leader that %s', { tags: 'slow' }, async ([, edits]) => {
  const source = writeProgramWith({ noOp: true, batch: Infinity, backUp: 'byTerm', sends: 'atOnce' })
  expect(await failsStage(editAll(source, edits), 6)).toBe(false)
})

test('a follower may lower commitIndex by the formula of Figure 2', { tags: 'slow' }, async () => {
  const source = editAll(writeProgramWith({ noOp: true, batch: 1, backUp: 'byTerm', sends: 'atOnce' }), [
    ['this.commit(Math.min(', 'if (leaderCommit > this.commitIndex) this.commit(Math.min('],
    ['this.commit(index)', 'if (index > this.commitIndex) this.commit(index)'],
    ['Math.max(this.commitIndex, index)', 'index'],
  ])
  expect(await checkStages(source, (runTest) => runTest())).toMatchObject({ passed: true, finding: null })
})

const HARMLESS_EDITS = PLANTED_BUGS.flatMap(([stage, , from, to, , hasNoEffect]) =>
  LEGAL_CHOICES.filter((choices) => hasNoEffect?.(choices)).map(
    (choices) => [stage, from, to, choices] as const,
  ),
)

test.for(byTestSize({ full: HARMLESS_EDITS.slice(-1), long: HARMLESS_EDITS }))(
  'stage %i passes when “%s” becomes “%s”, which has no effect with %j',
  { tags: 'slow' },
  async ([stage, from, to, choices]) => {
    expect(await failsStage(edit(from, to, writeProgramWith(choices)), stage)).toBe(false)
  },
)
