import { describe, expect, it } from 'vitest'
import { serverId } from '../../base/ids.ts'
import type { RequestVote } from '../model/messages.ts'
import { nextServerTimerDeadline } from '../model/server.ts'
import {
  acknowledgeEntries,
  buildChangeMembersRequest,
  createEstablishedLeaderBench,
} from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildClientRequest,
  buildRequestVote,
  buildTimeoutNow,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  createPreCandidateBench,
  type ServerTestBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'
import {
  buildInstallSnapshotReply,
  createSnapshotSenderBench,
  lastMessageSentToServer2,
} from '../testing/snapshot-fixtures.ts'

const transfer = (bench: ServerTestBench, to: number): ServerTestBench =>
  bench.handle({ kind: 'Transfer', to: serverId(to) })

/** A leader of term 4. S2 has its whole log, S3 nothing yet. */
const leading = (start: TestServerOptions = {}): ServerTestBench =>
  acknowledgeEntries(
    createLeaderBench({ term: 4, log: '13', ...start }).receive(buildClientRequest()),
    2,
  ).clearEffects()

describe('leadership transfer (Thesis §3.10)', () => {
  it('sends TimeoutNow immediately to an up-to-date target', () => {
    const bench = transfer(leading(), 2)
    expect(bench.sent('TimeoutNow')).toMatchObject([{ from: 1, to: 2, term: 4, leader: 1 }])
    expect(bench.factsOfKind('TransferStarted')).toMatchObject([
      { to: 2, behind: false, rule: 'Thesis §3.10' },
    ])
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 4 })
  })

  it('brings a lagging target up to date first', () => {
    const bench = transfer(leading(), 3)
    expect(bench.sent('TimeoutNow')).toEqual([])
    expect(bench.factsOfKind('TransferStarted')).toMatchObject([{ to: 3, behind: true }])
    expect(bench.sent('AppendEntries')).toMatchObject([{ to: 3, entries: [{ index: 3 }] }])
    expect(acknowledgeEntries(bench, 3, 2).sent('TimeoutNow')).toEqual([])
    expect(acknowledgeEntries(bench, 3, 3).sent('TimeoutNow')).toMatchObject([{ to: 3, term: 4 }])
  })

  it('sends TimeoutNow once, and only to the target', () => {
    const bench = acknowledgeEntries(transfer(leading({ servers: 4 }), 3), 4)
    expect(bench.sent('TimeoutNow')).toEqual([])
    acknowledgeEntries(acknowledgeEntries(bench, 3), 3)
    expect(bench.sent('TimeoutNow')).toMatchObject([{ to: 3 }])
  })

  it('does not resend TimeoutNow when C-new is appended (§6)', () => {
    const bench = leading({ servers: 5, settings: { membership: 'joint', changeAfterOwnEntry: false } })
    acknowledgeEntries(bench, 3).clearEffects()
    bench.receive(buildChangeMembersRequest([], [5]))
    transfer(acknowledgeEntries(bench, 2), 2)
    expect(bench.sent('TimeoutNow')).toHaveLength(1)
    acknowledgeEntries(acknowledgeEntries(bench, 3), 2)
    expect(bench.log).toBe('13444')
    expect(bench.server.transfer).toMatchObject({ to: 2, told: true })
    expect(bench.sent('TimeoutNow')).toHaveLength(1)
  })

  it('sends a needed snapshot and the following entries first (§7)', () => {
    const bench = transfer(createSnapshotSenderBench(), 2)
    expect(bench.sent('TimeoutNow')).toEqual([])
    bench.receive(buildInstallSnapshotReply(lastMessageSentToServer2(bench, 'InstallSnapshot')))
    expect(bench.sent('TimeoutNow')).toEqual([])
    expect(acknowledgeEntries(bench, 2).sent('TimeoutNow')).toMatchObject([{ to: 2 }])
  })

  it('does not resend entries that are in flight (Thesis §10.2.2)', () => {
    const bench = leading({ settings: { pipeline: 4 } })
      .receive(buildClientRequest(2))
      .clearEffects()
    transfer(bench, 2)
    expect(bench.sent('AppendEntries')).toEqual([])
    expect(acknowledgeEntries(bench, 2).sent('TimeoutNow')).toMatchObject([{ to: 2 }])
  })

  it.each([
    ['to itself', leading(), 1, 'Itself'],
    ['to a non-member', leading(), 9, 'NotAVoter'],
    ['by a follower', createFollowerBench({ term: 4 }), 2, 'NotLeader'],
    ['by a candidate', createCandidateBench({ term: 4 }), 2, 'NotLeader'],
    ['while another is under way', transfer(leading(), 2).clearEffects(), 3, 'UnderWay'],
    ['while the same one is under way', transfer(leading(), 2).clearEffects(), 2, 'UnderWay'],
  ])('is refused %s', (_, bench, to, why) => {
    const { transfer: was, isLeaseDisabled } = bench.server
    expect(transfer(bench, to).sent('TimeoutNow')).toEqual([])
    expect(bench.factsOfKind('TransferRefused')).toMatchObject([{ to, why }])
    expect(bench.server).toMatchObject({ transfer: was, isLeaseDisabled })
  })

  it('is refused to a learner (Thesis §4.2.1)', () => {
    const bench = leading({ settings: { changeAfterOwnEntry: false } }).receive(
      buildChangeMembersRequest([4]),
    )
    expect(bench.server.peers.map(({ id }) => id)).toEqual([2, 3, 4])
    expect(transfer(acknowledgeEntries(bench, 4, 2), 4).factsOfKind('TransferRefused')).toMatchObject([
      { why: 'NotAVoter' },
    ])
  })
})

describe('the leader accepts no new requests during a transfer (Thesis §3.10)', () => {
  it.each([
    ['a command', buildClientRequest(7), 'log'],
    ['a get through the log', buildClientRequest(7, { kind: 'Get', key: 'x' }), 'log'],
    ['a get by ReadIndex', buildClientRequest(7, { kind: 'Get', key: 'x' }), 'readIndex'],
    ['a get by lease', buildClientRequest(7, { kind: 'Get', key: 'x' }), 'lease'],
    ['a session', buildClientRequest(7, { kind: 'OpenSession' }), 'log'],
    ['a change of members', buildChangeMembersRequest([4], [], 7), 'log'],
  ] as const)('rejects %s', (_, request, reads) => {
    const bench = transfer(leading({ settings: { reads } }), 3).clearEffects()
    bench.receive(request)
    expect(bench.log).toBe('134')
    expect(bench.server).toMatchObject({ reads: [], change: null })
    expect(bench.sent('ClientReply')).toMatchObject([{ serial: 7, result: null, leader: 1 }])
    expect(bench.factsOfKind('CommandHeldOff')).toMatchObject([{ to: 3, rule: 'Thesis §3.10' }])
  })

  it('still answers earlier commands', () => {
    const bench = transfer(leading().receive(buildClientRequest(7)), 2)
    expect(acknowledgeEntries(bench, 2).sent('ClientReply')).toMatchObject([
      { serial: 7, result: { kind: 'Done' } },
    ])
  })

  it('abandons the transfer after an election timeout and accepts commands again', () => {
    const bench = transfer(leading(), 3)
    bench.wait(299_999).receive(buildClientRequest(7))
    expect(bench.log).toBe('134')
    bench.clearEffects().wait(1).receive(buildClientRequest(8))
    expect(bench.factsOfKind('TransferAbandoned')).toMatchObject([{ to: 3 }])
    expect(bench.server).toMatchObject({ role: 'leader', transfer: null })
    expect(bench.log).toBe('1344')
  })

  it('does not resume an abandoned transfer when the target catches up', () => {
    const bench = transfer(leading(), 3).wait(300_000)
    expect(acknowledgeEntries(bench, 3).sent('TimeoutNow')).toEqual([])
  })

  it('allows a new transfer after abandoning one', () => {
    const bench = transfer(leading(), 3).wait(300_000).clearEffects()
    expect(transfer(bench, 2).sent('TimeoutNow')).toMatchObject([{ to: 2 }])
  })

  it('clears the transfer on stepping down', () => {
    const bench = transfer(leading(), 2).receive({
      ...buildRequestVote({ term: 5, log: '134' }),
      transfer: true,
    })
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 5, votedFor: 2, transfer: null })
    bench.clearEffects().receive(buildClientRequest(7))
    expect(bench.factsOfKind('CommandRedirected')).toHaveLength(1)
  })
})

describe('the target starts an election at once (Thesis §3.10)', () => {
  const both = { preVote: true, checkQuorum: true }
  const target = (settings: TestServerOptions['settings'] = {}) =>
    createFollowerBench({ term: 4, log: '13', settings })
      .receive(buildAppendEntries({ term: 4, log: '13', prev: 2 }))
      .clearEffects()

  it.each([
    ['with default settings', {}],
    ['skipping PreVote', both],
  ])('%s', (_, settings) => {
    const bench = target(settings).receive(buildTimeoutNow({ term: 4 }))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5, votedFor: 1 })
    expect(bench.sent('PreVote')).toEqual([])
    expect(bench.sent('RequestVote')).toMatchObject([2, 3].map((to) => ({ to, term: 5, transfer: true })))
    expect(bench.factsOfKind('TimeoutNowTaken')).toMatchObject([{ leader: 2 }])
    expect(bench.effects.find(({ kind }) => kind !== 'emitted')).toMatchObject({ kind: 'stored', term: 5 })
  })

  it('wins even though the voters have an active leader', () => {
    const two = target(both).receive(buildTimeoutNow({ term: 4 }))
    const [request] = two.sent('RequestVote').filter(({ to }) => to === 3)
    const three = createFollowerBench({ id: 3, term: 4, log: '13', settings: both })
    three.receive(buildAppendEntries({ to: 3, term: 4, log: '13', prev: 2 })).receive(request as RequestVote)
    expect(two.receive(...three.sent('RequestVoteReply')).server).toMatchObject({
      role: 'leader',
      currentTerm: 5,
    })
  })

  it('keeps the transfer flag on retries', () => {
    const bench = target(both)
      .receive(buildTimeoutNow({ term: 4 }))
      .clearEffects()
      .wait(80_000)
    expect(bench.sent('RequestVote')).toMatchObject([{ transfer: true }, { transfer: true }])
  })

  it('treats its next election as a normal one', () => {
    const bench = target(both)
      .receive(buildTimeoutNow({ term: 4 }))
      .clearEffects()
      .wait(200_000)
    expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 5 })
    const other = target({ checkQuorum: true })
      .receive(buildTimeoutNow({ term: 4 }))
      .clearEffects()
      .wait(200_000)
    expect(other.sent('RequestVote')).toMatchObject([
      { term: 6, transfer: false },
      { term: 6, transfer: false },
    ])
  })

  it('ignores a duplicate TimeoutNow as stale', () => {
    const bench = target().receive(buildTimeoutNow({ term: 4 }), buildTimeoutNow({ term: 4 }))
    expect(bench.server.currentTerm).toBe(5)
    expect(bench.factsOfKind('TimeoutNowIgnored')).toMatchObject([{ why: 'StaleTerm' }])
  })

  it.each([
    ['late', target().receive(buildAppendEntries({ from: 3, term: 6 })), 'StaleTerm'],
    ['a leader', createLeaderBench({ term: 4 }), 'Leader'],
    ['without a configuration', createFollowerBench({ servers: 0, term: 4 }), 'NotAMember'],
  ])('%s: ignored', (_, bench, why) => {
    const { currentTerm, role } = bench.clearEffects().server
    bench.receive(buildTimeoutNow({ term: 4 }))
    expect(bench.server).toMatchObject({ currentTerm, role })
    expect(bench.factsOfKind('TimeoutNowIgnored')).toMatchObject([{ leader: 2, why }])
    expect(bench.sent('RequestVote')).toEqual([])
  })

  it.each([
    ['follower', createFollowerBench],
    ['pre-candidate', createPreCandidateBench],
    ['leader', createLeaderBench],
  ])('a %s in an earlier term adopts the leader’s term first (§5.1)', (_, make) => {
    const bench = make({ term: 3 })
      .clearEffects()
      .receive(buildTimeoutNow({ term: 4 }))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5 })
    expect(bench.factsOfKind('TermAdopted')).toMatchObject([{ oldTerm: 3, term: 4, message: 'TimeoutNow' }])
  })

  it('a server alone is its own majority', () => {
    const bench = createFollowerBench({ term: 3, servers: 1 }).receive(buildTimeoutNow({ term: 4 }))
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 5 })
  })
})

it('a target that has not answered yet counts as behind', () => {
  const bench = createEstablishedLeaderBench({ settings: { pipeline: 4 } }).receive(buildClientRequest())
  expect(bench.peer(2)).toMatchObject({ matchIndex: 1, nextIndex: 3 })
  bench.handle({ kind: 'Transfer', to: serverId(2) })
  expect(bench.factsOfKind('TransferStarted')).toMatchObject([{ to: 2, behind: true }])
  expect(bench.sent('TimeoutNow')).toEqual([])
})

it('the transfer timeout is included in the server’s next deadline', () => {
  const settings = { heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 }
  const bench = createEstablishedLeaderBench({ settings }).handle({ kind: 'Transfer', to: serverId(2) })
  expect(nextServerTimerDeadline(bench.server)).toBe(bench.now + 300_000)
})
