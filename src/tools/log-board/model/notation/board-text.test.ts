import { expect, test } from 'vitest'
import { logBoardFromStrings } from '../testing/boards.ts'
import { describeLogsMistake, formatClusterLogs, parseClusterLogs } from './board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './board-url.ts'

test.each([
  '1 1 2\n1 1\n-',
  '1,1,2\n1, 1\n–',
  'S1: 1 1 2\nS2: 1 1\nS3:',
  's3 -\ns1 1 1 2\n\ns2 [1][1]',
  '(1) (1) (2); 1 1; -',
  'Ｓ１：１，１，２；S2：1、1；S3：\u3000－',
  '1 | 1 | 2\r\n1 | 1\r\n-\r\n',
])('%j', (text) => {
  expect(parseClusterLogs(text)).toEqual({ ok: true, board: logBoardFromStrings(['112', '11', '']) })
})

test('Chinese labels survive the text form and a link', () => {
  const parsed = parseClusterLogs('节点甲：1 1 term 2 vote 节点乙\n节点乙：1 1\n节点丙：1')
  if (!parsed.ok) throw new Error(parsed.sentence)
  expect(parsed.board).toMatchObject([
    { label: '节点甲', votedFor: 2 },
    { label: '节点乙' },
    { label: '节点丙' },
  ])
  expect(parseClusterLogs(formatClusterLogs(parsed.board))).toEqual(parsed)
  expect(decodeClusterLogsFromUrl(encodeClusterLogsForUrl(parsed.board))).toEqual(parsed)
})

test('parses current terms, votes and crashed servers', () => {
  const text = 'S1: 1 1 term 3 vote S2\nS2: 1 term 3 vote none down\nS3: - down'
  const parsed = parseClusterLogs(text)
  expect(parsed).toEqual({
    ok: true,
    board: [
      { log: [1, 1], currentTerm: 3, votedFor: 2, up: true },
      { log: [1], currentTerm: 3, votedFor: 'nobody', up: false },
      { log: [], currentTerm: null, votedFor: null, up: false },
    ],
  })
  expect(parsed.ok && formatClusterLogs(parsed.board)).toBe(text)
})

test.each([
  [' \n', 'Enter one log per line, such as 1 1 2.'],
  [
    '1 x',
    'S1: “x” is not a term. Enter each log on its own line, as in “S1: 1 1 2”, or with commands, “S1: 1:A 1:B 2:C”.',
  ],
  ['1\n1 0', 'S2: An entry’s term must be at least 1.'],
  [
    '112',
    'S1: “112” may be one term or several. Separate the terms with spaces: 1 1 2. For a single term, write T112.',
  ],
  ['S1: 1\nS1: 2', 'There are two logs for S1. Start each line with its own label, as in “S1: 1 1 2”.'],
  ['1\n'.repeat(10), 'There are 10 logs, but a cluster can have at most 9 servers.'],
  ['1 '.repeat(31), 'S1: The log has 31 entries, but the limit is 30.'],
  ['1 vote S1', 'S1: Each vote is cast in a term. Add the term too, such as “term 4”.'],
  ['- term 0 vote S1', 'S1: There are no votes in term 0.'],
  ['1 term 1 vote S4', 'S1: After “vote”, enter a server such as S2, or “none”.'],
])('rejects %j', (text, sentence) => {
  expect({ ...parseClusterLogs(text), line: undefined }).toEqual({ ok: false, sentence })
})

test('oversized text is rejected by its length, before it is parsed', () => {
  expect(parseClusterLogs('1 '.repeat(200_000))).toEqual({
    ok: false,
    sentence: expect.stringMatching(/^This text is too long/),
  })
})

test.for([
  ['1124.112.112.11.113d', 'S1: 1 1 2 4\nS2: 1 1 2\nS3: 1 1 2\nS4: 1 1\nS5: 1 1 3 down'],
  ['0.0.0', 'S1: -\nS2: -\nS3: -'],
  ['-9-10-11.9.0t12v0.0t12v2d', 'S1: 9 10 11\nS2: 9\nS3: - term 12 vote none\nS4: - term 12 vote S2 down'],
] as const)('%s round-trips', ([encoded, text]) => {
  const read = decodeClusterLogsFromUrl(encoded)
  expect(read.ok && formatClusterLogs(read.board)).toBe(text)
  const typed = parseClusterLogs(text)
  expect(typed.ok && encodeClusterLogsForUrl(typed.board)).toBe(encoded)
})

test.for([
  ['11x.1', 'The link to these logs is incomplete. Copy the whole link and try again.'],
  ['', 'The link to these logs is incomplete. Copy the whole link and try again.'],
  ['1.1.1.1.1.1.1.1.1.1', 'There are 10 logs, but a cluster can have at most 9 servers.'],
] as const)('%s: %s', ([encoded, sentence]) => {
  expect(decodeClusterLogsFromUrl(encoded)).toEqual({ ok: false, sentence })
})

test('oversized input is rejected by its length, before it is parsed', () => {
  expect(decodeClusterLogsFromUrl('1'.repeat(200_000))).toEqual({
    ok: false,
    sentence: 'The link to these logs is too long.',
  })
})

test.for([
  ['S1: 1 1\nS2: 1 1\nS3: 1\nleader: 2', 1],
  ['0: 1 1\n1: 1 1\n2: 1\nleader: 0', 0],
  ['10.0.0.1: 1\netcd.b: 1\n10.0.0.3: 1 leader', 2],
] as const)('%j has three servers, and position %i leads', ([text, leader]) => {
  const parsed = parseClusterLogs(text)
  expect(parsed.ok && parsed.board.map(({ isLeader }) => isLeader === true)).toEqual(
    [0, 1, 2].map((s) => s === leader),
  )
})

/** Returns how a text is read, or else the error. */
function read(text: string): string {
  const parsed = parseClusterLogs(text)
  return parsed.ok ? formatClusterLogs(parsed.board) : describeLogsMistake(parsed)
}

test.for([
  ['[{0 <nil>} {2 11} {2 12}]\n[{0 <nil>}]', 'S1: 2:x=11 2:x=12\nS2: -'],
  ['A: [{<nil> 0} {101 1} {<nil> 2}]', 'A: 1:x=101 2'],
  ['[{0 0 <nil>} {1 1 a} {1 2 b}]', 'S1: 1:x=a 1:x=b'],
  ['[{Term:0 Command:<nil>} {Term:2 Command:11}]', 'S1: 2:x=11'],
  ['leader for term 8: 1 4 down\nS2: 1', 'leader: 1 4 term 8 down\nS2: 1'],
  ['S1: 1 down\nS2: 1\nleader: S1, term 2', 'S1: 1 term 2 down\nS2: 1'],
  ['S1: 1 leader term 1 down\nS2: 1 leader term 2', 'S1: 1 term 1 down\nS2: 1 leader term 2'],
  ['Node 0 1\nNode 1 1 1', 'Node 0: 1\nNode 1: 1 1'],
  ['alice 1\nbob 1 1', 'alice: 1\nbob: 1 1'],
  ['\nS2: 1 0\n\nS1: 1', 'Line 2: S2: An entry’s term must be at least 1.'],
] as const)('%j is read as %j', ([text, reading]) => expect(read(text)).toBe(reading))

test.for([
  ['题目：3', 'S1: 1 1 2\nS2: 1 1'],
  ['Question: 3', 'S1: 1 1 2\nS2: 1 1'],
  ['Week 3', 'Question 2\nS1: 1 1 2\nS2: 1 1'],
  ['Week 3', 'alice 1 1 2\nbob 1 1'],
  ['第3题', '甲 1 1 2\n乙 1 1'],
])('%j above %j is not taken for a server', ([title, rest]) => {
  const parsed = parseClusterLogs(`${title}\n${rest}`)
  expect(parsed.ok || parsed.choices?.[0]).toEqual({ label: 'A title', text: rest })
})

test('a first line that may be a title can be read either way', () => {
  const parsed = parseClusterLogs('Week 3\nS1: 1 1 2\nS2: 1 1')
  expect(parsed.ok || parsed.choices?.map(({ text }) => read(text))).toEqual([
    'S1: 1 1 2\nS2: 1 1',
    'Week: 3\nS1: 1 1 2\nS2: 1 1',
  ])
})
