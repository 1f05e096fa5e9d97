import { describe, expect, it } from 'vitest'
import { logIndex, micros, serverId } from '../../base/ids.ts'
import { createConfiguration } from '../model/configuration.ts'
import { nextServerTimerDeadline, syncPeersWithConfiguration } from '../model/server.ts'
import { buildChangeMembersRequest, createEstablishedLeaderBench } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildPreVote,
  buildPreVoteReply,
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'
import { buildInstallSnapshot } from '../testing/snapshot-fixtures.ts'

const settings = { checkQuorum: true }
/** Long heartbeat and retry intervals, so that only the quorum timer fires. */
const quiet = { ...settings, heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 }

/** Sends a heartbeat and delivers replies from the given followers. */
function hear(bench: ServerTestBench, ...ids: readonly number[]): ServerTestBench {
  bench.clearEffects().handle({ kind: 'Heartbeat' })
  const asked = bench.sent('AppendEntries').filter(({ to }) => ids.includes(to))
  return bench.receive(...asked.map((request) => buildAppendEntriesReply(request)))
}

/** Replaces the leader’s configuration without appending an entry. */
function regroup(
  { server, now }: ServerTestBench,
  voters: readonly number[],
  next: readonly number[] | null = null,
): void {
  const of = (ids: readonly number[]) => ids.map((id) => serverId(id))
  const configuration =
    next === null ? createConfiguration(of(voters)) : { voters: of(voters), next: of(next) }
  server.configurations = [...server.configurations, { index: logIndex(1), configuration }]
  syncPeersWithConfiguration(server, now)
}

describe('a leader that hears from no majority steps down (Thesis §6.2)', () => {
  it.each([
    { servers: 2, heard: [], stays: false },
    { servers: 2, heard: [2], stays: true },
    { servers: 3, heard: [], stays: false },
    { servers: 3, heard: [3], stays: true },
    { servers: 4, heard: [2], stays: false },
    { servers: 4, heard: [2, 4], stays: true },
    { servers: 5, heard: [5], stays: false },
    { servers: 5, heard: [2, 5], stays: true },
    { servers: 1, heard: [], stays: true },
  ])('$servers servers, replies from $heard: stays leader is $stays', ({ servers, heard, stays }) => {
    const bench = createLeaderBench({ term: 4, servers, settings: quiet })
    hear(bench.wait(150_000).wait(1000), ...heard).wait(149_000)
    expect(bench.server.role).toBe(stays ? 'leader' : 'follower')
    expect(bench.factsOfKind('SteppedDown')).toMatchObject(
      stays ? [] : [{ term: 4, rule: 'Thesis §6.2', why: { kind: 'NoQuorum', heard } }],
    )
  })

  it('keeps its term and vote, clears leaderId and starts an election timer', () => {
    const { server, now } = createLeaderBench({ term: 4, servers: 3, settings: quiet })
      .wait(150_000)
      .wait(150_000)
    expect(server).toMatchObject({ role: 'follower', currentTerm: 4, votedFor: 1, leaderId: null })
    expect(server.electionDue).toBe(now + 200_000)
  })

  it('a leader stays as long as it gets answers', () => {
    const bench = createLeaderBench({ term: 4, servers: 3, settings })
    for (let i = 0; i < 40; i++) hear(bench.wait(50_000), 2)
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 4 })
  })

  it('counts a refused AppendEntries as contact', () => {
    const bench = createLeaderBench({ term: 4, log: '13', servers: 3, settings: quiet })
      .wait(150_000)
      .wait(1000)
    bench.handle({ kind: 'Heartbeat' })
    const conflict = { conflictTerm: null, conflictIndex: 1 }
    bench.receive(
      ...bench.sent('AppendEntries').map((request) => buildAppendEntriesReply(request, { conflict })),
    )
    expect(bench.wait(149_000).server.role).toBe('leader')
  })

  it('does not count replies to requests from an earlier term', () => {
    const bench = createLeaderBench({ term: 4, servers: 3, settings: quiet }).wait(150_000).wait(1000)
    bench.receive(buildAppendEntriesReply(buildAppendEntries({ from: 1, to: 2, term: 3 }), { term: 3 }))
    bench.receive(buildAppendEntriesReply(buildAppendEntries({ from: 1, to: 2, term: 3 }), { term: 4 }))
    expect(bench.wait(149_000).server.role).toBe('follower')
  })

  it('does not count vote requests, votes or client requests', () => {
    const bench = createLeaderBench({ term: 4, servers: 3, settings: quiet }).wait(150_000).wait(1000)
    bench.receive(
      buildRequestVote({ term: 4 }),
      buildPreVote({ term: 5 }),
      buildRequestVoteReply({ term: 4 }),
      buildClientRequest(),
    )
    expect(bench.wait(149_000).server.role).toBe('follower')
  })

  it('learners do not count (Thesis §4.2.1)', () => {
    const start = { term: 4, log: '1', settings: { ...quiet, changeAfterOwnEntry: false } }
    const bench = createLeaderBench(start).receive(
      buildClientRequest(1, { kind: 'ChangeMembers', add: [serverId(4)], remove: [] }),
    )
    expect(bench.server.change?.learners).toEqual([4])
    const conflict = { conflictTerm: null, conflictIndex: 1 } // the learner replies with an empty log
    const [asked] = bench.sent('AppendEntries').filter(({ to }) => to === 4)
    if (asked === undefined) throw new Error('nothing was sent to S4')
    bench.wait(150_000).wait(1000).clearEffects().receive(buildAppendEntriesReply(asked, { conflict }))
    expect(bench.wait(149_000).server.role).toBe('follower')
    expect(bench.factsOfKind('SteppedDown')).toMatchObject([{ why: { kind: 'NoQuorum', heard: [] } }])
  })

  it.each([
    { heard: [2, 3], stays: false, why: 'a majority of the union, and of the old ones, only' },
    { heard: [4, 5], stays: false, why: 'a majority of the union, and of the new ones, only' },
    { heard: [2, 4], stays: true, why: 'with itself, two of three in both' },
  ])('in joint consensus, $heard: $stays, $why (§6)', ({ heard, stays }) => {
    const bench = createLeaderBench({ term: 4, servers: 3, settings: quiet })
    regroup(bench, [1, 2, 3], [1, 4, 5])
    hear(bench.wait(150_000).wait(1000), ...heard).wait(149_000)
    expect(bench.server.role).toBe(stays ? 'leader' : 'follower')
  })

  it('a non-voting leader does not count itself', () => {
    const bench = createLeaderBench({ term: 4, servers: 3, settings: quiet }).wait(150_000)
    regroup(bench, [2, 3])
    expect(hear(bench.wait(1000), 2).wait(149_000).server.role).toBe('follower')
  })

  it('gives a newly added voter one election timeout to reply', () => {
    const bench = createLeaderBench({
      term: 4,
      servers: 1,
      settings: { ...quiet, catchUp: false, noOp: true },
    }).wait(149_000)
    bench.receive(buildClientRequest(1, { kind: 'ChangeMembers', add: [serverId(2)], remove: [] }))
    expect(bench.wait(1000).server.role).toBe('leader')
    expect(bench.wait(150_000).server.role).toBe('follower')
  })

  it('clears pending leader work on stepping down', () => {
    const bench = createLeaderBench({
      term: 4,
      servers: 3,
      settings: { ...quiet, reads: 'readIndex', noOp: true },
    })
    hear(bench, 2)
      .clearEffects()
      .receive(buildClientRequest(7, { kind: 'Get', key: 'x' }))
    bench
      .wait(150_000)
      .handle({ kind: 'Transfer', to: serverId(2) })
      .clearEffects()
      .wait(150_000)
    expect(bench.server).toMatchObject({ role: 'follower', transfer: null, change: null, reads: [] })
    expect(bench.server).toMatchObject({ quorumDue: Infinity, batchDue: Infinity })
    expect(bench.sent('ClientReply')).toMatchObject([{ serial: 7, result: null, leader: null }])
    expect(bench.sent('AppendEntries')).toEqual([])
  })

  it('stops the quorum timer when deposed by a later term', () => {
    const bench = createLeaderBench({ term: 4, settings: quiet })
    bench.receive(buildRequestVoteReply({ term: 5, voteGranted: false, requestTerm: 4 }))
    expect(bench.server).toMatchObject({ role: 'follower', quorumDue: Infinity })
  })

  it('stays leader when CheckQuorum is disabled', () => {
    const bench = createLeaderBench({ term: 4, servers: 3 })
    for (let i = 0; i < 9; i++) bench.wait(150_000)
    expect(bench.server.role).toBe('leader')
  })

  it('can be enabled and disabled in the middle of a term', () => {
    const bench = createLeaderBench({ term: 4, servers: 3 })
    for (let i = 0; i < 9; i++) bench.wait(50_000)
    bench.change(settings)
    expect(bench.wait(50_000).server.role).toBe('leader')
    hear(bench, 2)
    expect(bench.wait(150_000).server.role).toBe('leader')
    bench.change({ checkQuorum: false })
    expect(bench.wait(150_000).wait(150_000).server.role).toBe('leader')
    bench.change(settings)
    expect(bench.wait(50_000).wait(150_000).server.role).toBe('follower')
  })
})

describe('a server that hears a leader disregards candidates (Thesis §4.2.3)', () => {
  /** A follower in term 4 that last heard from its leader S3 `ago` microseconds ago. */
  const hearing = (ago: number, on = settings) =>
    createFollowerBench({ term: 4, log: '13', settings: on })
      .receive(buildAppendEntries({ from: 3, term: 4, log: '13', prev: 2 }))
      .wait(ago)
      .clearEffects()

  it('refuses the vote without adopting the higher term', () => {
    const bench = hearing(149_999)
    const { electionDue } = bench.server
    bench.receive(buildRequestVote({ term: 9, log: '139' }))
    expect(bench.server).toMatchObject({ currentTerm: 4, votedFor: null, leaderId: 3, electionDue })
    const answer = { to: 2, term: 4, requestTerm: 9, voteGranted: false }
    expect(bench.sent('RequestVoteReply')).toMatchObject([answer])
    expect(bench.factsOfKind('VoteRefused')).toMatchObject([
      { candidate: 2, term: 9, rule: 'Thesis §4.2.3', why: { kind: 'HearsLeader', leader: 3 } },
    ])
    expect(bench.effects.some(({ kind }) => kind === 'stored')).toBe(false)
  })

  it('votes again after the minimum election timeout', () => {
    const bench = hearing(150_000).receive(buildRequestVote({ term: 5, log: '13' }))
    expect(bench.server).toMatchObject({ currentTerm: 5, votedFor: 2 })
  })

  it('counts InstallSnapshot as leader contact', () => {
    const bench = createFollowerBench({ term: 4, settings }).wait(160_000)
    bench.receive(buildInstallSnapshot({ from: 3, term: 4, log: '13', bytes: 10 }))
    bench.receive(buildRequestVote({ term: 5, log: '1344' }))
    expect(bench.factsOfKind('VoteRefused')).toMatchObject([{ why: { kind: 'HearsLeader' } }])
  })

  it.each([
    ['follower', hearing(0)],
    ['leader', createLeaderBench({ term: 4, log: '13', settings })],
  ])('a %s still adopts a higher term from other messages', (_, bench) => {
    bench.receive(buildRequestVoteReply({ term: 9, requestTerm: 4, voteGranted: false }))
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 9 })
  })

  it('a candidate does not depose a leader', () => {
    const bench = createLeaderBench({ term: 4, settings }).receive(buildRequestVote({ term: 9, log: '9' }))
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 4 })
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ term: 4, voteGranted: false }])
  })

  it('grants the vote during a leadership transfer (Thesis §3.10)', () => {
    for (const bench of [createLeaderBench({ term: 4, settings }), hearing(0)]) {
      bench.receive({ ...buildRequestVote({ term: 5, log: '134' }), transfer: true })
      expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 5, votedFor: 2 })
    }
  })

  it('still compares logs during a transfer', () => {
    const bench = hearing(0).receive({ ...buildRequestVote({ term: 5, log: '1' }), transfer: true })
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ voteGranted: false }])
    expect(bench.factsOfKind('VoteRefused')).toMatchObject([{ why: { kind: 'LogBehind' } }])
    expect(bench.server.currentTerm).toBe(5)
  })

  it('keeps refusing after learning a higher term, to protect the lease (Thesis §6.4.1)', () => {
    const bench = hearing(0).receive(
      buildPreVoteReply({ from: 2, term: 5, requestTerm: 5, voteGranted: false }),
    )
    expect(bench.server).toMatchObject({ currentTerm: 5, leaderId: null })
    bench.wait(149_999).receive(buildRequestVote({ term: 5, log: '13' }))
    expect(bench.server.votedFor).toBeNull()
    bench.wait(1).receive(buildRequestVote({ term: 5, log: '13' }))
    expect(bench.server.votedFor).toBe(2)
  })

  it('also refuses a request in the leader’s own term', () => {
    const bench = hearing(0).receive(buildRequestVote({ term: 4, log: '13' }))
    expect(bench.server.votedFor).toBeNull()
  })

  it('adopts the higher term when CheckQuorum is disabled (Figure 2)', () => {
    const bench = hearing(0, { checkQuorum: false }).receive(buildRequestVote({ term: 9, log: '13' }))
    expect(bench.server).toMatchObject({ currentTerm: 9, votedFor: 2 })
  })

  it('with PreVote alone, no server disregards a candidate', () => {
    const bench = createFollowerBench({ term: 4, settings: { preVote: true } }).receive(
      buildAppendEntries({ from: 3, term: 4 }),
    )
    bench.receive(buildRequestVote({ term: 5 }))
    expect(bench.server).toMatchObject({ currentTerm: 5, votedFor: 2 })
  })

  it('a restarted server may have extended a lease, so it acts as if it had (Thesis §6.4.1)', () => {
    const leases = { ...settings, reads: 'lease' } as const
    const bench = createFollowerBench({ term: 4, settings: leases }).receive(buildRequestVote({ term: 5 }))
    expect(bench.server.votedFor).toBeNull()
    bench.wait(150_000).receive(buildRequestVote({ term: 5 }))
    expect(bench.server.votedFor).toBe(2)
    expect(
      createFollowerBench({ term: 4, settings }).receive(buildRequestVote({ term: 5 })).server.votedFor,
    ).toBe(2)
  })
})

describe('a candidate that is disregarded', () => {
  it('counts it as a refusal, and does not ask that server again in this election', () => {
    const bench = createCandidateBench({ term: 5, servers: 3, settings })
    bench.receive(buildRequestVoteReply({ from: 2, term: 4, requestTerm: 5, voteGranted: false }))
    expect(bench.factsOfKind('VoteDenied')).toMatchObject([{ voter: 2, term: 5 }])
    bench.clearEffects().wait(80_000)
    expect(bench.sent('RequestVote')).toMatchObject([{ to: 3 }])
  })

  it('ignores a granted vote from an earlier term', () => {
    const bench = createCandidateBench({ term: 5, servers: 3, settings })
    bench.receive(buildRequestVoteReply({ from: 2, term: 4, requestTerm: 5, voteGranted: true }))
    expect(bench.server.role).toBe('candidate')
  })

  it('still deposes the old leader with its reply, unless PreVote is on', () => {
    const s3 = createCandidateBench({ id: 3, term: 5, settings })
    s3.receive(buildAppendEntries({ from: 1, to: 3, term: 4 }))
    expect(s3.sent('AppendEntriesReply')).toMatchObject([{ to: 1, term: 5, success: false }])
    const s1 = createLeaderBench({ term: 4, settings }).receive(...s3.sent('AppendEntriesReply'))
    expect(s1.server).toMatchObject({ role: 'follower', currentTerm: 5 })
  })
})

describe('a one-way partition needs both CheckQuorum and PreVote (Thesis §6.2, Thesis §9.6)', () => {
  const both = { ...settings, preVote: true }

  it('a leader that can send but not receive blocks elections until it steps down', () => {
    const s2 = createFollowerBench({ id: 2, term: 4, settings: both })
    const s1 = createLeaderBench({ term: 4, settings: both })
    const beats = () => s1.sent('AppendEntries').filter(({ to }) => to === 2)
    for (let i = 0; i < 6; i++) {
      s1.clearEffects().wait(50_000)
      s2.wait(50_000).receive(...beats())
    }
    expect(s2.server.role).toBe('follower')
    expect(s1.server).toMatchObject({ role: 'follower', currentTerm: 4 })
    expect(s2.wait(200_000).server.role).toBe('pre-candidate')
  })

  it('with PreVote, the former leader does not raise its term', () => {
    const s1 = createLeaderBench({ term: 4, settings: both })
    for (let i = 0; i < 40; i++) s1.wait(50_000)
    expect(s1.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4 })
  })

  it('without PreVote, the former leader keeps raising its term', () => {
    const s1 = createLeaderBench({ term: 4, settings })
    for (let i = 0; i < 40; i++) s1.wait(50_000)
    expect(s1.server.role).toBe('candidate')
    expect(s1.server.currentTerm).toBeGreaterThan(8)
  })

  it('an unanswered heartbeat does not count as contact', () => {
    const bench = createLeaderBench({ term: 4, settings })
      .wait(50_000)
      .wait(50_000)
      .wait(50_000)
      .wait(150_000)
    expect(bench.server.role).toBe('follower')
    expect(bench.now).toBe(micros(1_300_000))
  })
})

it('a request of an earlier term is refused for its term, with or without a leader (§5.1)', () => {
  const bench = createFollowerBench({ term: 5, settings })
  bench.receive(buildAppendEntries({ from: 3, term: 5 }), buildRequestVote({ term: 4 }))
  expect(bench.factsOfKind('VoteRefused')).toMatchObject([
    { rule: '§5.1', why: { kind: 'StaleTerm', ownTerm: 5 } },
  ])
})

it('a leader first checks one election timeout after its election, even without other deadlines', () => {
  const bench = createLeaderBench({ term: 4, settings: quiet })
  expect([bench.server.quorumDue, nextServerTimerDeadline(bench.server)]).toEqual([
    bench.now + 150_000,
    bench.now + 150_000,
  ])
})

it('SteppedDown does not list a new member that has never replied', () => {
  const bench = createEstablishedLeaderBench({ settings: quiet }).wait(150_000).wait(100_000)
  bench.receive(buildChangeMembersRequest([4])).wait(50_000)
  expect(bench.factsOfKind('SteppedDown')).toMatchObject([{ why: { kind: 'NoQuorum', heard: [] } }])
})
