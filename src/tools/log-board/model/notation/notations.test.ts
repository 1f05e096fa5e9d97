import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatClusterLogs, parseClusterLogs } from './board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './board-url.ts'

function read(text: string) {
  const parsed = parseClusterLogs(text)
  if (!parsed.ok) throw new Error(parsed.sentence)
  return { ...parsed, logs: formatClusterLogs(parsed.board).replaceAll('\n', '; ') }
}

function reject(text: string) {
  const parsed = parseClusterLogs(text)
  if (parsed.ok) throw new Error(`read as ${formatClusterLogs(parsed.board)}`)
  return parsed
}

const LOGS = 'S1: 1 1 2; S2: 1'

test.for([
  ['S1: (1,1) (2,1) (3,2)\nS2: (1,1)', LOGS, /index followed by a term/],
  ['S1: (1,1) (1,2) (2,3)\nS2: (1,1)', LOGS, /term followed by an index/],
  ['S1：（1，1）（2，1）（3，2）\nS2：（1，1）', LOGS, /pair/],
  ['[(1,1), (2,1), (3,2)]\n[(1,1)]', LOGS, /pair/],
  ['[[1,1],[2,1],[3,2]]\n[[1,1]]', LOGS, /pair/],
  ['<1,1> <2,1> <3,2>\n<1,1>', LOGS, /pair/],
  ['1.1 1.2 2.3\n1.1', LOGS, /pair/],
  ['1:1 2:1 3:2\n1:1', LOGS, /pair/],
  ['S1 1:1 2:1 3:2\nS2 1:1', LOGS, /pair/],
  ['1,1 2,1 3,2\n1,1', LOGS, /pair/],
  ['(1, x ← 3) (1, y←1) (2, add)\n(1, x←3)', 'S1: 1:x=3 1:y=1 2:x=add; S2: 1:x=3', /“add”/],
  ['(1, pay the rent) (1, y←1)', 'S1: 1 1:y=1', /“pay the rent” were left out/],
  ['Follower: 1: A, 2: B\nFollower: 1. A', 'S1: 1:x=A 2:x=B; S2: 1:x=A', /not its index/],
  ['S1: {1: put x 3, 2: y = 1}\nS2: 1 -> x=3', 'S1: 1:x=3 2:y=1; S2: 1:x=3', /not its index/],
  ['Leader: A, B\nFollower: A', 'S1: 1:x=A 1:x=B leader term 1; S2: 1:x=A', /from term 1/],
  ['Leader: A 1 1\nFollower: B 1', 'A: 1 1 leader term 1; B: 1', /assumed to be 1/],
  ['1:10 2:20', 'S1: 10 20', /\(term, command\)/],
  ['1 1 2\n1 _ _', LOGS, /“_”/],
  ['[1, 1, 2]\n[1, null, null]', LOGS, /“null”/],
  ['index 0 1 2 3\n0 1 1 2\n0 1', LOGS, /term 0 at index 0/],
  ['11\n1', 'S1: 11; S2: 1', /“11”/],
  ['S1: 1;2\nB: 1', 'S1: 1; S2: 2; B: 1', /semicolon/],
  ['1 2 3\n1 1\n1', 'S1: 1 2 3; S2: 1 1; S3: 1', /“1 2 3” was read as a log/],
  ['10 11\nS1: 1 2\nS2: 1', 'index 10 11; S1: 1 2; S2: 1', /“10 11” was read as the indexes/],
  ['1 2 leader\n1', 'S1: 1 2 leader term 2; S2: 1', /assumed to be 2/],
  ['1 1 commit 1\n1 1 commit 2', 'S1: 1 1; S2: 1 1 commit 2', /highest commit index, 2/],
  ['index 1001\n1 commit 5', 'index 1001; S1: 1', /commit index, 5/],
] as const)('%j is read with a note', ([text, logs, note]) => {
  expect(read(text)).toMatchObject({ logs, notes: expect.arrayContaining([expect.stringMatching(note)]) })
})

test.for([
  ['T1 T1 T2\nT1', LOGS],
  ['t1i1 t1i2 t2i3\ni1t1', LOGS],
  ['(1,1,2)\n(1)', LOGS],
  ['<<1,1,2>>\n<<1>>', LOGS],
  ['[{term:1, index:1}, {term:1, index:2}, {term:2, index:3}]\n[{"index":1,"term":1}]', LOGS],
  ['S1 terms 1 1 2\nS2 log: 1', LOGS],
  ['S1 term: 1 1 2\nS2 -> 1', LOGS],
  ['S1 - 1 1 2\nS2 - 1', LOGS],
  ['| Server | 1 | 2 | 3 |\n|--|--|--|--|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |', LOGS],
  ['idx       1 2 3 4\nterm (L)  1 1 3 3\nterm (F)  1 1 2 2', 'L: 1 1 3 3; F: 1 1 2 2'],
  ['| idx | 1 | 2 |\n| term (L) | 1 | 3 |\n| term (F) | 1 | |', 'L: 1 3; F: 1'],
  ['任期（L） 1 3\n任期（F） 1', 'L: 1 3; F: 1'],
  ['S1（领导者）：1 2 term 2\nS2：1 1 宕机\nS3：1宕机', 'S1: 1 2 leader term 2; S2: 1 1 down; S3: 1 down'],
  ['领导者：1 2\n旧领导者：1\n宕机节点：1', '领导者: 1 2; 旧领导者: 1; 宕机节点: 1'],
  ['log[0] = [1, 1]\nlog[1] = []', '0: 1 1; 1: -'],
  ['[Node 1] term=3 log=[1 2]\n[Node 2] -', 'Node 1: 1 2 term 3; Node 2: -'],
  ['terms[S1]: 1 1 2\n[S2] 1', LOGS],
  ['S1 (term) 1 1 2\nS2 (term) 1', LOGS],
  ['log [T1] [T1] [T2]\nlog [1]', LOGS],
  ['1) 1 1\n2) 1', '1: 1 1; 2: 1'],
  ['x 1 1\ny 1', 'x: 1 1; y: 1'],
  ['old leader: 1 1\nnew leader: 1 2 term 2', 'old leader: 1 1; leader: 1 2 term 2'],
  ['S1 (not leader): 1 1\nS2 (offline): 1', 'S1 (not leader): 1 1; S2: 1 down'],
  ['follower 1 1 2\nfollower 1 1', 'S1: 1 1 2; S2: 1 1'],
  ['case 1: 1 1\ncase 2: 1', 'case 1: 1 1; case 2: 1'],
  ['S1: term=3, log=[1,1,2]', 'S1: 1 1 2 term 3'],
  ['S1: 1 2 <- leader, term 2', 'S1: 1 2 leader term 2'],
  ['N0: 1 term 2 vote 1\nN1: 1', 'N0: 1 term 2 vote N1; N1: 1'],
  [
    'index 10 11 12 13\n1 1 2 2 commit 11\n… 1 1\n-',
    'index 10 11 12 13; S1: 1 1 2 2 commit 11; S2: 1 1; S3: -',
  ],
  ['index 0 1\n1 2 commit 0', 'index 0 1; S1: 1 2 commit 0'],
  ['index 1045\n7 12 commit 1045', 'index 1045 1046; S1: 7 12 commit 1045'],
  ['(term=1, index=5) (term=1, index=6)', 'index 5 6; S1: 1 1'],
] as const)('%j needs no note, and survives the text form and a link', ([text, expected]) => {
  const { logs, board, notes } = read(text)
  expect([logs, notes]).toEqual([expected, undefined])
  expect(read(logs).board).toEqual(board)
  expect(decodeClusterLogsFromUrl(encodeClusterLogsForUrl(board))).toEqual({ ok: true, board })
})

test.for([
  ...['_', '-', '–', '?', 'x', '.', '∅', 'null', 'nil', '[]'].flatMap((blank) => [
    [`1 1 ${blank} 3 3`, 3] as const,
    [`${blank} 1 1`, 1] as const,
  ]),
  ['1,,3', 2],
  ['[1, null, 2]', 2],
  ['| A | 1 | | 3 |', 2],
  ['| A | | 1 |', 1],
  ['A\t1\t\t3', 2],
  ['(1,1) (3,1)', 2],
  ['(5,1) (6,1)\n(4,1) (5,1)', 4],
  ['index 10 11 12\n1 _ 2', 11],
  ['index 1 2 3 4\nS1    1   3 3\nS2    1 1', 2],
  ['index 1 2 3 4\nS1        3 3\nS2    1 1', 1],
] as const)('%j has a gap at index %i', ([text, index]) => {
  expect(reject(text).sentence).toContain(`index ${index} is missing`)
})

test.for([
  ['1 1 … 3', '“…”'],
  ['1 1 ...', '“...”'],
  ['... 3 3', '“...”'],
  ['1 1 ?', '“?”'],
  ['1 -1 2', '“-1”'],
  ['1 1.5 2', '“1.5”'],
  ['1 1 (2)', '“(2)”'],
  ['1 1* 2', '“1*”'],
  ['1 1 | 2', '“|”'],
  ['1 1, 2 1, 3 2', '“,”'],
  ['1 1 2, 1 1, 1', '“,”'],
  ['former leader 1 1\nS2 1', '“leader”'],
  ['S1: 1 1\nS2: 1\nnextIndex: 3 2', '“nextIndex: 3 2”'],
  ['S1: 1 1\nS2: 1\nlastApplied 2', '“lastApplied 2”'],
  ['Figure 7\n1 1\n1', '“Figure 7”'],
  ['Question 3:\nS1: 1 1\nS2: 1', '“Question 3:”'],
  ['S1-S3: 1 1\nS4: 1\nS5: 1', '“S1-S3”'],
  ['S1 and S2: 1 1\nS3: 1', '“S1 and S2”'],
  ['1 1 term 2 3', '“term 2”'],
  ['S1 term 1 1 2', '“term”'],
  ['S1: 1 up down', '“up”'],
  ['S1 1 1 nextIndex=3', '“nextIndex=3”'],
  ['S1: 1 2 index 3', '“S1: 1 2 index 3”'],
  ['1 1\n1\ndown', '“down”'],
  ['A:\n1 1\nB:\n1', 'log of A'],
  ['index 1 2\n1 1 2', 'only 2'],
  ['Leader: 1: A, 2: B, 3: C\nFollower: 1: A, 2: K, 3: C', 'look like indexes'],
  ['Leader: A B\nFollower: K B', 'different commands at index 1'],
  ['Leader: 1) A 2) B\nFollower: 1) A', '“S1: 1:A 1:B 2:C”'],
  ['1:x←3\n1:x←4', 'Log Matching'],
  ['A: x=0 x=3\nB: x=0 x=4', 'A and B have different commands at index 2, so'],
  ['A: 1:x=0 2:x=3\nB: x=0', 'B: “x=0” has no term'],
  ['A: 1:x=0 x=3', '“x=3” has no term'],
  ['A: x=0 _ x=3', 'index 2 is missing'],
  ['A: push a, push b\nB: push a', '“push”'],
  ['some words\nmore words', '“words”'],
  [
    'S1: [a(T1), b(T2)]  ← leader in T2, since crashed\nS2: [a(T1)]',
    '“← leader in T2, since crashed” looks like a note',
  ],
  ['S1: [1, 2] <- leader\nS2: [1] // 1 entry behind', '“// 1 entry behind” looks like a note'],
  ['S1: [1, 2] (was leader in term 2)', '“(was leader in term 2)” looks like a note'],
  ['S1: 1 2   has the newest entry', '“has the newest entry” looks like a note'],
  ['S1: 1 2 (3 votes)', '“(3 votes)”'],
  ['leader term 1 1 3\nfollower 1 1 2', '“term”'],
  ['idx      1 2 3\nterm (L) 1 1 3\nterm (F) 1   2', 'index 2 is missing'],
  ['1 leader\nterm 2\nterm 3', '2 and 3'],
] as const)('%j is rejected with a mention of %s', ([text, mention]) => {
  expect(reject(text).sentence).toContain(mention)
})

test.for([
  ['(1,2) (2,3)', ['S1: 2 3', 'index 2 3; S1: 1 2', 'S1: 1:x=2 2:x=3']],
  ['Follower 1 1 2\nFollower 2 2', ['Follower 1: 1 2; Follower 2: 2', 'S1: 1 1 2; S2: 2 2']],
  ['2.5', ['index 2; S1: 5', 'index 5; S1: 2', 'S1: 2:x=5']],
  ['S1: (1,2)', ['S1: 2', 'index 2; S1: 1', 'S1: 1 2', 'S1: 1:x=2']],
  ['5 6\n1 1\n1', ['index 5 6; S1: 1 1; S2: 1', 'S1: 5 6; S2: 1 1; S3: 1']],
] as const)('%j is ambiguous, and each choice settles it', ([text, readings]) => {
  expect(reject(text).choices?.map((choice) => read(choice.text).logs)).toEqual(readings)
})

test.for(['1--3', '1-.1', '1~a.1~a', 'i10', 'i10.1_3'])('the link %s is rejected', (encoded) => {
  expect(decodeClusterLogsFromUrl(encoded).ok).toBe(false)
})

test('no symbol between two entries is dropped, unless it is a separator', async () => {
  const symbol = fc.string({
    unit: fc.constantFrom(...'-_?x….*#()[]{}<>:=/\\~!+&"′a'),
    minLength: 1,
    maxLength: 3,
  })
  await fc.assert(
    fc.property(symbol, (text) => {
      fc.pre(!/^[-=]+>$/.test(text))
      expect(parseClusterLogs(`S1: 1 1 ${text} 3 3`).ok, text).toBe(false)
    }),
    { seed: 1, numRuns: 500 },
  )
})

test.for([
  ['1:x←3 1:y←1 2:x<-2\n1:x←3', 'S1: 1:x=3 1:y=1 2:x=2; S2: 1:x=3'],
  ['S1 1 x=3 1 y=1 2 x=2\nS2 1', 'S1: 1:x=3 1:y=1 2:x=2; S2: 1:x=3'],
  ['S1: 1 x = 3, 1 put y 1, 2 get x', 'S1: 1:x=3 1:y=1 2(get x)'],
  ['(1, put x 3) (1, get x) (2, cas x 3 5)\n1:x=3', 'S1: 1:x=3 1(get x) 2(cas x 3 5); S2: 1:x=3'],
  ['index 10\nA: 1 2:y=-1 3 leader term 3', 'index 10 11 12; A: 1 2(put y -1) 3 leader term 3'],
  ['(1,1,x=1) (2,3,键=值)', 'S1: 1:x=1 3(put 键 值)'],
] as const)('the commands of %j are kept in the text and in the link', ([text, logs]) => {
  const { board } = read(text)
  const linked = decodeClusterLogsFromUrl(encodeClusterLogsForUrl(board))
  expect(read(text).logs).toBe(logs)
  expect(read(formatClusterLogs(board)).logs).toBe(logs)
  expect(linked.ok && formatClusterLogs(linked.board)).toBe(formatClusterLogs(board))
  expect(encodeClusterLogsForUrl(board)).toMatch(/^[\w.~-]+$/)
})

test.for([
  ['S1: 3:40 3:41\nS2: 4:55', 'S1: 3:x=40 3:x=41; S2: 4:x=55'],
  ['S1: 3:40\nS2: 4:55', 'S1: 3:x=40; S2: 4:x=55'],
  ['(1,100) (1,7) (2,300)\n(1,100)', 'S1: 1:x=100 1:x=7 2:x=300; S2: 1:x=100'],
  ['S1: 1:5 2:y=3\nS2: 1:5', 'S1: 1:x=5 2:y=3; S2: 1:x=5'],
] as const)('%j can be read as terms and commands', ([text, logs]) => {
  const choice = reject(text).choices?.find(({ label }) => label === 'Term, then command')
  expect(read(choice?.text ?? '').logs).toBe(logs)
})

test.for([
  'S1: x=0 y=3\nS2: x=0',
  'S1 x=0 y=3\nS2 x=0',
  'x=0 y=3\nx=0',
  'x = 0, y = 3\nx = 0',
  'x←0 y←3\nx <- 0',
  'S1: x:=0 y:=3\nS2: x := 0',
  'S1: [x=0, y=3]\nS2: [x=0]',
  'S1: [x=0] [y=3]\nS2: (x=0)',
  'S1：x＝0，y＝3\nS2：x＝0',
  '| S1 | x=0 | y=3 |\n| S2 | x=0 | |',
  'put x 0, put y 3\nput x 0',
  'S1: SET x=0, SET y=3\nS2: set(x, 0)',
])('the commands of %j are assumed to be from one term', (text) => {
  expect(read(text)).toMatchObject({
    logs: 'S1: 1:x=0 1:y=3; S2: 1:x=0',
    notes: [expect.stringContaining('from term 1')],
  })
})

test.for([
  ['A: x=0 x=3 down\nB: x=0\nC: -', 'A: 1:x=0 1:x=3 down; B: 1:x=0; C: -'],
  ['A: add mov\nB: add', 'A: 1:x=add 1:x=mov; B: 1:x=add'],
  ['index 7 8\nA: total=5 get total\nB: total=5', 'index 7 8; A: 1:total=5 1(get total); B: 1:total=5'],
  ['a=1 b=2\na=1 b=2', 'S1: 1:a=1 1:b=2; S2: 1:a=1 1:b=2'],
  ['a=1\nx=1 2\ny = 1,1', 'a: 1; x: 1 2; y: 1 1'],
] as const)('%j has the logs %s', ([text, logs]) => {
  expect(read(text).logs).toBe(logs)
})

test('thousands of lines are rejected before they are compared', () =>
  expect(reject('a;'.repeat(4900)).sentence).toContain('too long'))
