import { describe, expect, test } from 'vitest'
import { countMissingTraceLines } from '../../../analysis/trace/checks/missing-lines.ts'
import { TraceParser } from '../../../analysis/trace/parsing/parser.ts'
import {
  appendEntriesArgs,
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
const apply = (node: number, index: number): TestTraceLine => ({ node, event: 'apply', index })
const [start1 = {}, start2 = {}, start3 = {}] = clusterStartLines()

/** In each case a correct server restarts without logging it. All were found by randomized runs. */
describe('an unlogged restart may lose', () => {
  test('a vote that was never sent', () => {
    const request = requestVoteArgs(2, 0, 0)
    const voted = receiveLine(3, 2, 'RequestVote', request, null, { term: 2, vote: 2 })
    const nextLine = receiveLine(3, 2, 'AppendEntries', appendEntriesArgs(2, [0, 0], []), null, {
      vote: null,
    })
    expect(
      listTraceProblems(start1, start2, start3, send(2, 3, 'RequestVote', request), voted, nextLine),
    ).toEqual([])
  })

  test('a candidacy that was never announced', () => {
    const candidacy = { node: 1, event: 'timeout', term: 2, vote: 1, role: 'candidate' }
    const request = requestVoteArgs(2, 0, 0)
    const votes = receiveLine(1, 3, 'RequestVote', request, successReply(2), { vote: 3, role: 'follower' })
    expect(
      listTraceProblems(start1, start2, start3, candidacy, send(3, 1, 'RequestVote', request), votes),
    ).toEqual([])
  })

  test('a term that was never announced', () => {
    const request = requestVoteArgs(7, 0, 0)
    const heard = receiveLine(3, 1, 'RequestVote', request, null, { term: 7 })
    const candidacy = { node: 3, event: 'timeout', term: 7, vote: 3, role: 'candidate' }
    const asks = send(3, 1, 'RequestVote', request)
    expect(
      listTraceProblems(start1, start2, start3, send(1, 3, 'RequestVote', request), heard, candidacy, asks),
    ).toEqual([])
  })

  test('an entry that was never acknowledged', () => {
    const stored = receiveLine(1, 3, 'AppendEntries', appendEntriesArgs(2, [0, 0], [2]), null, {
      term: 2,
      log: [2],
    })
    const request = receiveLine(1, 2, 'RequestVote', requestVoteArgs(3, 0, 0), successReply(3), {
      term: 3,
      vote: 2,
      log: [],
    })
    expect(listTraceProblems(start1, start2, start3, stored, request)).toEqual([])
  })

  test('an entry received after an earlier unlogged restart', () => {
    const candidacy = { node: 2, event: 'timeout', term: 2, vote: 2, role: 'candidate' }
    const follows = { term: 1, vote: null, role: 'follower' }
    const stored = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(1, [0, 0], [1]), null, {
      ...follows,
      log: [1],
    })
    const heartbeat = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(1, [0, 0], []), successReply(1), {
      ...follows,
      log: [],
    })
    expect(listTraceProblems(start1, start2, start3, candidacy, stored, heartbeat)).toEqual([])
  })

  test('the commitIndex, if the log is applied again', () => {
    const committed = clusterStartLines([1, 1]).map((line) => ({ ...line, commit: 2 }))
    const heartbeat = receiveLine(
      2,
      1,
      'AppendEntries',
      appendEntriesArgs(1, [2, 1], [], 1),
      successReply(1),
      { commit: 1 },
    )
    expect(listTraceProblems(...committed, apply(2, 1), apply(2, 2), heartbeat, apply(2, 1))).toEqual([])
    const later = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(1, [2, 1], [], 2), successReply(1), {
      commit: 2,
    })
    expect(listTraceProblems(...committed, apply(2, 1), heartbeat, later, apply(2, 2))).toEqual([
      '5: The last entry that S2 counts as committed or applied went back from 2 to 1. Fig. 2',
    ])
  })

  test('a snapshot that was not saved yet', () => {
    const log = [1, 1, 1].map((term, i) => [term, `put x ${i}`])
    const begin = clusterStartLines([]).map((line) => ({ ...line, log }))
    const compacts = { node: 2, event: 'state', commit: 2, snap: [2, 1], log: log.slice(2) }
    const candidacy = { node: 2, event: 'timeout', term: 2, vote: 2, role: 'candidate', commit: 0, log }
    expect(
      listTraceProblems(...begin, compacts, candidacy, send(2, 1, 'RequestVote', requestVoteArgs(2, 3, 1))),
    ).toEqual([])
  })

  test('lastApplied, even if the first line after the restart is missing too', () => {
    const committed = clusterStartLines([1, 1, 1]).map((line) => ({ ...line, commit: 3 }))
    const heartbeat = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(1, [3, 1], [], 3), successReply(1))
    expect(
      listTraceProblems(...committed, apply(2, 1), apply(2, 2), heartbeat, apply(2, 2), apply(2, 3)),
    ).toEqual([])
  })

  test('an unsaved snapshot, even if the next line has no snapshot field', () => {
    const compacts = { node: 2, event: 'state', commit: 1, snap: [1, 1], log: [1] }
    const candidacy = { node: 2, event: 'timeout', term: 2, vote: 2, role: 'candidate', commit: 0, log: [1] }
    expect(listTraceProblems(...clusterStartLines([1, 1]), compacts, candidacy)).toEqual([])
  })

  test('the entries applied since the snapshot', () => {
    const state = { commit: 3, snap: [2, 1], log: [1] }
    const begin = clusterStartLines([]).map((line) => ({ ...line, ...state }))
    expect(listTraceProblems(...begin, apply(2, 3), apply(2, 3), { node: 2, event: 'state' })).toEqual([])
  })
})

test('a reply may belong to an earlier request whose line is missing', () => {
  const stored = (last: number, log: number[]) =>
    receiveLine(3, 1, 'AppendEntries', appendEntriesArgs(1, [last, last === 0 ? 0 : 1], [1]), null, { log })
  const answers = { node: 3, event: 'send', peer: 1, type: 'AppendEntriesReply', msg: successReply(1) }
  const restart = { ...start3, log: [1, 1] }
  // The second of three entries arrived in the missing line, and only two were acknowledged.
  expect(
    listTraceProblems(
      start1,
      start2,
      start3,
      stored(0, [1]),
      stored(2, [1, 1, 1]),
      answers,
      answers,
      restart,
    ),
  ).toEqual([])
})

test('a reply may belong to an unlogged request if the log grew without explanation', () => {
  const begin = clusterStartLines([]).map((line) => ({ ...line, log: [[1, 'a']] }))
  const early = { ...appendEntriesArgs(1, [6, 1], []), Entries: [[1, 'c']] }
  const log = ['a', 'b'].map((command) => [1, command])
  const answer = { node: 3, event: 'send', peer: 1, type: 'AppendEntriesReply', msg: successReply(1) }
  expect(
    listTraceProblems(...begin, receiveLine(3, 1, 'AppendEntries', early, null, { log }), answer),
  ).toEqual([])
})

describe('detects a missing line', () => {
  const lost = (...lines: TestTraceLine[]) => {
    const parser = new TraceParser()
    for (const [t, line] of [start1, start2, start3, ...lines].entries()) parser.take({ t, ...line })
    return countMissingTraceLines(parser.end().events)
  }
  const request = receiveLine(3, 1, 'AppendEntries', appendEntriesArgs(1, [0, 0], []), null)
  const answers = { node: 3, event: 'send', peer: 1, type: 'AppendEntriesReply', msg: successReply(1) }

  test('when a server sends more replies than it received requests', () => {
    expect(lost(request, answers, request, answers)).toBe(0)
    expect(lost(request, answers, answers)).toBe(1)
  })

  test('when a server skips an entry while applying', () => {
    expect(lost(apply(2, 1), apply(2, 2), apply(2, 3))).toBe(0)
    expect(lost(apply(2, 1), apply(2, 3))).toBe(1)
    expect(lost(apply(2, 1), apply(2, 3), apply(2, 2))).toBe(0)
    expect(lost(apply(2, 1), { node: 2, event: 'start', commit: 0 }, apply(2, 3))).toBe(0)
  })
})

test('a deposed leader may have committed more since its last line', () => {
  const leads = { node: 2, event: 'timeout', term: 2, vote: 2, role: 'leader', log: [1, 1, 2] }
  const heartbeat = receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(3, [3, 2], []), successReply(3), {
    term: 3,
    vote: null,
    role: 'follower',
    commit: 3,
  })
  expect(listTraceProblems(...clusterStartLines([1, 1]), leads, heartbeat)).toEqual([])
})

describe('with clock skew', () => {
  test('a message can seem to arrive before a restart that it was sent after', () => {
    const candidacy = { node: 2, event: 'timeout', term: 2, vote: 2, role: 'candidate' }
    const request = receiveLine(1, 2, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), {
      term: 2,
      vote: 2,
    })
    expect(listTraceProblems(start1, start2, start3, candidacy, request, start2, candidacy)).toEqual([])
  })

  test('a vote can seem to arrive before it was given', () => {
    const first = receiveLine(2, 3, 'RequestVote', requestVoteArgs(2, 0, 0), null, { term: 2, vote: 3 })
    const second = receiveLine(2, 1, 'RequestVote', requestVoteArgs(2, 0, 0), null, { term: 2, vote: 1 })
    const heard = receiveLine(1, 2, 'RequestVoteReply', successReply(2), null, {
      term: 2,
      vote: 1,
      role: 'leader',
    })
    const refused = receiveLine(2, 1, 'RequestVote', requestVoteArgs(2, 0, 0), null)
    expect(listTraceProblems(start1, start2, start3, first, refused, heard, start2, second)).toEqual([])
  })
})

describe('when lines contain only changed fields', () => {
  const heartbeat = (answer: TestTraceLine) =>
    receiveLine(2, 1, 'AppendEntries', appendEntriesArgs(2, [0, 0], []), answer)

  test('a reply in a later term implies that the term change’s line is missing', () => {
    expect(
      listTraceProblems(start1, start2, start3, heartbeat(successReply(2)), heartbeat(successReply(2))),
    ).toEqual([])
  })

  test('a gap in the log implies a missing line', () => {
    const skips = { node: 1, event: 'propose', logFrom: 3, log: [1] }
    expect(listTraceProblems(start1, start2, start3, apply(1, 1))).toHaveLength(1)
    expect(listTraceProblems(start1, start2, start3, apply(1, 1), skips)).toEqual([])
  })

  test('skipped entries do not excuse a second vote', () => {
    const skips = { node: 1, event: 'propose', logFrom: 3, log: [1] }
    const votes = [1, 3].map((to) =>
      receiveLine(2, to, 'RequestVote', requestVoteArgs(2, 0, 0), successReply(2), { term: 2, vote: to }),
    )
    expect(listTraceProblems(start1, start2, start3, skips, ...votes)[0]).toMatch(/^6: S2 voted/)
  })

  test('a reply in the old term is still a bug', () => {
    const [first] = listTraceProblems(
      start1,
      start2,
      start3,
      heartbeat(successReply(1)),
      heartbeat(successReply(1)),
    )
    expect(first).toMatch(/^4: S2 stayed in term 1/)
  })
})

test('a vote for the same candidate as in the previous term counts, regardless of the reply’s term', () => {
  const election = (term: number): TestTraceLine[] => [
    { node: 1, event: 'timeout', term, vote: 1, role: 'candidate' },
    ...[2, 3].flatMap((voter) => [
      send(1, voter, 'RequestVote', requestVoteArgs(term, 0, 0)),
      receiveLine(voter, 1, 'RequestVote', requestVoteArgs(term, 0, 0), null, { term, vote: 1 }),
      send(voter, 1, 'RequestVoteReply', successReply(term - 1)),
    ]),
  ]
  // Use enough elections for the checker to consider the trace complete.
  const elections = Array.from({ length: 30 }, (_, i) => election(i + 2)).flat()
  expect(
    listTraceProblems(start1, start2, start3, ...elections, { node: 1, event: 'state', role: 'leader' }),
  ).toEqual([])
})
