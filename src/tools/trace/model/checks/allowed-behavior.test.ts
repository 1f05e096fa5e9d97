import { describe, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  acceptLine,
  appendEntries,
  appendReply,
  clusterStartLines,
  electionLines,
  listTraceFindings,
  listTraceProblems,
  receiveLine,
  rejectLine,
  requestVote,
  sendLine,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
  voteReply,
} from '../testing/trace-builders.ts'

const EMPTY = clusterStartLines()
const S1_LEADS = [...EMPTY, ...electionLines(1, 2, 2)]

describe('gives neither a problem nor a warning for', () => {
  test.each<[string, TestTraceLine[]]>([
    [
      'ignoring a candidate while there is a leader (Thesis §4.2.3)',
      [
        ...S1_LEADS,
        acceptLine(2, 1, appendEntries(2)),
        timeoutLine(3, 9),
        receiveLine(2, 3, requestVote(9), { reply: voteReply(2, false).msg }),
        stateLine(2),
      ],
    ],
    [
      'dropping the reply to a request from an earlier term',
      [
        ...S1_LEADS,
        timeoutLine(3, 5),
        receiveLine(3, 1, appendEntries(2), { reply: appendReply(5, false).msg }),
        stateLine(1, { role: 'follower' }),
        ...electionLines(1, 2, 3),
        receiveLine(1, 3, appendReply(5, false)),
        stateLine(1),
      ],
    ],
    [
      'deleting the conflicting entry while rejecting a request',
      [
        ...clusterStartLines({ log: [1, 1] }),
        rejectLine(2, 1, appendEntries(3, [2, 2], [3]), { term: 3, log: [1] }),
      ],
    ],
    [
      'losing a term in a crash before revealing it to anyone',
      [
        ...S1_LEADS,
        timeoutLine(3, 2),
        startLine(3),
        sendLine(1, 3, appendEntries(2)),
        receiveLine(3, 1, appendEntries(2), { term: 2 }),
      ],
    ],
    [
      'omitting the start line after a crash',
      [
        ...EMPTY,
        timeoutLine(3, 2),
        { node: 3, event: 'crash' },
        acceptLine(3, 1, requestVote(2), { term: 2, vote: 1, role: 'follower' }),
      ],
    ],
    [
      'logging new entries only after sending them',
      [...S1_LEADS, sendLine(1, 3, appendEntries(2, [0, 0], [2])), stateLine(1, { log: [2] })],
    ],
    [
      'a successful reply that leaves its term unset',
      [...S1_LEADS, receiveLine(2, 1, appendEntries(2), { reply: appendReply(0).msg })],
    ],
    [
      'keeping an old vote that does not prevent a new one',
      [
        ...S1_LEADS,
        receiveLine(2, 3, voteReply(3, false), { term: 3 }),
        acceptLine(2, 3, requestVote(3), { vote: 3 }),
      ],
    ],
    ['repeating a vote for the same candidate', [...S1_LEADS, acceptLine(2, 1, requestVote(2))]],
  ])('%s', (_, lines) => expect(listTraceFindings(lines)).toEqual([]))
})

test('a reply with an outdated term is not taken for a second vote in that term', () => {
  const election = (term: number) => [
    timeoutLine(1, term),
    ...[2, 3].flatMap((voter) => [
      sendLine(1, voter, requestVote(term)),
      receiveLine(voter, 1, requestVote(term), { term, vote: 1 }),
      sendLine(voter, 1, voteReply(term - 1)),
    ]),
  ]
  expect(
    listTraceProblems([...EMPTY, ...[2, 3, 4].flatMap(election), stateLine(1, { role: 'leader' })]),
  ).toEqual([])
})

describe('gives no problem for the harmless departure of', () => {
  test.each<[string, TestTraceLine[]]>([
    [
      'refusing a vote and entries without reason',
      [
        ...EMPTY,
        rejectLine(2, 3, requestVote(2), { term: 2 }),
        rejectLine(2, 3, appendEntries(2, [0, 0], [2])),
      ],
    ],
    [
      'a candidate that clears its own vote once another server wins',
      [...S1_LEADS, timeoutLine(3, 2), acceptLine(3, 1, appendEntries(2), { vote: null, role: 'follower' })],
    ],
    [
      'losing an unacknowledged entry in a restart',
      [
        ...S1_LEADS,
        { node: 1, event: 'propose', log: [2] },
        { node: 1, event: 'crash' },
        startLine(1, { term: 2, vote: 1 }),
      ],
    ],
  ])('%s', (_, lines) => expect(listTraceProblems(lines)).toEqual([]))
})

describe('runs in one file', () => {
  const fresh = clusterStartLines({ term: 0 })
  const run = (leader: number, voter: number) => [...fresh, ...electionLines(leader, voter, 1)]

  test('are checked separately, even if the cluster’s size changes', () => {
    const smaller = [...fresh.slice(0, 2), ...electionLines(2, 1, 1)]
    expect(listTraceFindings([...run(1, 2), ...run(3, 2), ...smaller, ...run(1, 3)])).toEqual([])
  })

  test('do not hide servers that lose their state while another one continues', () => {
    const lines = [
      ...run(3, 2),
      ...fresh.slice(0, 2),
      sendLine(3, 2, appendEntries(1)),
      acceptLine(2, 3, appendEntries(1), { term: 1 }),
      receiveLine(3, 2, appendReply(1)),
    ]
    expect(listTraceProblems(lines)).toEqual([
      `8 problem: ${sourceText('traceRestartedInOldTerm', { server: 'S2', term: 0, oldTerm: 1 })}`,
    ])
  })
})
