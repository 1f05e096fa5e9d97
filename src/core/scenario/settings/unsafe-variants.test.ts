import { describe, expect, it } from 'vitest'
import { BASIC_CLUSTER_SETTINGS, DEFAULT_SETTINGS } from '../../simulation/model/settings.ts'
import { getSettingDefinition } from './all-definitions.ts'
import { isUnsafeVariantActive, listActiveUnsafeVariants, UNSAFE_RAFT_VARIANTS } from './unsafe-variants.ts'

const EQUAL_CLOCKS = [1000, 1000, 1000]
const DRIFTING_CLOCKS = [1000, 900, 1000]
const activeIds = (settings: object, clocks: readonly number[] = EQUAL_CLOCKS) =>
  listActiveUnsafeVariants({ ...DEFAULT_SETTINGS, ...settings }, clocks).map(({ id }) => id)

describe('unsafe Raft variants', () => {
  it('have stable command-line IDs', () => {
    expect(UNSAFE_RAFT_VARIANTS.map(({ id }) => id).toSorted()).toEqual(
      [
        'vote-without-comparing',
        'vote-twice',
        'forget-vote',
        'forget-term',
        'compare-length-only',
        'count-late-votes',
        'clear-vote-on-step-down',
        'reset-timer-on-refusal',
        'vote-in-old-term',
        'skip-recording-vote',
        'skip-recording-own-vote',
        'retry-in-same-term',
        'ignore-election-timeout',
        'commit-old-terms',
        'truncate-always',
        'skip-consistency-check',
        'count-minority',
        'apply-uncommitted',
        'commit-past-last-new-entry',
        'accept-stale-replies',
        'accept-stale-leader',
        'append-duplicates',
        'match-own-last-index',
        'reply-before-commit',
        'assume-logs-match',
        'never-back-up',
        'skip-heartbeats',
        'never-retry',
        'wait-for-heartbeat',
        'never-redirect',
        'lower-commit-index',
        'back-up-on-stale-rejection',
        'clear-vote-on-append',
        'clear-vote-on-lost-quorum',
        'stop-commit-at-old-term',
        'lower-match-index',
        'read-before-own-entry',
        'ignore-snapshot-boundary',
        'accept-stale-snapshot',
        'ignore-terms-in-replies',
        'snapshot-without-sessions',
        'never-send-snapshot',
        'keep-next-index-after-snapshot',
        'install-partial-snapshot',
        'discard-log-on-snapshot',
        'keep-log-on-snapshot',
        'keep-state-on-snapshot',
        'reuse-heartbeat-round',
        'start-lease-on-reply',
        'read-before-applying',
        'lead-without-quorum',
        'vote-despite-leader',
        'keep-lease-during-transfer',
        'obey-stale-timeout-now',
        'never-abort-transfer',
        'forget-lease-on-restart',
        'lead-in-higher-term',
        'skip-own-vote',
        'jump-between-configurations',
        'change-before-own-entry',
        'read-locally',
        'stale-follower-reads',
        'drifting-clocks',
        'reply-before-fsync',
        'no-sessions',
      ].toSorted(),
    )
  })

  it.each(UNSAFE_RAFT_VARIANTS)('$id is enabled and disabled by its settings', (variant) => {
    expect(
      isUnsafeVariantActive(variant, { ...DEFAULT_SETTINGS, ...variant.unsafeSettings }, DRIFTING_CLOCKS),
    ).toBe(true)
    expect(
      isUnsafeVariantActive(
        variant,
        { ...DEFAULT_SETTINGS, ...variant.unsafeSettings, ...variant.safeSettings },
        DRIFTING_CLOCKS,
      ),
    ).toBe(false)
    expect(Object.keys(variant.safeSettings)).toEqual([variant.key])
    expect(getSettingDefinition(variant.key).key).toBe(variant.key)
    expect(variant.about).toMatch(/\.$/)
  })

  it('are listed only while active', () => {
    expect(activeIds({})).toEqual([])
    expect(activeIds({ voteTwice: true, reads: 'local' })).toEqual(['vote-twice', 'read-locally'])
    expect(activeIds({ reads: 'lease' })).toEqual([])
    expect(activeIds({ reads: 'lease' }, DRIFTING_CLOCKS)).toEqual(['drifting-clocks'])
    expect(activeIds({ membership: 'joint', changeAfterOwnEntry: false })).toEqual([])
    expect(listActiveUnsafeVariants(BASIC_CLUSTER_SETTINGS, EQUAL_CLOCKS)).toEqual([])
  })
})
