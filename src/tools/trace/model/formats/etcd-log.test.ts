import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { findTraceProblems, parseTraceLines } from '../testing/helpers.ts'
import { listTraceFindings } from '../testing/trace-builders.ts'

const listUnreadable = (lines: readonly (string | object)[]) =>
  parseTraceLines(lines).unreadable.map(({ line }) => line)

describe('the wording of etcd up to 3.0', () => {
  const readLog = () => readFileSync(new URL('../testing/etcd-older-wording.log', import.meta.url), 'utf8')

  test('has both votes of an excerpt, and nothing unreadable', () => {
    const { events, unreadable } = parseTraceLines(readLog().split('\n'))
    expect(events.filter(({ reply }) => reply !== null)).toMatchObject([
      { line: 3, reply: { term: 42, granted: false } },
      { line: 6, reply: { term: 43, granted: true } },
    ])
    expect(unreadable).toEqual([])
    expect(listTraceFindings(readLog().split('\n'))).toEqual([])
  })

  test('shows a vote for a stale log', () => {
    const lines = readLog().replace('index: 907] at term 43', 'index: 900] at term 43').split('\n')
    expect(findTraceProblems(lines)).toMatchObject([{ line: 6, rule: 'VotesForUpToDateLog' }])
  })

  test.for([
    ['a [logterm: 1, index: 3] sent vote request to b at term 2', 'sent vote', 'sent MsgVote'],
    ['a received vote from b at term 2', 'vote', 'MsgVoteResp'],
    ['a received vote rejection from b at term 2', 'vote', 'MsgVoteResp'],
    ['a [commit: 9] restored snapshot [index: 9, term: 2]', '9]', '9, lastindex: 9, lastterm: 2]'],
  ] as const)('reads “%s” like its newer form', ([line, older, newer]) => {
    const { events } = parseTraceLines([line])
    expect(events).toHaveLength(1)
    expect(events).toEqual(parseTraceLines([line.replace(older, newer)]).events)
  })

  test.for([16, 26])('reads term %i, which a candidate of version 2.0 prints in hexadecimal', (term) => {
    const { events } = parseTraceLines([
      `a became candidate at term ${term}`,
      `a [logterm: 1, index: 3, vote: a] rejected vote from b [logterm: 1, index: 3] at term ${term.toString(16)}`,
    ])
    expect(events.map(({ after }) => after.term)).toEqual([term, term])
  })
})

describe('a line without an event', () => {
  const KNOWN = 'a1 became follower at term 2'

  test.for([
    'a1 [logterm: 1, index: 3, vote: 0] endorsed b2 [logterm: 1, index: 3] at term 2',
    'Jan 01 10:00:01 host etcd[7]: a1 withdrew its vote',
    'a1 became witness at term 3',
    'a1 became lea\0 at term 3',
    '2024-01-01 10:00:01.000100 I | raft: something new',
    'raft2024/01/01 10:00:01 INFO: something new',
    'tocommit(5) is out of range [lastIndex(3)]',
    { logger: 'raft', msg: 'something new' },
    { caller: 'raft/raft.go:700', msg: 'something new' },
    { log: 'a1 became leader at term 3\n' },
    'entry 900 conflict with committed entry [committed(907)]',
    'a1 state.commit 950 is out of range [1, 907]',
  ])('is listed, before or after the first event, if it is not understood: %j', (line) => {
    expect(listUnreadable([line, KNOWN, line])).toEqual([1, 3])
  })

  test('is quoted', () => {
    const text = 'a1 abstained at term 2'
    const why = sourceText('etcdLineNotUnderstood', { text })
    expect(parseTraceLines([KNOWN, text]).unreadable).toEqual([{ line: 2, why }])
  })

  test.for([
    'raft.node: a1 elected leader b2 at term 2',
    'raft.node: a1 changed leader from b2 to c3 at term 2',
    'a1 is starting a new election at term 2',
    'a1 [quorum:2] has received 1 votes and 0 vote rejections',
    'a1 [logterm: 1, index: 3, vote: 0] cast MsgPreVote for b2 [logterm: 1, index: 3] at term 2',
    'found conflict at index 4 [existing term: 1, conflicting term: 2]',
  ])('is not listed if it has nothing to check, even on its own: %s', (line) => {
    expect(listUnreadable([line, KNOWN, line])).toEqual([])
    expect(listUnreadable([line])).toEqual([])
  })

  test.for([
    '2024-01-01 10:00:01.000100 I | rafthttp: started streaming with peer b2 (stream MsgApp v2 reader)',
    'Jan 01 10:00:01 host etcd[7]: peer b2 became active',
    'Jan 01 10:00:01 host etcd[7]: a1 starts leadership transfer from a1 to b2',
    { caller: 'etcdserver/raft.go:486', msg: 'starting local member' },
  ])('is not listed if it is from another part of etcd: %j', (line) => {
    expect(listUnreadable([line, KNOWN, line])).toEqual([])
  })

  const vote = (candidate: string, index: number) =>
    `a1 [logterm: 1, index: 3, vote: 0] cast MsgVote for ${candidate} [logterm: 1, index: ${index}] at term 2`

  test('hides no bad vote that follows it', () => {
    const check = (before: string, after: string) =>
      findTraceProblems([before, 'a1 pondered at term 2', after])
    expect(check(vote('b2', 3), vote('c3', 3))).toMatchObject([{ rule: 'VotesOncePerTerm' }])
    const refusal = vote('b2', 2).replace('cast MsgVote for', 'rejected MsgVote from')
    expect(check(refusal, vote('c3', 2))).toMatchObject([{ rule: 'VotesForUpToDateLog' }])
  })

  test('may have changed its server’s state', () => {
    const lines = [KNOWN, 'a1 stood as a candidate at term 3', 'a1 became leader at term 3']
    expect(listTraceFindings(lines)).toEqual([])
  })
})
