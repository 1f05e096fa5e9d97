import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { TraceParser } from '../parsing/parser.ts'
import { listTraceFindings } from '../testing/trace-builders.ts'

const change = (lines: readonly string[], line: number, from: string, to: string) =>
  lines.map((text, i) => (i === line - 1 ? text.replace(from, to) : text))

describe('the state trace of etcd/raft', () => {
  const line = (
    name: string,
    nid: number,
    term: number,
    vote: number,
    role: string,
    log: number,
    more = '',
  ) =>
    `{"level":"debug","ts":1.5,"tag":"trace","event":{"name":"${name}","nid":"${nid}","state":{"term":${term},"vote":"${vote}","commit":0},"role":"State${role}","log":${log}${more}}}`
  const message = (type: string, from: number, to: number, term: number, about: string) =>
    `,"msg":{"type":"${type}","term":${term},"from":"${from}","to":"${to}",${about}}`
  const asks = message('MsgVote', 1, 2, 2, '"entries":0,"logTerm":1,"index":3')
  const votes = message('MsgVoteResp', 2, 1, 2, '"entries":0,"logTerm":0,"index":0,"reject":false')
  const trace = [
    ...[1, 2].map((nid) => line('InitState', nid, 0, 0, 'Follower', 0)),
    ...[1, 2].map((nid) => line('ApplyConfChange', nid, 1, 0, 'Follower', 3)),
    line('BecomeCandidate', 1, 2, 1, 'Candidate', 3),
    line('SendRequestVoteRequest', 1, 2, 1, 'Candidate', 3, asks),
    line('ReceiveRequestVoteRequest', 2, 1, 0, 'Follower', 3, asks),
    line('BecomeFollower', 2, 2, 0, 'Follower', 3),
    line('SendRequestVoteResponse', 2, 2, 0, 'Follower', 3, votes),
    line('Ready', 2, 2, 1, 'Follower', 3),
    line('BecomeLeader', 1, 2, 1, 'Leader', 3),
    ...Array(2).fill(line('Ready', 2, 2, 1, 'Follower', 3).replace('"commit":0', '"commit":3')),
  ]

  test('passes unmodified', () => {
    expect(listTraceFindings(trace)).toEqual([])
  })

  test.each([
    [
      7,
      '"index":3',
      '"index":2',
      `9 problem: ${sourceText('traceVotedForStaleLog', { server: 'S2', candidate: 'S1' })}`,
    ],
    [
      10,
      'StateFollower',
      'StateLeader',
      `11 consequence: ${sourceText('traceTwoLeaders', { server: 'S1', other: 'S2', term: 2 })}`,
    ],
    [
      10,
      '"term":2',
      '"term":1',
      `10 problem: ${sourceText('traceTermDecreased', { server: 'S2', oldTerm: 2, term: 1 })}`,
    ],
    [
      13,
      '"commit":3',
      '"commit":2',
      `13 warning: ${sourceText('traceCommitLowered', { server: 'S2', from: 3, to: 2 })}`,
    ],
  ])('reports a bug planted in line %i', (at, from, to, sentence) => {
    expect(listTraceFindings(change(trace, at, from, to))).toContain(sentence)
  })
})

describe('the raft_trace of CCF', () => {
  const line = (name: string, node: number, view: number, last: number, role: string, more = '') =>
    `{"h_ts":"1","tag":"raft_trace","msg":{"function":"${name}","committable_indices":${last},"state":{"commit_idx":0,"current_view":${view},"last_idx":${last},"leadership_state":"${role}","node_id":"${node}"}${more}}}`
  const asks =
    ',"packet":{"msg":"raft_request_vote","term":2,"last_committable_idx":2,"term_of_last_committable_idx":1}'
  const votes =
    ',"from_node_id":"1","packet":{"msg":"raft_request_vote_response","term":2,"vote_granted":true}'
  const trace = [
    ...[0, 1].flatMap((node) => [
      line('add_configuration', node, 1, 0, 'None'),
      line('replicate', node, 1, 2, 'None'),
    ]),
    line('become_candidate', 0, 2, 2, 'Candidate'),
    line('recv_request_vote', 1, 1, 2, 'Follower', `,"from_node_id":"0"${asks}`),
    line('recv_request_vote_response', 0, 2, 2, 'Candidate', votes),
    line('become_leader', 0, 2, 2, 'Leader'),
    ...Array(2).fill(line('commit', 1, 2, 2, 'Follower').replace('"commit_idx":0', '"commit_idx":2')),
  ]

  test('passes unmodified', () => {
    expect(listTraceFindings(trace)).toEqual([])
  })

  test('reports an illegal vote at the line where the request arrived', () => {
    const older = change(trace, 6, '"last_committable_idx":2', '"last_committable_idx":1')
    expect(listTraceFindings(older)).toContain(
      `6 problem: ${sourceText('traceVotedForStaleLog', { server: 'S1', candidate: 'S0' })}`,
    )
  })

  test('reports a second leader and a decreasing commitIndex', () => {
    expect(listTraceFindings(change(trace, 9, 'Follower', 'Leader'))).toContain(
      `9 consequence: ${sourceText('traceTwoLeaders', { server: 'S1', other: 'S0', term: 2 })}`,
    )
    expect(listTraceFindings(change(trace, 10, '"commit_idx":2', '"commit_idx":1'))).toEqual([
      `10 warning: ${sourceText('traceCommitLowered', { server: 'S1', from: 2, to: 1 })}`,
    ])
  })
})

describe('the log of etcd/raft', () => {
  const trace = `
    INFO newRaft 1 [peers: [1,2], term: 1, commit: 2, applied: 2, lastindex: 3, lastterm: 1]
    INFO newRaft 2 [peers: [1,2], term: 1, commit: 2, applied: 2, lastindex: 3, lastterm: 1]
    INFO 1 became candidate at term 2
    > 1 handling Ready
      HardState Term:2 Vote:1 Commit:2
      Messages:
      1->2 MsgVote Term:2 Log:1/3
    > 2 receiving messages
      1->2 MsgVote Term:2 Log:1/3
      INFO 2 became follower at term 2
    > 2 handling Ready
      HardState Term:2 Vote:1 Commit:2
      Messages:
      2->1 MsgVoteResp Term:2 Log:0/0
    > 1 receiving messages
      2->1 MsgVoteResp Term:2 Log:0/0
      INFO 1 became leader at term 2
    > 1 handling Ready
      Entries:
      2/4 EntryNormal ""
      Messages:
      1->2 MsgApp Term:2 Log:1/3 Commit:2 Entries:[2/4 EntryNormal ""]`
    .trim()
    .split('\n')

  test('ignores logger prefixes', () => {
    const votes = [1, 3].map((to) => `2->${to} MsgVoteResp Term:2 Log:0/0`)
    expect(listTraceFindings(votes)).toHaveLength(1)
    expect(listTraceFindings(votes.map((line) => `2024/01/01 12:00:00 DEBUG: ${line}`))).toEqual(
      listTraceFindings(votes),
    )
  })

  test('reads full-width punctuation as ASCII, except in a command', () => {
    const parse = (lines: string[]) => {
      const parser = new TraceParser()
      for (const line of lines) parser.take(line.trim().replace('""', '"好，"'))
      return parser.end().events
    }
    const events = parse(trace.map((line) => line.replaceAll(':', '：').replaceAll(',', '，')))
    expect(events).toEqual(parse(trace))
    expect(JSON.stringify(events)).toContain('好，')
  })

  test('has no event for a message that was dropped', () => {
    const dropped = 'dropped: 2->3 MsgVoteResp Term:2 Log:0/0'
    expect(listTraceFindings(['2->1 MsgVoteResp Term:2 Log:0/0', dropped])).toEqual([])
  })

  test('ignores unrelated lines', () => {
    expect(listTraceFindings(trace)).toEqual([])
    expect(listTraceFindings(['Starting…', ...trace, 'ok'])).toEqual([])
  })

  test.each([
    [
      9,
      'Log:1/3',
      'Log:1/2',
      `14 problem: ${sourceText('traceVotedForStaleLog', { server: 'S2', candidate: 'S1' })}`,
    ],
    [
      10,
      'became follower',
      'became leader',
      `17 consequence: ${sourceText('traceTwoLeaders', { server: 'S1', other: 'S2', term: 2 })}`,
    ],
    [
      12,
      'Commit:2',
      'Commit:1',
      `12 warning: ${sourceText('traceCommitLowered', { server: 'S2', from: 2, to: 1 })}`,
    ],
  ])('reports a bug planted in line %i', (at, from, to, sentence) => {
    expect(listTraceFindings(change(trace, at, from, to))).toContain(sentence)
  })

  test('is also parsed from JSON logs', () => {
    const json = trace.map((msg) => JSON.stringify({ level: 'info', logger: 'raft', msg }))
    expect(listTraceFindings(json)).toEqual([])
    expect(listTraceFindings(change(json, 10, 'follower', 'leader'))).toContain(
      `17 consequence: ${sourceText('traceTwoLeaders', { server: 'S1', other: 'S2', term: 2 })}`,
    )
  })
})

describe('a log captured from etcd/raft 3.4 by testing/etcd-partition.go', () => {
  const trace = readFileSync(new URL('../testing/etcd-partition.txt', import.meta.url), 'utf8').split('\n')

  test('is parsed without errors', () => {
    const parser = new TraceParser()
    for (const line of trace) parser.take(line)
    const { names, events, unreadable } = parser.end()
    expect({ names, unreadable }).toEqual({ names: ['1', '2', '3'], unreadable: [] })
    expect(events.length).toBeGreaterThan(50)
  })

  test('is clean, even where one Ready both stores and commits an entry', () => {
    expect(listTraceFindings(trace)).toEqual([])
  })

  test.each([
    [174, 'Log:2/4', 'Log:1/3', sourceText('traceVotedForStaleLog', { server: 'S3', candidate: 'S2' })],
    [
      234,
      'became follower',
      'became leader',
      sourceText('traceTwoLeaders', { server: 'S1', other: 'S2', term: 3 }),
    ],
  ])('shows a bug planted in line %i', (at, from, to, sentence) => {
    expect(listTraceFindings(change(trace, at, from, to))).toContainEqual(expect.stringContaining(sentence))
  })
})
