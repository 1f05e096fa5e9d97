import { range } from 'd3'
import { expect, test } from 'vitest'
import {
  acceptLine,
  appendEntries,
  clusterStartLines,
  electionLines,
  reportOnTrace,
  requestVote,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
} from '#analysis/trace/testing/trace-builders.ts'
import { sourceText } from '#tooling/testing/source-text.ts'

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
