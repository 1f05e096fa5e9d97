import { describe, expect, it } from 'vitest'
import { logIndex, serverId } from '../../base/ids.ts'
import { initialConfiguration, startServer } from '../model/server.ts'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  buildClusterConfiguration,
  buildConfigurationAppendEntries,
  buildConfigurationEntry,
  createEstablishedLeaderBench,
  getBenchClusterConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVote,
  buildRequestVoteReply,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'

const replies = (bench: ServerTestBench) => bench.sent('ClientReply').map(({ result }) => result)

describe('membership change requests (§6, Thesis §4.1)', () => {
  it.each([
    { way: 'single', add: [4], remove: [], after: [1, 2, 3, 4] },
    { way: 'single', add: [], remove: [2], after: [1, 3] },
    { way: 'single', add: [4, 4], remove: [9], after: [1, 2, 3, 4] },
    { way: 'jump', add: [4, 5], remove: [1, 2], after: [3, 4, 5] },
  ] as const)('$way: add $add, remove $remove', ({ way, add, remove, after }) => {
    const bench = createEstablishedLeaderBench({ settings: { membership: way } }).receive(
      buildChangeMembersRequest(add, remove),
    )
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration(after))
    expect(bench.factsOfKind('ConfigurationAppended')).toMatchObject([
      { index: 2, oldConfiguration: buildClusterConfiguration([1, 2, 3]) },
    ])
  })

  it.each([
    { way: 'single', add: [4, 5], remove: [], why: 'NotOneAtATime' },
    { way: 'single', add: [4], remove: [3], why: 'NotOneAtATime' },
    { way: 'single', add: [], remove: [1, 2], why: 'NotOneAtATime' },
    { way: 'joint', add: [], remove: [1, 2, 3], why: 'NobodyLeft' },
    { way: 'jump', add: [], remove: [1, 2, 3], why: 'NobodyLeft' },
  ] as const)('$way: add $add, remove $remove is refused: $why', ({ way, add, remove, why }) => {
    const bench = createEstablishedLeaderBench({ settings: { membership: way } }).receive(
      buildChangeMembersRequest(add, remove),
    )
    expect(replies(bench)).toEqual([{ kind: 'ChangeRefused', why }])
    expect(bench.log).toBe('4')
  })

  it.each([
    { add: [2], remove: [] },
    { add: [], remove: [4] },
    { add: [], remove: [] },
  ])('add $add, remove $remove changes nothing and succeeds immediately', ({ add, remove }) => {
    const bench = createEstablishedLeaderBench().receive(buildChangeMembersRequest(add, remove))
    expect(replies(bench)).toEqual([{ kind: 'Done' }])
    expect(bench.log).toBe('4')
  })

  it('a follower redirects to the leader', () => {
    const bench = createFollowerBench({ term: 4 }).receive(
      buildAppendEntries({ from: 3, term: 4 }),
      buildChangeMembersRequest([4]),
    )
    expect(bench.sent('ClientReply')).toMatchObject([{ leader: 3, result: null }])
  })
})

describe('no change before an entry of the leader’s own term is committed (the 2015 erratum)', () => {
  it('tells the client to retry if nothing is committed in this term', () => {
    const bench = createLeaderBench({ term: 4, log: '12' }).receive(buildChangeMembersRequest([4]))
    expect(bench.factsOfKind('ChangeHeld')).toMatchObject([{ why: 'NoOwnEntry' }])
    expect(replies(bench)).toEqual([null])
    expect(bench.log).toBe('12')
  })

  it('an entry of an earlier term that is committed is not enough', () => {
    const bench = createLeaderBench({ term: 4, log: '12', base: 2 }).receive(buildChangeMembersRequest([4]))
    expect(bench.factsOfKind('ChangeHeld')).toMatchObject([{ why: 'NoOwnEntry' }])
  })

  it.each([{ snapshotAt: 0 }, { snapshotAt: 1 }])(
    'a committed no-op is enough, even if compacted (snapshotAt $snapshotAt)',
    (settings) => {
      const bench = createEstablishedLeaderBench({ log: '12', settings })
        .wait(0)
        .clearEffects()
        .receive(buildChangeMembersRequest([4]))
      expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
    },
  )

  it('with the rule turned off, the change goes ahead', () => {
    const settings = { changeAfterOwnEntry: false, catchUp: false }
    const bench = createLeaderBench({ term: 4, log: '12', settings }).receive(buildChangeMembersRequest([4]))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
  })
})

describe('one change at a time (Thesis §4.1)', () => {
  it('defers a change until the previous one is committed', () => {
    const bench = createEstablishedLeaderBench().receive(
      buildChangeMembersRequest([4]),
      buildChangeMembersRequest([5]),
    )
    expect(bench.factsOfKind('ChangeHeld')).toMatchObject([{ why: 'AnotherChange' }])
    expect(replies(bench)).toEqual([null])
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3).receive(buildChangeMembersRequest([5]))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4, 5]))
  })

  it('also waits for an earlier leader’s change', () => {
    const bench = createFollowerBench({ term: 3, settings: { catchUp: false, noOp: true } })
    bench
      .receive(
        buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3, 4]), { term: 3, log: '3' }),
      )
      .handle({ kind: 'ElectionTimeout' })
    bench.receive(
      buildRequestVoteReply({ from: 2, term: 4 }),
      buildRequestVoteReply({ from: 3, term: 4 }),
      buildChangeMembersRequest([5]),
    )
    expect(bench.factsOfKind('ChangeHeld')).toMatchObject([{ why: 'AnotherChange' }])
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3).receive(buildChangeMembersRequest([5]))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4, 5]))
  })
})

describe('a configuration takes effect as soon as it is in the log (§6, Thesis §4.1)', () => {
  it.each([
    { servers: 3, add: [4], remove: [], acks: [2, 3], why: 'of four, three' },
    { servers: 4, add: [5], remove: [], acks: [2, 5], why: 'the new one counts for its own addition' },
    { servers: 3, add: [], remove: [3], acks: [2], why: 'of two, two' },
    { servers: 4, add: [], remove: [4], acks: [3], why: 'of three, two' },
    { servers: 2, add: [], remove: [2], acks: [], why: 'one is enough at once' },
    { servers: 1, add: [2], remove: [], acks: [2], why: 'the only one needs the new one' },
  ])('$servers servers, add $add, remove $remove: $why', ({ servers, add, remove, acks }) => {
    const bench = createEstablishedLeaderBench({ servers }).receive(buildChangeMembersRequest(add, remove))
    for (const id of acks) {
      expect([bench.server.commitIndex, replies(bench)]).toEqual([1, []])
      acknowledgeEntries(bench, id)
    }
    expect(bench.server.commitIndex).toBe(2)
    expect(replies(bench)).toEqual([{ kind: 'Done' }])
  })

  it('earlier uncommitted entries also need the new majority', () => {
    const bench = createEstablishedLeaderBench({ servers: 3 }).receive(
      buildClientRequest(),
      buildChangeMembersRequest([4]),
    )
    acknowledgeEntries(bench, 2, 2)
    expect(bench.server.commitIndex).toBe(1)
  })

  it('stops replicating to a removed server and ignores its replies', () => {
    const bench = createEstablishedLeaderBench({ servers: 3 })
      .receive(buildChangeMembersRequest([], [3]))
      .wait(50_000)
    expect(bench.sent('AppendEntries').map(({ to }) => to)).not.toContain(3)
    acknowledgeEntries(bench, 3)
    expect(bench.server.commitIndex).toBe(1)
  })

  it('sends the configuration entry to a new member immediately', () => {
    const bench = createEstablishedLeaderBench({ servers: 3 }).receive(buildChangeMembersRequest([4]))
    const [first] = bench.sent('AppendEntries').filter(({ to }) => to === 4)
    expect(first).toMatchObject({ prevLogIndex: 1, entries: [{ index: 2 }] })
    expect(bench.factsOfKind('EntriesSent').at(-1)).toMatchObject({ to: 4, first: 2, last: 2 })
  })

  it('gives a new member one election timeout to reply (Thesis §6.2)', () => {
    const settings = { checkQuorum: true, heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 }
    const bench = createEstablishedLeaderBench({ servers: 1, settings }).wait(150_000).wait(149_000)
    bench.receive(buildChangeMembersRequest([2])).wait(1000)
    expect(bench.server.role).toBe('leader')
    expect(bench.wait(150_000).server.role).toBe('follower')
  })

  it('a follower adopts it immediately and keeps it across a restart', () => {
    const bench = createFollowerBench({ term: 4 }).receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 4, log: '4' }),
    )
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2]))
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2])
    expect(bench.factsOfKind('ConfigurationAdopted')).toMatchObject([
      { index: 2, oldConfiguration: buildClusterConfiguration([1, 2, 3]) },
    ])
    const again = startServer(serverId(1), initialConfiguration([1, 2, 3].map(serverId)), bench.server)
    expect(again.configurations).toEqual(bench.server.configurations)
  })

  it('adopts a duplicate entry once', () => {
    const request = buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 4, log: '4' })
    const bench = createFollowerBench({ term: 4 }).receive(request, request)
    expect(bench.server.configurations).toHaveLength(2)
  })

  it('ignores a configuration in a refused request', () => {
    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 4, log: '44', prev: 1 }),
    )
    bench.receive(buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 3, log: '3' }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
  })
})

describe('erasing a configuration entry restores the previous configuration (§6)', () => {
  it.each([
    { from: 3, last: [1, 2, 3, 4], why: 'the last one goes' },
    { from: 2, last: [1, 2, 3], why: 'two go' },
    { from: 1, last: [1, 2, 3], why: 'all entries go' },
    { from: 4, last: [1, 2, 3, 4, 5], why: 'a later conflict erases none' },
  ])('a conflict at $from: $why', ({ from, last }) => {
    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3, 4]), { term: 4, log: '4' }),
    )
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3, 4, 5]), {
        term: 4,
        log: '44',
        prev: 2,
      }),
    )
    bench.receive(buildAppendEntries({ term: 4, log: '4444', prev: 3 })).clearEffects()
    bench.receive({
      ...buildAppendEntries({ from: 3, term: 5, log: `${'4'.repeat(from - 1)}5`, prev: from - 1 }),
    })
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration(last))
    expect(bench.server.peers.map(({ id }) => id)).toEqual(last.filter((id) => id !== 1))
    expect(bench.factsOfKind('ConfigurationRolledBack')).toHaveLength(last.length === 5 ? 0 : 1)
  })

  it('adopts a configuration that overwrites the erased one', () => {
    const bench = createFollowerBench({ term: 4 }).receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 4, log: '4' }),
    )
    const request = buildAppendEntries({ from: 3, term: 5, log: '4', prev: 1 })
    bench.receive({
      ...request,
      entries: [buildConfigurationEntry(2, 5, buildClusterConfiguration([1, 2, 3, 5]))],
    })
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 5]))
  })
})

describe('elections use the candidate’s latest configuration (§6)', () => {
  const startElectionOf = (voters: readonly number[]) =>
    createFollowerBench({ term: 4 })
      .receive(buildConfigurationAppendEntries(buildClusterConfiguration(voters), { term: 4, log: '4' }))
      .handle({ kind: 'ElectionTimeout' })

  it('requests votes only from members', () => {
    const bench = startElectionOf([1, 2, 4, 5])
    expect(bench.sent('RequestVote').map(({ to }) => to)).toEqual([2, 4, 5])
  })

  it('ignores votes from non-members', () => {
    const bench = startElectionOf([1, 2, 4]).receive(buildRequestVoteReply({ from: 3, term: 5 }))
    expect(bench.server.role).toBe('candidate')
    expect(bench.receive(buildRequestVoteReply({ from: 4, term: 5 })).server.role).toBe('leader')
  })

  it('a voter checks neither the candidate’s membership nor its own (Thesis §4.2.2)', () => {
    const bench = createFollowerBench({ id: 3, term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { to: 3, term: 4, log: '4' }),
    )
    bench.receive(buildRequestVote({ from: 5, to: 3, term: 5, log: '444' }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ to: 5, voteGranted: true }])
  })

  it('a follower accepts entries from a leader outside its configuration (Thesis §4.1)', () => {
    const bench = createFollowerBench({ id: 3, voters: [] }).receive(
      buildAppendEntries({ from: 1, to: 3, term: 4, log: '44' }),
    )
    expect(bench.log).toBe('44')
  })
})

describe('which servers start elections (Thesis §4.2.2)', () => {
  it('a server without a configuration never times out', () => {
    const bench = createFollowerBench({ id: 4, voters: [] }).wait(10_000_000)
    expect([bench.server.role, bench.effects]).toEqual(['follower', []])
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3, 4]), { to: 4, term: 4, log: '' }),
    )
    expect(bench.server.electionDue).toBe(bench.now + 200_000)
  })

  it('a server without a configuration ignores a forced timeout', () => {
    const bench = createFollowerBench({ id: 4, voters: [] }).handle({ kind: 'ElectionTimeout' })
    expect(bench.factsOfKind('ElectionNotStarted')).toMatchObject([{ why: 'NoConfiguration' }])
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 1, electionDue: Infinity })
  })

  it('a server becomes ineligible when its only configuration is rolled back', () => {
    const bench = createFollowerBench({ id: 4, voters: [] })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3, 4]), { to: 4, term: 4, log: '' }),
    )
    bench.receive(buildAppendEntries({ to: 4, from: 3, term: 5, log: '5' })).wait(200_000)
    expect(bench.factsOfKind('ElectionNotStarted')).toMatchObject([{ why: 'NoConfiguration' }])
  })

  it.each([
    { leaderCommit: 0, starts: true, why: 'its vote may still be needed' },
    { leaderCommit: 2, starts: false, why: 'it knows that it is out' },
  ])('a removed server with commitIndex $leaderCommit: $why', ({ leaderCommit, starts }) => {
    const bench = createFollowerBench({ id: 3, term: 4 })
    bench
      .receive(
        buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), {
          to: 3,
          term: 4,
          log: '4',
          leaderCommit,
        }),
      )
      .wait(200_000)
    expect(bench.server.role).toBe(starts ? 'candidate' : 'follower')
    expect(bench.wait(0).factsOfKind('ElectionNotStarted')).toHaveLength(starts ? 0 : 1)
  })

  it('a removed server can win without its own vote, commit its removal and step down', () => {
    const bench = createFollowerBench({ id: 3, term: 4, settings: { noOp: true } })
    bench
      .receive(
        buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { to: 3, term: 4, log: '4' }),
      )
      .handle({ kind: 'ElectionTimeout' })
    bench.receive(buildRequestVoteReply({ from: 1, to: 3, term: 5 }))
    expect(bench.server.role).toBe('candidate')
    bench.receive(buildRequestVoteReply({ from: 2, to: 3, term: 5 }))
    expect(bench.factsOfKind('BecameLeader')).toMatchObject([{ voters: [1, 2] }])
    acknowledgeEntries(bench, 1)
    expect(bench.server).toMatchObject({ role: 'leader', commitIndex: 0 })
    acknowledgeEntries(bench, 2)
    expect(bench.server).toMatchObject({ role: 'follower', commitIndex: 3, electionDue: Infinity })
  })
})

describe('a leader that removes itself (§6, Thesis §4.2.2)', () => {
  it('leads without counting itself until the change is committed, then steps down', () => {
    const bench = createEstablishedLeaderBench({ servers: 4 }).receive(buildChangeMembersRequest([], [1]))
    acknowledgeEntries(bench, 2).clearEffects().wait(50_000)
    expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([2, 3, 4])
    expect(bench.server).toMatchObject({ role: 'leader', commitIndex: 1 })
    acknowledgeEntries(bench, 3)
    expect(bench.server).toMatchObject({
      role: 'follower',
      commitIndex: 2,
      leaderId: null,
      electionDue: Infinity,
    })
    expect(bench.factsOfKind('Committed')).toMatchObject([{ storedOn: [2, 3] }])
    expect(bench.factsOfKind('SteppedDown')).toMatchObject([{ rule: '§6', why: { kind: 'Removed' } }])
    expect(replies(bench)).toEqual([{ kind: 'Done' }])
  })

  it('with two servers, needs the other server to commit', () => {
    const bench = createEstablishedLeaderBench({ servers: 2 }).receive(buildChangeMembersRequest([], [1]))
    expect(bench.server).toMatchObject({ role: 'leader', commitIndex: 1 })
    expect(acknowledgeEntries(bench, 2).server).toMatchObject({ role: 'follower', commitIndex: 2 })
  })

  it('accepts commands until it steps down', () => {
    const bench = createEstablishedLeaderBench({ servers: 3 }).receive(
      buildChangeMembersRequest([], [1]),
      buildClientRequest(),
    )
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3)
    expect(bench.server).toMatchObject({ role: 'follower', commitIndex: 3 })
  })
})

describe('membership changes during a leadership transfer (Thesis §3.10)', () => {
  it('defers a change during the transfer', () => {
    const bench = createEstablishedLeaderBench()
      .receive(buildClientRequest())
      .handle({ kind: 'Transfer', to: serverId(2) })
    bench.clearEffects().receive(buildChangeMembersRequest([4]))
    expect(bench.factsOfKind('CommandHeldOff')).toHaveLength(1)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
  })

  it('refuses to transfer to a server that is being removed', () => {
    const bench = createEstablishedLeaderBench()
      .receive(buildChangeMembersRequest([], [3]))
      .handle({ kind: 'Transfer', to: serverId(3) })
    expect(bench.factsOfKind('TransferRefused')).toMatchObject([{ why: 'NotAVoter' }])
  })

  it('abandons the transfer if joint consensus removes the target', () => {
    const settings = { membership: 'joint', heartbeatInterval: 10_000_000 } as const
    const bench = createEstablishedLeaderBench({ settings }).receive(buildChangeMembersRequest([], [3]))
    bench.handle({ kind: 'Transfer', to: serverId(3) })
    acknowledgeEntries(bench, 2)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2]))
    expect(bench.clearEffects().wait(300_000).factsOfKind('TransferAbandoned')).toHaveLength(1)
    expect(bench.sent('TimeoutNow')).toEqual([])
    expect(acknowledgeEntries(bench, 2).server).toMatchObject({
      role: 'leader',
      commitIndex: 3,
      transfer: null,
    })
  })
})

it('a direct switch allows two disjoint majorities (§6, Figure 10)', () => {
  const old = createFollowerBench({ id: 1, term: 4 }).handle({ kind: 'ElectionTimeout' })
  old.receive(buildRequestVoteReply({ from: 2, to: 1, term: 5 }))
  const jumped = createFollowerBench({ id: 5, term: 4, voters: [] })
  const log = buildConfigurationAppendEntries(buildClusterConfiguration([3, 4, 5]), {
    to: 5,
    term: 4,
    log: '',
  })
  jumped
    .receive(log)
    .handle({ kind: 'ElectionTimeout' })
    .receive(buildRequestVoteReply({ from: 4, to: 5, term: 5 }))
  expect([old.server, jumped.server]).toMatchObject([
    { role: 'leader', currentTerm: 5 },
    { role: 'leader', currentTerm: 5 },
  ])
})

it('accepts a delayed reply from a server that was removed and added again', () => {
  const bench = createEstablishedLeaderBench().receive(buildChangeMembersRequest([], [3]))
  const [late] = bench.sent('AppendEntries').filter(({ to }) => to === 2)
  acknowledgeEntries(bench, 2).receive(buildChangeMembersRequest([3], [], 10))
  expect(bench.peer(3)).toMatchObject({ matchIndex: 0, nextIndex: 3 })
  if (late === undefined) throw new Error('nothing was sent')
  bench.receive(buildAppendEntriesReply({ ...late, to: serverId(3), prevLogIndex: logIndex(1), entries: [] }))
  expect(bench.peer(3).matchIndex).toBe(1)
})

it('does not adopt a stored configuration again when it is resent with more entries (§5.3)', () => {
  const request = buildConfigurationAppendEntries(buildClusterConfiguration([1, 2]), { term: 4, log: '4' })
  const more = buildAppendEntries({ term: 4, log: '444', prev: 2 }).entries
  const bench = createFollowerBench({ term: 4 }).receive(request, {
    ...request,
    entries: [...request.entries, ...more],
  })
  expect(bench.server.configurations).toHaveLength(2)
  expect(bench.factsOfKind('ConfigurationAdopted')).toHaveLength(1)
})

it('a leader that removes itself sends nothing more once that is committed (§6)', () => {
  const bench = createEstablishedLeaderBench({ servers: 3, settings: { maxEntries: 1 } })
  bench.receive(buildChangeMembersRequest([], [1]), buildClientRequest())
  acknowledgeEntries(bench, 3, 2).clearEffects()
  acknowledgeEntries(bench, 2, 2)
  expect(bench.server.role).toBe('follower')
  expect(bench.sent('AppendEntries')).toEqual([])
})
