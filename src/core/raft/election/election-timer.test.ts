import { describe, expect, it } from 'vitest'
import type { PeerMessage } from '../model/messages.ts'
import {
  appendEntries,
  appendReply,
  candidate,
  follower,
  leader,
  requestVote,
  type ServerTestBench,
  voteReply,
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
    expect(timerExtension(follower(start), requestVote({ term: 4, log: '13' }))).toBe(100_000)
  })

  it('on an AppendEntries from the current leader', () => {
    expect(timerExtension(follower(start), appendEntries({ term: 4, log: '13', prev: 2 }))).toBe(100_000)
  })

  it('on an AppendEntries that fails the consistency check', () => {
    const subject = follower(start)
    expect(timerExtension(subject, appendEntries({ term: 4, log: '1333', prev: 4 }))).toBe(100_000)
    expect(subject.sent('AppendEntriesReply')).toMatchObject([{ success: false }])
  })

  it('on an AppendEntries from the leader of a later term', () => {
    expect(timerExtension(follower(start), appendEntries({ term: 6, log: '13', prev: 2 }))).toBe(100_000)
  })

  it('for a candidate that follows the leader of its term', () => {
    expect(timerExtension(candidate(start), appendEntries({ term: 4, log: '13', prev: 2 }))).toBe(100_000)
  })

  it('when an election starts', () => {
    const { server, now } = follower(start).wait(200_000)
    expect(server).toMatchObject({ role: 'candidate', electionSetAt: now, electionDue: now + 200_000 })
  })

  it('when a leader steps down', () => {
    const { server, now } = leader(start).receive(requestVote({ term: 6 }))
    expect(server).toMatchObject({ role: 'follower', electionDue: now + 200_000 })
  })

  it('with a new random timeout each time (§5.2)', () => {
    const subject = follower(start)
    subject.timeout = 170_000
    subject.receive(appendEntries({ term: 4, log: '13', prev: 2 }))
    expect(subject.server.electionDue).toBe(subject.now + 170_000)
    subject.timeout = 290_000
    subject.receive(appendEntries({ term: 4, log: '13', prev: 2 }))
    expect(subject.server.electionDue).toBe(subject.now + 290_000)
  })
})

describe('the election timer keeps running', () => {
  it.each([
    ['a vote refused to a log that is behind (§5.4.1)', requestVote({ term: 4, log: '1' })],
    ['a vote refused to an earlier term (§5.1)', requestVote({ term: 3, log: '13' })],
    ['a later term alone (§5.1)', requestVote({ term: 6, log: '1' })],
    ['a later term in a reply (§5.1)', voteReply({ term: 6, voteGranted: false, requestTerm: 4 })],
    ['an AppendEntries of an earlier term (§5.1)', appendEntries({ term: 3, log: '13' })],
    ['a vote without a request', voteReply({ term: 4 })],
    ['an acknowledgment without a request', appendReply(appendEntries({ from: 1, to: 2, term: 4 }))],
  ])('for a follower, on %s', (_, message) => {
    expect(timerExtension(follower(start), message)).toBe(0)
  })

  it('for a follower that refuses because it has already voted (§5.2)', () => {
    expect(timerExtension(follower({ ...start, votedFor: 3 }), requestVote({ term: 4, log: '13' }))).toBe(0)
  })

  it('for a follower that repeats a granted vote', () => {
    const subject = follower(start).receive(requestVote({ term: 4, log: '13' }))
    expect(timerExtension(subject, requestVote({ term: 4, log: '13' }))).toBe(0)
    expect(subject.sent('RequestVoteReply')).toMatchObject([{ voteGranted: true }, { voteGranted: true }])
  })

  it.each([
    ['a vote that is no majority', voteReply({ term: 4 })],
    ['a refusal', voteReply({ term: 4, voteGranted: false })],
    ['another candidate of its term', requestVote({ term: 4, log: '13' })],
    ['a later term alone', requestVote({ term: 6, log: '1' })],
  ])('for a candidate, on %s (§5.2)', (_, message) => {
    expect(timerExtension(candidate(start), message)).toBe(0)
  })
})
