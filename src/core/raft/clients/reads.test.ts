import { describe, expect, it } from 'vitest'
import { logIndex, micros, serverId, term } from '../../base/ids.ts'
import type { AppendEntries } from '../model/messages.ts'
import { syncPeersWithConfiguration } from '../model/server.ts'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  buildClusterConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'
import {
  buildInstallSnapshotReply,
  deliverEmptyLogRefusal,
  lastMessageSentToServer2,
} from '../testing/snapshot-fixtures.ts'

type ReadMode = 'log' | 'readIndex' | 'lease' | 'local'
const get = (serial = 7) => buildClientRequest(serial, { kind: 'Get', key: 'x' })

/** A leader of term 4 that has committed x = 1 in that term, but has sent nothing since. */
function leading(reads: ReadMode, start: TestServerOptions = {}): ServerTestBench {
  const settings = { reads, heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000, ...start.settings }
  const bench = createLeaderBench({ term: 4, ...start, settings }).receive(buildClientRequest())
  for (const { id } of bench.server.peers) acknowledgeEntries(bench, id)
  return bench.clearEffects()
}

/** The AppendEntries sent to one follower since the last `clearEffects`, oldest first. */
const sentTo = (bench: ServerTestBench, id: number): AppendEntries[] =>
  bench.sent('AppendEntries').filter(({ to }) => to === id)

/** Delivers each given follower’s reply to its latest heartbeat. */
function confirm(bench: ServerTestBench, ...ids: readonly number[]): ServerTestBench {
  for (const id of ids) {
    const request = sentTo(bench, id).at(-1)
    if (request === undefined) throw new Error(`nothing was sent to S${id}`)
    bench.receive(buildAppendEntriesReply(request))
  }
  return bench
}

/** Sends a heartbeat and delivers replies from the given followers. */
const heartbeatRound = (bench: ServerTestBench, ...ids: readonly number[]): ServerTestBench =>
  confirm(bench.clearEffects().handle({ kind: 'Heartbeat' }), ...ids)

const voteFrom = (from: number, term: number) => buildRequestVoteReply({ from, term })

const found = (value: string | null, serial = 7) => ({ serial, result: { kind: 'Found', value } })

describe('ReadIndex reads (§8, Thesis §6.4)', () => {
  it('answers after a heartbeat round without appending to the log', () => {
    const bench = leading('readIndex').receive(get())
    expect(bench.factsOfKind('ReadStarted')).toMatchObject([{ key: 'x', index: 1, rule: 'Thesis §6.4' }])
    expect(bench.sent('AppendEntries')).toMatchObject([{ to: 2 }, { to: 3 }])
    expect(bench.sent('ClientReply')).toEqual([])
    confirm(bench, 2)
    expect(bench.sent('ClientReply')).toMatchObject([{ to: 11, leader: 1, upTo: 1, ...found('1') }])
    expect(bench.factsOfKind('ReadAnswered')).toMatchObject([
      { value: '1', method: { kind: 'readIndex', heard: [2] } },
    ])
    expect(bench.log).toBe('4')
  })

  it.each([
    { servers: 1, others: 0 },
    { servers: 2, others: 1 },
    { servers: 3, others: 1 },
    { servers: 4, others: 2 },
    { servers: 5, others: 2 },
  ])('with $servers servers, needs exactly $others confirmations', ({ servers, others }) => {
    const bench = leading('readIndex', { servers }).receive(get())
    for (let id = 2; id < 2 + others; id++) {
      expect(bench.sent('ClientReply')).toEqual([])
      confirm(bench, id)
    }
    expect(bench.sent('ClientReply')).toMatchObject([found('1')])
    for (const { id } of bench.server.peers) confirm(bench, id)
    expect(bench.sent('ClientReply')).toHaveLength(1)
  })

  it('counts duplicate confirmations once', () => {
    const bench = leading('readIndex', { servers: 5 }).receive(get())
    expect(confirm(bench, 2, 2, 2).sent('ClientReply')).toEqual([])
  })

  it('counts only heartbeats sent after the read arrived', () => {
    const bench = leading('readIndex', { servers: 5 }).handle({ kind: 'Heartbeat' })
    const early = bench.sent('AppendEntries')
    bench.clearEffects().receive(get())
    bench.receive(...early.map((request) => buildAppendEntriesReply(request)))
    expect(bench.sent('ClientReply')).toEqual([])
    confirm(bench, 2)
    expect(bench.sent('ClientReply')).toEqual([])
    expect(confirm(bench, 4).sent('ClientReply')).toHaveLength(1)
  })

  it('a late reply does not undo a confirmation', () => {
    const bench = leading('readIndex', { servers: 5 }).handle({ kind: 'Heartbeat' })
    const [early] = sentTo(bench, 2)
    if (early === undefined) throw new Error('nothing was sent to S2')
    confirm(bench.receive(get()), 2).receive(buildAppendEntriesReply(early))
    expect(confirm(bench, 3).sent('ClientReply')).toMatchObject([found('1')])
  })

  it('confirming an earlier read does not confirm a later one', () => {
    const bench = leading('readIndex').receive(get(7))
    const [first] = sentTo(bench, 2)
    bench.receive(get(8))
    if (first !== undefined) bench.receive(buildAppendEntriesReply(first))
    expect(bench.sent('ClientReply')).toMatchObject([found('1', 7)])
    expect(confirm(bench, 2).sent('ClientReply')).toMatchObject([found('1', 7), found('1', 8)])
  })

  it('confirming a later read also confirms earlier ones', () => {
    const bench = confirm(leading('readIndex').receive(get(7), get(8)), 3)
    expect(bench.sent('ClientReply')).toMatchObject([found('1', 7), found('1', 8)])
  })

  it('counts a refused AppendEntries as confirmation', () => {
    const bench = leading('readIndex').receive(get())
    const conflict = { conflictTerm: null, conflictIndex: 1 }
    const [request] = sentTo(bench, 2)
    if (request !== undefined)
      bench.receive(buildAppendEntriesReply({ ...request, prevLogIndex: logIndex(9) }, { conflict }))
    expect(bench.sent('ClientReply')).toMatchObject([found('1')])
  })

  it('counts an InstallSnapshot reply as confirmation (§7)', () => {
    const start = { term: 7, log: '11223', base: 3, settings: { reads: 'readIndex', noOp: true } } as const
    const bench = acknowledgeEntries(createLeaderBench({ ...start, servers: 3 }), 3).wait(50_000)
    deliverEmptyLogRefusal(bench)
      .clearEffects()
      .receive(get())
      .handle({ kind: 'Retry', peer: serverId(2) })
    expect(bench.sent('ClientReply')).toEqual([])
    bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')))
    expect(bench.sent('ClientReply')).toHaveLength(1)
  })

  it('ignores a reply from an earlier term', () => {
    const bench = leading('readIndex').receive(get())
    const old = buildAppendEntries({ from: 1, to: 2, term: 3, rpcId: 99 })
    bench.receive(buildAppendEntriesReply(old), buildAppendEntriesReply(old, { term: 4 }))
    expect(bench.sent('ClientReply')).toEqual([])
  })

  it('ignores a learner’s reply (Thesis §4.2.1)', () => {
    const bench = leading('readIndex', { servers: 3, log: '1' }).receive(
      buildChangeMembersRequest([4], [], 1),
      get(),
    )
    const conflict = { conflictTerm: null, conflictIndex: 1 }
    const [asked] = sentTo(bench, 4).slice(-1)
    if (asked === undefined) throw new Error('nothing was sent to S4')
    bench.receive(buildAppendEntriesReply(asked, { conflict }))
    expect(bench.sent('ClientReply')).toEqual([])
    expect(confirm(bench, 2).sent('ClientReply')).toMatchObject([found('1')])
    expect(bench.factsOfKind('ReadAnswered')).toMatchObject([{ method: { heard: [2] } }])
  })

  it.each([
    { heard: [2, 3], answered: false },
    { heard: [4, 5], answered: false },
    { heard: [2, 5], answered: true },
  ])('in joint consensus, confirmed by $heard: answered is $answered (§6)', ({ heard, answered }) => {
    const bench = leading('readIndex', { servers: 5 })
    const joint = { index: logIndex(2), configuration: buildClusterConfiguration([1, 2, 3], [1, 4, 5]) } // not committed yet
    bench.server.configurations = [...bench.server.configurations, joint]
    syncPeersWithConfiguration(bench.server, bench.now)
    confirm(bench.receive(get()), ...heard)
    expect(bench.sent('ClientReply')).toHaveLength(answered ? 1 : 0)
  })

  it('reflects every write committed before the reply', () => {
    const bench = leading('readIndex').receive(get())
    bench.receive(buildClientRequest(2, { kind: 'Put', key: 'x', value: '2' }))
    expect(acknowledgeEntries(bench, 2).sent('ClientReply').slice(-1)).toMatchObject([
      { upTo: 2, ...found('2') },
    ])
  })

  it('returns null for a missing key', () => {
    const bench = leading('readIndex', { servers: 1 }).receive(
      buildClientRequest(7, { kind: 'Get', key: 'y' }),
    )
    expect(bench.sent('ClientReply')).toMatchObject([found(null)])
  })
})

describe.each(['readIndex', 'lease'] as const)(
  'a %s read waits for a commit in the leader’s term',
  (reads) => {
    const start = { term: 4, log: '13', settings: { reads, heartbeatInterval: 10_000_000 } }

    it('is held until that commit (Thesis §6.4, step 1)', () => {
      const bench = acknowledgeEntries(createLeaderBench(start), 2).clearEffects().receive(get())
      expect(bench.factsOfKind('ReadHeld')).toMatchObject([{ key: 'x', term: 4 }])
      heartbeatRound(bench, 2, 3)
      expect(bench.sent('ClientReply')).toEqual([])
    })

    it('starts its own heartbeat round after that commit', () => {
      const bench = createLeaderBench(start)
        .receive(get(), buildClientRequest(8, { kind: 'Put', key: 'x', value: '8' }))
        .clearEffects()
      const entry = acknowledgeEntries(bench, 2)
      expect(entry.server.commitIndex).toBe(3)
      expect(entry.factsOfKind('ReadStarted')).toMatchObject([{ index: 3 }])
      expect(entry.sent('ClientReply')).toMatchObject([{ serial: 8 }])
      expect(confirm(entry, 3).sent('ClientReply')[1]).toMatchObject({ upTo: 3, ...found('8') })
    })

    it('is released by the no-op', () => {
      const bench = createLeaderBench({ ...start, settings: { ...start.settings, noOp: true } }).receive(
        get(),
      )
      expect(acknowledgeEntries(bench, 2).factsOfKind('ReadStarted')).toMatchObject([{ index: 3 }])
    })

    it('is not released by a previous leader’s commit', () => {
      const bench = createFollowerBench(start).receive(
        buildAppendEntries({ term: 4, log: '13', prev: 2, leaderCommit: 2 }),
      )
      bench.wait(200_000).receive(voteFrom(2, 5)).clearEffects().receive(get())
      expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 5, commitIndex: 2 })
      expect(bench.factsOfKind('ReadHeld')).toMatchObject([{ term: 5 }])
    })

    it('is answered on commit in a single-server cluster', () => {
      const bench = createLeaderBench({ ...start, servers: 1 }).receive(get())
      expect(bench.sent('ClientReply')).toEqual([])
      expect(bench.receive(buildClientRequest(8)).sent('ClientReply')).toMatchObject([
        { serial: 8 },
        found('1'),
      ])
    })
  },
)

describe('only a leader answers reads (Thesis §6.4)', () => {
  it.each(['readIndex', 'lease'] as const)('drops pending %s reads on stepping down', (reads) => {
    const held = createLeaderBench({ term: 4, settings: { reads } }).receive(get())
    // Only ReadIndex has a started read here: a leader whose lease expires steps down at the same time.
    const started = leading('readIndex').receive(get())
    for (const bench of reads === 'lease' ? [held] : [held, started]) {
      expect(bench.server.reads).toHaveLength(1)
      // Use a reply, because a leader with a lease disregards vote requests.
      bench.clearEffects().receive(buildRequestVoteReply({ from: 2, term: 5 }))
      expect(bench.server.reads).toEqual([])
      expect(bench.factsOfKind('ReadsDropped')).toMatchObject([{ count: 1 }])
      expect(bench.sent('ClientReply')).toMatchObject([{ serial: 7, result: null, leader: null, upTo: 0 }])
    }
  })

  it('ignores confirmations after stepping down', () => {
    const bench = leading('readIndex').receive(get())
    const asked = bench.sent('AppendEntries')
    bench.receive(buildRequestVote({ term: 5, log: '44444' })).clearEffects()
    bench.receive(...asked.map((request) => buildAppendEntriesReply(request)))
    expect(bench.sent('ClientReply')).toEqual([])
  })

  it.each([
    ['follower', createFollowerBench],
    ['candidate', createCandidateBench],
  ])('a %s rejects the client, with every kind of read', (_, make) => {
    for (const reads of ['log', 'readIndex', 'lease', 'local'] as const) {
      const bench = make({ term: 4, settings: { reads } }).receive(get())
      expect(bench.sent('ClientReply')).toMatchObject([{ serial: 7, result: null }])
    }
  })
})

describe('lease reads (Thesis §6.4.1)', () => {
  const withCheckQuorum = { settings: { checkQuorum: true } }
  /** Sends a Get and returns the remaining lease time in microseconds, or `null` if the lease has expired. */
  function left(bench: ServerTestBench): number | null {
    const [answered] = bench.clearEffects().receive(get()).factsOfKind('ReadAnswered')
    return answered?.method.kind === 'lease' ? answered.method.left : null
  }

  it('answers immediately while the lease holds', () => {
    const bench = heartbeatRound(leading('lease', withCheckQuorum), 2).clearEffects().receive(get())
    expect(bench.sent('ClientReply')).toMatchObject([{ leader: 1, upTo: 1, ...found('1') }])
    expect(bench.sent('AppendEntries')).toEqual([])
  })

  it('the lease runs from when the heartbeat was sent, for the shortest election timeout', () => {
    const bench = leading('lease', withCheckQuorum)
    bench.wait(100_000).clearEffects().handle({ kind: 'Heartbeat' }).wait(40_000)
    confirm(bench, 2)
    expect(left(bench)).toBe(110_000)
    expect(left(bench.wait(109_999))).toBe(1)
    expect(left(bench.wait(1))).toBeNull()
    expect(bench.factsOfKind('LeaseOver')).toMatchObject([{ key: 'x', rule: 'Thesis §6.4.1' }])
  })

  it('falls back to a heartbeat round after expiry, which renews the lease', () => {
    const bench = heartbeatRound(leading('lease', withCheckQuorum), 2).clearEffects().wait(149_000).wait(1000)
    bench.receive(get())
    expect(bench.sent('ClientReply')).toEqual([])
    expect(confirm(bench, 3).sent('ClientReply')).toMatchObject([found('1')])
    expect(left(bench)).toBe(150_000)
  })

  it('a late reply to an old heartbeat does not shorten the lease', () => {
    const bench = leading('lease', withCheckQuorum).wait(1000).clearEffects().handle({ kind: 'Heartbeat' })
    const [old] = sentTo(bench, 2)
    if (old === undefined) throw new Error('nothing was sent to S2')
    heartbeatRound(bench.wait(50_000), 2)
    expect(left(bench)).toBe(150_000)
    bench.receive(buildAppendEntriesReply(old))
    expect(left(bench)).toBe(150_000)
    expect(left(bench.wait(149_999))).toBe(1)
  })

  it.each([
    { servers: 3, heard: { S2: 0 }, expected: 60_000 },
    { servers: 5, heard: { S2: 0 }, expected: null },
    { servers: 5, heard: { S2: 0, S3: 30_000 }, expected: 60_000 },
    { servers: 5, heard: { S2: 0, S4: 20_000, S3: 30_000 }, expected: 80_000 },
    { servers: 4, heard: { S2: 0, S4: 20_000, S3: 30_000 }, expected: 80_000 },
  ])('with $servers servers, the most recent majority determines the lease: $heard', (row) => {
    const bench = leading('lease', { servers: row.servers, ...withCheckQuorum })
    const start = bench.now + 200_000 // after the earlier lease has expired
    for (const [name, at] of Object.entries(row.heard)) {
      bench.now = micros(start + at)
      heartbeatRound(bench, Number(name.slice(1)))
    }
    bench.now = micros(start + 90_000)
    expect(left(bench)).toBe(row.expected)
  })

  it('a transfer disables the lease for the rest of the term', () => {
    const bench = heartbeatRound(leading('lease', withCheckQuorum), 2, 3)
    expect(left(bench)).toBe(150_000)
    bench.handle({ kind: 'Transfer', to: serverId(2) })
    heartbeatRound(heartbeatRound(bench.wait(100_000), 2).wait(100_000), 2).wait(100_000)
    expect(bench.factsOfKind('TransferAbandoned')).toHaveLength(1)
    expect(left(heartbeatRound(bench, 2, 3))).toBeNull()
    expect(confirm(bench, 2).sent('ClientReply')).toMatchObject([found('1')])
    expect(left(bench)).toBeNull()
  })

  it('a refused transfer keeps the lease', () => {
    const bench = heartbeatRound(leading('lease', withCheckQuorum), 2).handle({
      kind: 'Transfer',
      to: serverId(9),
    })
    expect(left(bench)).toBe(150_000)
  })

  it('a new term allows a new lease', () => {
    const bench = heartbeatRound(leading('lease', withCheckQuorum), 2).handle({
      kind: 'Transfer',
      to: serverId(2),
    })
    bench.receive({ ...buildRequestVote({ term: 5, log: '44' }), transfer: true }).wait(200_000)
    bench.receive(voteFrom(3, 6)).clearEffects().receive(buildClientRequest(9))
    acknowledgeEntries(bench, 2)
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 6, isLeaseDisabled: false })
    expect(left(heartbeatRound(bench, 2))).toBe(150_000)
  })

  it('a single-server leader always holds the lease', () => {
    expect(left(leading('lease', { servers: 1, ...withCheckQuorum }).wait(1_000_000))).toBe(150_000)
  })

  it('the lease expires before any acknowledging follower can vote (Thesis §4.2.3)', () => {
    const one = leading('lease', withCheckQuorum).wait(1000).clearEffects().handle({ kind: 'Heartbeat' })
    const two = createFollowerBench({ id: 2, term: 4, ...withCheckQuorum })
    two.now = micros(one.now + 20_000)
    two.receive(...sentTo(one, 2))
    one.receive(...two.sent('AppendEntriesReply'))
    expect(left(one.wait(149_999))).toBe(1)
    expect(left(one.wait(1))).toBeNull()
    two.now = micros(one.now + 19_999)
    two.receive(buildRequestVote({ from: 3, to: 2, term: 5, log: '44' }))
    expect(two.server).toMatchObject({ currentTerm: 4, votedFor: null })
  })
})

describe('local reads', () => {
  it('answers from the local store without contacting other servers', () => {
    const bench = createLeaderBench({ term: 4, settings: { reads: 'local' } }).receive(get())
    expect(bench.sent('ClientReply')).toMatchObject([found(null)])
    expect(bench.factsOfKind('ReadAnswered')).toMatchObject([{ method: { kind: 'local' } }])
    expect(bench.sent('AppendEntries')).toEqual([])
  })

  it('an isolated leader answers a local read but not a ReadIndex read', () => {
    for (const reads of ['local', 'readIndex'] as const) {
      const bench = leading(reads)
        .receive(buildClientRequest(2, { kind: 'Put', key: 'x', value: '2' }))
        .clearEffects()
      bench.wait(1_000_000).receive(get())
      expect(bench.sent('ClientReply')).toMatchObject(reads === 'local' ? [found('1')] : [])
    }
  })
})

describe('reads through the log', () => {
  it('appends a Get like any other command', () => {
    const bench = leading('log').receive(get())
    expect(bench.log).toBe('44')
    expect(bench.server.reads).toEqual([])
    expect(acknowledgeEntries(bench, 2).sent('ClientReply')).toMatchObject([{ upTo: 2, ...found('1') }])
  })
})

describe('writes always go through the log', () => {
  it.each(['readIndex', 'lease', 'local'] as const)('appends a Put when reads is %s', (reads) => {
    expect(leading(reads).receive(buildClientRequest(2)).log).toBe('44')
  })
})

it('the answer to a snapshot of an earlier term confirms nothing (Thesis §6.4)', () => {
  const start = { term: 7, log: '11223', base: 3, settings: { reads: 'readIndex', noOp: true } } as const
  const bench = deliverEmptyLogRefusal(
    acknowledgeEntries(createLeaderBench({ ...start, servers: 3 }), 3).wait(50_000),
  )
  const old = {
    ...buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')),
    requestTerm: term(6),
    rpcId: 99,
  }
  bench.receive(get()).clearEffects().receive(old)
  expect(bench.sent('ClientReply')).toEqual([])
})

it('a retried Get is answered once', () => {
  const bench = leading('readIndex').receive(get(), get())
  expect(confirm(bench, 2).sent('ClientReply')).toHaveLength(1)
})

const lastsFor = (bench: ServerTestBench) =>
  bench
    .clearEffects()
    .receive(get())
    .factsOfKind('ReadAnswered')
    .map(({ method }) => (method.kind === 'lease' ? method.left : method.kind))

it.each([{ pipeline: 0 }, { pipeline: 4 }])(
  'each in-flight heartbeat extends the lease from its own send time (pipeline $pipeline)',
  (settings) => {
    const bench = leading('lease', { settings }).wait(60_000).handle({ kind: 'Heartbeat' })
    bench.wait(50_000).handle({ kind: 'Heartbeat' }).wait(10_000)
    const left = sentTo(bench, 2).map((one) => lastsFor(bench.receive(buildAppendEntriesReply(one))))
    expect(left).toEqual([[90_000], [140_000]])
  },
)

it.each([
  { heard: [2, 3], left: [] },
  { heard: [4, 5], left: [] },
  { heard: [2, 4], left: [150_000] },
])('in joint consensus, a lease needs a majority of each set: $heard (§6)', ({ heard, left }) => {
  const bench = leading('lease')
  const configuration = buildClusterConfiguration([1, 2, 3], [1, 4, 5])
  bench.server.configurations = [...bench.server.configurations, { index: logIndex(2), configuration }]
  bench.now = micros(bench.now + 200_000)
  syncPeersWithConfiguration(bench.server, bench.now)
  expect(lastsFor(heartbeatRound(bench, ...heard))).toEqual(left)
})

it('a read is answered when the leader becomes its own majority (§6)', () => {
  const bench = leading('readIndex', { servers: 2 }).receive(get(), buildChangeMembersRequest([], [2], 9))
  expect(bench.sent('ClientReply')).toContainEqual(expect.objectContaining(found('1')))
  expect(bench.server.reads).toEqual([])
})

it('a server that may have extended a lease starts no election, even if it is made to time out (Thesis §6.4.1)', () => {
  const bench = createFollowerBench({ term: 4, settings: { reads: 'lease' } })
  bench
    .receive(buildAppendEntries({ from: 3, term: 4 }))
    .wait(149_999)
    .handle({ kind: 'ElectionTimeout' })
  expect(bench.factsOfKind('ElectionNotStarted')).toMatchObject([
    { rule: 'Thesis §6.4.1', why: 'LeaseMayBeValid' },
  ])
  expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 4, electionDue: bench.now + 50_001 })
  expect(bench.wait(1).handle({ kind: 'ElectionTimeout' }).server.role).toBe('candidate')
})
