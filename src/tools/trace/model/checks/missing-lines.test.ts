import { describe, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  acceptLine,
  appendEntries,
  appendReply,
  applyLine,
  clusterStartLines,
  electionLines,
  listTraceFindings,
  listTraceProblems,
  receiveLine,
  reportOnTrace,
  requestVote,
  sendLine,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
  voteReply,
} from '../testing/trace-builders.ts'

const EMPTY = clusterStartLines()
const COMMITTED = clusterStartLines({ log: [1, 1, 1], commit: 3 })
const LINES_LOST = { linesLost: true }

// In each case a correct server restarts without logging it. All were found by randomized runs.
describe('with linesLost, an unlogged restart may lose', () => {
  test.each<[string, TestTraceLine[]]>([
    [
      'a vote that was never sent',
      [
        ...EMPTY,
        sendLine(2, 3, requestVote(2)),
        receiveLine(3, 2, requestVote(2), { term: 2, vote: 2 }),
        receiveLine(3, 2, appendEntries(2), { vote: null }),
      ],
    ],
    [
      'a candidacy that was never announced',
      [
        ...EMPTY,
        timeoutLine(1, 2),
        sendLine(3, 1, requestVote(2)),
        acceptLine(1, 3, requestVote(2), { vote: 3, role: 'follower' }),
      ],
    ],
    [
      'a term that was never announced',
      [
        ...EMPTY,
        sendLine(1, 3, requestVote(7)),
        receiveLine(3, 1, requestVote(7), { term: 7 }),
        timeoutLine(3, 7),
        sendLine(3, 1, requestVote(7)),
      ],
    ],
    [
      'a term, between two lines without messages',
      [...EMPTY, timeoutLine(3, 2), stateLine(3, { term: 1, vote: null, role: 'follower' })],
    ],
    [
      'an entry that was never acknowledged',
      [
        ...EMPTY,
        receiveLine(1, 3, appendEntries(2, [0, 0], [2]), { term: 2, log: [2] }),
        acceptLine(1, 2, requestVote(3), { term: 3, vote: 2, log: [] }),
      ],
    ],
    [
      'an entry received after an earlier unlogged restart',
      [
        ...EMPTY,
        timeoutLine(2, 2),
        receiveLine(2, 1, appendEntries(1, [0, 0], [1]), { term: 1, vote: null, role: 'follower', log: [1] }),
        acceptLine(2, 1, appendEntries(1), { log: [] }),
      ],
    ],
    [
      'the commitIndex',
      [
        ...COMMITTED,
        applyLine(2, 1),
        applyLine(2, 2),
        acceptLine(2, 1, appendEntries(1, [2, 1], [], 1), { commit: 1 }),
        applyLine(2, 1),
      ],
    ],
    [
      'lastApplied',
      [
        ...COMMITTED,
        applyLine(2, 1),
        applyLine(2, 2),
        acceptLine(2, 1, appendEntries(1, [3, 1], [], 3)),
        applyLine(2, 2),
        applyLine(2, 3),
      ],
    ],
    [
      'a snapshot that was not saved yet',
      [
        ...clusterStartLines({ log: [1, 1, 1] }),
        stateLine(2, { commit: 2, snap: [2, 1], log: [1] }),
        { ...timeoutLine(2, 2), commit: 0, log: [1, 1, 1] },
        sendLine(2, 1, requestVote(2, [3, 1])),
      ],
    ],
    [
      'the entries applied since the snapshot',
      [
        ...clusterStartLines({ commit: 3, snap: [2, 1], log: [1] }),
        applyLine(2, 3),
        applyLine(2, 3),
        stateLine(2),
      ],
    ],
  ])('%s', (_, lines) => expect(listTraceFindings(lines, LINES_LOST)).toEqual([]))
})

describe('with linesLost', () => {
  test('a reply may belong to an earlier request whose line is missing', () => {
    const reply = sendLine(3, 1, appendReply(1))
    // The second of three entries arrived in the missing line, and only two were acknowledged.
    const lines = [
      ...EMPTY,
      receiveLine(3, 1, appendEntries(1, [0, 0], [1]), { log: [1] }),
      receiveLine(3, 1, appendEntries(1, [2, 1], [1]), { log: [1, 1, 1] }),
      reply,
      reply,
      startLine(3, { log: [1, 1] }),
    ]
    expect(listTraceFindings(lines, LINES_LOST)).toEqual([])
  })

  test('a reply may belong to an unlogged request that made the log grow', () => {
    const lines = [
      ...clusterStartLines({ log: [1] }),
      receiveLine(3, 1, appendEntries(1, [6, 1], [1]), { log: [1, 1] }),
      sendLine(3, 1, appendReply(1)),
    ]
    expect(listTraceFindings(lines, LINES_LOST)).toEqual([])
  })

  test('a change of term may be in a missing line', () => {
    const heartbeat = acceptLine(2, 1, appendEntries(2))
    expect(listTraceFindings([...EMPTY, heartbeat, heartbeat], LINES_LOST)).toEqual([])
  })

  test('a second vote is still a problem', () => {
    const votes = [1, 3].map((to) => acceptLine(2, to, requestVote(2), { term: 2, vote: to }))
    expect(listTraceFindings([...EMPTY, ...votes], LINES_LOST)).toEqual([
      `5 problem: ${sourceText('traceVotedTwice', { server: 'S2', candidate: 'S3', term: 2, first: 'S1' })}`,
    ])
  })
})

describe('without linesLost', () => {
  const skipsEntries = { node: 1, event: 'state', logFrom: 3, log: [1] }

  test('no line is assumed to be missing', () => {
    const lines = [...COMMITTED, applyLine(2, 1), applyLine(2, 2), applyLine(2, 2)]
    expect(listTraceFindings(lines)).toEqual([
      `6 problem: ${sourceText('traceAppliedTwice', { server: 'S2', index: 2 })}`,
    ])
    expect(reportOnTrace(lines, LINES_LOST)).toMatchObject({
      problems: [],
      notChecked: expect.arrayContaining([expect.objectContaining({ missing: 'previousLine' })]),
    })
  })

  test('a gap in the log proves that a line is missing', () => {
    expect(listTraceFindings([...EMPTY, applyLine(1, 1), stateLine(1)])).toHaveLength(1)
    expect(listTraceFindings([...EMPTY, applyLine(1, 1), skipsEntries])).toEqual([])
  })

  test('a damaged line suspends the rules for its own server only', () => {
    const check = (node: number) =>
      listTraceProblems([...COMMITTED, applyLine(2, 2), `{"node":${node},"ev`, applyLine(2, 2)])
    expect(check(2)).toEqual([])
    expect(check(3)).toEqual([`6 problem: ${sourceText('traceAppliedTwice', { server: 'S2', index: 2 })}`])
  })

  test('a missing line does not excuse a second vote', () => {
    const votes = [1, 3].map((to) => acceptLine(2, to, requestVote(2), { term: 2, vote: to }))
    expect(listTraceProblems([...EMPTY, skipsEntries, ...votes])).toEqual([
      `6 problem: ${sourceText('traceVotedTwice', { server: 'S2', candidate: 'S3', term: 2, first: 'S1' })}`,
    ])
  })

  test('a deposed leader may have committed more since its last line', () => {
    const lines = [
      ...EMPTY,
      ...electionLines(2, 1, 2),
      { node: 2, event: 'propose', log: [2] },
      acceptLine(1, 2, appendEntries(2, [0, 0], [2]), { log: [2] }),
      receiveLine(2, 1, appendReply(2)),
      ...electionLines(1, 3, 3, [1, 2]),
      acceptLine(2, 1, appendEntries(3, [1, 2]), { term: 3, vote: null, role: 'follower', commit: 1 }),
    ]
    expect(listTraceFindings(lines)).toEqual([])
  })
})

describe('with clock skew', () => {
  const check = (...lines: TestTraceLine[]) =>
    listTraceProblems([...EMPTY, ...lines].map((line, t) => ({ t, ...line })))

  test('a message can seem to arrive before a restart that it was sent after', () => {
    const vote = acceptLine(1, 2, requestVote(2), { term: 2, vote: 2 })
    expect(check(timeoutLine(2, 2), vote, startLine(2), timeoutLine(2, 2))).toEqual([])
  })

  test('a vote can seem to arrive before it was given', () => {
    expect(
      check(
        receiveLine(2, 3, requestVote(2), { term: 2, vote: 3 }),
        receiveLine(2, 1, requestVote(2)),
        receiveLine(1, 2, voteReply(2), { term: 2, vote: 1, role: 'leader' }),
        startLine(2),
        receiveLine(2, 1, requestVote(2), { term: 2, vote: 1 }),
        sendLine(2, 1, voteReply(2)),
      ),
    ).toEqual([])
  })
})
