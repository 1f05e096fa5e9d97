import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  acceptLine,
  appendEntries,
  appendReply,
  applyLine,
  clusterStartLines,
  electionLines,
  installSnapshot,
  listTraceFindings,
  receiveLine,
  reportOnTrace,
  requestVote,
  sendLine,
  startLine,
  stateLine,
  timeoutLine,
} from '../testing/trace-builders.ts'
import { getTraceOutcome } from '../text/summary.ts'

/** A correct run in which S1 is elected, and commits and applies one entry. */
const COMPLETE = [
  ...clusterStartLines({ term: 0 }),
  ...electionLines(1, 2, 1),
  { node: 1, event: 'propose', log: [1] },
  acceptLine(2, 1, appendEntries(1, [0, 0], [1]), { log: [1] }),
  receiveLine(1, 2, appendReply(1), { commit: 1 }),
  applyLine(1, 1),
  acceptLine(2, 1, appendEntries(1, [1, 1], [], 1), { commit: 1 }),
]

const without = (...fields: readonly string[]) =>
  COMPLETE.map((line) => JSON.stringify(line, (key, value) => (fields.includes(key) ? undefined : value)))

test('a complete and correct trace gets an all-clear', () => {
  const report = reportOnTrace(COMPLETE)
  expect(report).toMatchObject({ problems: [], warnings: [], notChecked: [] })
  expect(getTraceOutcome(report)).toBe('clean')
})

test.each([
  ['term', 'term'],
  ['vote', 'vote'],
  ['role', 'role'],
  ['commit', 'commit'],
  ['log', 'log'],
  ['peer', 'peer'],
  ['Term', 'messageTerm'],
  ['LastLogIndex', 'entryId'],
  ['PrevLogIndex', 'entryId'],
  ['Entries', 'entries'],
  ['LeaderCommit', 'leaderCommit'],
  ['reply', 'accepted'],
])('a trace without %s is partly checked, with no findings', (field, missing) => {
  const report = reportOnTrace(without(field))
  expect(report).toMatchObject({ problems: [], warnings: [] })
  expect(report.notChecked.map((item) => item.missing)).toContain(missing)
  expect(getTraceOutcome(report)).toBe('partial')
})

test('the report names the suspended rules, their lines and the field to add', () => {
  expect(reportOnTrace(without('LastLogIndex')).notChecked).toMatchObject([
    {
      line: 5,
      count: 1,
      sentence:
        'Some messages have no recognizable prevLogIndex or lastLogIndex. Not checked: “RequestVote describes the candidate’s log”.',
      hint: 'Add the field to “msg”, or map your own field name to it under “fields”.',
    },
  ])
})

test('a message that is not understood prevents an all-clear', () => {
  const lines = [...COMPLETE, receiveLine(2, 1, { type: 'Gossip', msg: { rumor: 1 } })]
  expect(reportOnTrace(lines).notChecked).toMatchObject([{ missing: 'messageType', line: 12 }])
  expect(reportOnTrace(lines, { types: { Gossip: 'ignore' } }).notChecked).toEqual([])
})

test('missing evidence for one rule does not suspend the others', () => {
  const secondVote = acceptLine(2, 3, requestVote(1))
  expect(listTraceFindings([...without('log', 'commit', 'role'), secondVote])).toEqual([
    `12 problem: ${sourceText('traceVotedTwice', { server: 'S2', candidate: 'S3', term: 1, first: 'S1' })}`,
  ])
})

test('a leader’s majority is not checked if the other servers’ lines are absent', () => {
  const report = reportOnTrace(COMPLETE.filter((line) => line['node'] === 1))
  expect(report).toMatchObject({ problems: [], warnings: [] })
  expect(report.notChecked.map(({ missing }) => missing)).toContain('otherServers')
})

test('10,000 servers get a verdict on the first 100', () => {
  const lines = Array.from({ length: 10_000 }, (_, i) =>
    stateLine(i + 1, { term: 1, role: i < 2 ? 'leader' : 'follower' }),
  )
  const report = reportOnTrace(lines)
  expect(report).toMatchObject({ servers: 100, problems: [{ rule: 'ElectionSafety', line: 2 }] })
  expect(report.unreadable[0]).toEqual({ line: 101, why: sourceText('traceServerLimit', { limit: 100 }) })
})

test('10,000 peers get a verdict that is not an all-clear', { tags: 'slow' }, () => {
  const requests = Array.from({ length: 10_000 }, (_, i) => sendLine(1, i + 2, requestVote(2)))
  expect(getTraceOutcome(reportOnTrace([startLine(1), timeoutLine(1, 2), ...requests]))).toBe('partial')
})

test.each([
  ['Term', 'messageTerm', 'term'],
  ['LeaderCommit', 'leaderCommit', 'leaderCommit'],
  ['LastLogIndex', 'entryId', 'lastLogIndex'],
] as const)(
  'an unknown name for %s leads the report, with a mapping that works',
  (field, missing, meaning) => {
    const lines = without().map((line) => line.replaceAll(`"${field}"`, '"zork"'))
    const mapping = { fields: { zork: meaning } }
    const { problems, warnings, notChecked } = reportOnTrace(lines)
    expect([...problems, ...warnings]).toEqual([])
    const hint = sourceText('traceSuggestedMapping', { names: '“zork”', mapping: JSON.stringify(mapping) })
    expect(notChecked[0]).toMatchObject({ missing, isEssential: true, hint })
    expect(getTraceOutcome(reportOnTrace(lines, mapping))).toBe('clean')
  },
)

test('a log that continues after a new snapshot is not taken for missing lines', () => {
  const install = acceptLine(3, 1, installSnapshot(1, [1, 1]), {
    term: 1,
    commit: 1,
    snap: [1, 1],
    logFrom: 2,
    log: [],
  })
  expect(reportOnTrace([...COMPLETE, install]).notChecked).toEqual([])
})

test('an acknowledgment whose term is unset counts, even if only its arrival is recorded', () => {
  const unset = JSON.stringify(receiveLine(1, 2, appendReply(0), { commit: 1 }))
  expect(listTraceFindings(without('reply').with(8, unset))).toEqual([])
})

test('without lastLogTerm, index 0 does not mean an empty log if entries count from 0', () => {
  const vote = acceptLine(
    2,
    1,
    { type: 'RequestVote', msg: { Term: 2, LastLogIndex: 0 } },
    { term: 2, vote: 1 },
  )
  const lines = [...clusterStartLines({ log: [1], commit: -1 }), timeoutLine(1, 2), vote]
  expect(listTraceFindings(lines, { firstIndex: 0, firstVoteIndex: 0 })).toEqual([])
})
