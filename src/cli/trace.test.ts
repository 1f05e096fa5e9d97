// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { runCli } from './testing/run-cli.ts'

const START = [1, 2, 3].map(
  (node) =>
    `{"t":0,"node":${node},"event":"start","term":1,"vote":null,"role":"follower","commit":0,"log":[1,1]}`,
)
const voteLine = (candidate: number, voter: number) =>
  `{"t":9,"node":${voter},"event":"recv","peer":${candidate},"type":"RequestVote","msg":{"Term":2,"LastLogIndex":1,"LastLogTerm":1},"reply":{"Term":2,"VoteGranted":true},"term":2,"vote":${candidate}}`
const leaderLine = (node: number) =>
  `{"t":10,"node":${node},"event":"state","term":2,"vote":${node},"role":"leader"}`
const appendLine = '{"t":11,"node":2,"event":"recv","peer":1,"type":"AppendEntries","msg":{"Term":2}}'

let folder = ''
const write = (name: string, ...lines: readonly string[]) => {
  const path = join(folder, name)
  writeFileSync(path, `${lines.join('\n')}\n`)
  return path
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'whitewater-'))
})
afterAll(() => rmSync(folder, { recursive: true }))

function trace(...args: string[]) {
  const { status, stdout, stderr } = runCli('trace', args)
  return { status, stderr, lines: stdout.trimEnd().split('\n') }
}

test('describes a problem, its repetitions and its consequences', () => {
  const start = START.map((line, i) =>
    i === 2 ? line.replace('[1,1]', '[1]') : line.replace('"commit":0', '"commit":2'),
  )
  const file = write('wrong', ...start, voteLine(3, 2), 'oops', voteLine(3, 1), leaderLine(3), appendLine)
  const { status, lines } = trace(file)
  expect(status).toBe(1)
  expect(lines.slice(0, 10)).toEqual([
    '3 servers, 7 events.',
    '',
    'Problems:',
    `Line 4: ${sourceText('traceVotedForStaleLog', { server: 'S2', candidate: 'S3' })} §5.4.1`,
    '  S2’s log ends with entry 2 from term 1. S3’s log ends with entry 1 from term 1.',
    expect.stringMatching(/^ {2}.*lastLogTerm first/),
    '  Later occurrences: Line 6.',
    '  This led to:',
    `    Line 7: ${sourceText('traceLeaderLacksEntry', { server: 'S3', term: 2, index: 2, other: 'S1' })} Fig. 3`,
    `Line 8: ${sourceText('traceTwoLeaders', { server: 'S1', other: 'S3', term: 2 })} Fig. 3`,
  ])
  expect(lines).toContain('1 line could not be read.')
  expect(lines).toContain('Line 5: The line is neither a JSON object nor in a known log format.')
  expect(lines.at(-1)).toBe('This trace violates a Raft safety rule.')
})

test('--json prints an object for each file', () => {
  const { status, lines } = trace(
    '--json',
    write('right', ...START),
    write('wrong', ...START, voteLine(3, 2), 'oops'),
  )
  expect(status).toBe(1)
  const [right, wrong] = lines.map((line) => JSON.parse(line))
  expect(right).toEqual({
    servers: 3,
    events: 3,
    problems: [],
    warnings: [],
    progress: [expect.objectContaining({ run: 1, status: 'unknown' })],
    notChecked: expect.any(Array),
    unreadable: [],
    conventions: expect.objectContaining({ firstIndex: 1 }),
  })
  expect(wrong).toMatchObject({
    servers: 3,
    events: 4,
    problems: [
      {
        line: 4,
        node: '2',
        section: '§5.4.1',
        sentence: sourceText('traceVotedForStaleLog', { server: 'S2', candidate: 'S3' }),
      },
    ],
    unreadable: [{ line: 5 }],
  })
})

test('exits with 0 for a correct trace and 2 for an unreadable or missing file', () => {
  expect(trace(write('right', ...START)).status).toBe(0)
  expect(trace(write('none', 'hello', 'world')).status).toBe(2)
  const missing = trace(join(folder, 'missing'))
  expect(missing.status).toBe(2)
  expect(missing.stderr).toMatch(/^There is no file .*missing\.\n$/)
})

test('--json says that a file is missing, and still checks the next one', () => {
  const { status, lines } = trace('--json', join(folder, 'missing'), write('wrong', ...START, voteLine(3, 2)))
  const reports = lines.map((line) => JSON.parse(line))
  expect(reports.map(({ events }) => events)).toEqual([0, 4])
  expect(reports.map(({ error }) => error)).toEqual([
    `There is no file ${join(folder, 'missing')}.`,
    undefined,
  ])
  expect(status).toBe(1)
})

test('gives neither a problem nor an all-clear if a damaged line could explain a finding', () => {
  const heartbeat =
    '{"t":5,"node":2,"event":"recv","peer":1,"type":"AppendEntries","msg":{"Term":1,"PrevLogIndex":2,"PrevLogTerm":1,"Entries":[],"LeaderCommit":0}}'
  const applies = '{"t":7,"node":2,"event":"apply","index":1}'
  const { status, lines } = trace(write('damaged', ...START, heartbeat, '{"t":6,"node":2,"ev', applies))
  expect(status).toBe(0)
  expect(lines.at(-1)).toBe('No problems were found, but not everything could be checked.')
})

test('a warning is listed but does not fail the check', () => {
  const refusal = voteLine(3, 2)
    .replace('Index":1', 'Index":2')
    .replace('true', 'false')
    .replace('"vote":3', '"vote":null')
  const { status, lines } = trace(write('refusal', ...START, refusal))
  expect(status).toBe(0)
  expect(lines.slice(2, 4)).toEqual(['Warnings:', expect.stringMatching(/^Line 4: S2 refused/)])
})

test('--merge names the file and its own line, and gzip is recognized by its contents', () => {
  const [first, second] = [write('first', ...START), join(folder, 'second')]
  writeFileSync(second, gzipSync(voteLine(3, 2)))
  expect(trace('--merge', first, second).lines[3]).toContain(`${second}:1: S2 voted for S3`)
  const reports = trace('--merge', '--json', first, second).lines.map((line) => JSON.parse(line))
  expect(reports).toMatchObject([{ events: 4, problems: [{ file: second, line: 1 }] }])
})

test('exits with 2 for truncated gzip data', () => {
  writeFileSync(join(folder, 'cut'), gzipSync(START.join('\n')).subarray(0, -10))
  const { status, lines } = trace(join(folder, 'cut'))
  expect(status).toBe(2)
  expect(lines.join()).toContain('truncated')
})

test('--mapping overrides conventions, and an invalid one is explained', () => {
  const file = write('right', ...START)
  expect(trace(file, '--mapping', write('map', '{"timeUnit":"ms"}')).lines).toContain('  Time unit: ms')
  const { status, stderr } = trace(file, '--mapping', write('map', '{"timeUnit":"h"}'))
  expect(status).toBe(2)
  expect(stderr).toContain('is not a valid mapping. "timeUnit" cannot be "h".')
})
