import { describe, expect, test } from 'vitest'
import {
  appendEntriesArgs,
  becomeLeaderLines,
  clusterStartLines,
  listTraceProblems,
  receiveLine,
  rejectionReply,
  requestVoteArgs,
  successReply,
} from './testing/trace-builders.ts'

describe('reports common student bugs at the offending line', () => {
  test('a vote for an older log', () => {
    const request = receiveLine(2, 3, 'RequestVote', requestVoteArgs(2, 1, 1), successReply(2), {
      term: 2,
      vote: 3,
    })
    expect(listTraceProblems(...clusterStartLines([1, 1]), request)).toEqual([
      '4: S2 voted for S3, though S2’s own log is newer. §5.4.1',
    ])
  })

  test('two votes in a term', () => {
    const first = receiveLine(2, 3, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: 3,
    })
    const second = receiveLine(2, 1, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), { vote: 1 })
    expect(listTraceProblems(...clusterStartLines(), first, second)[0]).toBe(
      '5: S2 voted for S1 in term 2, though it had voted for S3. §5.2',
    )
  })

  test('an AppendEntries accepted without the entry before the new ones', () => {
    const sent = appendEntriesArgs(2, [3, 1], [2])
    const accepted = receiveLine(2, 1, 'AppendEntries', sent, successReply(2), { term: 2, log: [1, 2] })
    expect(listTraceProblems(...clusterStartLines([1]), accepted)[0]).toBe(
      '4: S2 accepted an AppendEntries from S1, though it lacks the entry before the new ones. §5.3',
    )
  })

  test('an AppendEntries accepted after an entry of another term', () => {
    const accepted = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(3, [1, 2], [3]), successReply(3), {
      term: 3,
      log: [1, 3],
    })
    expect(listTraceProblems(...clusterStartLines([1]), accepted)[0]).toBe(
      '4: S2 accepted an AppendEntries from S1, though their logs differ before the new entries. §5.3',
    )
  })

  test('a late AppendEntries that shortens the log', () => {
    const late = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(1, [0, 0], [1]), successReply(1), {
      log: [1],
    })
    expect(listTraceProblems(...clusterStartLines([1, 1, 1]), late)).toEqual([
      '4: S2 erased entries 2–3, though nothing from S1 conflicts with them. §5.3',
    ])
  })

  test('entries kept after a conflict', () => {
    const sent = appendEntriesArgs(2, [1, 1], [2])
    const kept = receiveLine(2, 1, 'AppendEntries', sent, successReply(2), { term: 2, log: [1, 2, 1] })
    expect(listTraceProblems(...clusterStartLines([1, 1, 1]), kept)[0]).toBe(
      '4: S2 replaced entry 2, but kept the entries after it. §5.3',
    )
  })

  test('an entry that is acknowledged, but not stored', () => {
    const sent = appendEntriesArgs(1, [1, 1], [1, 1])
    expect(
      listTraceProblems(
        ...clusterStartLines([1]),
        receiveLine(2, 1, 'AppendEntries', sent, successReply(1), { log: [1, 1] }),
      ),
    ).toEqual(['4: S2 told S1 that it has entry 3, but its log lacks it. §5.3'])
  })

  test('an entry of an earlier term committed by counting', () => {
    expect(
      listTraceProblems(...clusterStartLines([1]), ...becomeLeaderLines(1, 2), {
        node: 1,
        event: 'state',
        commit: 1,
      }),
    ).toEqual(['6: S1 committed entry 1 of term 1 by counting, though it leads term 2. §5.4.2'])
  })

  test('a vote that is forgotten in a restart', () => {
    const voted = receiveLine(2, 3, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: 3,
    })
    const again = { ...clusterStartLines([], 2)[1], vote: null }
    expect(listTraceProblems(...clusterStartLines(), voted, { node: 2, event: 'crash' }, again)).toEqual([
      '6: S2 voted for S3 in term 2 and forgot it. §5.2',
    ])
  })

  test('a leader that does not step down', () => {
    const refused = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(2, [0, 0], []), rejectionReply(5), {
      term: 5,
    })
    const ignored = receiveLine(1, 2, 'AppendEntriesReply', rejectionReply(5), null)
    const nextLine = { node: 1, event: 'propose', index: 1, command: 'x', log: [2] }
    expect(
      listTraceProblems(...clusterStartLines(), ...becomeLeaderLines(1, 2), refused, ignored, nextLine),
    ).toEqual(['7: S1 stayed leader in term 2, though S2’s AppendEntries reply has term 5. §5.1'])
  })

  test('a commitIndex beyond the last new entry', () => {
    const leader = becomeLeaderLines(1, 2, { log: [1, 2, 2], commit: 3 })
    const heartbeat = receiveLine(
      2,
      1,
      'AppendEntries',
      appendEntriesArgs(2, [1, 1], [], 3),
      successReply(2),
      { term: 2, commit: 2 },
    )
    expect(listTraceProblems(...clusterStartLines([1, 1]), ...leader, heartbeat)[0]).toBe(
      '6: S2 set its commitIndex to 2, but may know only of 1. §5.3',
    )
  })

  test('a term that goes back', () => {
    expect(listTraceProblems(...clusterStartLines([], 4), { node: 3, event: 'state', term: 3 })).toEqual([
      '4: S3 went from term 4 back to term 3. §5.1',
    ])
  })

  test('entries applied out of order, twice, too early, or differently', () => {
    const apply = (node: number, index: number, command = `${index}`) => ({
      node,
      event: 'apply',
      index,
      command,
    })
    const committed = clusterStartLines([1, 1, 1, 1]).map((line) => ({ ...line, commit: 3 }))
    expect(listTraceProblems(...committed, apply(1, 1), apply(1, 3), apply(1, 2), apply(1, 4))).toEqual([
      '6: S1 applied entry 2 after entry 3. Fig. 2',
      '7: S1 applied entry 4 before it was committed. §5.3',
    ])
    expect(listTraceProblems(...committed, apply(1, 1), apply(1, 2), apply(1, 2), apply(1, 3))).toEqual([
      '6: S1 applied entry 2 twice. Fig. 2',
    ])
    expect(listTraceProblems(...committed, apply(1, 1, 'x'), apply(2, 1, 'y'))).toEqual([
      '5: S2 and S1 applied different commands as entry 1. Fig. 3',
    ])
  })

  test('a snapshot that is older than the state', () => {
    const snapshot = { Term: 1, LastIncludedIndex: 1, LastIncludedTerm: 1 }
    const committed = clusterStartLines([1, 1, 1]).map((line) => ({ ...line, commit: 3 }))
    const taken = receiveLine(2, 1, 'InstallSnapshot', snapshot, successReply(1), {
      snap: [1, 1],
      log: [],
      commit: 1,
    })
    expect(listTraceProblems(...committed, taken)[0]).toBe(
      '4: S2 installed a snapshot that is older than its own state. §7',
    )
  })

  test('a late snapshot that erases an acknowledged entry', () => {
    const committed = clusterStartLines([1]).map((line) => ({ ...line, commit: 1 }))
    const stored = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(1, [1, 1], [1]), successReply(1), {
      log: [1, 1],
    })
    const snapshot = { Term: 1, LastIncludedIndex: 1, LastIncludedTerm: 1 }
    const taken = receiveLine(2, 1, 'InstallSnapshot', snapshot, successReply(1), { snap: [1, 1], log: [] })
    expect(listTraceProblems(...committed, stored, taken)).toEqual([
      '5: S2 installed a snapshot that is older than its own state. §7',
    ])
  })

  test('a snapshot from a deposed leader, with the wrong term, or of uncommitted entries', () => {
    const snapshot = { Term: 2, LastIncludedIndex: 3, LastIncludedTerm: 1 }
    const taken = (term: number) =>
      receiveLine(2, 1, 'InstallSnapshot', snapshot, successReply(2), {
        term: 3,
        snap: [3, term],
        log: [],
        commit: 3,
      })
    expect(listTraceProblems(...clusterStartLines([], 3), taken(1))).toEqual([
      '4: S2 installed a snapshot from S1, whose term was over. §5.1',
    ])
    expect(listTraceProblems(...clusterStartLines([], 2), taken(3))).toEqual([
      '4: S2 installed S1’s snapshot, but took its last entry for one of term 3. §7',
    ])
    const committed = clusterStartLines([1, 1]).map((line) => ({ ...line, commit: 1 }))
    expect(listTraceProblems(...committed, { node: 2, event: 'state', snap: [2, 1], log: [] })).toEqual([
      '4: S2 took a snapshot up to entry 2, which was not committed yet. §7',
    ])
  })

  test('a server with only a snapshot that does not compare its last entry', () => {
    const compacted = clusterStartLines([], 3).map((line) => ({ ...line, commit: 4, snap: [4, 3] }))
    const voted = receiveLine(2, 3, 'RequestVote', requestVoteArgs(4, 9, 2), successReply(4), {
      term: 4,
      vote: 3,
    })
    expect(listTraceProblems(...compacted, voted)).toEqual([
      '4: S2 voted for S3, though S2’s own log is newer. §5.4.1',
    ])
    const accepted = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(4, [4, 2], [4]), successReply(4), {
      term: 4,
      log: [4],
    })
    expect(listTraceProblems(...compacted, accepted)[0]).toBe(
      '4: S2 accepted an AppendEntries from S1, though their logs differ before the new entries. §5.3',
    )
  })

  test('an election won without a majority, and an entry committed without one', () => {
    const asks = (node: number, term: number) =>
      [1, 2, 3]
        .filter((peer) => peer !== node)
        .map((peer) => ({ node, event: 'send', peer, type: 'RequestVote', msg: requestVoteArgs(term, 0, 0) }))
    const [candidacy = {}, wins = {}] = becomeLeaderLines(1, 2)
    const voted = receiveLine(2, 1, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: 1,
    })
    const unaware = [2, 3].map((node) => ({ node, event: 'state' }))
    expect(listTraceProblems(...clusterStartLines(), candidacy, ...asks(1, 2), wins, ...unaware)).toEqual([
      '7: S1 became leader of term 2 without a majority. §5.2',
    ])
    const commits = { node: 1, event: 'state', log: [2], commit: 1 }
    const late = [2, 3].flatMap((peer) => {
      const msg = appendEntriesArgs(2, [0, 0], [2], 1)
      const taken = { term: 2, log: [2], commit: 1 }
      return [
        { node: 1, event: 'send', peer, type: 'AppendEntries', msg },
        receiveLine(peer, 1, 'AppendEntries', msg, successReply(2), taken),
      ]
    })
    expect(
      listTraceProblems(...clusterStartLines(), candidacy, ...asks(1, 2), voted, wins, commits, ...late),
    ).toEqual(['9: S1 committed entry 1, though no majority stores it. §5.3'])
  })

  test('two leaders in a term', () => {
    expect(
      listTraceProblems(...clusterStartLines(), ...becomeLeaderLines(1, 2), ...becomeLeaderLines(3, 2)),
    ).toEqual(['7: S3 and S1 both led in term 2. Fig. 3'])
  })
})

describe('accepts behavior that Raft allows', () => {
  test('refusing a vote or entries', () => {
    const vetoed = receiveLine(2, 3, 'RequestVote', requestVoteArgs(2, 5, 1), rejectionReply(2), { term: 2 })
    const refused = receiveLine(2, 3, 'AppendEntries', appendEntriesArgs(2, [0, 0], [2]), rejectionReply(2))
    expect(listTraceProblems(...clusterStartLines([1]), vetoed, refused)).toEqual([])
  })

  test('ignoring a candidate while there is a leader (Thesis §4.2.3)', () => {
    const disregarded = receiveLine(2, 3, 'RequestVote', requestVoteArgs(9, 5, 1), rejectionReply(1))
    expect(listTraceProblems(...clusterStartLines([1]), disregarded, { node: 2, event: 'state' })).toEqual([])
  })

  test('dropping the reply to a request from an earlier term', () => {
    const refused = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(2, [0, 0], []), rejectionReply(5), {
      term: 5,
    })
    const late = receiveLine(1, 2, 'AppendEntriesReply', rejectionReply(5), null)
    expect(
      listTraceProblems(
        ...clusterStartLines(),
        ...becomeLeaderLines(1, 2),
        refused,
        ...becomeLeaderLines(1, 3),
        late,
        { node: 1, event: 'state' },
      ),
    ).toEqual([])
  })

  test('erasing only the conflicting entry when refusing', () => {
    const refused = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(3, [2, 2], [3]), rejectionReply(3), {
      term: 3,
      log: [1],
    })
    expect(listTraceProblems(...clusterStartLines([1, 1]), refused)).toEqual([])
  })

  test('learning the commit index out of band', () => {
    const [one, two, three] = clusterStartLines([1, 1])
    expect(
      listTraceProblems({ ...one, commit: 2 }, two ?? {}, three ?? {}, ...becomeLeaderLines(2, 2), {
        node: 2,
        event: 'state',
        commit: 2,
      }),
    ).toEqual([])
  })

  test('a candidate clearing its own vote once another server wins the term', () => {
    const candidate = becomeLeaderLines(1, 2)[0] ?? {}
    const yields = receiveLine(1, 2, 'AppendEntries', appendEntriesArgs(2, [0, 0], []), successReply(2), {
      vote: null,
      role: 'follower',
    })
    expect(listTraceProblems(...clusterStartLines(), candidate, yields)).toEqual([])
  })

  test('losing state in a crash before revealing it to anyone', () => {
    const [, , three] = clusterStartLines()
    expect(
      listTraceProblems(
        ...clusterStartLines(),
        { node: 3, event: 'timeout', term: 2, vote: 3, role: 'candidate' },
        three ?? {},
      ),
    ).toEqual([])
  })

  test('omitting the restart line', () => {
    const candidacy = { node: 3, event: 'timeout', term: 2, vote: 3, role: 'candidate' }
    const votes = receiveLine(3, 1, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: 1,
      role: 'follower',
    })
    expect(listTraceProblems(...clusterStartLines(), candidacy, { node: 3, event: 'crash' }, votes)).toEqual(
      [],
    )
  })

  test('omitting both the crash and the restart line', () => {
    const candidacy = { node: 3, event: 'timeout', term: 2, vote: 3, role: 'candidate' }
    const nextLine = { node: 3, event: 'state', term: 1, vote: null, role: 'follower' }
    expect(listTraceProblems(...clusterStartLines(), candidacy, nextLine)).toEqual([])
  })

  test('appending another run to the same file', () => {
    const run = [
      ...clusterStartLines([], 0),
      ...becomeLeaderLines(1, 2),
      { node: 2, event: 'state', term: 2 },
    ]
    const fewer = [...clusterStartLines([], 0).slice(0, 2), ...becomeLeaderLines(2, 1)]
    expect(listTraceProblems(...run, ...run, ...fewer, ...run)).toEqual([])
    // S3 continues, so this is the same run and the other servers have lost their state.
    const request = { node: 1, event: 'send', peer: 3, type: 'RequestVote', msg: requestVoteArgs(2, 0, 0) }
    const third = { node: 3, event: 'state', term: 2 }
    expect(listTraceProblems(...run, request, ...clusterStartLines([], 0).slice(0, 2), third)).toContain(
      '8: S1 went from term 2 back to term 0. §5.1',
    )
  })
})
