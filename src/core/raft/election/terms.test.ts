import { describe, expect, it } from 'vitest'
import type { PeerMessage } from '../model/messages.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildRequestVote,
  buildRequestVoteReply,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'

const roles = { follower: createFollowerBench, candidate: createCandidateBench, leader: createLeaderBench }
const aRequest = buildAppendEntries({ from: 1, to: 2, term: 4 })

/** One message of each kind, all of this term. */
const messages = (term: number): PeerMessage[] => [
  buildRequestVote({ term, log: '' }),
  buildRequestVoteReply({ term, requestTerm: 4, voteGranted: false }),
  buildAppendEntries({ term }),
  buildAppendEntriesReply(aRequest, { term, conflict: { conflictTerm: null, conflictIndex: 1 } }),
]

const cases = (term: number): [keyof typeof roles, PeerMessage['kind'], PeerMessage][] =>
  (['follower', 'candidate', 'leader'] as const).flatMap((role) =>
    messages(term).map((message): [typeof role, PeerMessage['kind'], PeerMessage] => [
      role,
      message.kind,
      message,
    ]),
  )

const bench = (role: keyof typeof roles): ServerTestBench => roles[role]({ term: 4, log: '13', servers: 5 })

describe('a later term makes any server a follower in that term (§5.1; Figure 2, All Servers)', () => {
  it.each(cases(6))('a %s that gets %s', (role, _, message) => {
    const { server, effects } = bench(role).receive(message)
    expect(server).toMatchObject({ role: 'follower', currentTerm: 6 })
    expect(server.votedFor).toBe(null)
    expect(server.leaderId).toBe(message.kind === 'AppendEntries' ? 2 : null)
    expect(server.electionDue).toBeLessThan(Infinity)
    expect(effects[0]).toEqual({ kind: 'stored', term: 6, votedFor: null, log: '13' })
  })

  it.each(cases(6))('a %s that receives %s reports its previous term and role', (role, kind, message) => {
    const facts = bench(role).receive(message).factsOfKind('TermAdopted')
    expect(facts).toEqual([
      { kind: 'TermAdopted', server: 1, rule: '§5.1', oldTerm: 4, term: 6, role, from: 2, message: kind },
    ])
  })
})

describe('a message from an earlier term changes no state (§5.1)', () => {
  it.each(cases(3))('a %s that gets %s', (role, _, message) => {
    const subject = bench(role)
    const before = JSON.stringify(subject.server)
    subject.receive(message)
    expect(JSON.stringify(subject.server)).toBe(before)
    expect(subject.effects.some((effect) => effect.kind === 'stored')).toBe(false)
  })

  it.each(['follower', 'candidate', 'leader'] as const)(
    'a %s refuses such requests with its own term',
    (role) => {
      const subject = bench(role).receive(buildRequestVote({ term: 3 }), buildAppendEntries({ term: 3 }))
      expect(subject.sent('RequestVoteReply')).toMatchObject([{ term: 4, voteGranted: false }])
      expect(subject.sent('AppendEntriesReply')).toMatchObject([{ term: 4, success: false, conflict: null }])
    },
  )
})
