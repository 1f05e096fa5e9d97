import { describe, expect, it } from 'vitest'
import { serverId } from '../../base/ids.ts'
import { nextServerTimerDeadline } from '../model/server.ts'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  buildClusterConfiguration,
  createEstablishedLeaderBench,
  getBenchClusterConfiguration,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVoteReply,
  type ServerTestBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'

/** A leader of three with three entries, the last of its own term, that is asked to add `joining`. */
function adding(joining: readonly number[], start: TestServerOptions = {}): ServerTestBench {
  const settings = { catchUp: true, ...start.settings }
  return createEstablishedLeaderBench({ log: '12', ...start, settings }).receive(
    buildChangeMembersRequest(joining),
  )
}

const replies = (bench: ServerTestBench) => bench.sent('ClientReply').map(({ result }) => result)

describe('a new server gets the log before it gets a vote (Thesis §4.2.1)', () => {
  it('replicates the log without changing the configuration', () => {
    const bench = adding([4])
    expect(bench.factsOfKind('CatchUpStarted')).toMatchObject([{ learners: [4], upTo: 3 }])
    expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([4])
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
    const [request] = bench.sent('AppendEntries')
    if (request === undefined) throw new Error('nothing was sent')
    bench
      .clearEffects()
      .receive(buildAppendEntriesReply(request, { conflict: { conflictTerm: null, conflictIndex: 1 } }))
    expect(bench.sent('AppendEntries')).toMatchObject([{ to: 4, prevLogIndex: 0, entries: [{}, {}, {}] }])
  })

  it('promotes a learner that has caught up', () => {
    const bench = acknowledgeEntries(adding([4]), 4)
    expect(bench.factsOfKind('CatchUpRoundDone')).toMatchObject([{ round: 1, isCaughtUp: true }])
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
    expect(bench.peer(4)).toMatchObject({ matchIndex: 3 })
    acknowledgeEntries(acknowledgeEntries(bench, 2), 3)
    expect(replies(bench)).toEqual([{ kind: 'Done' }])
  })

  it('does not promote a learner that is still behind', () => {
    expect(getBenchClusterConfiguration(acknowledgeEntries(adding([4]), 4, 2))).toEqual(
      buildClusterConfiguration([1, 2, 3]),
    )
  })

  it('sends a snapshot if the entries are compacted', () => {
    const bench = adding([4], { log: '12', base: 2 })
    const [request] = bench.sent('AppendEntries')
    if (request === undefined) throw new Error('nothing was sent')
    bench.receive(buildAppendEntriesReply(request, { conflict: { conflictTerm: null, conflictIndex: 1 } }))
    expect(bench.sent('InstallSnapshot')).toMatchObject([{ to: 4, lastIncludedIndex: 2 }])
  })

  it('with an empty log, promotes the learner on its first reply', () => {
    const bench = adding([2], { log: '', servers: 1, settings: { noOp: false, changeAfterOwnEntry: false } })
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1]))
    expect(getBenchClusterConfiguration(acknowledgeEntries(bench, 2))).toEqual(
      buildClusterConfiguration([1, 2]),
    )
  })

  it('with an empty log, does not promote the learner on another server’s reply', () => {
    const bench = adding([4], { log: '', settings: { noOp: false, changeAfterOwnEntry: false } })
    expect(getBenchClusterConfiguration(acknowledgeEntries(bench, 2))).toEqual(
      buildClusterConfiguration([1, 2, 3]),
    )
    expect(getBenchClusterConfiguration(acknowledgeEntries(bench, 4))).toEqual(
      buildClusterConfiguration([1, 2, 3, 4]),
    )
  })

  it('skips catch-up when removing a server', () => {
    const bench = createEstablishedLeaderBench({ settings: { catchUp: true } }).receive(
      buildChangeMembersRequest([], [3]),
    )
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2]))
  })
})

describe('learners have no vote (Thesis §4.2.1)', () => {
  // With two learners, one can be caught up while the change still waits for the other.
  const joint = { membership: 'joint' } as const

  it('do not count toward commits', () => {
    const bench = adding([4, 5], { settings: joint }).receive(buildClientRequest())
    expect(acknowledgeEntries(bench, 4).server.commitIndex).toBe(3)
    acknowledgeEntries(bench, 2)
    expect(bench.factsOfKind('Committed')).toMatchObject([{ last: 4, storedOn: [1, 2] }])
  })

  it('are not asked for votes', () => {
    const bench = adding([4]).receive(buildRequestVoteReply({ term: 5, voteGranted: false }))
    bench.clearEffects().handle({ kind: 'ElectionTimeout' })
    expect(bench.sent('RequestVote').map(({ to }) => to)).toEqual([2, 3])
    bench.receive(buildRequestVoteReply({ from: 4, term: 6 }))
    expect(bench.server.role).toBe('candidate')
  })

  it('cannot be the target of a transfer (Thesis §3.10)', () => {
    const bench = adding([4]).handle({ kind: 'Transfer', to: serverId(4) })
    expect(bench.factsOfKind('TransferRefused')).toMatchObject([{ why: 'NotAVoter' }])
  })

  it('do not confirm reads (Thesis §6.4)', () => {
    const bench = adding([6, 7], { servers: 5, settings: { ...joint, reads: 'readIndex' } })
    bench.receive(buildClientRequest(1, { kind: 'Get', key: 'x' }))
    acknowledgeEntries(acknowledgeEntries(bench, 6), 2)
    expect(replies(bench)).toEqual([])
    acknowledgeEntries(bench, 3)
    expect(replies(bench)).toMatchObject([{ kind: 'Found' }])
  })

  it('receive heartbeats and entries like any follower', () => {
    const bench = acknowledgeEntries(adding([4]), 4, 2)
      .clearEffects()
      .receive(buildClientRequest())
    expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([2, 3, 4])
    bench.clearEffects().wait(50_000)
    expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([2, 3, 4])
  })
})

describe('catch-up rounds (Thesis §4.2.1)', () => {
  it('a round covers the entries present at its start, and a slow round triggers another', () => {
    const bench = adding([4]).wait(149_000).receive(buildClientRequest()).wait(1_000)
    acknowledgeEntries(bench, 4, 3)
    expect(bench.factsOfKind('CatchUpRoundDone')).toMatchObject([
      { round: 1, took: 150_000, isCaughtUp: false },
    ])
    expect(bench.server.change).toMatchObject({ round: 2, upTo: 4, startedAt: bench.now })
    acknowledgeEntries(bench.wait(149_999), 4, 4)
    expect(bench.factsOfKind('CatchUpRoundDone')).toMatchObject([{}, { round: 2, isCaughtUp: true }])
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
  })

  it('a round without new entries ends immediately', () => {
    const bench = acknowledgeEntries(adding([4]).wait(200_000), 4)
    expect(bench.factsOfKind('CatchUpRoundDone')).toMatchObject([
      { round: 1, isCaughtUp: false },
      { round: 2, took: 0, isCaughtUp: true },
    ])
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3, 4]))
  })

  it('waits for the slower of two learners', () => {
    const bench = acknowledgeEntries(adding([4, 5], { settings: { membership: 'joint' } }), 4)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
    expect(getBenchClusterConfiguration(acknowledgeEntries(bench, 5))).toEqual(
      buildClusterConfiguration([1, 2, 3], [1, 2, 3, 4, 5]),
    )
  })

  it('abandons the change after ten slow rounds', () => {
    const bench = adding([4], { settings: { electionTimeoutMin: 150_000, electionTimeoutMax: 400_000 } })
    for (let round = 1; round <= 10; round++) {
      expect(bench.server.change?.round).toBe(round)
      const { length } = bench.server.log
      bench.receive(buildClientRequest(round)).wait(200_000)
      acknowledgeEntries(bench, 4, length)
    }
    expect(bench.factsOfKind('CatchUpGivenUp')).toMatchObject([{ learners: [4], rounds: 10 }])
    expect(replies(bench)).toEqual([{ kind: 'ChangeRefused', why: 'NotCaughtUp' }])
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
  })

  it('times out an unresponsive learner without blocking commits', () => {
    const bench = adding([4], { settings: { electionTimeoutMax: 300_000 } }).receive(buildClientRequest())
    expect(acknowledgeEntries(bench, 2).server.commitIndex).toBe(4)
    bench.wait(2_999_999)
    expect(bench.server.change).not.toBe(null)
    bench.receive(buildChangeMembersRequest([5], [], 10))
    expect(bench.factsOfKind('ChangeHeld')).toMatchObject([{ why: 'CatchingUp' }])
    bench.wait(1).clearEffects()
    expect(bench.server.change).toBe(null)
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2, 3])
    bench.wait(50_000)
    expect(bench.sent('AppendEntries').map(({ to }) => to)).toEqual([2, 3])
    bench.receive(buildChangeMembersRequest([5], [], 11))
    expect(bench.factsOfKind('CatchUpStarted')).toMatchObject([{ learners: [5] }])
  })
})

describe('interrupted catch-up', () => {
  it('a deposed leader drops its learners and rejects the request', () => {
    const bench = adding([4]).receive(buildRequestVoteReply({ term: 5, voteGranted: false }))
    expect(bench.server).toMatchObject({ role: 'follower', change: null })
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2, 3])
    expect(bench.sent('ClientReply')).toMatchObject([{ serial: 9, result: null, leader: null }])
  })

  it('during a transfer of leadership, no server becomes a member (Thesis §3.10)', () => {
    const bench = adding([4], { settings: { heartbeatInterval: 10_000_000 } })
    bench.handle({ kind: 'Transfer', to: serverId(2) })
    acknowledgeEntries(bench, 4)
    expect(getBenchClusterConfiguration(bench)).toEqual(buildClusterConfiguration([1, 2, 3]))
    bench.wait(300_000)
    expect(bench.server.transfer).toBe(null)
    expect(getBenchClusterConfiguration(acknowledgeEntries(bench, 4))).toEqual(
      buildClusterConfiguration([1, 2, 3, 4]),
    )
  })
})

it('the catch-up timeout is included in the server’s next deadline', () => {
  const settings = { catchUp: true, heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 }
  const bench = createEstablishedLeaderBench({ settings }).receive(buildChangeMembersRequest([4]))
  expect(nextServerTimerDeadline(bench.server)).toBe(bench.now + 3_000_000)
})
