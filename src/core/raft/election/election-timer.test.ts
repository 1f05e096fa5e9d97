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

const start = { term: 4, log: '13', servers: 5 }

/** Waits 100 ms, delivers the messages and returns how far they postponed the election, in microseconds. */
function timerExtension(subject: ServerTestBench, ...messages: readonly PeerMessage[]): number {
  const { server } = subject
  const before = server.electionDue
  subject.wait(100_000).receive(...messages)
  return server.electionDue - before
}

describe('the election timer resets (Figure 2, Followers)', () => {
  it('on a granted vote', () => {
    expect(timerExtension(createFollowerBench(start), buildRequestVote({ term: 4, log: '13' }))).toBe(100_000)
  })

  it('on an AppendEntries from the current leader', () => {
    expect(
      timerExtension(createFollowerBench(start), buildAppendEntries({ term: 4, log: '13', prev: 2 })),
    ).toBe(100_000)
  })

  it('on an AppendEntries that fails the consistency check', () => {
    const subject = createFollowerBench(start)
    expect(timerExtension(subject, buildAppendEntries({ term: 4, log: '1333', prev: 4 }))).toBe(100_000)
    expect(subject.sent('AppendEntriesReply')).toMatchObject([{ success: false }])
  })

  it('on an AppendEntries from the leader of a later term', () => {
    expect(
      timerExtension(createFollowerBench(start), buildAppendEntries({ term: 6, log: '13', prev: 2 })),
    ).toBe(100_000)
  })

  it('for a candidate that follows the leader of its term', () => {
    expect(
      timerExtension(createCandidateBench(start), buildAppendEntries({ term: 4, log: '13', prev: 2 })),
    ).toBe(100_000)
  })

  it('when an election starts', () => {
    const { server, now } = createFollowerBench(start).wait(200_000)
    expect(server).toMatchObject({ role: 'candidate', electionSetAt: now, electionDue: now + 200_000 })
  })

  it('when a leader steps down', () => {
    const { server, now } = createLeaderBench(start).receive(buildRequestVote({ term: 6 }))
    expect(server).toMatchObject({ role: 'follower', electionDue: now + 200_000 })
  })

  it('with a new random timeout each time (§5.2)', () => {
    const subject = createFollowerBench(start)
    subject.timeout = 170_000
    subject.receive(buildAppendEntries({ term: 4, log: '13', prev: 2 }))
    expect(subject.server.electionDue).toBe(subject.now + 170_000)
    subject.timeout = 290_000
    subject.receive(buildAppendEntries({ term: 4, log: '13', prev: 2 }))
    expect(subject.server.electionDue).toBe(subject.now + 290_000)
  })
})

describe('the election timer keeps running', () => {
  it.each([
    ['a vote refused to a log that is behind (§5.4.1)', buildRequestVote({ term: 4, log: '1' })],
    ['a vote refused to an earlier term (§5.1)', buildRequestVote({ term: 3, log: '13' })],
    ['a later term alone (§5.1)', buildRequestVote({ term: 6, log: '1' })],
    [
      'a later term in a reply (§5.1)',
      buildRequestVoteReply({ term: 6, voteGranted: false, requestTerm: 4 }),
    ],
    ['an AppendEntries of an earlier term (§5.1)', buildAppendEntries({ term: 3, log: '13' })],
    ['a vote without a request', buildRequestVoteReply({ term: 4 })],
    [
      'an acknowledgment without a request',
      buildAppendEntriesReply(buildAppendEntries({ from: 1, to: 2, term: 4 })),
    ],
  ])('for a follower, on %s', (_, message) => {
    expect(timerExtension(createFollowerBench(start), message)).toBe(0)
  })

  it('for a follower that refuses because it has already voted (§5.2)', () => {
    expect(
      timerExtension(
        createFollowerBench({ ...start, votedFor: 3 }),
        buildRequestVote({ term: 4, log: '13' }),
      ),
    ).toBe(0)
  })

  it('for a follower that repeats a granted vote', () => {
    const subject = createFollowerBench(start).receive(buildRequestVote({ term: 4, log: '13' }))
    expect(timerExtension(subject, buildRequestVote({ term: 4, log: '13' }))).toBe(0)
    expect(subject.sent('RequestVoteReply')).toMatchObject([{ voteGranted: true }, { voteGranted: true }])
  })

  it.each([
    ['a vote that is no majority', buildRequestVoteReply({ term: 4 })],
    ['a refusal', buildRequestVoteReply({ term: 4, voteGranted: false })],
    ['another candidate of its term', buildRequestVote({ term: 4, log: '13' })],
    ['a later term alone', buildRequestVote({ term: 6, log: '1' })],
  ])('for a candidate, on %s (§5.2)', (_, message) => {
    expect(timerExtension(createCandidateBench(start), message)).toBe(0)
  })
})
