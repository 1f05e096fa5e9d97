import { describe, expect, it } from 'vitest'
import type { PeerMessage } from '../model/messages.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  buildPreVote,
  buildPreVoteReply,
  buildRequestVote,
  buildRequestVoteReply,
  buildTimeoutNow,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  createPreCandidateBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'

const settings = { preVote: true }

/** The state that a PreVote must not change. */
const stateOf = ({ server }: ServerTestBench) => {
  const { currentTerm, votedFor, role, leaderId, electionDue, electionSetAt, heardAt } = server
  return { currentTerm, votedFor, role, leaderId, electionDue, electionSetAt, heardAt }
}

describe('before an election, a server asks whether it could win (Thesis §9.6)', () => {
  it('keeps its term and vote and persists nothing', () => {
    const bench = createFollowerBench({ term: 4, votedFor: 2, log: '13', servers: 5, settings })
    bench
      .receive(buildAppendEntries({ from: 3, term: 4, log: '13', prev: 2 }))
      .clearEffects()
      .wait(200_000)
    expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4, votedFor: 2, leaderId: null })
    expect(bench.effects.some(({ kind }) => kind === 'stored')).toBe(false)
    expect(bench.sent('RequestVote')).toEqual([])
  })

  it('sends the proposed term and its last log entry', () => {
    const bench = createFollowerBench({ term: 4, log: '13', servers: 5, settings }).wait(200_000)
    const asked = { term: 5, candidateId: 1, lastLogIndex: 2, lastLogTerm: 3 }
    expect(bench.sent('PreVote')).toMatchObject([2, 3, 4, 5].map((to) => ({ from: 1, to, ...asked })))
    expect(bench.factsOfKind('PreVoteStarted')).toMatchObject([{ term: 5, isRepeat: false, waited: 200_000 }])
  })

  it.each([
    { servers: 2, others: 1 },
    { servers: 3, others: 1 },
    { servers: 4, others: 2 },
    { servers: 5, others: 2 },
  ])('with $servers servers, starts an election after $others grants', ({ servers, others }) => {
    const bench = createPreCandidateBench({ term: 4, servers })
    for (let from = 2; from < 2 + others; from++) {
      expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4 })
      bench.receive(buildPreVoteReply({ from, term: 4 }))
    }
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5, votedFor: 1 })
    expect(bench.sent('RequestVote')).toHaveLength(servers - 1)
    expect(bench.sent('RequestVote')[0]).toMatchObject({ term: 5, transfer: false })
  })

  it('a single server becomes leader directly', () => {
    const bench = createFollowerBench({ term: 4, servers: 1, settings }).wait(200_000)
    expect(bench.server).toMatchObject({ role: 'leader', currentTerm: 5 })
  })

  it('without a majority it asks again after another timeout, still in its term', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 5 }).receive(
      buildPreVoteReply({ from: 2, term: 4 }),
    )
    bench.clearEffects().wait(200_000)
    expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4 })
    expect(bench.sent('PreVote')).toMatchObject([2, 3, 4, 5].map((to) => ({ to, term: 5 })))
    bench.receive(buildPreVoteReply({ from: 3, term: 4 }))
    expect(bench.server.role).toBe('pre-candidate')
  })

  it('only servers that have not answered are asked again (§5.1)', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 4 }).receive(
      buildPreVoteReply({ from: 2, term: 4 }),
    )
    bench.receive(buildPreVoteReply({ from: 3, term: 4, voteGranted: false })).wait(80_000)
    expect(bench.sent('PreVote')).toMatchObject([{ to: 4, term: 5 }])
    expect(bench.factsOfKind('VoteRetried')).toMatchObject([{ to: 4, rule: 'Thesis §9.6' }])
  })

  it('runs a pre-vote after a failed election too', () => {
    const bench = createCandidateBench({ term: 4 }).change(settings).wait(200_000)
    expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4, votedFor: 1 })
  })

  it('rejects commands without naming a leader', () => {
    const bench = createPreCandidateBench({ term: 4 }).receive(buildClientRequest(7))
    expect(bench.sent('ClientReply')).toMatchObject([{ serial: 7, leader: null, result: null }])
  })
})

describe('a PreVote reply is not binding (Thesis §9.6)', () => {
  it.each([
    ['follower', 4, () => createFollowerBench({ term: 4, log: '13' }), true],
    ['follower', 9, () => createFollowerBench({ term: 4, log: '13' }), true],
    [
      'follower that voted for another',
      9,
      () => createFollowerBench({ term: 4, votedFor: 3, log: '13' }),
      true,
    ],
    ['candidate', 5, () => createCandidateBench({ term: 4, log: '13' }), true],
    ['pre-candidate', 5, () => createPreCandidateBench({ term: 4, log: '13' }), true],
    ['leader', 9, () => createLeaderBench({ term: 4, log: '13' }), false],
  ] as const)('a %s is unchanged by a PreVote for term %i', (_, term, make, granted) => {
    const bench = make()
    bench.wait(30_000).clearEffects()
    const before = stateOf(bench)
    bench.receive(buildPreVote({ term, log: '13' }))
    expect(stateOf(bench)).toEqual(before)
    expect(bench.effects.some(({ kind }) => kind === 'stored')).toBe(false)
    const answer = { voteGranted: granted, term: 4, requestTerm: term }
    expect(bench.sent('PreVoteReply')).toMatchObject([{ to: 2, ...answer }])
  })

  it('grants pre-votes to two servers but a vote to only one', () => {
    const bench = createFollowerBench({ term: 4 }).receive(
      buildPreVote({ from: 2, term: 5 }),
      buildPreVote({ from: 3, term: 5 }),
    )
    expect(bench.sent('PreVoteReply')).toMatchObject([{ voteGranted: true }, { voteGranted: true }])
    bench.receive(buildRequestVote({ from: 3, term: 5 }), buildRequestVote({ from: 2, term: 5 }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ voteGranted: true }, { voteGranted: false }])
  })
})

describe('refuses a pre-vote if it would refuse the vote or has an active leader (Thesis §9.6)', () => {
  const heard = (term: number) =>
    createFollowerBench({ term, log: '13' }).receive(buildAppendEntries({ term, log: '13' }))
  it.each([
    [
      'its log is behind (§5.4.1)',
      createFollowerBench({ term: 4, log: '13' }),
      { term: 5, log: '1' },
      'LogBehind',
    ],
    [
      'its last term is older',
      createFollowerBench({ term: 4, log: '13' }),
      { term: 5, log: '1111' },
      'LogBehind',
    ],
    ['the term is past', createFollowerBench({ term: 6, log: '13' }), { term: 5, log: '13' }, 'StaleTerm'],
    [
      'this term’s vote is given',
      createCandidateBench({ term: 5, log: '13' }),
      { term: 5, log: '13' },
      'AlreadyVoted',
    ],
    ['a leader is heard', heard(4), { term: 5, log: '1344' }, 'HearsLeader'],
    ['it is the leader', createLeaderBench({ term: 4, log: '13' }), { term: 9, log: '139' }, 'HearsLeader'],
    ['a leader is heard, and the term is past', heard(6), { term: 5, log: '13' }, 'StaleTerm'],
  ])('%s', (_, bench, question, why) => {
    bench.receive(buildPreVote(question))
    expect(bench.sent('PreVoteReply')).toMatchObject([{ voteGranted: false }])
    expect(bench.factsOfKind('PreVoteRefused')).toMatchObject([
      { candidate: 2, rule: 'Thesis §9.6', why: { kind: why } },
    ])
  })

  it.each([
    { after: 149_999, granted: false },
    { after: 150_000, granted: true },
  ])('$after µs after a heartbeat: $granted', ({ after, granted }) => {
    const bench = createFollowerBench({ term: 4 }).receive(buildAppendEntries({ from: 3, term: 4 }))
    bench.wait(after).receive(buildPreVote({ term: 5 }))
    expect(bench.sent('PreVoteReply')).toMatchObject([{ voteGranted: granted }])
  })

  it('a leader from an earlier term does not count as active', () => {
    const bench = createFollowerBench({ term: 4 }).receive(
      buildAppendEntries({ from: 3, term: 3 }),
      buildPreVote({ term: 5 }),
    )
    expect(bench.sent('PreVoteReply')).toMatchObject([{ voteGranted: true }])
  })

  it('a deposed leader grants pre-votes', () => {
    const bench = createLeaderBench({ term: 4 }).receive(
      buildRequestVote({ from: 3, term: 5 }),
      buildPreVote({ term: 6 }),
    )
    expect(bench.sent('PreVoteReply')).toMatchObject([{ voteGranted: true }])
  })
})

describe('messages received by a pre-candidate', () => {
  it('follows a leader of its term and ignores late replies', () => {
    const bench = createPreCandidateBench({ term: 4 })
      .wait(50_000)
      .receive(buildAppendEntries({ from: 3, term: 4 }))
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 4, leaderId: 3 })
    expect(bench.server.electionDue).toBe(bench.now + 200_000)
    expect(bench.factsOfKind('YieldedToLeader')).toMatchObject([{ leader: 3, term: 4 }])
    bench.receive(buildPreVoteReply({ from: 2, term: 4 }))
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 4 })
    expect(bench.factsOfKind('VoteReplyIgnored')).toMatchObject([
      { voter: 2, why: 'PreVoteOver', rule: 'Thesis §9.6' },
    ])
  })

  it('refuses an AppendEntries from an earlier term', () => {
    const bench = createPreCandidateBench({ term: 4 }).receive(buildAppendEntries({ from: 3, term: 3 }))
    expect(bench.sent('AppendEntriesReply')).toMatchObject([{ to: 3, term: 4, success: false }])
    expect(bench.receive(buildPreVoteReply({ from: 2, term: 4 })).server.role).toBe('candidate')
  })

  it.each<[string, PeerMessage]>([
    ['a refusal', buildPreVoteReply({ term: 6, requestTerm: 5, voteGranted: false })],
    ['even a grant', buildPreVoteReply({ term: 5, requestTerm: 5, voteGranted: true })],
    ['a RequestVote of a log that is behind', buildRequestVote({ term: 6, log: '1' })],
    ['a vote', buildRequestVoteReply({ term: 6, requestTerm: 4, voteGranted: false })],
    [
      'an acknowledgment',
      buildAppendEntriesReply(buildAppendEntries({ from: 1, to: 2, term: 4 }), { term: 6 }),
    ],
  ])('becomes follower without resetting its timer on %s from a later term', (_, message) => {
    const bench = createPreCandidateBench({ term: 4, log: '13' }).wait(30_000)
    const due = bench.server.electionDue
    bench.receive(message)
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: message.term, electionDue: due })
    bench.receive(buildPreVoteReply({ from: 3, term: 4 }))
    expect(bench.server.role).toBe('follower')
  })

  it('replies to a PreVote for a later term without changing state', () => {
    const bench = createPreCandidateBench({ term: 4 }).receive(buildPreVote({ from: 3, term: 9 }))
    expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4 })
    expect(bench.sent('PreVoteReply')).toMatchObject([{ to: 3, term: 4, requestTerm: 9, voteGranted: true }])
  })

  it('grants a vote in its own term and becomes follower (§5.2)', () => {
    const bench = createPreCandidateBench({ term: 4 })
      .wait(30_000)
      .receive(buildRequestVote({ from: 3, term: 4 }))
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ to: 3, voteGranted: true }])
    expect(bench.server).toMatchObject({ role: 'follower', votedFor: 3, electionDue: bench.now + 200_000 })
    bench.receive(buildPreVoteReply({ from: 2, term: 4 }))
    expect(bench.server).toMatchObject({ role: 'follower', currentTerm: 4 })
  })

  it('stays a pre-candidate when repeating an earlier vote', () => {
    const bench = createPreCandidateBench({ term: 4, votedFor: 3 }).receive(
      buildRequestVote({ from: 3, term: 4 }),
    )
    expect(bench.sent('RequestVoteReply')).toMatchObject([{ to: 3, voteGranted: true }])
    expect(bench.receive(buildPreVoteReply({ from: 2, term: 4 })).server.role).toBe('candidate')
  })

  it('stays a pre-candidate when refusing a vote', () => {
    const bench = createPreCandidateBench({ term: 4, log: '3' }).receive(
      buildRequestVote({ from: 3, term: 4, log: '' }),
    )
    expect(bench.server).toMatchObject({ role: 'pre-candidate', votedFor: null })
  })

  it('starts an election immediately on TimeoutNow (Thesis §3.10)', () => {
    const bench = createPreCandidateBench({ term: 4 }).receive(buildTimeoutNow({ term: 4 }))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5 })
  })
})

describe('counting pre-votes', () => {
  it('a late grant does not elect the candidate', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 5 })
    bench.receive(...[2, 3].map((from) => buildPreVoteReply({ from, term: 4 }))).clearEffects()
    bench.receive(...[4, 5, 2, 3].map((from) => buildPreVoteReply({ from, term: 4 })))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5 })
    expect(bench.factsOfKind('VoteReplyIgnored').map(({ why }) => why)).toEqual(Array(4).fill('PreVoteOver'))
    bench.receive(...[4, 5].map((from) => buildRequestVoteReply({ from, term: 5 })))
    expect(bench.server.role).toBe('leader')
  })

  it('a grant sent in the new term is not a vote', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 3 }).receive(
      buildPreVoteReply({ from: 2, term: 4 }),
    )
    bench.receive(buildPreVoteReply({ from: 3, term: 5, requestTerm: 5 }))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5 })
  })

  it('a late vote is not a pre-vote', () => {
    const bench = createCandidateBench({ term: 4, servers: 3 }).change(settings).wait(200_000)
    bench.receive(buildRequestVoteReply({ from: 2, term: 4 }))
    expect(bench.server).toMatchObject({ role: 'pre-candidate', currentTerm: 4 })
    expect(bench.factsOfKind('VoteReplyIgnored')).toMatchObject([{ voter: 2, why: 'NotCandidate' }])
  })

  it('ignores a grant for another term', () => {
    const bench = createPreCandidateBench({ term: 4 }).receive(buildPreVoteReply({ term: 3, requestTerm: 4 }))
    expect(bench.server.role).toBe('pre-candidate')
  })

  it('counts duplicate grants once', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 5 })
    bench.receive(...[2, 2, 2].map((from) => buildPreVoteReply({ from, term: 4 })))
    expect(bench.server.role).toBe('pre-candidate')
    expect(bench.factsOfKind('PreVoteCounted')).toMatchObject([{ voter: 2, term: 5, votes: 2, needed: 3 }])
    expect(bench.factsOfKind('VoteReplyIgnored')).toHaveLength(2)
  })

  it('does not count refusals', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 3 })
    bench.receive(...[2, 3].map((from) => buildPreVoteReply({ from, term: 4, voteGranted: false })))
    expect(bench.server.role).toBe('pre-candidate')
    expect(bench.factsOfKind('PreVoteDenied')).toMatchObject([{ voter: 2 }, { voter: 3 }])
  })

  it('ignores a grant from a non-member', () => {
    const bench = createPreCandidateBench({ term: 4, servers: 3 }).receive(
      buildPreVoteReply({ from: 7, term: 4 }),
    )
    expect(bench.server.role).toBe('pre-candidate')
  })

  it('counts a grant from a server in an earlier term', () => {
    const bench = createPreCandidateBench({ term: 4 }).receive(buildPreVoteReply({ term: 2, requestTerm: 5 }))
    expect(bench.server).toMatchObject({ role: 'candidate', currentTerm: 5 })
  })
})

describe('disruption by a rejoining server', () => {
  /** S3 was cut off and timed out many times; now it is back, with a log that is behind. */
  const back = (preVote: boolean) => {
    const s3 = createFollowerBench({ id: 3, term: 4, log: '1', settings: { preVote } })
    for (let i = 0; i < 9; i++) s3.wait(200_000)
    return s3
  }

  it.each([
    { preVote: false, term: 13 },
    { preVote: true, term: 4 },
  ])('a partitioned server with PreVote $preVote ends in term $term', ({ preVote, term }) => {
    expect(back(preVote).server.currentTerm).toBe(term)
  })

  it('a rejoining server deposes the leader only without PreVote', () => {
    const s1 = createLeaderBench({ term: 4, log: '13' }).receive(
      ...back(false).clearEffects().wait(200_000).sent('RequestVote').slice(0, 1),
    )
    expect(s1.server).toMatchObject({ role: 'follower', currentTerm: 14 })
    const other = createLeaderBench({ term: 4, log: '13' }).receive(
      ...back(true).clearEffects().wait(200_000).sent('PreVote').slice(0, 1),
    )
    expect(other.server).toMatchObject({ role: 'leader', currentTerm: 4 })
    expect(other.factsOfKind('PreVoteRefused')).toMatchObject([
      { candidate: 3, why: { kind: 'HearsLeader', leader: 1 } },
    ])
  })

  it('a pre-candidate learns a higher term from a refusal', () => {
    const asked = createFollowerBench({ term: 9, log: '13' }).receive(
      buildPreVote({ from: 2, term: 5, log: '1344' }),
    )
    expect(asked.sent('PreVoteReply')).toMatchObject([{ to: 2, term: 9, voteGranted: false }])
    const asker = createPreCandidateBench({ id: 2, term: 4, log: '1344' }).receive(
      ...asked.sent('PreVoteReply'),
    )
    asker.wait(200_000)
    expect(asker.sent('PreVote')[0]).toMatchObject({ term: 10 })
  })
})

it('a pre-vote resets the election timer and repeats when it fires', () => {
  const bench = createFollowerBench({ term: 4, settings: { preVote: true } }).wait(200_000)
  expect(bench.server.electionDue).toBe(bench.now + 200_000)
  expect(bench.clearEffects().wait(199_999).factsOfKind('PreVoteStarted')).toEqual([])
  expect(bench.wait(1).factsOfKind('PreVoteStarted')).toMatchObject([{ isRepeat: true }])
})

it('counts a grant from a server that first refused', () => {
  const bench = createPreCandidateBench({ term: 4 }).receive(
    buildPreVoteReply({ from: 2, term: 4, voteGranted: false }),
  )
  expect(bench.receive(buildPreVoteReply({ from: 2, term: 4 })).server.role).toBe('candidate')
})

it('grants a late PreVote from the candidate that it already voted for', () => {
  const bench = createFollowerBench({ term: 4 }).receive(
    buildRequestVote({ from: 2, term: 5 }),
    buildPreVote({ from: 2, term: 5 }),
  )
  expect(bench.sent('PreVoteReply')).toMatchObject([{ to: 2, voteGranted: true, term: 5 }])
})
