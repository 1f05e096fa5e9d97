// @module-tag long/search

import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { type BugIdWithHarm, type BugNameOf, NO_BUGS } from '#core/bugs/bugs.ts'
import {
  findSearchableBug,
  getSearchHints,
  isOnlyProgressAtRisk,
  SEARCHABLE_BUGS,
  settingsWithBugs,
} from './bugs.ts'
import { checkRecovery } from './recovery.ts'
import { RecoverySearch } from './search.ts'
import { finishShrinking, shrinkRecoveryFailureStepwise } from './shrink.ts'

/**
 * A bug `blocks` progress if a cluster can stay stuck although a majority runs on a healthy network. It only `delays`
 * progress if the cluster recovers, at the latest once the network heals.
 */
const SEVERITIES: Readonly<Record<BugNameOf<BugIdWithHarm<'progress'>>, 'blocks' | 'delays'>> = {
  'reset-timer-on-refusal': 'blocks',
  'retry-in-same-term': 'blocks',
  'skip-own-vote': 'blocks',
  'ignore-election-timeout': 'blocks',
  'assume-logs-match': 'blocks',
  'never-back-up': 'blocks',
  'skip-heartbeats': 'blocks',
  'never-retry': 'blocks',
  'stop-commit-at-old-term': 'blocks',
  'never-send-snapshot': 'blocks',
  'keep-next-index-after-snapshot': 'blocks',
  'never-abort-transfer': 'blocks',
  'vote-in-old-term': 'delays',
  'ignore-terms-in-replies': 'delays',
  'lead-without-quorum': 'delays',
}
const BLOCKING = Object.entries(SEVERITIES).flatMap(([name, severity]) => (severity === 'blocks' ? name : []))

function prepareSearch(name: string) {
  const bug = findSearchableBug(name)
  if (bug === undefined) throw new Error(`no bug ${name}`)
  expect(isOnlyProgressAtRisk([bug])).toBe(true)
  return { settings: settingsWithBugs([bug]), extraFaults: getSearchHints(bug).extraFaults, seed: 1 }
}

test.for(BLOCKING)(
  'the search finds and shrinks a run that does not recover only because of %s',
  { tags: 'slow' },
  (name) => {
    const options = prepareSearch(name)
    const { found } = new RecoverySearch(options).step(1000)
    if (found === null) throw new Error('nothing is found')
    const maxRuns = byTestSize({ full: 300, long: 3000 })
    const { setup, failure } = finishShrinking(shrinkRecoveryFailureStepwise(found, { ...options, maxRuns }))
    expect(setup.script.length).toBeLessThanOrEqual(12)
    const leavesMinorityDown = failure.leftDown.length > 0
    expect(checkRecovery(setup, { leavesMinorityDown }).kind).toBe('stuck')
    if (leavesMinorityDown) expect(checkRecovery(setup).kind).toBe('recovered')
    const intact = { ...setup, settings: { ...setup.settings, ...NO_BUGS } }
    expect(checkRecovery(intact, { leavesMinorityDown }).kind).toBe('recovered')
  },
)

test('every bug that harms only progress is known either to block it or to delay it', () => {
  const names = SEARCHABLE_BUGS.filter(({ harm }) => harm === 'progress').map(({ name }) => name)
  expect(Object.keys(SEVERITIES).toSorted()).toEqual(names.toSorted())
})

test('one bug that harms safety takes priority, and harmless ones do not count', () => {
  expect(isOnlyProgressAtRisk([{ harm: 'progress' }, { harm: 'none' }])).toBe(true)
  expect(isOnlyProgressAtRisk([{ harm: 'progress' }, { harm: 'safety' }])).toBe(false)
  expect(isOnlyProgressAtRisk([{ harm: 'none' }])).toBe(false)
})
