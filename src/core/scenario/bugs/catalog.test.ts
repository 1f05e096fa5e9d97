import { describe, expect, it } from 'vitest'
import { BASIC_CLUSTER_SETTINGS, DEFAULT_SETTINGS } from '../../simulation/model/settings.ts'
import { getSettingDefinition } from '../settings/all-definitions.ts'
import type { BugName } from './bug.ts'
import { BUGS, isBugActive, listActiveBugs } from './catalog.ts'

const EQUAL_CLOCKS = [1000, 1000, 1000]
const DRIFTING_CLOCKS = [1000, 900, 1000]
const activeNames = (settings: object, clocks: readonly number[] = EQUAL_CLOCKS) =>
  listActiveBugs({ ...DEFAULT_SETTINGS, ...settings }, clocks).map(({ name }) => name)

/** Each bug's name on the command line, and the number of its setting in links. Never change a row. */
const PUBLISHED: Readonly<Record<BugName, number>> = {
  'vote-without-comparing': 31,
  'vote-twice': 32,
  'forget-vote': 33,
  'forget-term': 34,
  'compare-length-only': 150,
  'count-late-votes': 151,
  'clear-vote-on-step-down': 152,
  'reset-timer-on-refusal': 153,
  'vote-in-old-term': 154,
  'skip-recording-vote': 155,
  'skip-recording-own-vote': 156,
  'retry-in-same-term': 157,
  'ignore-election-timeout': 158,
  'commit-old-terms': 35,
  'truncate-always': 36,
  'skip-consistency-check': 37,
  'count-minority': 38,
  'apply-uncommitted': 39,
  'commit-past-last-new-entry': 170,
  'accept-stale-replies': 171,
  'accept-stale-leader': 172,
  'append-duplicates': 173,
  'match-own-last-index': 174,
  'reply-before-commit': 175,
  'assume-logs-match': 176,
  'never-back-up': 177,
  'skip-heartbeats': 178,
  'never-retry': 179,
  'wait-for-heartbeat': 180,
  'never-redirect': 181,
  'lower-commit-index': 220,
  'back-up-on-stale-rejection': 221,
  'clear-vote-on-append': 230,
  'clear-vote-on-lost-quorum': 231,
  'stop-commit-at-old-term': 232,
  'lower-match-index': 233,
  'read-before-own-entry': 40,
  'ignore-snapshot-boundary': 41,
  'accept-stale-snapshot': 42,
  'ignore-terms-in-replies': 44,
  'snapshot-without-sessions': 190,
  'never-send-snapshot': 191,
  'keep-next-index-after-snapshot': 192,
  'install-partial-snapshot': 194,
  'discard-log-on-snapshot': 195,
  'keep-log-on-snapshot': 196,
  'keep-state-on-snapshot': 197,
  'reuse-heartbeat-round': 200,
  'start-lease-on-reply': 201,
  'read-before-applying': 202,
  'lead-without-quorum': 203,
  'vote-despite-leader': 204,
  'keep-lease-during-transfer': 210,
  'obey-stale-timeout-now': 213,
  'never-abort-transfer': 214,
  'forget-lease-on-restart': 205,
  'lead-in-higher-term': 240,
  'skip-own-vote': 241,
  'jump-between-configurations': 21,
  'change-before-own-entry': 22,
  'read-locally': 26,
  'stale-follower-reads': 53,
  'drifting-clocks': 26,
  'reply-before-fsync': 61,
  'no-sessions': 24,
}

describe('bugs', () => {
  it('keep their names and numbers', () => {
    const actual = BUGS.map(({ name, key }) => [name, getSettingDefinition(key).number])
    expect(actual.toSorted()).toEqual(Object.entries(PUBLISHED).toSorted())
  })

  it.each(BUGS)('$name is enabled and disabled by its settings', (bug) => {
    expect(isBugActive(bug, { ...DEFAULT_SETTINGS, ...bug.unsafeSettings }, DRIFTING_CLOCKS)).toBe(true)
    expect(
      isBugActive(bug, { ...DEFAULT_SETTINGS, ...bug.unsafeSettings, ...bug.safeSettings }, DRIFTING_CLOCKS),
    ).toBe(false)
    expect(Object.keys(bug.safeSettings)).toEqual([bug.key])
    expect(getSettingDefinition(bug.key).key).toBe(bug.key)
    expect(bug.about).toMatch(/\.$/)
  })

  it('are listed only while active', () => {
    expect(activeNames({})).toEqual([])
    expect(activeNames({ voteTwice: true, reads: 'local' })).toEqual(['vote-twice', 'read-locally'])
    expect(activeNames({ reads: 'lease' })).toEqual([])
    expect(activeNames({ reads: 'lease' }, DRIFTING_CLOCKS)).toEqual(['drifting-clocks'])
    expect(activeNames({ membership: 'joint', changeAfterOwnEntry: false })).toEqual([])
    expect(listActiveBugs(BASIC_CLUSTER_SETTINGS, EQUAL_CLOCKS)).toEqual([])
  })
})
