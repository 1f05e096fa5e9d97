import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { checkTrace } from '../checks/checker.ts'
import { parseTraceLines } from '../testing/helpers.ts'
import {
  acceptLine,
  appendEntries,
  appendReply,
  applyLine,
  clusterStartLines,
  electionLines,
  receiveLine,
  reportOnTrace,
  requestVote,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
} from '../testing/trace-builders.ts'
import { getTraceOutcome } from '../text/summary.ts'

const at = (ms: number, ...lines: readonly TestTraceLine[]) =>
  lines.map((line) => ({ ...line, t: 1000 * ms }))
/** Repeats lines 15 times, one election timeout apart. */
const repeatedly = (linesOf: (term: number) => TestTraceLine[]) =>
  range(15).flatMap((i) => at(800 + 300 * i, ...linesOf(i + 3)))
const crash = (node: number) => ({ node, event: 'crash' })
const heartbeat = (node: number) => acceptLine(node, 1, appendEntries(2), { term: 2 })

/** In 16 lines and 500 ms, S1 is elected and sends five rounds of heartbeats. */
const HEALTHY = [
  ...at(0, ...clusterStartLines(), ...electionLines(1, 2, 2)),
  ...range(1, 6).flatMap((round) => at(100 * round, heartbeat(2), heartbeat(3))),
]
const notice = (node: number) => acceptLine(node, 1, appendEntries(2, [2, 2], [], 2), { commit: 2 })
/** In eight more lines, all servers commit two entries, and S1 applies them. */
const COMMITTED = [
  ...HEALTHY,
  ...at(
    500,
    { node: 1, event: 'propose', log: [2, 2] },
    ...[2, 3].map((node) => acceptLine(node, 1, appendEntries(2, [0, 0], [2, 2]), { log: [2, 2] })),
    receiveLine(1, 2, appendReply(2), { commit: 2 }),
    applyLine(1, 1),
    applyLine(1, 2),
    notice(2),
    notice(3),
  ),
]

const HANGS = [
  ['majoritySilent', 16, [...HEALTHY, ...repeatedly((term) => [timeoutLine(2, term)])]],
  [
    'electionsUnanswered',
    16,
    [...HEALTHY, ...repeatedly((term) => [timeoutLine(2, term), timeoutLine(3, term)])],
  ],
  [
    'electionsFail',
    16,
    [
      ...HEALTHY,
      ...repeatedly((term) => [timeoutLine(2, term), acceptLine(3, 2, requestVote(term), { term, vote: 2 })]),
    ],
  ],
  [
    'leadersDeposed',
    19,
    [...HEALTHY, ...repeatedly((term) => [...electionLines(2, 3, term), stateLine(2, { role: 'follower' })])],
  ],
  ['noElections', 16, [...HEALTHY, ...at(9000, crash(1), crash(2), crash(3))]],
  [
    'uncommitted',
    18,
    [
      ...HEALTHY,
      ...at(500, { node: 1, event: 'propose', log: [2] }),
      ...range(6, 30).flatMap((i) => at(100 * i, heartbeat(2))),
    ],
  ],
  ['stoppedApplying', 26, [...COMMITTED, ...at(501, applyLine(2, 1), applyLine(3, 1))]],
  ['unapplied', 24, [...COMMITTED, ...range(6, 12).flatMap((i) => at(100 * i, notice(2), notice(3)))]],
] as const

describe.each(HANGS)('a run that ends with %s from line %i', (symptom, line, lines) => {
  test('gets a warning, and is reported as stalled', () => {
    expect(checkTrace(parseTraceLines(lines)).progress).toMatchObject([{ stall: { symptom } }])
    const { problems, warnings, progress } = reportOnTrace(lines)
    expect(problems).toEqual([])
    expect(warnings.map(({ rule }) => rule)).toContain(
      symptom === 'unapplied' ? 'AppliesCommittedEntries' : 'ClusterMakesProgress',
    )
    expect(progress).toMatchObject([{ status: 'stalled', since: [{ line }] }])
  })

  test('is recognized in a program that is twenty times as slow', () => {
    const slow = lines.map((each) => ({ ...each, t: 20 * each.t }))
    expect(checkTrace(parseTraceLines(slow, { timeUnit: 'us' })).progress).toMatchObject([
      { stall: { symptom, isLasting: true } },
    ])
  })

  test('is reported even if a healthy run follows', () => {
    const suite = [lines, HEALTHY].flatMap((run, i) => run.map((each) => ({ ...each, run: i })))
    expect(reportOnTrace(suite).progress).toMatchObject([
      { run: 1, status: 'stalled' },
      { run: 2, status: 'progressing' },
    ])
  })
})

test.each([
  ['is idle', HEALTHY],
  ['is stopped by its test', [...HEALTHY, ...at(550, crash(1), crash(2), crash(3))]],
  ['has only just committed', COMMITTED],
  [
    'is stopped while applying',
    [...COMMITTED, ...at(501, applyLine(2, 1), applyLine(3, 1), crash(1), crash(2), crash(3))],
  ],
  [
    'has a clock that is a minute ahead',
    HEALTHY.map((line: TestTraceLine) =>
      line['node'] === 3 ? { ...line, t: Number(line['t']) + 60e6 } : line,
    ),
  ],
])('a cluster that %s gets an all-clear', (_, lines) => {
  const report = reportOnTrace(lines)
  expect(report.progress).toMatchObject([{ status: 'progressing', since: [] }])
  expect(getTraceOutcome(report)).toBe('clean')
})

const MAJORITY_DOWN = [
  ...HEALTHY,
  ...at(500, crash(1), crash(3)),
  ...repeatedly((term) => [timeoutLine(2, term)]),
]

test.each([
  ['during an election', 'stalled', [...HEALTHY, ...at(800, timeoutLine(2, 3), timeoutLine(3, 3))]],
  ['in a short partition', 'stalled', HANGS[1][2].slice(0, -16)],
  ['with a majority stopped', 'stalled', MAJORITY_DOWN],
  ['just after a majority is back', 'stalled', [...MAJORITY_DOWN, ...at(5100, startLine(3, { term: 2 }))]],
  [
    'with one server cut off',
    'partial',
    [
      ...HEALTHY,
      ...range(6, 30).flatMap((i) => at(100 * i, heartbeat(2), ...(i % 3 === 2 ? [timeoutLine(3, i)] : []))),
    ],
  ],
])('a run that ends %s gets neither a warning nor an all-clear', (_, status, lines) => {
  const report = reportOnTrace(lines, { timeUnit: 'us' })
  expect(report).toMatchObject({ warnings: [], progress: [{ status }] })
  expect(getTraceOutcome(report)).toBe('stalled')
})

test('without timestamps, the leader’s requests measure a stall', () => {
  const lines = [...HEALTHY, { node: 1, event: 'propose', log: [2] }, ...range(60).map(() => heartbeat(2))]
  const { progress } = checkTrace(parseTraceLines(lines.map((line) => ({ ...line, t: undefined }))))
  expect(progress).toMatchObject([{ stall: { symptom: 'uncommitted', isLasting: true } }])
})

test('each server’s last action is its last line before it was stopped', () => {
  expect(reportOnTrace(MAJORITY_DOWN).progress[0]?.lastActions).toEqual([
    { node: '1', line: 6, sentence: 'S1 received S2’s RequestVote reply. It was the leader in term 2.' },
    { node: '2', line: 33, sentence: 'S2 timed out. It was a candidate in term 17.' },
    { node: '3', line: 16, sentence: 'S3 received S1’s AppendEntries. It was a follower in term 2.' },
  ])
})

test('progress is unknown if only a minority is traced', () => {
  const report = reportOnTrace(HEALTHY.filter((line: TestTraceLine) => line['node'] === 2))
  expect(report.progress).toMatchObject([{ status: 'unknown' }])
  expect(getTraceOutcome(report)).toBe('partial')
})
