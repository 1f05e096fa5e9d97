import { describe, expect, it } from 'vitest'
import { logIndex, serverId } from '../../base/ids.ts'
import { InvariantViolationError } from '../model/effects.ts'
import { copyServer, initialConfiguration, startServer } from '../model/server.ts'
import {
  buildClusterConfiguration,
  buildConfigurationAppendEntries,
  getBenchClusterConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildClientRequest,
  buildRequestVote,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  formatLogTerms,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'
import { buildInstallSnapshot } from '../testing/snapshot-fixtures.ts'

/** A follower with the given log that has committed through index `commit`. */
function committed(log: string, commit: number, snapshotAt: number): ServerTestBench {
  const bench = createFollowerBench({ term: 7, log, settings: { snapshotAt } })
  bench.receive(buildAppendEntries({ term: 7, log, prev: log.length, leaderCommit: commit }))
  return bench.wait(0)
}

describe('each server compacts its log by itself (§7)', () => {
  it.each([
    { commit: 2, snapshotAt: 3, after: '112233', base: 0, why: 'not enough is applied' },
    { commit: 3, snapshotAt: 3, after: '233', base: 3, why: 'the threshold is reached' },
    { commit: 5, snapshotAt: 3, after: '3', base: 5, why: 'all applied entries are compacted' },
    { commit: 6, snapshotAt: 3, after: '', base: 6, why: 'it may be the whole log' },
    { commit: 6, snapshotAt: 0, after: '112233', base: 0, why: 'it is turned off' },
  ])('$commit of six committed, a snapshot at $snapshotAt: $why', ({ commit, snapshotAt, after, base }) => {
    const { server, log } = committed('112233', commit, snapshotAt)
    expect([server.log.lastCompactedIndex, log]).toEqual([base, after])
    expect(server.snapshot?.lastIncludedIndex ?? 0).toBe(base)
  })

  it('persists the state with its last index and term', () => {
    const bench = committed('112233', 4, 3)
    expect(bench.server.snapshot).toMatchObject({ lastIncludedIndex: 4, lastIncludedTerm: 2 })
    expect(bench.server.snapshot?.store).toEqual(new Map([['x', '2.4']]))
    expect(bench.factsOfKind('SnapshotTaken')).toMatchObject([{ first: 1, last: 4, rule: '§7' }])
    expect(bench.effects.some((effect) => effect.kind === 'stored' && effect.log === '33')).toBe(true)
    expect(bench.server).toMatchObject({ commitIndex: 4, lastApplied: 4 })
  })

  it('counts the threshold from the previous snapshot', () => {
    const bench = committed('112233', 4, 3)
    const commit = (leaderCommit: number, log: string) =>
      bench.receive(buildAppendEntries({ term: 7, log, prev: 6, leaderCommit })).wait(0)
    expect(commit(6, '112233').server.log.lastCompactedIndex).toBe(4)
    expect(commit(7, '1122333').server.log.lastCompactedIndex).toBe(7)
    expect(bench.factsOfKind('SnapshotTaken')).toMatchObject([{ last: 4 }, { first: 5, last: 7 }])
  })

  it('excludes entries applied later', () => {
    const bench = committed('112233', 4, 3)
    bench.receive(buildAppendEntries({ term: 7, log: '112233', prev: 6, leaderCommit: 6 }))
    expect(bench.server.store.get('x')).toBe('3.6')
    expect(bench.server.snapshot?.store.get('x')).toBe('2.4')
  })

  it('a leader compacts too and stays leader', () => {
    const bench = createLeaderBench({ term: 7, servers: 1, settings: { snapshotAt: 2 } })
    bench.receive(buildClientRequest(1), buildClientRequest(2)).wait(0).receive(buildClientRequest(3))
    expect(bench.server).toMatchObject({
      role: 'leader',
      commitIndex: 3,
      log: { lastCompactedIndex: 2, length: 3 },
    })
  })

  it('a lower threshold takes effect at the next applied entry', () => {
    const bench = committed('112233', 4, 0)
    bench.change({ snapshotAt: 2 }).wait(0)
    expect(bench.server.log.lastCompactedIndex).toBe(0)
    bench.receive(buildAppendEntries({ term: 7, log: '112233', prev: 6, leaderCommit: 5 })).wait(0)
    expect(bench.server.log.lastCompactedIndex).toBe(5)
  })

  it('equal entries produce equal snapshots on every server', () => {
    const one = committed('112233', 4, 4)
    const two = committed('112233', 2, 2)
    two.receive(buildAppendEntries({ term: 7, log: '112233', prev: 6, leaderCommit: 4 })).wait(0)
    expect(two.server.snapshot).toEqual(one.server.snapshot)
  })
})

describe('snapshot contents', () => {
  it('include the sessions (Thesis §6.3)', () => {
    const settings = { snapshotAt: 2, sessions: true }
    const bench = createLeaderBench({ term: 7, servers: 1, settings }).receive(
      buildClientRequest(1, { kind: 'OpenSession' }),
      buildClientRequest(2, undefined, { session: 1, firstOpen: 2 }),
    )
    bench.wait(0)
    expect(bench.server.sessions.get(logIndex(1))?.answers.get(2)).toEqual({ kind: 'Done' })
    expect(bench.server.snapshot?.sessions).toEqual(bench.server.sessions)
    expect(restarted(bench).sessions).toEqual(bench.server.sessions)
  })

  it('include the latest applied configuration, not an uncommitted one (§7)', () => {
    const bench = createFollowerBench({ term: 7, settings: { snapshotAt: 2 } })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3, 4]), {
        term: 7,
        log: '1',
        leaderCommit: 2,
      }),
    )
    const entries = buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3]), {
      term: 7,
      log: '177',
      prev: 2,
      leaderCommit: 3,
    })
    bench.receive(entries).wait(0)
    const { snapshot } = bench.server
    expect(snapshot).toMatchObject({ lastIncludedIndex: 3, configuration: { index: 2 } })
    expect(snapshot?.configuration.configuration).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
    // Erasing the later configuration restores the snapshot’s.
    bench.receive(buildAppendEntries({ from: 3, term: 8, log: '1778', prev: 3 }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
  })
})

/** Restarts the server from its persistent state. */
const restarted = ({ server }: ServerTestBench) =>
  startServer(server.id, initialConfiguration([1, 2, 3].map(serverId)), server)

describe('a restart (§7)', () => {
  it('restores the snapshot and the entries after it', () => {
    const bench = committed('112233', 4, 3)
    const again = restarted(bench)
    expect(again).toMatchObject({ commitIndex: 4, lastApplied: 4, role: 'follower' })
    expect(again.store).toEqual(new Map([['x', '2.4']]))
    expect([again.log.lastCompactedIndex, again.log.lastCompactedTerm, formatLogTerms(again.log)]).toEqual([
      4,
      2,
      '33',
    ])
  })

  it('copies the store, so that later writes do not mutate the snapshot', () => {
    const bench = committed('112233', 4, 3)
    const again = restarted(bench)
    again.store.set('x', 'other')
    expect(bench.server.snapshot?.store.get('x')).toBe('2.4')
    expect(copyServer(again).snapshot).toBe(again.snapshot)
  })

  it('prefers the configurations in the snapshot and log to the initial one', () => {
    const bench = createFollowerBench({ term: 7, voters: [], settings: { snapshotAt: 2 } })
    bench
      .receive(
        buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), {
          term: 7,
          log: '1',
          leaderCommit: 2,
        }),
      )
      .wait(0)
    expect(bench.server.log.lastCompactedIndex).toBe(2)
    expect(restarted(bench).configurations).toEqual(bench.server.configurations)
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3]), { term: 7, log: '177', prev: 2 }),
    )
    expect(restarted(bench).configurations).toMatchObject([{ index: 2 }, { index: 4 }])
  })
})

/** Sends `count` entries after `prev` to a follower whose first four entries are compacted. */
function overlap({
  mine,
  theirs,
  prev,
  count,
}: {
  mine: string
  theirs: string
  prev: number
  count?: number
}) {
  const bench = createFollowerBench({ term: 7, log: mine, base: 4 })
  return bench.receive(
    buildAppendEntries({ term: 7, log: theirs, prev, ...(count === undefined ? {} : { count }) }),
  )
}

describe('AppendEntries at the snapshot boundary (§7)', () => {
  it.each([
    { mine: '112233', theirs: '1122', prev: 4, after: '33', erased: [], why: 'a heartbeat right at it' },
    {
      mine: '112233',
      theirs: '11',
      prev: 2,
      after: '33',
      erased: [],
      why: 'a heartbeat before the boundary',
    },
    { mine: '112233', theirs: '112233', prev: 0, after: '33', erased: [], why: 'all that is known, again' },
    { mine: '112233', theirs: '112', prev: 0, after: '33', erased: [], why: 'only entries in the snapshot' },
    { mine: '112233', theirs: '1122', prev: 1, after: '33', erased: [], why: 'to the end of it' },
    { mine: '112233', theirs: '11223344', prev: 2, after: '3344', erased: [], why: 'across it, and more' },
    {
      mine: '1122',
      theirs: '112233',
      prev: 3,
      after: '33',
      erased: [],
      why: 'across the boundary of a fully compacted log',
    },
    {
      mine: '112233',
      theirs: '112244',
      prev: 1,
      after: '44',
      erased: [5, 6],
      why: 'a conflict right after the snapshot',
    },
    {
      mine: '112233',
      theirs: '11225',
      prev: 4,
      after: '5',
      erased: [5, 6],
      why: 'anchored at it, a conflict',
    },
    {
      mine: '112223',
      theirs: '11222',
      prev: 0,
      after: '23',
      erased: [],
      why: 'one known entry after the snapshot',
    },
  ])('log $mine accepts $theirs after index $prev: $why', ({ after, erased, ...row }) => {
    const bench = overlap(row)
    expect(bench.log).toBe(after)
    expect(bench.server.log.lastCompactedIndex).toBe(4)
    expect(bench.factsOfKind('EntriesErased').flatMap(({ first, last }) => [first, last])).toEqual(erased)
    expect(bench.sent('AppendEntriesReply')).toMatchObject([
      { success: true, conflict: null, lastNewEntryIndex: row.theirs.length },
    ])
  })

  it.each([
    {
      mine: '112233',
      theirs: '1122444',
      prev: 6,
      conflict: [3, 5],
      why: 'another term, begun right after the snapshot',
    },
    {
      mine: '112222',
      theirs: '1122333',
      prev: 6,
      conflict: [2, 5],
      why: 'a term that it hides the start of',
    },
    { mine: '112233', theirs: '112233333', prev: 8, conflict: [null, 7], why: 'too short' },
    { mine: '1122', theirs: '1122333', prev: 6, conflict: [null, 5], why: 'no entries after the snapshot' },
  ])(
    'log $mine refuses $theirs after index $prev: $why',
    ({ conflict: [conflictTerm, conflictIndex], ...row }) => {
      const bench = overlap(row)
      expect(bench.sent('AppendEntriesReply')).toMatchObject([
        { success: false, conflict: { conflictTerm, conflictIndex } },
      ])
      expect(bench.log).toBe(row.mine.slice(4))
    },
  )

  it('entries in the snapshot are committed: an earlier request erases nothing', () => {
    const bench = createFollowerBench({ term: 7, log: '112233', base: 4 })
    bench.receive(buildAppendEntries({ term: 7, log: '11', prev: 1, leaderCommit: 2 }))
    expect(bench.server).toMatchObject({ commitIndex: 4, lastApplied: 4 })
  })

  it('an overlapping request applies only the entries after the snapshot', () => {
    const bench = createFollowerBench({ term: 7, log: '112233', base: 4 })
    bench.receive(buildAppendEntries({ term: 7, log: '112233', prev: 2, leaderCommit: 6 }))
    expect(bench.factsOfKind('Applied')).toMatchObject([{ first: 5, last: 6 }])
  })

  it('throws if the leader’s log conflicts with the snapshot (Figure 3)', () => {
    expect(() => overlap({ mine: '112233', theirs: '1133', prev: 2 })).toThrow(InvariantViolationError)
  })
})

describe('lastIncludedTerm replaces the last entry’s term (§7)', () => {
  it.each([
    { log: '111', granted: false, why: 'an earlier last term' },
    { log: '1112', granted: true, why: 'the same last term, as long' },
    { log: '112', granted: false, why: 'the same last term, shorter' },
    { log: '3', granted: true, why: 'a later last term' },
  ])('in votes (§5.4.1), $log against 1122 in a snapshot: $why', ({ log, granted }) => {
    const bench = createFollowerBench({ term: 6, log: '1122', base: 4 }).receive(
      buildRequestVote({ term: 7, log }),
    )
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ voteGranted: granted }])
  })

  it('in a candidate’s own requests', () => {
    const bench = createCandidateBench({ term: 7, log: '1122', base: 4 }).wait(80_000)
    const place = { lastLogIndex: 4, lastLogTerm: 2 }
    expect(bench.sent('RequestVote')).toMatchObject([place, place])
  })

  it('in a leader’s AppendEntries, with entries and without', () => {
    const bench = createLeaderBench({ term: 7, log: '1122', base: 4 })
      .wait(50_000)
      .receive(buildClientRequest())
    const anchor = { to: 2, prevLogIndex: 4, prevLogTerm: 2 }
    expect(bench.sent('AppendEntries').filter(({ to }) => to === 2)).toMatchObject([
      { ...anchor, entries: [] },
      { ...anchor, entries: [{ index: 5, term: 7 }] },
    ])
  })
})

it('skips a scheduled compaction after installing a newer snapshot', () => {
  const bench = createFollowerBench({ term: 7, settings: { snapshotAt: 1 } })
  bench.receive(
    buildAppendEntries({ term: 7, log: '1', leaderCommit: 1 }),
    buildInstallSnapshot({ log: '1122' }),
  )
  expect(bench.server.compactDue).toBe(bench.now)
  expect(bench.wait(0).factsOfKind('SnapshotTaken')).toEqual([])
  expect(bench.server).toMatchObject({ compactDue: Infinity, log: { lastCompactedIndex: 4 } })
})
