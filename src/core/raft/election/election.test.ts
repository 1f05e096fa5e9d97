import { describe, expect, it } from 'vitest'
import { NEVER } from '../../base/ids.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
} from '../testing/server-test-bench.ts'

describe('starting an election (§5.2)', () => {
  it('a follower that hears nothing becomes candidate of the next term and votes for itself', () => {
    const bench = createFollowerBench({ term: 3, votedFor: 2, servers: 5 })
    bench.wait(199_999)
    expect(bench.server.role).toBe('follower')
    bench.wait(1)
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 4, votedFor: 1, leaderId: null })
  })

  it('requests votes from all peers with its last log index and term', () => {
    const bench = createFollowerBench({ term: 3, log: '1123', servers: 5 }).wait(200_000)
    const asked = { term: 4, candidateId: 1, lastLogIndex: 4, lastLogTerm: 3 }
    expect(bench.sent('RequestVote')).toMatchObject([2, 3, 4, 5].map((to) => ({ from: 1, to, ...asked })))
  })

  it('persists its term and vote before sending requests', () => {
    const bench = createFollowerBench({ term: 3, servers: 3 }).wait(200_000)
    const [first] = bench.effects
    expect(first).toEqual({ kind: 'stored', term: 4, votedFor: 1, log: '' })
  })

  it('a candidate without a majority tries again in a new term after another timeout', () => {
    const bench = createCandidateBench({ term: 4, servers: 5 })
    bench.receive(buildRequestVoteReply({ from: 2, term: 4 }))
    bench.wait(200_000)
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5, votedFor: 1 })
    expect(bench.sent('RequestVote').filter((request) => request.term === 5)).toHaveLength(4)
    expect(bench.factsOfKind('BecameCandidate')).toMatchObject([{ term: 5, isRepeat: true, waited: 200_000 }])
  })

  it('ignores a vote from the previous election', () => {
    const bench = createCandidateBench({ term: 4, servers: 3 }).wait(200_000).clearEffects()
    bench.receive(buildRequestVoteReply({ from: 2, term: 4 }))
    expect(bench.server.role).toBe('candidate')
    expect(bench.factsOfKind('VoteReplyIgnored')).toMatchObject([{ voter: 2, why: 'OldElection' }])
  })

  it('a leader has no election timer, and cannot be made to time out', () => {
    const bench = createLeaderBench({ term: 4 })
    expect(bench.server.electionDue).toBe(Infinity)
    bench.handle({ kind: 'ElectionTimeout' })
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 4 })
    expect(bench.effects).toMatchObject([
      { kind: 'emitted', fact: { kind: 'LeaderHasNoElectionTimer', term: 4 } },
    ])
  })

  it('a cluster of one elects itself at once, and commits what it appends', () => {
    const bench = createFollowerBench({ servers: 1 }).wait(200_000)
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 2 })
    bench.receive(buildClientRequest())
    expect(bench.server).toMatchObject({ commitIndex: 1, lastApplied: 1 })
    expect(bench.sent('ClientReply')).toMatchObject([{ result: { kind: 'Done' } }])
  })
})

describe('voting (Figure 2, RequestVote RPC)', () => {
  it.each([
    { mine: '', theirs: '', granted: true, why: 'two empty logs are as good as each other' },
    { mine: '1', theirs: '1', granted: true, why: 'the same log is as up-to-date' },
    { mine: '1', theirs: '11', granted: true, why: 'on equal last terms the longer log is more up-to-date' },
    { mine: '11', theirs: '1', granted: false, why: 'on equal last terms the shorter log is behind' },
    { mine: '11', theirs: '2', granted: true, why: 'a later last term beats a longer log' },
    { mine: '2', theirs: '11', granted: false, why: 'an earlier last term loses, however long the log' },
    { mine: '12', theirs: '111', granted: false, why: 'an earlier last term loses, however long the log' },
    { mine: '112', theirs: '12', granted: false, why: 'only the last entry and the length count' },
    { mine: '122', theirs: '112', granted: true, why: 'only the last entry and the length count' },
    { mine: '1', theirs: '', granted: false, why: 'an empty log is behind any other' },
    { mine: '', theirs: '3', granted: true, why: 'any log is ahead of an empty one' },
  ])('voter log $mine, candidate log $theirs: $granted, $why (§5.4.1)', ({ mine, theirs, granted }) => {
    const bench = createFollowerBench({ term: 3, log: mine }).receive(
      buildRequestVote({ term: 4, log: theirs }),
    )
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ to: 2, term: 4, voteGranted: granted }])
    expect(bench.server.votedFor).toBe(granted ? 2 : null)
  })

  it.each([
    { votedFor: null, granted: true, why: 'the vote is free' },
    { votedFor: 2, granted: true, why: 'the same candidate asks again' },
    { votedFor: 3, granted: false, why: 'first come, first served' },
    { votedFor: 1, granted: false, why: 'it voted for itself' },
  ])('votedFor $votedFor: $granted, $why (§5.2)', ({ votedFor, granted }) => {
    const bench = createFollowerBench({ term: 4, votedFor }).receive(buildRequestVote({ from: 2, term: 4 }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ term: 4, voteGranted: granted }])
    expect(bench.server.votedFor).toBe(granted ? 2 : votedFor)
  })

  it('a request of an earlier term is refused with the current one (§5.1)', () => {
    const bench = createFollowerBench({ term: 4 }).receive(buildRequestVote({ term: 3, log: '3' }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ term: 4, requestTerm: 3, voteGranted: false }])
    expect(bench.server).toMatchObject({ currentTerm: 4, votedFor: null })
    expect(bench.factsOfKind('VoteRefused')).toMatchObject([
      { rule: '§5.1', why: { kind: 'StaleTerm', ownTerm: 4 } },
    ])
  })

  it('persists the vote before replying (§5.1)', () => {
    const bench = createFollowerBench({ term: 4, log: '1' }).receive(buildRequestVote({ term: 4, log: '1' }))
    const stored = bench.effects.findIndex((effect) => effect.kind === 'stored' && effect.votedFor === 2)
    const sent = bench.effects.findIndex((effect) => effect.kind === 'sent')
    expect(stored).toBeGreaterThanOrEqual(0)
    expect(stored).toBeLessThan(sent)
  })

  it('adopts and persists a higher term on a refusal, and can still vote in it (§5.1)', () => {
    const bench = createFollowerBench({ term: 3, votedFor: 3, log: '3' })
    bench.receive(buildRequestVote({ from: 2, term: 5, log: '1' }))
    expect(bench.server).toMatchObject({ currentTerm: 5, votedFor: null })
    expect(bench.effects[0]).toMatchObject({ kind: 'stored', term: 5, votedFor: null })
    bench.clearEffects().receive(buildRequestVote({ from: 3, term: 5, log: '3' }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ to: 3, voteGranted: true }])
  })

  it.each(['candidate', 'leader'] as const)('a %s keeps its vote for itself (§5.2)', (role) => {
    const bench = (role === 'leader' ? createLeaderBench : createCandidateBench)({ term: 4 })
    bench.receive(buildRequestVote({ term: 4, log: '33' }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ voteGranted: false }])
    expect(bench.server).toMatchObject({ role, votedFor: 1 })
  })
})

describe('counting votes (§5.2)', () => {
  it.each([
    { servers: 1, others: 0 },
    { servers: 2, others: 1 },
    { servers: 3, others: 1 },
    { servers: 4, others: 2 },
    { servers: 5, others: 2 },
    { servers: 6, others: 3 },
    { servers: 7, others: 3 },
    { servers: 9, others: 4 },
  ])('with $servers servers, needs exactly $others other votes', ({ servers, others }) => {
    const bench = createCandidateBench({ term: 4, servers })
    for (let voter = 2; voter < 2 + others; voter++) {
      expect(bench.server.role).toBe('candidate')
      bench.receive(buildRequestVoteReply({ from: voter, term: 4 }))
    }
    expect(bench.server.role).toBe('leader')
  })

  it('counts duplicate votes once', () => {
    const bench = createCandidateBench({ term: 4, servers: 5 })
    const vote = buildRequestVoteReply({ from: 2, term: 4 })
    bench.receive(vote, vote, vote)
    expect(bench.server.role).toBe('candidate')
    expect(bench.factsOfKind('VoteCounted')).toMatchObject([{ voter: 2, votes: 2, needed: 3 }])
    expect(bench.factsOfKind('VoteReplyIgnored')).toHaveLength(2)
  })

  it('does not count refusals', () => {
    const bench = createCandidateBench({ term: 4, servers: 3 })
    bench.receive(...[2, 3].map((from) => buildRequestVoteReply({ from, term: 4, voteGranted: false })))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 4 })
  })

  it('a new leader immediately sends a heartbeat to every peer', () => {
    const bench = createCandidateBench({ term: 4, log: '12', servers: 3 }).receive(
      buildRequestVoteReply({ term: 4 }),
    )
    const heartbeat = { term: 4, leaderId: 1, prevLogIndex: 2, prevLogTerm: 2, entries: [], leaderCommit: 0 }
    expect(bench.sent('AppendEntries')).toMatchObject([2, 3].map((to) => ({ to, ...heartbeat })))
  })

  it('initializes nextIndex to its last index + 1 and matchIndex to 0 (Figure 2)', () => {
    const bench = createLeaderBench({ term: 4, log: '112', servers: 3 })
    expect(bench.server.peers).toMatchObject([2, 3].map((id) => ({ id, nextIndex: 4, matchIndex: 0 })))
  })

  it('a late vote does not reinitialize the leader', () => {
    const bench = createLeaderBench({ term: 4, servers: 5 }).receive(buildClientRequest())
    for (const request of bench.sent('AppendEntries').slice(0, 2))
      bench.receive(buildAppendEntriesReply(request))
    const before = JSON.stringify(bench.server)
    bench.clearEffects().receive(buildRequestVoteReply({ from: 5, term: 4 }))
    expect(JSON.stringify(bench.server)).toBe(before)
    expect(bench.effects).toMatchObject([{ fact: { kind: 'VoteReplyIgnored', why: 'NotCandidate' } }])
  })

  it('ignores a vote after reverting to follower in the same term', () => {
    const bench = createCandidateBench({ term: 4, servers: 3 }).receive(
      buildAppendEntries({ from: 3, term: 4 }),
    )
    bench.receive(buildRequestVoteReply({ from: 2, term: 4 }))
    expect(bench.server).toMatchObject({ role: 'follower', leaderId: 3 })
  })
})

describe('losing an election', () => {
  it('a candidate that hears from a leader of its own term follows it, and keeps its vote (§5.2)', () => {
    const bench = createCandidateBench({ term: 4 }).receive(buildAppendEntries({ from: 3, term: 4 }))
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 4, votedFor: 1, leaderId: 3 })
    expect(bench.factsOfKind('YieldedToLeader')).toMatchObject([{ leader: 3, term: 4 }])
    bench.clearEffects().receive(buildRequestVote({ from: 2, term: 4 }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ voteGranted: false }])
  })

  it('a candidate rejects a leader from an earlier term (§5.2)', () => {
    const bench = createCandidateBench({ term: 4 }).receive(buildAppendEntries({ from: 3, term: 3 }))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 4, leaderId: null })
    expect(bench.sent('AppendEntriesReply')).toMatchObject([{ term: 4, success: false }])
  })

  it('two candidates of one term split the vote: neither votes for the other, and both try again (§5.2)', () => {
    const s1 = createCandidateBench({ id: 1, term: 4, servers: 4 })
    const s2 = createCandidateBench({ id: 2, term: 4, servers: 4 })
    s1.receive(
      buildRequestVote({ from: 2, to: 1, term: 4 }),
      buildRequestVoteReply({ from: 3, to: 1, term: 4 }),
    )
    s2.receive(
      buildRequestVote({ from: 1, to: 2, term: 4 }),
      buildRequestVoteReply({ from: 4, to: 2, term: 4 }),
    )
    for (const reply of s1.sent('RequestVoteReply')) s2.receive(reply)
    for (const reply of s2.sent('RequestVoteReply')) s1.receive(reply)
    expect([s1.server.role, s2.server.role]).toEqual(['candidate', 'candidate'])
    s1.wait(200_000)
    expect(s1.server).toMatchObject({ role: 'candidate', currentTerm: 5 })
    const [request] = s1.sent('RequestVote').filter(({ to, term }) => to === 2 && term === 5)
    if (request !== undefined) s2.receive(request)
    expect(s2.server).toMatchObject({ role: 'follower', currentTerm: 5, votedFor: 1 })
  })
})

describe('RequestVote retries (§5.1)', () => {
  it('a candidate repeats its request to servers that have not answered', () => {
    const settings = { rpcTimeout: 80_000 }
    const bench = createCandidateBench({ term: 4, servers: 5, settings })
    bench.server.electionDue = NEVER
    bench.receive(
      buildRequestVoteReply({ from: 3, term: 4 }),
      buildRequestVoteReply({ from: 4, term: 4, voteGranted: false }),
    )
    for (let round = 1; round <= 20; round++) {
      bench.clearEffects().wait(79_999)
      expect(bench.sent('RequestVote')).toEqual([])
      bench.wait(1)
      expect(bench.sent('RequestVote').map(({ to }) => to)).toEqual([2, 5])
    }
  })

  it('a leader stops asking for votes', () => {
    const bench = createLeaderBench({ term: 4, servers: 5 })
    for (let round = 1; round <= 20; round++) bench.wait(20_000)
    expect(bench.sent('RequestVote')).toEqual([])
    expect(bench.sent('AppendEntries').length).toBeGreaterThan(0)
  })
})

it('counts a vote from a server that first refused in the same election (Thesis §4.2.3)', () => {
  const bench = createCandidateBench({ term: 5, settings: { checkQuorum: true } })
  bench.receive(buildRequestVoteReply({ from: 2, term: 4, requestTerm: 5, voteGranted: false }))
  expect(bench.server.role).toBe('candidate')
  expect(bench.receive(buildRequestVoteReply({ from: 2, term: 5 })).server.role).toBe('leader')
})
