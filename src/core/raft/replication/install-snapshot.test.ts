import { describe, expect, it } from 'vitest'
import { logIndex } from '../../base/ids.ts'
import { copyServer } from '../model/server.ts'
import {
  buildClusterConfiguration,
  buildConfigurationAppendEntries,
  getBenchClusterConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
} from '../testing/server-test-bench.ts'
import { buildInstallSnapshot } from '../testing/snapshot-fixtures.ts'

describe('installing a snapshot (§7; Figure 13, steps 5 to 8)', () => {
  it.each([
    { mine: '112233', after: '33', kept: 2, dropped: 0, why: 'it agrees, and what follows stays' },
    { mine: '1122', after: '', kept: 0, dropped: 0, why: 'it agrees to the last entry' },
    { mine: '112', after: '', kept: 0, dropped: 3, why: 'its log is too short' },
    { mine: '', after: '', kept: 0, dropped: 0, why: 'it has nothing' },
    { mine: '112333', after: '', kept: 0, dropped: 6, why: 'another term there: all goes, the suffix too' },
    { mine: '1113', after: '', kept: 0, dropped: 4, why: 'another term at its end' },
  ])('$mine gets a snapshot of 1122: $why', ({ mine, after, kept, dropped }) => {
    const bench = createFollowerBench({ term: 7, log: mine }).receive(buildInstallSnapshot({ log: '1122' }))
    expect(bench.log).toBe(after)
    expect(bench.server).toMatchObject({
      commitIndex: 4,
      lastApplied: 4,
      log: { lastCompactedIndex: 4, lastCompactedTerm: 2 },
    })
    expect(bench.server.store).toEqual(new Map([['x', '2.4']]))
    expect(bench.factsOfKind('SnapshotInstalled')).toMatchObject([{ lastIncludedIndex: 4, kept, dropped }])
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ done: true, received: 100, rpcId: 1 }])
  })

  it('replaces an older snapshot', () => {
    const bench = createFollowerBench({ term: 7, log: '112233', base: 2 }).receive(
      buildInstallSnapshot({ log: '1122' }),
    )
    expect([bench.log, bench.server.log.lastCompactedIndex]).toEqual(['33', 4])
    expect(bench.server.snapshot?.lastIncludedIndex).toBe(4)
  })

  it('does not commit the retained entries after it', () => {
    const bench = createFollowerBench({ term: 7, log: '112233' }).receive(
      buildInstallSnapshot({ log: '1122' }),
    )
    expect(bench.server.commitIndex).toBe(4)
    bench.receive(buildAppendEntries({ term: 7, log: '11225', prev: 4 }))
    expect(bench.log).toBe('5')
  })

  it('persists the snapshot before replying', () => {
    const { effects } = createFollowerBench({ term: 7, log: '11' }).receive(
      buildInstallSnapshot({ log: '1122' }),
    )
    const stored = effects.findIndex((effect) => effect.kind === 'stored')
    expect(stored).toBeGreaterThanOrEqual(0)
    expect(stored).toBeLessThan(effects.findIndex((effect) => effect.kind === 'sent'))
  })

  it('applying later entries does not mutate the snapshot', () => {
    const bench = createFollowerBench({ term: 7 }).receive(buildInstallSnapshot({ log: '1122' }))
    bench.receive(buildAppendEntries({ term: 7, log: '11223', prev: 4, leaderCommit: 5 }))
    expect(bench.server.store.get('x')).toBe('3.5')
    expect(bench.server.snapshot?.store.get('x')).toBe('2.4')
  })

  it('ignores a pending disk write of the discarded log (Thesis §10.2.1)', () => {
    const bench = createFollowerBench({ term: 7, log: '113333' })
    const { logVersion } = bench.server
    bench.slowDisk = true
    bench.receive(buildInstallSnapshot({ log: '1122' }))
    expect(bench.server.durableIndex).toBeLessThanOrEqual(4)
    bench.receive(buildAppendEntries({ term: 7, log: '112255', prev: 4 }))
    bench.handle({ kind: 'Written', term: bench.server.currentTerm, upTo: logIndex(6), logVersion })
    expect(bench.server.durableIndex).toBeLessThanOrEqual(4)
  })

  it('keeps logVersion and durableIndex if the log matches', () => {
    const bench = createFollowerBench({ term: 7, log: '112233' })
    const { logVersion } = bench.server
    bench.receive(buildInstallSnapshot({ log: '1122' }))
    expect(bench.server).toMatchObject({ logVersion, durableIndex: 6 })
  })
})

describe('a stale snapshot never rolls the server back (§7)', () => {
  it.each([
    { log: '11', why: 'older than what is committed' },
    { log: '1122', why: 'exactly what is committed' },
  ])('ignores a snapshot of $log when 1122 is committed: $why', ({ log }) => {
    const bench = createFollowerBench({ term: 7, log: '112233' })
    bench.receive(buildAppendEntries({ term: 7, log: '112233', prev: 6, leaderCommit: 4 })).clearEffects()
    const before = copyServer(bench.server)
    bench.receive(buildInstallSnapshot({ log }))
    expect(bench.server).toEqual(before)
    expect(bench.factsOfKind('SnapshotIgnored')).toMatchObject([
      { lastIncludedIndex: log.length, commitIndex: 4 },
    ])
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ done: true }])
  })

  it('ignores a snapshot older than its own', () => {
    const bench = createFollowerBench({ term: 7, log: '1122', base: 4 }).receive(
      buildInstallSnapshot({ log: '112' }),
    )
    expect(bench.server.log).toMatchObject({ lastCompactedIndex: 4, lastCompactedTerm: 2 })
    expect(bench.server.snapshot?.lastIncludedIndex).toBe(4)
  })

  it('installs a duplicate snapshot once', () => {
    const request = buildInstallSnapshot({ log: '1122' })
    const bench = createFollowerBench({ term: 7 }).receive(request, request)
    expect(bench.factsOfKind('SnapshotInstalled')).toHaveLength(1)
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ done: true }, { done: true }])
  })

  it('refuses a snapshot from an earlier term (Figure 13, step 1)', () => {
    const bench = createFollowerBench({ term: 8, log: '11' }).receive(
      buildInstallSnapshot({ term: 7, log: '1122' }),
    )
    expect(bench.factsOfKind('SnapshotRefused')).toMatchObject([
      { why: { kind: 'StaleTerm', ownTerm: 8, leaderTerm: 7 } },
    ])
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ term: 8, done: false, requestTerm: 7 }])
    expect(bench.server).toMatchObject({ leaderId: null, snapshot: null, log: { length: 2 } })
  })
})

describe('InstallSnapshot counts as leader contact (§5.1, §5.2)', () => {
  it('every chunk resets the election timer', () => {
    const bench = createFollowerBench({ term: 7 }).wait(150_000)
    bench.receive(buildInstallSnapshot({ from: 3, log: '1122', bytes: 10 }))
    expect(bench.server).toMatchObject({ leaderId: 3, electionDue: bench.now + 200_000, heardAt: bench.now })
  })

  it('a candidate yields to it, and a higher term is adopted', () => {
    const same = createCandidateBench({ term: 7 }).receive(buildInstallSnapshot({ term: 7, log: '1122' }))
    expect(same.server).toMatchObject({ role: 'follower', currentTerm: 7, votedFor: 1 })
    const higher = createLeaderBench({ term: 6 }).receive(buildInstallSnapshot({ term: 7, log: '1122' }))
    expect(higher.server).toMatchObject({ role: 'follower', currentTerm: 7, commitIndex: 4 })
  })
})

describe('a snapshot includes its configuration (§7)', () => {
  const configuration = { index: logIndex(3), configuration: buildClusterConfiguration([1, 2, 3, 4]) }

  it('a new server learns the members from it, and can start elections from then on', () => {
    const bench = createFollowerBench({ id: 4, voters: [], term: 7 })
    expect(bench.server.electionDue).toBe(Infinity)
    bench.receive(buildInstallSnapshot({ to: 4, log: '1122', configuration }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
    expect(bench.server.electionDue).toBe(bench.now + 200_000)
    expect(bench.server.peers.map(({ id }) => id)).toEqual([1, 2, 3])
  })

  it('a server that is not a member starts no election', () => {
    const bench = createFollowerBench({ id: 5, voters: [], term: 7 })
    bench.receive(buildInstallSnapshot({ to: 5, log: '1122', configuration })).wait(10_000_000)
    expect(bench.server.role).toBe('follower')
    expect(bench.sent('RequestVote')).toEqual([])
  })

  it.each([
    { log: '11', last: [1, 2, 3, 4], why: 'discards the configuration of a mismatched log' },
    { log: '1122', last: [1, 2], why: 'keeps a later configuration of a matching log' },
  ])('$why', ({ log, last }) => {
    const bench = createFollowerBench({ term: 7 })
    bench.receive(buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 7, log }))
    bench.receive(buildInstallSnapshot({ log: '1122', configuration }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration(last))
    expect(bench.server.configurations[0]).toEqual(configuration)
  })

  it('a retained configuration can be rolled back to the snapshot’s', () => {
    const bench = createFollowerBench({ term: 7 }).receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 7, log: '1122' }),
    )
    bench.receive(buildInstallSnapshot({ log: '1122', configuration }))
    bench.receive(buildAppendEntries({ from: 3, term: 8, log: '11228', prev: 4 }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2, 3, 4])
  })
})

const part = (
  offset: number,
  bytes: number,
  given: Partial<Parameters<typeof buildInstallSnapshot>[0]> = {},
) => buildInstallSnapshot({ log: '1122', ...given, offset, bytes })

describe('a snapshot in chunks (Figure 13, 2 to 4)', () => {
  it.each([
    {
      parts: [
        [0, 40],
        [40, 40],
        [80, 20],
      ],
      received: [40, 80, 100],
      why: 'in order',
    },
    {
      parts: [
        [0, 40],
        [0, 40],
        [40, 60],
      ],
      received: [40, 40, 100],
      why: 'one duplicated',
    },
    {
      parts: [
        [0, 40],
        [80, 20],
        [40, 40],
        [80, 20],
      ],
      received: [40, 40, 80, 100],
      why: 'one overtaken',
    },
    {
      parts: [
        [80, 20],
        [0, 100],
      ],
      received: [0, 100],
      why: 'the last one first',
    },
    {
      parts: [
        [0, 40],
        [40, 40],
        [0, 40],
        [80, 20],
      ],
      received: [40, 80, 80, 100],
      why: 'an early one late',
    },
    {
      parts: [
        [0, 40],
        [20, 40],
        [60, 40],
      ],
      received: [40, 60, 100],
      why: 'other sizes, overlapping',
    },
  ])('replies with the bytes received: $why', ({ parts, received }) => {
    const bench = createFollowerBench({ term: 7, log: '11' })
    for (const [offset = 0, bytes = 0] of parts) bench.receive(part(offset, bytes))
    const answers = bench.sent('InstallSnapshotReply')
    expect(answers.map((answer) => answer.received)).toEqual(received)
    expect(answers.map(({ done }) => done)).toEqual(received.map((bytes) => bytes === 100))
    expect(bench.server).toMatchObject({ commitIndex: 4, incomingSnapshot: null })
  })

  it('leaves the log unchanged until all chunks have arrived', () => {
    const bench = createFollowerBench({ term: 7, log: '113' }).receive(
      part(0, 40),
      part(40, 40),
      part(81, 19),
    )
    expect([bench.log, bench.server.commitIndex, bench.server.snapshot]).toEqual(['113', 0, null])
    expect(bench.factsOfKind('SnapshotRefused')).toMatchObject([
      { why: { kind: 'ChunkMissing', received: 80, offset: 81 } },
    ])
    expect(bench.effects.some(({ kind }) => kind === 'stored')).toBe(false)
  })

  it('does not mix chunks from different snapshots', () => {
    const bench = createFollowerBench({ term: 7 }).receive(part(0, 40), part(40, 60, { log: '11223' }))
    expect(bench.server).toMatchObject({ commitIndex: 0, incomingSnapshot: { received: 40 } })
    bench.receive(part(40, 60, { log: '1123' }))
    expect(bench.server.commitIndex).toBe(0)
    bench.receive(part(0, 40, { log: '11223' }), part(40, 60, { log: '11223' }))
    expect(bench.server.commitIndex).toBe(5)
  })

  it('requires a new leader to start at offset 0', () => {
    const bench = createFollowerBench({ term: 7 }).receive(part(0, 40), part(40, 60, { from: 3, term: 8 }))
    expect(bench.server).toMatchObject({ currentTerm: 8, leaderId: 3, commitIndex: 0 })
    expect(bench.factsOfKind('SnapshotRefused')).toMatchObject([
      { why: { kind: 'ChunkMissing', received: 0 } },
    ])
    bench.receive(part(0, 30, { from: 3, term: 8 }))
    expect(bench.server.incomingSnapshot).toMatchObject({ leader: 3, received: 30 })
  })

  it('a deposed leader’s chunk adds nothing', () => {
    const bench = createFollowerBench({ term: 7 }).receive(part(0, 40, { from: 3, term: 8 }), part(40, 60))
    expect(bench.server).toMatchObject({ commitIndex: 0, incomingSnapshot: { received: 40 } })
  })

  it('discards partial data once commitIndex reaches the snapshot', () => {
    const bench = createFollowerBench({ term: 7 }).receive(part(0, 40))
    bench.receive(buildAppendEntries({ term: 7, log: '1122', leaderCommit: 3 }))
    expect(bench.server.incomingSnapshot?.received).toBe(40)
    bench.receive(buildAppendEntries({ term: 7, log: '1122', prev: 4, leaderCommit: 4 }))
    expect(bench.server.incomingSnapshot).toBe(null)
  })
})

it('does not mix chunks of two snapshots with the same last term (Figure 13)', () => {
  const bench = createFollowerBench({ term: 7 })
  bench.receive(
    buildInstallSnapshot({ log: '1122', bytes: 40 }),
    buildInstallSnapshot({ log: '11222', offset: 40 }),
  )
  expect(bench.server).toMatchObject({ commitIndex: 0, incomingSnapshot: { received: 40 } })
})
