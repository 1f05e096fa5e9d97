import { describe, expect, test } from 'vitest'
import {
  appendEntriesArgs,
  becomeLeaderLines,
  clusterStartLines,
  listTraceProblems,
  receiveLine,
  requestVoteArgs,
  successReply,
  type TestTraceLine,
} from './testing/trace-builders.ts'

const send = (node: number, peer: number, type: string, msg: TestTraceLine): TestTraceLine => ({
  node,
  event: 'send',
  peer,
  type,
  msg,
})
const stateLine = (node: number): TestTraceLine => ({ node, event: 'state' })

describe('reports messages and state that are inconsistent within one server', () => {
  test('a vote that is granted but not recorded', () => {
    const first = receiveLine(2, 3, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: 3,
    })
    const forgotten = receiveLine(1, 3, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: null,
    })
    expect(listTraceProblems(...clusterStartLines(), first, forgotten)).toEqual([
      '5: S1 voted for S3 in term 2, but did not keep that vote. §5.2',
    ])
  })

  test('an election without incrementing the term', () => {
    const heard = receiveLine(3, 1, 'AppendEntries', appendEntriesArgs(2, [0, 0], []), successReply(2), {
      term: 2,
    })
    const candidacy = { node: 3, event: 'timeout', role: 'candidate', vote: 3 }
    expect(
      listTraceProblems(
        ...clusterStartLines(),
        heard,
        candidacy,
        send(3, 1, 'RequestVote', requestVoteArgs(2, 0, 0)),
      ),
    ).toEqual(['5: S3 started an election in term 2, in which it was a follower. §5.2'])
  })

  test('a leader that stays leader in a later term', () => {
    const request = receiveLine(1, 3, 'RequestVote', requestVoteArgs(3, 0, 0), successReply(3), {
      term: 3,
      vote: 3,
      role: 'leader',
    })
    expect(listTraceProblems(...clusterStartLines(), ...becomeLeaderLines(1, 2), request)[0]).toBe(
      '6: S1 stayed leader when it went from term 2 to term 3. §5.1',
    )
  })

  test('a new entry with the term of an older one', () => {
    const added = { node: 1, event: 'propose', log: [1, 1] }
    expect(listTraceProblems(...clusterStartLines([1]), ...becomeLeaderLines(1, 2), added)).toEqual([
      '6: S1 added entry 2 with term 1, though it leads term 2. §5.3',
    ])
  })

  test('a candidate that claims a longer log', () => {
    const [candidacy = {}] = becomeLeaderLines(3, 2)
    expect(
      listTraceProblems(
        ...clusterStartLines([1]),
        candidacy,
        send(3, 1, 'RequestVote', requestVoteArgs(2, 2, 1)),
      ),
    ).toEqual([
      '5: S3 told S1 that its log ends with entry 2 of term 1, but it ends with entry 1 of term 1. §5.4.1',
    ])
  })

  test('a leader that sends an entry at the wrong index', () => {
    const [first = {}, second = {}] = becomeLeaderLines(1, 2, { log: [1, 2] })
    const sent = send(1, 3, 'AppendEntries', appendEntriesArgs(2, [0, 0], [2]))
    expect(listTraceProblems(...clusterStartLines([1]), first, second, sent, stateLine(1))).toEqual([
      '6: S1 sent S3 an entry 1 of term 2 that is not in its own log. §5.3',
    ])
  })

  test('a leader that announces more than it has committed', () => {
    const sent = send(1, 3, 'AppendEntries', appendEntriesArgs(2, [1, 1], [], 1))
    expect(
      listTraceProblems(...clusterStartLines([1]), ...becomeLeaderLines(1, 2), sent, stateLine(1)),
    ).toEqual(['6: S1 told S3 that entry 1 is committed, though it knows only of 0. §5.3'])
  })

  test('an acknowledged entry that is lost in a restart', () => {
    const taken = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(2, [0, 0], [2]), successReply(2), {
      term: 2,
      log: [2],
    })
    const restart = { ...clusterStartLines([], 2)[1] }
    expect(
      listTraceProblems(
        ...clusterStartLines(),
        ...becomeLeaderLines(1, 2, { log: [2] }),
        taken,
        { node: 2, event: 'crash' },
        restart,
      ),
    ).toEqual(['8: S2 had told S1 that it has entry 1, and lost it in a restart. Fig. 2'])
  })
})

describe('accepts valid implementation choices', () => {
  test('logging new entries only after sending them', () => {
    const sent = send(1, 3, 'AppendEntries', appendEntriesArgs(2, [0, 0], [2]))
    const more = { node: 1, event: 'state', log: [2] }
    expect(listTraceProblems(...clusterStartLines(), ...becomeLeaderLines(1, 2), sent, more)).toEqual([])
  })

  test('losing an unacknowledged entry in a restart', () => {
    const added = { node: 1, event: 'propose', log: [2] }
    const restart = { ...clusterStartLines([], 2)[0], vote: 1 }
    expect(
      listTraceProblems(
        ...clusterStartLines(),
        ...becomeLeaderLines(1, 2),
        added,
        { node: 1, event: 'crash' },
        restart,
      ),
    ).toEqual([])
  })
})
