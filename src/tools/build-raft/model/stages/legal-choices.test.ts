// @module-tag long/build-raft

import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { checkStages } from './check-program.ts'
import { failsStage } from './testing/fails-stage.ts'
import { edit, LEGAL_CHOICES, writeProgramWith } from './testing/legal-choices.ts'
import { PLANTED_BUGS } from './testing/planted-bugs.ts'

const CHOICES = byTestSize({ full: LEGAL_CHOICES.slice(6, 7), long: LEGAL_CHOICES })

test.for(CHOICES)('a correct program with %j passes every stage', { tags: 'slow' }, async (choices) => {
  const verdict = await checkStages(writeProgramWith(choices), (runTest) => runTest())
  expect(verdict).toMatchObject({ passed: true, finding: null })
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
