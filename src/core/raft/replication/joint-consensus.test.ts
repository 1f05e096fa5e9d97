import { describe, expect, it } from 'vitest'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  buildClusterConfiguration,
  buildConfigurationAppendEntries,
  createEstablishedLeaderBench,
  getBenchClusterConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildClientRequest,
  buildRequestVoteReply,
  createFollowerBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'

const replies = (bench: ServerTestBench) => bench.sent('ClientReply').map(({ result }) => result)

/** The leader of three servers, just after it has started a joint consensus change. */
const changing = (add: readonly number[], remove: readonly number[], settings = {}) =>
  createEstablishedLeaderBench({ settings: { membership: 'joint', ...settings } }).receive(
    buildChangeMembersRequest(add, remove),
  )

describe('elections in joint consensus need both majorities (§6)', () => {
  it.each([
    { votes: [2], leads: false, why: 'one of each, and itself in both' },
    { votes: [2, 3], leads: false, why: 'all the old ones' },
    { votes: [4, 5], leads: false, why: 'all the new ones, a majority of the union' },
    { votes: [4, 5, 6], leads: false, why: 'no old one but itself' },
    { votes: [2, 4, 5], leads: true, why: 'two of three, and three of four' },
    { votes: [2, 3, 4], leads: false, why: 'four of six, but two of the four new ones' },
  ])('from 1, 2, 3 to 1, 4, 5, 6, with votes from $votes: $why', ({ votes, leads }) => {
    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3], [1, 4, 5, 6]), {
        term: 4,
        log: '4',
      }),
    )
    bench.handle({ kind: 'ElectionTimeout' })
    bench.receive(...votes.map((from) => buildRequestVoteReply({ from, term: 5 })))
    expect(bench.server.role).toBe(leads ? 'leader' : 'candidate')
  })

  it('reports a separate tally for each set', () => {
    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3], [1, 4, 5, 6]), {
        term: 4,
        log: '4',
      }),
    )
    bench.handle({ kind: 'ElectionTimeout' }).receive(buildRequestVoteReply({ from: 4, term: 5 }))
    expect(bench.factsOfKind('VoteCounted')).toMatchObject([
      { votes: 1, needed: 2, joint: { votes: 2, needed: 3 } },
    ])
  })
})

describe('commitment in joint consensus needs both majorities (§6)', () => {
  it.each([
    { acks: [2, 3], committed: false, why: 'all the old ones' },
    { acks: [4, 5, 6], committed: false, why: 'all the new ones' },
    { acks: [2, 4], committed: false, why: 'one of two new ones that are needed besides' },
    { acks: [2, 4, 5], committed: true, why: 'two of three, and three of four' },
  ])('from 1, 2, 3 to 1, 4, 5, 6, stored on $acks: $why', ({ acks, committed }) => {
    const bench = changing([4, 5, 6], [2, 3])
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3], [1, 4, 5, 6]))
    for (const id of acks) acknowledgeEntries(bench, id, 2)
    expect(bench.server.commitIndex >= 2).toBe(committed)
  })
})

describe('the transition from C-old to C-new (§6, Figure 11)', () => {
  it('appends C-new only once C-old,new is committed', () => {
    const bench = acknowledgeEntries(changing([4], [3]), 4)
    expect(bench.factsOfKind('ConfigurationAppended')).toHaveLength(1)
    acknowledgeEntries(bench, 2)
    expect(bench.factsOfKind('ConfigurationAppended')).toMatchObject([
      { index: 2, configuration: buildClusterConfiguration([1, 2, 3], [1, 2, 4]) },
      { index: 3, configuration: buildClusterConfiguration([1, 2, 4]) },
    ])
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2, 4])
    expect(replies(bench)).toEqual([])
    expect(acknowledgeEntries(bench, 4).server.commitIndex).toBe(3)
    expect(replies(bench)).toEqual([{ kind: 'Done' }])
  })

  it('replies to the client even if C-old,new has been compacted', () => {
    const bench = changing([4], [3], { snapshotAt: 1 })
    acknowledgeEntries(acknowledgeEntries(bench, 4).wait(0), 2).wait(0)
    expect(bench.server.log.lastCompactedIndex).toBe(2)
    acknowledgeEntries(bench, 4)
    expect(replies(bench)).toEqual([{ kind: 'Done' }])
  })

  it('defers other changes until C-new is committed', () => {
    const bench = changing([4], []).receive(buildChangeMembersRequest([5], [], 10))
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3).receive(buildChangeMembersRequest([5], [], 11))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
    expect(bench.factsOfKind('ChangeHeld')).toMatchObject([
      { why: 'AnotherChange' },
      { why: 'AnotherChange' },
    ])
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3).receive(buildChangeMembersRequest([5], [], 12))
    expect(getBenchClusterConfiguration(bench)).toEqual(
      buildClusterConfiguration([1, 2, 3, 4], [1, 2, 3, 4, 5]),
    )
  })

  it('completes even if the membership setting changes midway', () => {
    const bench = changing([4], []).change({ membership: 'single' })
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
  })

  it('client commands also need both majorities', () => {
    const bench = changing([4, 5], [2, 3]).receive(buildClientRequest())
    acknowledgeEntries(acknowledgeEntries(bench, 4), 5)
    expect(bench.server.commitIndex).toBe(1)
    expect(acknowledgeEntries(bench, 2).server.commitIndex).toBe(3)
  })
})

describe('a leader that is not in C-new (§6)', () => {
  it('leads until C-new is committed, without counting itself', () => {
    const bench = changing([4], [1])
    acknowledgeEntries(acknowledgeEntries(bench, 2), 4)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([2, 3, 4]))
    expect(bench.server).toMatchObject({ role: 'leader', commitIndex: 2 })
    expect(acknowledgeEntries(bench, 2).server).toMatchObject({ role: 'leader', commitIndex: 2 })
    expect(acknowledgeEntries(bench, 3).server).toMatchObject({
      role: 'follower',
      commitIndex: 3,
      electionDue: Infinity,
    })
    expect(bench.factsOfKind('SteppedDown')).toMatchObject([{ why: { kind: 'Removed' } }])
  })

  it('counts itself in C-old during joint consensus', () => {
    const bench = changing([4], [1])
    acknowledgeEntries(acknowledgeEntries(bench, 3), 4)
    expect(bench.factsOfKind('Committed').at(-1)).toMatchObject({ last: 2, storedOn: [1, 3, 4] })
  })
})

describe('joint consensus across a leader change (§6)', () => {
  /** A follower of the leader that began the change from 1, 2, 3 to 1, 2, 4 becomes leader of term 5. */
  function successor(leaderCommit: number): ServerTestBench {
    const bench = createFollowerBench({
      term: 4,
      settings: { noOp: true, catchUp: false, membership: 'joint' },
    })
    const joint = buildClusterConfiguration([1, 2, 3], [1, 2, 4])
    bench.receive(buildConfigurationAppendEntries(joint, { from: 3, term: 4, log: '4', leaderCommit }))
    bench.handle({ kind: 'ElectionTimeout' }).receive(buildRequestVoteReply({ from: 2, term: 5 }))
    expect(bench.server.role).toBe('leader')
    return bench
  }

  it('the new leader appends C-new once C-old,new is committed', () => {
    const bench = successor(1)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3], [1, 2, 4]))
    acknowledgeEntries(bench, 2)
    expect(bench.log).toBe('4455')
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 4]))
    expect(acknowledgeEntries(bench, 2).server.commitIndex).toBe(4)
  })

  it('the new leader appends C-new immediately if C-old,new is already committed', () => {
    const bench = successor(2)
    expect(bench.log).toBe('4455')
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 4]))
    expect(acknowledgeEntries(bench, 2).server.commitIndex).toBe(4)
  })

  it('reverts to C-old if the next leader lacks C-old,new', () => {
    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3], [1, 4, 5]), { term: 4, log: '4' }),
    )
    bench.receive(buildAppendEntries({ from: 3, term: 5, log: '45', prev: 1 }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
  })

  it('reverts to C-old,new if C-new is erased', () => {
    const bench = createFollowerBench({ term: 4 })
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3], [1, 4, 5]), { term: 4, log: '4' }),
    )
    bench.receive(
      buildConfigurationAppendEntries(buildClusterConfiguration([1, 4, 5]), { term: 4, log: '44', prev: 2 }),
    )
    bench.receive(buildAppendEntries({ from: 3, term: 5, log: '445', prev: 2 }))
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3], [1, 4, 5]))
  })
})

it('a server that C-new leaves out is sent nothing, even if its own answer committed C-old,new', () => {
  const bench = createEstablishedLeaderBench({ servers: 4, settings: { membership: 'joint' } }).receive(
    buildChangeMembersRequest([], [4]),
  )
  acknowledgeEntries(acknowledgeEntries(bench, 2).clearEffects(), 4)
  expect(bench.factsOfKind('ConfigurationAppended')).toMatchObject([{ configuration: { next: null } }])
  expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([2, 3])
})

it('while C-new is not committed, the change is still open', () => {
  const settings = { membership: 'joint', catchUp: false, changeAfterOwnEntry: false } as const
  const bench = createFollowerBench({ term: 4, settings })
  bench.receive(
    buildConfigurationAppendEntries(buildClusterConfiguration([1, 2, 3], [1, 2]), {
      term: 4,
      log: '4',
      leaderCommit: 2,
    }),
  )
  bench.handle({ kind: 'ElectionTimeout' })
  bench.receive(
    buildRequestVoteReply({ from: 2, term: 5 }),
    buildRequestVoteReply({ from: 3, term: 5 }),
    buildChangeMembersRequest([4]),
  )
  expect(bench.factsOfKind('ChangeHeld')).toMatchObject([{ why: 'AnotherChange' }])
})
