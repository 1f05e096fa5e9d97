import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { NO_BUGS } from '#core/bugs/bugs.ts'
import type { UnsafeVariantId } from '#core/scenario/settings/unsafe-variants.ts'
import {
  findInjectableBugByName,
  INJECTABLE_RAFT_BUGS,
  isOnlyProgressAtRisk,
  settingsWithBugs,
} from './bugs.ts'
import { checkRecovery } from './recovery.ts'
import { RecoverySearch } from './search.ts'
import { finishShrinking, shrinkRecoveryFailureStepwise } from './shrink.ts'

/** The bugs after which a cluster can stay stuck although a majority runs on a healthy network. */
const BLOCKING: readonly UnsafeVariantId[] = [
  'reset-timer-on-refusal',
  'retry-in-same-term',
  'skip-own-vote',
  'ignore-election-timeout',
  'assume-logs-match',
  'never-back-up',
  'skip-heartbeats',
  'never-retry',
  'stop-commit-at-old-term',
  'never-send-snapshot',
  'keep-next-index-after-snapshot',
  'never-abort-transfer',
]

/** The bugs that only delay progress, or that block it only until the network heals. */
const DELAYING: readonly UnsafeVariantId[] = [
  'vote-in-old-term',
  'ignore-terms-in-replies',
  'lead-without-quorum',
]

function prepareSearch(name: UnsafeVariantId) {
  const bug = findInjectableBugByName(name)
  if (bug === undefined) throw new Error(`no bug ${name}`)
  expect(isOnlyProgressAtRisk([bug])).toBe(true)
  return { settings: settingsWithBugs([bug]), extraFaults: bug.extraFaults, seed: 1 }
}

test.for(BLOCKING)(
  'the search finds and shrinks a run that does not recover only because of %s',
  { tags: 'slow' },
  (name) => {
    const options = prepareSearch(name)
    const { found } = new RecoverySearch(options).step(1000)
    if (found === null) throw new Error('nothing is found')
    const maxRuns = byTestSize({ quick: 3, full: 300, long: 3000 })
    const { setup, failure } = finishShrinking(shrinkRecoveryFailureStepwise(found, { ...options, maxRuns }))
    expect(setup.script.length).toBeLessThanOrEqual(
      byTestSize({ quick: found.setup.script.length, full: 12 }),
    )
    const leavesMinorityDown = failure.leftDown.length > 0
    expect(checkRecovery(setup, { leavesMinorityDown }).kind).toBe('stuck')
    if (leavesMinorityDown) expect(checkRecovery(setup).kind).toBe('recovered')
    const intact = { ...setup, settings: { ...setup.settings, ...NO_BUGS } }
    expect(checkRecovery(intact, { leavesMinorityDown }).kind).toBe('recovered')
  },
)

test('every bug that harms only progress is known either to block it or to delay it', () => {
  const names = INJECTABLE_RAFT_BUGS.filter(({ harm }) => harm === 'progress').map(({ name }) => name)
  expect([...BLOCKING, ...DELAYING].toSorted()).toEqual(names.toSorted())
})

test('one bug that harms safety takes priority, and harmless ones do not count', () => {
  expect(isOnlyProgressAtRisk([{ harm: 'progress' }, { harm: 'none' }])).toBe(true)
  expect(isOnlyProgressAtRisk([{ harm: 'progress' }, { harm: 'safety' }])).toBe(false)
  expect(isOnlyProgressAtRisk([{ harm: 'none' }])).toBe(false)
})
