import { expect, test } from 'vitest'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import { crash, ELECT_S1, put, restart, type Step, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { ClaimChecker } from './testing/claim-checker.ts'
import { watchRun } from './testing/watch-run.ts'

const sendThree = (ms: number): Step => [ms, put(), put(), put()]

test('a follower that returns is told why it gets an older snapshot first, and that is no cycle', () => {
  const setup = shortRun(
    { servers: 3, settings: { ...BASIC_CLUSTER_SETTINGS, snapshotAt: 3 } },
    ELECT_S1,
    [50, crash(3)],
    ...[100, 300, 500].map(sendThree),
    [800, restart(3)],
  )
  const captions = watchRun(setup, { viewingMs: 100_000, stepMs: 1000 }).map(({ claims }) =>
    claims.map(({ id }) => id).join(' '),
  )
  expect([...new Set(captions)].filter((ids) => ids.includes('Snapshot') && !ids.includes('took'))).toEqual([
    'sentOlderSnapshot transferBeganEarlier',
    'installedSnapshot snapshotIsOutdated',
    'sentAnotherSnapshot nextEntryIsCompacted',
    'installedSnapshot hasSnapshotState',
  ])
  const checker = new ClaimChecker()
  checker.checkRun('an older snapshot', setup, { time: 1_000_000 })
  expect([...checker.failures.values()]).toEqual([])
})
