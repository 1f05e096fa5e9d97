import { describe, expect, it } from 'vitest'
import { logIndex, serverId, term } from '../../base/ids.ts'
import { copyServer } from '../model/server.ts'
import {
  acknowledgeEntries,
  appendEntriesWithConfiguration,
  benchConfiguration,
  testConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  appendEntries,
  appendReply,
  candidate,
  follower,
  leader,
  requestFromC1,
  type ServerTestBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'
import {
  installSnapshot,
  installSnapshotReply,
  lastSentToS2,
  leaderSendingSnapshot,
  rejectWithEmptyLog,
} from '../testing/snapshot-fixtures.ts'

describe('installing a snapshot (§7; Figure 13, steps 5 to 8)', () => {
  it.each([
    { mine: '112233', after: '33', kept: 2, dropped: 0, why: 'it agrees, and what follows stays' },
    { mine: '1122', after: '', kept: 0, dropped: 0, why: 'it agrees to the last entry' },
    { mine: '112', after: '', kept: 0, dropped: 3, why: 'its log is too short' },
    { mine: '', after: '', kept: 0, dropped: 0, why: 'it has nothing' },
    { mine: '112333', after: '', kept: 0, dropped: 6, why: 'another term there: all goes, the suffix too' },
    { mine: '1113', after: '', kept: 0, dropped: 4, why: 'another term at its end' },
  ])('$mine gets a snapshot of 1122: $why', ({ mine, after, kept, dropped }) => {
    const bench = follower({ term: 7, log: mine }).receive(installSnapshot({ log: '1122' }))
    expect(bench.log).toBe(after)
    expect(bench.server).toMatchObject({ commitIndex: 4, lastApplied: 4, log: { base: 4, baseTerm: 2 } })
    expect(bench.server.store).toEqual(new Map([['x', '2.4']]))
    expect(bench.factsOfKind('SnapshotInstalled')).toMatchObject([{ lastIncludedIndex: 4, kept, dropped }])
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ done: true, received: 100, rpcId: 1 }])
  })

  it('replaces an older snapshot', () => {
    const bench = follower({ term: 7, log: '112233', base: 2 }).receive(installSnapshot({ log: '1122' }))
    expect([bench.log, bench.server.log.base]).toEqual(['33', 4])
    expect(bench.server.snapshot?.lastIncludedIndex).toBe(4)
  })

  it('does not commit the retained entries after it', () => {
    const bench = follower({ term: 7, log: '112233' }).receive(installSnapshot({ log: '1122' }))
    expect(bench.server.commitIndex).toBe(4)
    bench.receive(appendEntries({ term: 7, log: '11225', prev: 4 }))
    expect(bench.log).toBe('5')
  })

  it('persists the snapshot before replying', () => {
    const { effects } = follower({ term: 7, log: '11' }).receive(installSnapshot({ log: '1122' }))
    const stored = effects.findIndex((effect) => effect.kind === 'stored')
    expect(stored).toBeGreaterThanOrEqual(0)
    expect(stored).toBeLessThan(effects.findIndex((effect) => effect.kind === 'sent'))
  })

  it('applying later entries does not mutate the snapshot', () => {
    const bench = follower({ term: 7 }).receive(installSnapshot({ log: '1122' }))
    bench.receive(appendEntries({ term: 7, log: '11223', prev: 4, leaderCommit: 5 }))
    expect(bench.server.store.get('x')).toBe('3.5')
    expect(bench.server.snapshot?.store.get('x')).toBe('2.4')
  })

  it('ignores a pending disk write of the discarded log (Thesis §10.2.1)', () => {
    const bench = follower({ term: 7, log: '113333' })
    const { logVersion } = bench.server
    bench.slowDisk = true
    bench.receive(installSnapshot({ log: '1122' }))
    expect(bench.server.durableIndex).toBeLessThanOrEqual(4)
    bench.receive(appendEntries({ term: 7, log: '112255', prev: 4 }))
    bench.step({ kind: 'Written', term: bench.server.currentTerm, upTo: logIndex(6), logVersion })
    expect(bench.server.durableIndex).toBeLessThanOrEqual(4)
  })

  it('keeps logVersion and durableIndex if the log matches', () => {
    const bench = follower({ term: 7, log: '112233' })
    const { logVersion } = bench.server
    bench.receive(installSnapshot({ log: '1122' }))
    expect(bench.server).toMatchObject({ logVersion, durableIndex: 6 })
  })
})

describe('a stale snapshot never rolls the server back (§7)', () => {
  it.each([
    { log: '11', why: 'older than what is committed' },
    { log: '1122', why: 'exactly what is committed' },
  ])('ignores a snapshot of $log when 1122 is committed: $why', ({ log }) => {
    const bench = follower({ term: 7, log: '112233' })
    bench.receive(appendEntries({ term: 7, log: '112233', prev: 6, leaderCommit: 4 })).clearEffects()
    const before = copyServer(bench.server)
    bench.receive(installSnapshot({ log }))
    expect(bench.server).toEqual(before)
    expect(bench.factsOfKind('SnapshotIgnored')).toMatchObject([
      { lastIncludedIndex: log.length, commitIndex: 4 },
    ])
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ done: true }])
  })

  it('ignores a snapshot older than its own', () => {
    const bench = follower({ term: 7, log: '1122', base: 4 }).receive(installSnapshot({ log: '112' }))
    expect(bench.server.log).toMatchObject({ base: 4, baseTerm: 2 })
    expect(bench.server.snapshot?.lastIncludedIndex).toBe(4)
  })

  it('installs a duplicate snapshot once', () => {
    const request = installSnapshot({ log: '1122' })
    const bench = follower({ term: 7 }).receive(request, request)
    expect(bench.factsOfKind('SnapshotInstalled')).toHaveLength(1)
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ done: true }, { done: true }])
  })

  it('refuses a snapshot from an earlier term (Figure 13, step 1)', () => {
    const bench = follower({ term: 8, log: '11' }).receive(installSnapshot({ term: 7, log: '1122' }))
    expect(bench.factsOfKind('SnapshotRefused')).toMatchObject([
      { why: { kind: 'StaleTerm', mine: 8, theirs: 7 } },
    ])
    expect(bench.sent('InstallSnapshotReply')).toMatchObject([{ term: 8, done: false, requestTerm: 7 }])
    expect(bench.server).toMatchObject({ leaderId: null, snapshot: null, log: { length: 2 } })
  })
})

describe('InstallSnapshot counts as leader contact (§5.1, §5.2)', () => {
  it('every chunk resets the election timer', () => {
    const bench = follower({ term: 7 }).wait(150_000)
    bench.receive(installSnapshot({ from: 3, log: '1122', bytes: 10 }))
    expect(bench.server).toMatchObject({ leaderId: 3, electionDue: bench.now + 200_000, heardAt: bench.now })
  })

  it('a candidate yields to it, and a higher term is adopted', () => {
    const same = candidate({ term: 7 }).receive(installSnapshot({ term: 7, log: '1122' }))
    expect(same.server).toMatchObject({ role: 'follower', currentTerm: 7, votedFor: 1 })
    const higher = leader({ term: 6 }).receive(installSnapshot({ term: 7, log: '1122' }))
    expect(higher.server).toMatchObject({ role: 'follower', currentTerm: 7, commitIndex: 4 })
  })
})

describe('a snapshot includes its configuration (§7)', () => {
  const configuration = { index: logIndex(3), configuration: testConfiguration([1, 2, 3, 4]) }

  it('a new server learns the members from it, and can start elections from then on', () => {
    const bench = follower({ id: 4, voters: [], term: 7 })
    expect(bench.server.electionDue).toBe(Infinity)
    bench.receive(installSnapshot({ to: 4, log: '1122', configuration }))
    expect(benchConfiguration(bench)).toEqual(testConfiguration([1, 2, 3, 4]))
    expect(bench.server.electionDue).toBe(bench.now + 200_000)
    expect(bench.server.peers.map(({ id }) => id)).toEqual([1, 2, 3])
  })

  it('a server that is not a member starts no election', () => {
    const bench = follower({ id: 5, voters: [], term: 7 })
    bench.receive(installSnapshot({ to: 5, log: '1122', configuration })).wait(10_000_000)
    expect(bench.server.role).toBe('follower')
    expect(bench.sent('RequestVote')).toEqual([])
  })

  it.each([
    { log: '11', last: [1, 2, 3, 4], why: 'discards the configuration of a mismatched log' },
    { log: '1122', last: [1, 2], why: 'keeps a later configuration of a matching log' },
  ])('$why', ({ log, last }) => {
    const bench = follower({ term: 7 })
    bench.receive(appendEntriesWithConfiguration(testConfiguration([1, 2]), { term: 7, log }))
    bench.receive(installSnapshot({ log: '1122', configuration }))
    expect(benchConfiguration(bench)).toEqual(testConfiguration(last))
    expect(bench.server.configurations[0]).toEqual(configuration)
  })

  it('a retained configuration can be rolled back to the snapshot’s', () => {
    const bench = follower({ term: 7 }).receive(
      appendEntriesWithConfiguration(testConfiguration([1, 2]), { term: 7, log: '1122' }),
    )
    bench.receive(installSnapshot({ log: '1122', configuration }))
    bench.receive(appendEntries({ from: 3, term: 8, log: '11228', prev: 4 }))
    expect(benchConfiguration(bench)).toEqual(testConfiguration([1, 2, 3, 4]))
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2, 3, 4])
  })
})

const part = (offset: number, bytes: number, given: Partial<Parameters<typeof installSnapshot>[0]> = {}) =>
  installSnapshot({ log: '1122', ...given, offset, bytes })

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
    const bench = follower({ term: 7, log: '11' })
    for (const [offset = 0, bytes = 0] of parts) bench.receive(part(offset, bytes))
    const answers = bench.sent('InstallSnapshotReply')
    expect(answers.map((answer) => answer.received)).toEqual(received)
    expect(answers.map(({ done }) => done)).toEqual(received.map((bytes) => bytes === 100))
    expect(bench.server).toMatchObject({ commitIndex: 4, incoming: null })
  })

  it('leaves the log unchanged until all chunks have arrived', () => {
    const bench = follower({ term: 7, log: '113' }).receive(part(0, 40), part(40, 40), part(81, 19))
    expect([bench.log, bench.server.commitIndex, bench.server.snapshot]).toEqual(['113', 0, null])
    expect(bench.factsOfKind('SnapshotRefused')).toMatchObject([
      { why: { kind: 'ChunkMissing', received: 80, offset: 81 } },
    ])
    expect(bench.effects.some(({ kind }) => kind === 'stored')).toBe(false)
  })

  it('does not mix chunks from different snapshots', () => {
    const bench = follower({ term: 7 }).receive(part(0, 40), part(40, 60, { log: '11223' }))
    expect(bench.server).toMatchObject({ commitIndex: 0, incoming: { received: 40 } })
    bench.receive(part(40, 60, { log: '1123' }))
    expect(bench.server.commitIndex).toBe(0)
    bench.receive(part(0, 40, { log: '11223' }), part(40, 60, { log: '11223' }))
    expect(bench.server.commitIndex).toBe(5)
  })

  it('requires a new leader to start at offset 0', () => {
    const bench = follower({ term: 7 }).receive(part(0, 40), part(40, 60, { from: 3, term: 8 }))
    expect(bench.server).toMatchObject({ currentTerm: 8, leaderId: 3, commitIndex: 0 })
    expect(bench.factsOfKind('SnapshotRefused')).toMatchObject([
      { why: { kind: 'ChunkMissing', received: 0 } },
    ])
    bench.receive(part(0, 30, { from: 3, term: 8 }))
    expect(bench.server.incoming).toMatchObject({ leader: 3, received: 30 })
  })

  it('a deposed leader’s chunk adds nothing', () => {
    const bench = follower({ term: 7 }).receive(part(0, 40, { from: 3, term: 8 }), part(40, 60))
    expect(bench.server).toMatchObject({ commitIndex: 0, incoming: { received: 40 } })
  })

  it('discards partial data once commitIndex reaches the snapshot', () => {
    const bench = follower({ term: 7 }).receive(part(0, 40))
    bench.receive(appendEntries({ term: 7, log: '1122', leaderCommit: 3 }))
    expect(bench.server.incoming?.received).toBe(40)
    bench.receive(appendEntries({ term: 7, log: '1122', prev: 4, leaderCommit: 4 }))
    expect(bench.server.incoming).toBe(null)
  })
})

describe('sending a snapshot (§7)', () => {
  it.each([
    { next: 1, kind: 'InstallSnapshot' },
    { next: 3, kind: 'InstallSnapshot' },
    { next: 4, kind: 'AppendEntries' },
    { next: 5, kind: 'AppendEntries' },
  ] as const)('with entries through 3 compacted, nextIndex $next leads to $kind', ({ next, kind }) => {
    const bench = leader({ term: 7, log: '112233', base: 3 }).wait(50_000)
    const request = lastSentToS2(bench, 'AppendEntries')
    bench.clearEffects()
    bench.receive(appendReply(request, { conflict: { conflictTerm: null, conflictIndex: next } }))
    expect(bench.effects.flatMap((effect) => (effect.kind === 'sent' ? [effect.message.kind] : []))).toEqual([
      kind,
    ])
    if (kind === 'AppendEntries') expect(lastSentToS2(bench, kind).prevLogIndex).toBe(next - 1)
  })

  it.each([
    {
      backUp: 'term',
      conflict: { conflictTerm: 1, conflictIndex: 4 },
      why: 'a term that the snapshot hides',
    },
    { backUp: 'term', conflict: { conflictTerm: 2, conflictIndex: 4 }, why: 'the term at its end' },
    { backUp: 'one', conflict: { conflictTerm: 2, conflictIndex: 2 }, why: 'one entry at a time' },
  ] as const)('switches to the snapshot when backing up by $backUp: $why', ({ backUp, conflict }) => {
    const bench = leader({ term: 7, log: '112233', base: 4, settings: { backUp } }).wait(50_000)
    while (bench.peer(2).mode !== 'snapshot') {
      const request = lastSentToS2(bench, 'AppendEntries')
      const at = Math.min(conflict.conflictIndex, request.prevLogIndex)
      bench.receive(appendReply(request, { conflict: { ...conflict, conflictIndex: at } }))
    }
    expect(lastSentToS2(bench, 'InstallSnapshot')).toMatchObject({
      lastIncludedIndex: 4,
      lastIncludedTerm: 2,
    })
  })

  it('includes the fields of Figure 13', () => {
    const bench = leaderSendingSnapshot()
    const { snapshot } = bench.server
    const place = { lastIncludedIndex: 3, lastIncludedTerm: 2, offset: 0, bytes: 100, done: true }
    expect(lastSentToS2(bench, 'InstallSnapshot')).toMatchObject({ term: 7, leaderId: 1, ...place, snapshot })
    expect(bench.factsOfKind('SnapshotSent')).toMatchObject([
      { to: 2, why: 'TooFarBehind', bytes: 100, total: 100 },
    ])
  })

  it('sends only empty heartbeats during the transfer', () => {
    const bench = leaderSendingSnapshot().clearEffects().receive(requestFromC1()).wait(50_000)
    const sent = bench.sent('AppendEntries').filter(({ to }) => to === 2)
    expect(sent).toMatchObject([{ prevLogIndex: 3, prevLogTerm: 2, entries: [] }])
  })

  it('sends the snapshot when entries are compacted before a retry', () => {
    const bench = leader({ term: 7, log: '1', settings: { snapshotAt: 2 } }).receive(requestFromC1())
    acknowledgeEntries(bench, 3).wait(0)
    expect(bench.server.log.base).toBe(2)
    bench.clearEffects().wait(80_000)
    expect(lastSentToS2(bench, 'InstallSnapshot')).toMatchObject({ lastIncludedIndex: 2 })
  })
})

const chunked: TestServerOptions = { settings: { snapshotChunk: 40 } }

describe('sending in chunks (Figure 13)', () => {
  it('sends each chunk after the previous reply and marks the last as done', () => {
    const bench = leaderSendingSnapshot(chunked)
    for (let i = 0; i < 3; i++) bench.receive(installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot')))
    expect(bench.sent('InstallSnapshot')).toMatchObject([
      { offset: 0, bytes: 40, done: false },
      { offset: 40, bytes: 40, done: false },
      { offset: 80, bytes: 20, done: true },
    ])
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', matchIndex: 3, nextIndex: 4, sending: null })
  })

  it('retries an unanswered chunk (§5.1)', () => {
    const bench = leaderSendingSnapshot({ settings: { ...chunked.settings, heartbeatInterval: 10_000_000 } })
    bench.receive(installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot')))
    for (let round = 0; round < 10; round++) {
      bench.clearEffects().wait(80_000)
      expect(bench.sent('InstallSnapshot')).toMatchObject([{ offset: 40 }])
      expect(bench.factsOfKind('SnapshotSent')).toMatchObject([{ why: 'Unanswered' }])
    }
  })

  it('sends the next chunk once after duplicate replies', () => {
    const bench = leaderSendingSnapshot(chunked)
    const first = lastSentToS2(bench, 'InstallSnapshot')
    const second = lastSentToS2(bench.wait(80_000), 'InstallSnapshot')
    bench.clearEffects().receive(installSnapshotReply(first), installSnapshotReply(second))
    expect(bench.sent('InstallSnapshot')).toMatchObject([{ offset: 40 }])
    expect(bench.factsOfKind('SnapshotReplyIgnored')).toHaveLength(1)
  })

  it('completes even if every reply takes longer than rpcTimeout', () => {
    const bench = leaderSendingSnapshot(chunked)
    for (let i = 0; i < 3; i++) {
      const request = lastSentToS2(bench, 'InstallSnapshot')
      bench.wait(80_000).receive(installSnapshotReply(request))
    }
    expect(bench.peer(2)).toMatchObject({ mode: 'probe', matchIndex: 3 })
  })

  it('a follower that lost chunks gets them again', () => {
    const bench = leaderSendingSnapshot(chunked).receive(
      installSnapshotReply(lastSentToS2(leaderSendingSnapshot(chunked), 'InstallSnapshot')),
    )
    bench.receive(installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot'), 0))
    expect(lastSentToS2(bench, 'InstallSnapshot')).toMatchObject({ offset: 0 })
  })

  it('a stale reply does not lower the offset', () => {
    const bench = leaderSendingSnapshot(chunked)
    const first = lastSentToS2(bench, 'InstallSnapshot')
    bench.receive(
      installSnapshotReply(first),
      installSnapshotReply(lastSentToS2(bench.receive(installSnapshotReply(first)), 'InstallSnapshot')),
    )
    bench.clearEffects().receive(installSnapshotReply(first), installSnapshotReply(first, 0))
    expect(bench.sent('InstallSnapshot')).toEqual([])
    expect(bench.peer(2).sending?.offset).toBe(80)
  })

  it('finishes the current snapshot before sending a newer one', () => {
    const bench = leaderSendingSnapshot({ settings: { ...chunked.settings, snapshotAt: 2 } })
    bench.receive(requestFromC1())
    acknowledgeEntries(bench, 3).wait(0)
    expect(bench.server.log.base).toBe(6)
    for (let i = 0; i < 3; i++) bench.receive(installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot')))
    const sent = bench
      .sent('InstallSnapshot')
      .map(({ lastIncludedIndex, offset }) => [lastIncludedIndex, offset])
    expect(sent).toEqual([
      [3, 0],
      [3, 40],
      [3, 80],
      [6, 0],
    ])
    expect(bench.peer(2)).toMatchObject({ matchIndex: 3, mode: 'snapshot' })
  })
})

describe('completing a snapshot transfer (§7)', () => {
  it('advances matchIndex and sends the following entries', () => {
    const bench = leaderSendingSnapshot()
    const request = lastSentToS2(bench, 'InstallSnapshot')
    bench.receive(requestFromC1()).clearEffects().receive(installSnapshotReply(request))
    expect(bench.factsOfKind('SnapshotAcknowledged')).toMatchObject([{ follower: 2, lastIncludedIndex: 3 }])
    expect(bench.peer(2).matchIndex).toBe(3)
    const entries = [{ index: 4 }, { index: 5 }, { index: 6 }]
    expect(lastSentToS2(bench, 'AppendEntries')).toMatchObject({ prevLogIndex: 3, prevLogTerm: 2, entries })
  })

  it('ignores duplicate replies', () => {
    const bench = leaderSendingSnapshot()
    const answer = installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot'))
    const before = structuredClone(bench.receive(answer).peer(2))
    bench.receive(answer, answer)
    expect(bench.peer(2)).toEqual(before)
  })

  it.each([
    { pipeline: 0, why: 'one at a time' },
    { pipeline: 4, why: 'pipelined' },
  ])('recovers from a lost reply through the next heartbeat ($why)', ({ pipeline }) => {
    const bench = leaderSendingSnapshot({ settings: { pipeline } }).receive(requestFromC1()).wait(50_000)
    bench.clearEffects().receive(appendReply(lastSentToS2(bench.wait(50_000), 'AppendEntries')))
    expect(bench.peer(2)).toMatchObject({ matchIndex: 3, sending: null })
    expect(bench.peer(2).mode).not.toBe('snapshot')
    expect(bench.factsOfKind('EntriesSent')).toMatchObject([{ to: 2, why: 'StillBehind' }])
  })

  it.each([
    { pipeline: 0, why: 'one at a time' },
    { pipeline: 4, why: 'pipelined' },
  ])('a late AppendEntries reply does not end the transfer ($why)', ({ pipeline }) => {
    const bench = leader({ term: 7, log: '112233', base: 3, settings: { pipeline } }).wait(50_000)
    const late = { ...lastSentToS2(bench, 'AppendEntries'), prevLogIndex: logIndex(2) }
    rejectWithEmptyLog(bench).receive(appendReply(late))
    expect(bench.peer(2)).toMatchObject({ matchIndex: 2, mode: 'snapshot' })
    bench.clearEffects().wait(80_000).wait(0)
    expect(lastSentToS2(bench, 'InstallSnapshot')).toMatchObject({ offset: 0, lastIncludedIndex: 3 })
  })

  it('ignores a refused AppendEntries during the transfer', () => {
    const bench = leaderSendingSnapshot().wait(50_000).clearEffects()
    const before = structuredClone(bench.peer(2))
    rejectWithEmptyLog(bench, lastSentToS2(leaderSendingSnapshot().wait(50_000), 'AppendEntries'))
    expect(bench.peer(2)).toMatchObject({ ...before, ackedRpc: expect.any(Number), heardAt: bench.now })
    expect(bench.factsOfKind('AppendReplyIgnored')).toMatchObject([{ why: 'SnapshotUnderWay' }])
  })

  it('steps down on a reply from a later term', () => {
    const bench = leaderSendingSnapshot()
    bench.receive({
      ...installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot')),
      term: term(8),
      done: false,
    })
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 8 })
  })

  it('ignores a reply to a request from an earlier term', () => {
    const bench = leaderSendingSnapshot()
    const request = lastSentToS2(bench, 'InstallSnapshot')
    bench.receive({ ...installSnapshotReply(request), requestTerm: term(6) })
    expect(bench.peer(2)).toMatchObject({ matchIndex: 0, mode: 'snapshot' })
  })

  it('ignores a reply from a non-member', () => {
    const bench = leaderSendingSnapshot()
    const answer = installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot'))
    bench.clearEffects().receive({ ...answer, from: serverId(9) })
    expect(bench.factsOfKind('SnapshotReplyIgnored')).toMatchObject([{ follower: 9 }])
  })
})

/** Exchanges messages between S1 and S2 until their logs match. Throws if they never do. */
function talk(one: ServerTestBench, two: ServerTestBench): void {
  for (let round = 0; round < 200; round++) {
    const requests = [...one.sent('AppendEntries'), ...one.sent('InstallSnapshot')].filter(
      ({ to }) => to === 2,
    )
    two.clearEffects().receive(...requests)
    one.clearEffects().receive(...two.sent('AppendEntriesReply'), ...two.sent('InstallSnapshotReply'))
    if (one.peer(2).matchIndex === one.server.log.length) return
    if (!one.effects.some((effect) => effect.kind === 'sent')) one.wait(50_000)
  }
  throw new Error('they never agree')
}

describe('any two logs converge, wherever they are compacted', () => {
  const logs = ['', '1', '12', '1123', '1222', '22', '3333', '122333', '113']
  const canCoexist = (one: string, two: string): boolean =>
    [...one].every((digit, i) => digit !== two[i] || one.slice(0, i) === two.slice(0, i))

  it.each([
    { pipeline: 0, snapshotChunk: 0, backUp: 'term' },
    { pipeline: 0, snapshotChunk: 30, backUp: 'one' },
    { pipeline: 1, snapshotChunk: 30, backUp: 'term' },
    { pipeline: 3, snapshotChunk: 0, backUp: 'one' },
    { pipeline: 3, snapshotChunk: 30, backUp: 'term' },
  ] as const)('pipeline $pipeline, chunks of $snapshotChunk, backing up by $backUp', (settings) => {
    let count = 0
    for (const mine of logs)
      for (const theirs of logs.filter((other) => canCoexist(mine, other)))
        for (let base = 0; base <= mine.length; base++)
          for (let theirBase = 0; theirBase <= theirs.length; theirBase++) {
            // Entries in a snapshot are committed, so every leader has them.
            if (mine.slice(0, theirBase) !== theirs.slice(0, theirBase)) continue
            const one = leader({ term: 8, log: mine, base, settings: { ...settings, maxEntries: 2 } })
            const two = follower({ id: 2, term: 7, log: theirs, base: theirBase })
            talk(one.receive(requestFromC1()), two)
            const start = two.server.log.base
            expect([mine, base, theirs, theirBase, two.log]).toEqual([
              mine,
              base,
              theirs,
              theirBase,
              `${mine}8`.slice(start),
            ])
            expect(start).toBeGreaterThanOrEqual(theirBase)
            count++
          }
    expect(count).toBeGreaterThan(200)
  })
})

it('does not mix chunks of two snapshots with the same last term (Figure 13)', () => {
  const bench = follower({ term: 7 })
  bench.receive(installSnapshot({ log: '1122', bytes: 40 }), installSnapshot({ log: '11222', offset: 40 }))
  expect(bench.server).toMatchObject({ commitIndex: 0, incoming: { received: 40 } })
})

it('ignores a reply about the previous snapshot', () => {
  const bench = leaderSendingSnapshot({ settings: { snapshotChunk: 40, snapshotAt: 2 } })
  const old = installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot'))
  acknowledgeEntries(bench.receive(requestFromC1()), 3).wait(0)
  for (let i = 0; i < 3; i++) bench.receive(installSnapshotReply(lastSentToS2(bench, 'InstallSnapshot')))
  bench.clearEffects().receive(old, { ...old, received: 100, done: true })
  expect(bench.peer(2).sending).toMatchObject({ offset: 0, snapshot: { lastIncludedIndex: 6 } })
  expect(bench.sent('InstallSnapshot')).toEqual([])
})

it('pipelined, entries follow a snapshot at once, even if earlier ones are unanswered (Thesis §10.2.2)', () => {
  const bench = leader({ term: 7, log: '11223', settings: { pipeline: 1, snapshotAt: 1, noOp: true } })
  acknowledgeEntries(bench, 3).wait(0).step({ kind: 'Heartbeat' })
  const request = lastSentToS2(bench, 'InstallSnapshot')
  bench.receive(requestFromC1()).clearEffects().receive(installSnapshotReply(request))
  expect(lastSentToS2(bench, 'AppendEntries')).toMatchObject({ prevLogIndex: 6, entries: [{ index: 7 }] })
})
