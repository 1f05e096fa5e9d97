import { describe, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { computeCausalOrder } from '../order/causal-order.ts'
import { pairSendsWithReceives } from '../order/message-pairing.ts'
import { type ParsedTrace, TraceParser } from '../parsing/parser.ts'
import { reportOnTrace } from '../testing/trace-builders.ts'

function read(text: string, size = text.length): ParsedTrace {
  const parser = new TraceParser()
  for (let at = 0; at < text.length; at += size) parser.write(text.slice(at, at + size))
  return parser.end()
}

const START = [1, 2, 3].map(
  (node) =>
    `{"t":0,"node":${node},"event":"start","term":1,"vote":null,"role":"follower","commit":0,"log":[1,1]}`,
)
/** S2 votes for S3, whose log is shorter. */
const WRONG =
  '{"t":9,"node":2,"event":"recv","peer":3,"type":"RequestVote","msg":{"Term":2,"CandidateId":3,"LastLogIndex":1,"LastLogTerm":1},"reply":{"Term":2,"VoteGranted":true},"term":2,"vote":3}'
const SENTENCE = sourceText('traceVotedForStaleLog', { server: 'S2', candidate: 'S3' })

const sentences = (...lines: readonly string[]) =>
  reportOnTrace(lines).problems.map(({ line, sentence }) => [line, sentence])

describe('a trace gives the same result', () => {
  test.each([
    ['as it is', WRONG],
    [
      'with names in lower case and underscores',
      WRONG.replace(/"(Last|Vote|Candidate)(\w+?)(Index|Term|Granted|Id)"/g, (_, a, b, c) =>
        `"${a}_${b}_${c}"`.toLowerCase().replace('__', '_'),
      ),
    ],
    ['with the type of a Go struct', WRONG.replace('"RequestVote"', '"*raft.RequestVoteArgs"')],
    ['with the type of a gRPC message', WRONG.replace('"RequestVote"', '"raft.v1.RequestVoteRequest"')],
    ['with a short type', WRONG.replace('"RequestVote"', '"VoteReq"')],
    ['with numbers as text', WRONG.replaceAll(/"(Last\w+)":(\d)/g, '"$1":"$2"')],
    ['with fields that nobody knows', WRONG.replace('{"t"', '{"goroutine":7,"index":null,"t"')],
    ['with a space between everything', WRONG.replaceAll(/([,:])/g, ' $1 ')],
    ['with Windows line ends', `${WRONG}\r`],
  ])('%s', (_, line) => {
    expect(sentences(...START, line)).toEqual([[4, SENTENCE]])
  })

  test.each([
    ['terms', '[1,1]'],
    ['pairs', '[[1,"x=3"],[1,"x=4"]]'],
    ['objects', '[{"Term":1,"Command":"x=3"},{"term":1,"cmd":{"x":4}}]'],
    ['terms after a dummy entry', '[0,1,1]'],
    ['objects after a dummy entry', '[{"Term":0,"Command":null},{"Term":1},{"Term":1}]'],
  ])('with a log of %s', (_, log) => {
    const start = START.map((line) => line.replace('[1,1]', log))
    expect(sentences(...start, WRONG)).toEqual([[4, SENTENCE]])
    expect(read(start.join('\n')).events[0]?.after.log?.length).toBe(2)
  })

  test('with 0-based log indexes', () => {
    const empty = START.map((line) => line.replace('"commit":0,"log":[1,1]', '"commit":-1,"log":[]'))
    const sent = (prev: number, entries: string, log: string) =>
      `{"node":2,"event":"recv","peer":1,"type":"AppendEntries","msg":{"Term":1,"PrevLogIndex":${prev},"PrevLogTerm":${prev < 0 ? -1 : 1},"Entries":${entries},"LeaderCommit":0},"reply":{"Term":1,"Success":true},"commit":0,"log":${log}}`
    const asked = WRONG.replace('"LastLogIndex":1', '"LastLogIndex":0')
    expect(sentences(...empty, sent(-1, '[1]', '[1]'), sent(0, '[1]', '[1,1]'), asked)).toEqual([
      [6, SENTENCE],
    ])
  })

  test('with 0-based or named servers', () => {
    const renamed = (name: (node: number) => string) =>
      sentences(
        ...[...START, WRONG].map((line) =>
          line.replace(/"(node|peer|vote)":(\d)/g, (_, key, node) => `"${key}":${name(Number(node))}`),
        ),
      )
    expect(renamed((node) => `${node - 1}`)).toEqual([
      [4, sourceText('traceVotedForStaleLog', { server: 'S1', candidate: 'S2' })],
    ])
    expect(renamed((node) => `"${'abc'[node - 1]}-1"`)).toEqual([
      [4, sourceText('traceVotedForStaleLog', { server: 'b-1', candidate: 'c-1' })],
    ])
  })

  test('with the reply on a separate line', () => {
    const [asked, answered] = [
      WRONG.replace(/,"reply".*/, '}'),
      '{"t":9,"node":2,"event":"send","peer":3,"type":"RequestVoteReply","msg":{"Term":2,"VoteGranted":true},"term":2,"vote":3}',
    ]
    expect(sentences(...START, asked, answered)).toEqual([[5, SENTENCE]])
  })

  test('when streamed in chunks of any size', () => {
    const text = `${[...START, WRONG].join('\n')}\n`
    const whole = read(text)
    for (const size of [1, 7, 100]) expect(read(text, size).events).toEqual(whole.events)
  })
})

test('only the entries from logFrom on are new', () => {
  const log = (more: string) =>
    read([...START, `{"node":1,"event":"state",${more}}`].join('\n')).events.at(-1)?.after.log
  const terms = (more: string) =>
    log(more)
      ?.buffer.slice(0, log(more)?.length)
      .map(({ term }) => term)
  expect(terms('"logFrom":3,"log":[2]')).toEqual([1, 1, 2])
  expect(terms('"logFrom":2,"log":[3]')).toEqual([1, 3])
})

test('a first entry with a later term than the snapshot is not a dummy', () => {
  const { events } = read([...START, '{"node":1,"event":"state","term":4,"snap":[2,1],"log":[4]}'].join('\n'))
  expect(events.at(-1)?.after.log).toMatchObject({ lastCompactedIndex: 2, lastCompactedTerm: 1, length: 3 })
})

test('an unreadable line is reported, and the rest is read', () => {
  const bad = [
    '{"t":1,',
    '[]',
    '{"event":"start"}',
    '{"node":1,"event":"sleep"}',
    '',
    'panic: index out of range',
  ]
  const { unreadable, events } = read([START[0], ...bad, WRONG].join('\n'))
  expect(events).toHaveLength(2)
  expect(unreadable.map(({ line }) => line)).toEqual([2, 3, 4, 5, 7])
  expect(unreadable[2]?.why).toBe('The line has no "node" field.')
  expect(unreadable[3]?.why).toBe('The event "sleep" is unknown.')
})

test('a truncated last line is not an error', () => {
  const text = [...START, WRONG].join('\n')
  expect(read(text.slice(0, -20))).toMatchObject({ unreadable: [], events: { length: 3 } })
})

describe('event order', () => {
  const line = (t: number, node: number, event: 'send' | 'recv', peer: number, Term: number) =>
    JSON.stringify({ t, node, event, peer, type: 'RequestVote', msg: { Term }, term: Term })
  const orderIn = (...lines: readonly string[]) => {
    const { events } = read(lines.join('\n'))
    return [...computeCausalOrder(events, pairSendsWithReceives(events))].map((place) => events[place]?.line)
  }

  test('follows the file if the servers share a clock', () => {
    expect(orderIn(line(1, 1, 'send', 2, 1), line(2, 2, 'recv', 1, 1), line(2, 1, 'send', 2, 2))).toEqual([
      1, 2, 3,
    ])
  })

  test('follows the timestamps if per-server logs are concatenated', () => {
    const first = [line(1, 1, 'send', 2, 1), line(5, 1, 'send', 2, 2)]
    expect(orderIn(...first, line(3, 2, 'recv', 1, 1), line(7, 2, 'recv', 1, 2))).toEqual([1, 3, 2, 4])
  })

  test('never puts a receive before its send, regardless of timestamps', () => {
    const late = [line(1001, 1, 'send', 2, 1), line(1005, 1, 'recv', 2, 7), line(1006, 1, 'send', 2, 8)]
    const early = [line(1, 2, 'recv', 1, 1), line(2, 2, 'send', 1, 7), line(9, 2, 'recv', 1, 8)]
    expect(orderIn(...late, ...early)).toEqual([1, 4, 5, 2, 3, 6])
    expect(orderIn(...early, ...late)).toEqual([4, 1, 2, 5, 6, 3])
  })
})

test('state lines alone can reveal two leaders', () => {
  const leader = (node: string) => `{"node":"${node}","event":"state","term":3,"role":"Leader"}`
  expect(sentences(leader('a'), leader('b'))).toEqual([
    [2, sourceText('traceTwoLeaders', { server: 'b', other: 'a', term: 3 })],
  ])
})

test('sentences use the program’s own numbering', () => {
  const lines = [
    '{"node":0,"event":"start","term":-1,"commit":-1,"log":[]}',
    ...[1, 0].map((commit) => `{"node":0,"event":"state","term":0,"commit":${commit},"log":[0,0]}`),
  ]
  expect(reportOnTrace(lines).warnings).toMatchObject([
    { sentence: sourceText('traceCommitLowered', { server: 'S0', from: 1, to: 0 }) },
  ])
})

describe('two servers apply commands at one index', () => {
  const compare = (...commands: readonly string[]) =>
    reportOnTrace(
      commands.map((command, i) => `{"node":${i + 1},"event":"apply","index":1,"command":${command}}`),
    ).problems

  test('the order of keys is no difference, at any depth', () => {
    expect(compare('{"k":"x","v":{"a":1,"b":2}}', '{"v":{"b":2,"a":1},"k":"x"}')).toEqual([])
    expect(compare('{"k":"x","v":[1,2]}', '{"v":[2,1],"k":"x"}')).toHaveLength(1)
  })

  test.each([
    ['64-bit integers', '5577006791947779410', '5577006791947779411'],
    ['the end of a long text', `"${'a'.repeat(60)}first"`, `"${'a'.repeat(60)}second"`],
    ['digits in a text', '"[5577006791947779410]"', '"[5577006791947779411]"'],
  ])('a difference in %s is found and quoted', (_, ...commands) => {
    const report = JSON.stringify(compare(...commands))
    for (const command of commands) expect(report).toContain(command.replaceAll('"', '').slice(-20))
  })
})

test('64-bit IDs stay apart, also beside a time in nanoseconds', () => {
  const lines = [7, 8].map(
    (n) => `{"t":1700000000000000000,"node":1027665774393297543${n},"event":"state"}\n`,
  )
  const { names, unreadable } = read(lines.join(''))
  expect([names.length, unreadable]).toEqual([2, []])
})
