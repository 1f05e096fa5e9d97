import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  acceptLine,
  appendEntries,
  clusterStartLines,
  electionLines,
  receiveLine,
  rejectLine,
  reportOnTrace,
  requestVote,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
  voteReply,
} from '../testing/trace-builders.ts'

const listChains = (lines: readonly TestTraceLine[]) =>
  reportOnTrace(lines).problems.map(({ rule, then }) => [rule, ...then.map((other) => other.rule)])

test('a second vote explains two leaders in its own term only', () => {
  const secondVote = [...clusterStartLines(), ...electionLines(1, 2, 2), ...electionLines(3, 2, 2)]
  expect(listChains(secondVote)).toEqual([['VotesOncePerTerm', 'ElectionSafety']])
  const laterLeaders = [1, 3].map((peer) => acceptLine(2, peer, appendEntries(7), { term: 7, vote: null }))
  expect(listChains([...secondVote.slice(0, -1), ...laterLeaders])).toEqual([
    ['VotesOncePerTerm'],
    ['ElectionSafety'],
  ])
})

test('a vote for an outdated log explains that leader’s missing entry, and what replaces it', () => {
  const committed = { log: [1], commit: 1 }
  expect(
    listChains([
      startLine(1, committed),
      startLine(2, committed),
      startLine(3),
      ...electionLines(3, 2, 2),
      { node: 3, event: 'propose', log: [2] },
      stateLine(3, { commit: 1 }),
    ])[0],
  ).toEqual(['VotesForUpToDateLog', 'LeaderCompleteness', 'StateMachineSafety'])
})

test('consequences are listed under the occurrence that had them', () => {
  const secondVote = (term: number) => [...electionLines(1, 2, term), ...electionLines(3, 2, term)]
  const lines = [...clusterStartLines(), ...secondVote(2).slice(0, -1), ...secondVote(3)]
  expect(listChains(lines)).toEqual([['VotesOncePerTerm'], ['VotesOncePerTerm', 'ElectionSafety']])
})

test('a candidate that ignores its majority gets no advice about timeouts', () => {
  const elections = range(2, 9).flatMap((term) => {
    const [timeout, grant, reply] = electionLines(1, 2, term)
    return [timeout ?? {}, grant ?? {}, { ...reply, role: 'candidate' }]
  })
  expect(reportOnTrace([...clusterStartLines(), ...elections]).warnings).toMatchObject([
    { rule: 'ElectionsSucceed', hint: sourceText('traceHintMajorityIgnored') },
  ])
})

test('timestamps are requested only if the trace has none', () => {
  const lines = [
    ...clusterStartLines(),
    ...electionLines(1, 2, 2),
    acceptLine(2, 1, appendEntries(2)),
    timeoutLine(2, 3),
  ]
  const listMissing = (trace: TestTraceLine[]) =>
    reportOnTrace(trace).notChecked.map(({ missing }) => missing)
  expect(listMissing(lines)).toEqual(['timestamps'])
  expect(listMissing(lines.map((line, i) => ({ ...line, t: 100_000 * i })))).toEqual(['heartbeats'])
})

test('a message’s term is recognized as term_number', () => {
  const { type, msg } = requestVote(2)
  const { Term, ...rest } = msg
  const line = { node: 2, event: 'recv', peer: 1, type, msg: { ...rest, term_number: Term } }
  expect(reportOnTrace([...clusterStartLines(), line]).conventions.fields).toMatchObject({
    term_number: 'term',
  })
})

test.each([
  [
    'traceHintSplitVote',
    (term: number) => [
      timeoutLine(2, term),
      rejectLine(2, 1, requestVote(term)),
      rejectLine(1, 2, requestVote(term)),
    ],
  ],
  ['traceHintOutdatedCandidate', (term: number) => [rejectLine(3, 1, requestVote(term), { term })]],
  [
    'traceHintOutdatedVotes',
    (term: number) => [
      receiveLine(2, 1, requestVote(term), { term, vote: 1, reply: voteReply(term - 1).msg }),
      receiveLine(1, 2, voteReply(term - 1)),
    ],
  ],
  ['traceHintRefused', (term: number) => [rejectLine(2, 1, requestVote(term), { term })]],
  [
    'traceHintLateVotes',
    (term: number) => [
      acceptLine(2, 1, requestVote(term), { term, vote: 1 }),
      receiveLine(1, 2, voteReply(term - 1)),
    ],
  ],
  [
    'traceHintTermIgnored',
    (term: number) => [
      receiveLine(3, 1, requestVote(term), { role: 'candidate', reply: voteReply(1, false).msg }),
    ],
  ],
] as const)('failed elections get the advice that fits them: %s', (id, answers) => {
  const elections = range(2, 10).flatMap((term) => [timeoutLine(1, term), ...answers(term)])
  const { warnings } = reportOnTrace([startLine(1), startLine(2), startLine(3, { log: [1] }), ...elections])
  expect(warnings.find(({ rule }) => rule === 'ElectionsSucceed')?.hint).toBe(sourceText(id))
})

test('two bugs that break the same property are each listed with it', () => {
  const secondVote = [...clusterStartLines(), ...electionLines(1, 2, 2), ...electionLines(3, 2, 2)]
  const noVotes = [...electionLines(1, 2, 3), timeoutLine(3, 3), stateLine(3, { role: 'leader' })]
  expect(listChains([...secondVote, ...noVotes])).toEqual([
    ['VotesOncePerTerm', 'ElectionSafety'],
    ['ElectedByMajority', 'ElectionSafety'],
  ])
})
