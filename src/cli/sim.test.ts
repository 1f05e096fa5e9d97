// @module-tag slow

import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { READ_AFTER_POWER_CUT } from '#analysis/causes/testing/cases.ts'
import { term } from '#core/base/ids.ts'
import { serializeScenario } from '#core/scenario/file.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import { describeOlderEngine, ENGINE_VERSION, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import type { RunVerdict } from './run-verdict.ts'
import { runCli } from './testing/run-cli.ts'

let folder = ''
let file = ''

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'whitewater-'))
  file = join(folder, 'fresh.whitewater.json')
  writeFileSync(file, serializeScenario(FRESH_SCENARIO))
})
afterAll(() => rmSync(folder, { recursive: true }))

function sim(...args: string[]) {
  const { status, stdout, stderr } = runCli('sim', args)
  return { status, stdout, stderr: stderr.trim(), lines: stdout.trimEnd().split('\n') }
}

test('--break adds a bug from the start, in the run and in its link', () => {
  expect(sim('figure-8').status).toBe(0)
  const broken = sim('figure-8', '--break', 'apply-uncommitted')
  expect(broken.status).toBe(1)
  const link = sim('figure-8', '--break', 'apply-uncommitted', '--link').stdout.trim()
  expect(sim(link)).toEqual(broken)
})

test.for(['physics', 'faulty-disks'])('--break %s is a usage error', (name) => {
  expect(sim(file, '--break', name)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(name),
  })
})

test('a file, a link and a name give the same history', async () => {
  const link = await encodeScenarioLink(FRESH_SCENARIO, null)
  const fullUrl = `https://example.org/raft/${link}`
  const libraryUrl = 'https://example.org/raft/#/scenario/fresh).'
  const [first, ...others] = ['fresh', file, link, link.slice(1), fullUrl, libraryUrl].map((source) =>
    sim(source, '--until', '200'),
  )
  expect(first?.status).toBe(0)
  const candidacy = sourcePattern('becameCandidate', { term: 1 }).source
  expect(first?.lines[0]).toMatch(new RegExp(`^ {3}151\\.564 {2}S3 {2}${candidacy}.*§5\\.2$`))
  expect(first?.lines.at(-1)).toMatch(/^ {3}200\.000 {2}\d+ events, state hash [0-9a-f]{8}$/)
  for (const other of others) expect(other.stdout).toBe(first?.stdout)
})

test('--json prints one object per event and the same hash as the text output', () => {
  const { lines } = sim('fresh', '--until', '200', '--json')
  const objects = lines.map((line) => JSON.parse(line))
  const { hash } = objects.pop()
  expect(objects.map(({ event }) => event)).toEqual(objects.map((_, i) => i))
  expect(objects[0]).toMatchObject({ event: 0, at: 151_564, cause: -1, kind: 'Timer', server: 3 })
  expect(objects[0].facts[0]).toMatchObject({ kind: 'BecameCandidate', server: 3, term: 1, isRepeat: false })
  expect(objects[1]).toMatchObject({
    cause: 0,
    kind: 'Arrival',
    name: { from: 3 },
    message: { kind: 'RequestVote' },
  })
  expect(sim('fresh', '--until', '200').lines.at(-1)).toContain(`state hash ${hash}`)
})

test('--all prints more events, and a run lasts at least two seconds by default', () => {
  const byDefault = sim('fresh')
  const all = sim('fresh', '--all')
  expect(all.lines.length).toBeGreaterThan(byDefault.lines.length)
  expect(byDefault.lines.at(-1)).toMatch(/^ {2}2000\.000/)
})

test('--link prints a link that replays identically, and a hash mismatch prints a warning', async () => {
  const { stdout } = sim(file, '--link')
  expect(stdout).toMatch(/^#w[01]\.[\w-]+\n$/)
  expect(sim(stdout.trim(), '--until', '10').stderr).toBe('')
  const mismatched = sim(await encodeScenarioLink(FRESH_SCENARIO, 1), '--until', '10')
  expect([mismatched.status, mismatched.stderr]).toEqual([
    0,
    expect.stringMatching(/^This scenario replays differently here/),
  ])
})

test('a violation ends the run, is named in every format, and makes the exit code 1', () => {
  const json = sim('lost-disk', '--json')
  const { verdict, findings }: RunVerdict = JSON.parse(json.lines.at(-1) ?? '')
  expect([json.status, verdict]).toEqual([1, 'violated'])
  expect(findings.map(({ kind }) => kind)).toEqual(['CommittedStays', 'LeaderCompleteness'])
  expect(JSON.parse(json.lines.at(-2) ?? '').event).toBe(findings.at(-1)?.event)
  const [text, trace] = [sim('lost-disk'), sim('lost-disk', '--trace')]
  expect([text.status, trace.status]).toEqual([1, 1])
  for (const { sentence } of findings) {
    expect(text.stdout).toContain(sentence)
    expect(trace.stderr).toContain(sentence)
  }
})

test('by default, a run goes on past its last intervention', () => {
  const path = join(folder, 'power-cut.json')
  writeFileSync(path, serializeScenario({ ...READ_AFTER_POWER_CUT, view: FRESH_SCENARIO.view }))
  const { status, lines } = sim(path, '--json')
  expect(status).toBe(1)
  expect(JSON.parse(lines.at(-1) ?? '').findings.at(-1)).toMatchObject({
    kind: 'Linearizability',
    at: 2_260_000,
  })
})

test.each(['--help', '-h'])('%s lists the options and the built-in scenarios', (option) => {
  const { status, stdout, stderr } = sim(option)
  expect([status, stderr]).toEqual([0, ''])
  expect(stdout).toMatch(/^Usage: sim[\s\S]*--until[\s\S]*figure-8/)
})

test.each([
  [[], /^Usage: sim/],
  [['fresh', 'fresh'], /^Usage: sim/],
  [
    ['no-such-thing'],
    /^There is no file no-such-thing that can be read, and no built-in scenario of that name\.$/,
  ],
  [['fresh', '--until', 'soon'], /^--until needs a time in milliseconds, not "soon"\.$/],
  [['fresh', '--until', '1000000001'], /^--until can be at most 1,000,000,000 ms\.$/],
  [['fresh', '--fast'], /--fast/],
  [['#w9.AAAA'], /^This link is from a newer version/],
  [['#w1.'], /^This link is incomplete/],
])('%j is a usage error', (args, message) => {
  const { status, stdout, stderr } = sim(...args)
  expect([status, stdout]).toEqual([2, ''])
  expect(stderr).toMatch(message)
})

test('a huge file and a folder are not called missing', () => {
  const huge = join(folder, 'huge.json')
  writeFileSync(huge, '')
  truncateSync(huge, 3e9)
  expect(sim(huge).stderr).toBe(`${huge}: This file is too large: it is 3,000 MB, and the limit is 4 MB.`)
  expect(sim(folder).stderr).toBe(`${folder}: This is a folder, not a file.`)
})

test('a file is decoded as on the page', () => {
  const text = serializeScenario({ ...FRESH_SCENARIO, name: 'Café' })
  const saved = join(folder, 'saved.json')
  writeFileSync(saved, `\ufeff${text}`, 'utf16le')
  expect(sim(saved)).toEqual(sim(file))
  writeFileSync(saved, text, 'latin1')
  expect(sim(saved)).toMatchObject({ status: 2, stderr: expect.stringMatching(/line 4 .* Save it as UTF-8/) })
})

test('a scenario of more than an hour runs only with --until', () => {
  const late = join(folder, 'late.json')
  const script = [{ at: 1e12, act: { kind: 'Crash', server: 1 } }]
  writeFileSync(late, JSON.stringify({ whitewater: 1, seed: 1, script, view: { at: 1e12 } }))
  const refusal = /1,000,000,000 ms, and the limit without --until is 3,600,000 ms/
  expect(sim(late)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringMatching(refusal) })
  expect(sim(sim(late, '--link').stdout.trim(), '--until', '10')).toMatchObject({ status: 0, stderr: '' })
})

test('an option that --link would ignore is rejected', () => {
  expect(sim(file, '--link', '--until', '5')).toMatchObject({ status: 2, stdout: '' })
})

test('a link from an older engine gets a notice, even with text appended, and --link renews it', async () => {
  const older = { ...FRESH_SCENARIO, engine: 3 }
  const { status, stdout, stderr } = sim(
    `${await encodeScenarioLink(older, null)}%29?utm_source=chat`,
    '--link',
  )
  expect([status, stderr]).toEqual([0, describeOlderEngine(older)])
  expect(await decodeScenarioLink(stdout)).toMatchObject({ scenario: { engine: ENGINE_VERSION } })
})

test('prints the names that a scenario gives its servers, as the page does', () => {
  const named = join(folder, 'named.json')
  const initial = ['(a)', '(b)', '(c)'].map((name) => ({ currentTerm: 0, votedFor: null, log: [], name }))
  writeFileSync(named, JSON.stringify({ whitewater: 1, seed: 1, servers: 3, initial }))
  const { stdout } = sim(named, '--until', '400')
  expect(stdout).toContain('(b)')
  expect(stdout).not.toMatch(/\bS\d/)
})

test('does not read an end time as hexadecimal', () => {
  expect(sim('fresh', '--until', '0x10')).toMatchObject({ status: 2, stdout: '' })
})

test('text uses the scenario’s server names, and JSON does not', async () => {
  const initial = [{ name: 'Ann', currentTerm: term(0), votedFor: null, log: [] }]
  const link = await encodeScenarioLink({ ...FRESH_SCENARIO, servers: 1, initial }, null)
  expect(sim(link).stdout).toContain('Ann')
  expect(sim(link, '--json').stdout).not.toContain('Ann')
})
