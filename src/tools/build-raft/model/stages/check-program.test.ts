// @module-tag long/build-raft

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { byTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import { PROBE } from '../sandbox/instrument.ts'
import { checkStages } from './check-program.ts'
import { SOLUTION_PROGRAM as SOLUTION } from './programs.ts'
import { TESTS_BY_STAGE } from './stage-tests.ts'
import { edit, LEGAL_CHOICES, writeProgramWith } from './testing/legal-choices.ts'
import { PLANTED_BUGS } from './testing/planted-bugs.ts'
import { playSampledRuns } from './testing/sample-runs.ts'
import { writeProgramUpTo } from './testing/staged-program.ts'

const check = (source: string) => checkStages(source, (runTest) => runTest())

const lineOf = (source: string, text: string) =>
  source.split('\n').findIndex((line) => line.includes(text)) + 1

/** The command line's test checks the solution itself. */
const CORRECT_PROGRAMS = [
  [
    'no-ops, one entry at a time, no repeated votes, and a leader that saves only before it commits',
    () =>
      [
        ['this.onHeartbeatTimeout() // to claim the term', 'this.onCommand(null)'],
        ['slice(prevLogIndex + 1)', 'slice(prevLogIndex + 1, prevLogIndex + 2)'],
        ['this.persist() // the command', ''],
        [' || this.votedFor === candidateId', ''],
        ['  commit(index) {', '  commit(index) { this.persist()'],
      ].reduce((source, [from = '', to = '']) => edit(from, to, source), SOLUTION),
  ],
  [
    'no-ops that have a name',
    () =>
      [
        ['this.onHeartbeatTimeout() // to claim the term', "this.onCommand('NOOP')"],
        ['].command)', "].command === 'NOOP' ? null : this.log[this.lastApplied].command)"],
      ].reduce((source, [from = '', to = '']) => edit(from, to, source), SOLUTION),
  ],
  [
    'a top-level variable, and backing up at random',
    () =>
      `let votes\n${edit('this.nextIndex[peer]--', 'this.nextIndex[peer] = 1 + Math.floor(Math.random() * request.prevLogIndex)').replaceAll('this.votes', 'votes')}`,
  ],
] as const

test.for(CORRECT_PROGRAMS)('%s passes every stage', { tags: 'slow' }, async ([, write]) => {
  expect(await checkStages(write(), playSampledRuns)).toMatchObject({ passed: true, stage: 8 })
})

test('a pass counts the runs up to its stage', { tags: 'slow' }, async () => {
  expect(await checkStages(SOLUTION, (runTest) => runTest(), { lastStage: 2 })).toEqual({
    passed: true,
    stage: 2,
    finding: null,
    runs: { scripted: TESTS_BY_STAGE.slice(0, 2).flat().length, random: 0 },
  })
})

const readCase = (name: string) => readFileSync(new URL(`testing/cases/${name}.txt`, import.meta.url), 'utf8')

test('stage 1 finds a misspelled candidateId', async () => {
  const source = readCase('stage1-typo')
  const finding = { rule: 'NamesCandidate', line: lineOf(source, 'candidateID') }
  expect(await check(source)).toMatchObject({ stage: 1, finding })
})

test('§5.4.2: a no-op and batches of five do not hide the bug of Figure 8', { tags: 'slow' }, async () => {
  const source = readCase('figure8-batch5')
  const finding = { rule: 'CommitsOwnTerm', line: lineOf(source, 'this.commitIndex = n') }
  expect(await check(source)).toMatchObject({ stage: 6, finding })
})

test('stage 4 needs every field of AppendEntries', { tags: 'slow' }, async () => {
  const source = edit('prevLogTerm: this.log', 'prevTerm: this.log', writeProgramUpTo(4))
  expect(await check(source)).toMatchObject({ stage: 4, finding: { rule: 'AppendEntriesIsComplete' } })
})

test('stage 4 needs a deposed leader to ignore acknowledgments', { tags: 'slow' }, async () => {
  const source = edit("if (this.role !== 'leader') return", '', writeProgramUpTo(4))
  expect(await check(source)).toMatchObject({ stage: 4, finding: { rule: 'FollowerCommitIndex' } })
})

test('a flood is blamed on the line that sends most', { tags: 'slow' }, async () => {
  const flood = 'for (let i = 0; i < 150; i++) this.sendRequestVote(peer, request)'
  const source = edit("if (this.role !== 'candidate'", `${flood}\nif (this.role !== 'candidate'`)
  expect(await check(source)).toMatchObject({
    stage: 2,
    finding: { rule: 'flood', line: lineOf(source, flood) },
  })
})

test.for(splitByTestSize([1, 2, 3, 4, 5, 6, 7], 7))(
  'stage %i needs nothing from the next, which needs something new',
  { tags: 'sized' },
  async (stage) => {
    expect(await check(writeProgramUpTo(stage))).toMatchObject({ passed: false, stage: stage + 1 })
  },
)

/**
 * The stages from this one on are slow, so a bug of a later stage skips them, except at the long size. The
 * test above shows that they need nothing from a later stage.
 */
const FIRST_SKIPPED_STAGE = byTestSize({ full: 4, long: Infinity })
const EARLY_BUGS = PLANTED_BUGS.filter(([stage], i) => stage <= 3 && i % 16 === 0)

test.for(byTestSize({ quick: EARLY_BUGS, full: PLANTED_BUGS }))(
  'stage %i finds %s when “%s” becomes “%s”',
  { tags: 'sized' },
  async ([stage, rule, from, to, culprit, hasNoEffect]) => {
    const choices = hasNoEffect && LEGAL_CHOICES.find((each) => !hasNoEffect(each))
    const source = edit(from, to, choices && writeProgramWith(choices))
    const verdict = await checkStages(source, (runTest, test) =>
      test.stage >= FIRST_SKIPPED_STAGE && test.stage < stage ? (null as never) : runTest(),
    )
    expect(verdict).toMatchObject({ stage, finding: { rule, line: lineOf(source, culprit) } })
  },
)

test('a stall names the handler that is misspelled', { tags: 'slow' }, async () => {
  const source = SOLUTION.replaceAll('onHeartbeatTimeout', 'onHeartBeatTimeout')
  expect((await check(source)).finding).toMatchObject({
    rule: 'leaderDeposed',
    line: lineOf(source, '  onHeartBeatTimeout'),
    sentence: expect.stringContaining('onHeartbeatTimeout'),
  })
})

test('a violation is reported instead of the exception that follows it', { tags: 'slow' }, async () => {
  const throwsLater = edit('this.votes.add(peer)', 'this.votes.add(this.peers.length === 4 ? null.x : peer)')
  expect((await check(throwsLater)).finding?.rule).toBe('exception')
  expect((await check(edit('&& isFree', '', throwsLater))).finding?.rule).toBe('VotesOncePerTerm')
})

describe('a hostile or half-written handler', () => {
  const inHandler = (code: string) =>
    `class Raft extends Server {\n  onElectionTimeout() {\n    ${code}\n  }\n}`

  test.for([
    ['syntax', 'if ()'],
    ['exception', 'this.log[5].term'],
    ['exception', 'throw 7'],
    ['exception', 'throw null'],
    ['exception', 'throw Promise.resolve(1n)'],
    ['exception', 'throw { stack: "raft.js:" + "9".repeat(400) }'],
    ['exception', 'throw { stack: "raft.js:0:1" }'],
    ['async', 'Promise.resolve().then(() => this.currentTerm++)'],
    ['exception', 'undeclared = 1'],
    ['exception', 'globalThis.shared = 1'],
    ['exception', 'Date.now()'],
    ['exception', 'fetch("/")'],
    ['exception', 'require("node:fs")'],
    ['exception', 'this.constructor.constructor("return process")()'],
    ['exception', 'const loop = {}; loop.loop = loop; this.sendRequestVote(2, loop)'],
    ['tooSlow', 'while (true) {}'],
    ['tooSlow', 'for (;;) try { for (;;); } catch {}'],
    ['tooSlow', '/^(a+)+$/.test("a".repeat(50) + "b")'],
    ['tooDeep', 'this.onElectionTimeout()'],
    ['tooDeep', 'JSON.parse("[".repeat(1e6))'],
    ['outOfMemory', 'for (const all = []; ; ) all.push(new ArrayBuffer(1e6))'],
    ['outOfMemory', 'for (this.all = []; ; ) this.all.push("x".repeat(10000) + this.all.length)'],
    ['tooLarge', 'for (let i = 0; i < 1000; i++) this.sendRequestVote(2, { term: 1 })'],
    ['tooLarge', 'this.sendRequestVote(2, { term: 1, padding: "x".repeat(1e6) })'],
    ['malformed', 'this.sendRequestVote(99, { term: 1 })'],
    ['malformed', 'this.sendRequestVote(2)'],
    ['malformed', 'this.sendAppendEntries(2, { term: 1, entries: [undefined] })'],
    ['malformed', 'this.currentTerm += undefined'],
    ['malformed', 'this.role = "Leader"'],
    ['malformed', 'this.log = []'],
    ['malformed', 'this.commitIndex = 1n'],
  ] as const)('gets the error %s at its line: %s', { tags: 'slow' }, async ([rule, code]) => {
    expect(await check(inHandler(code))).toMatchObject({
      passed: false,
      stage: 1,
      finding: { rule, line: 3 },
    })
  })

  test.for([
    ['noClass', ''],
    ['noClass', 'class Raft {}'],
    ['syntax', '}); (function () {'],
    ['syntax', 'import fs from "node:fs"'],
    ['tooSlow', 'for (;;);'],
    ['async', 'class Raft extends Server { async onElectionTimeout() {} }'],
    ['malformed', inHandler('Object.prototype.toJSON = () => undefined')],
  ] as const)('gets the error %s: %s', async ([rule, source]) => {
    expect((await check(source)).finding?.rule).toBe(rule)
  })

  test.for([
    'this.sendRequestVote(2, { term: 1, deep: JSON.parse(deep) })',
    'Object.prototype.toJSON = function () { if (this.sends) this.saved = deep; return this }',
  ])('cannot hand over deeply nested data: %s', async (code) => {
    const source = inHandler(`const deep = '['.repeat(200) + ']'.repeat(200); ${code}`)
    expect((await check(source)).finding?.rule).toBe('tooDeep')
  })

  test('cannot make up a line for its exception', async () => {
    const source = inHandler(`throw (${PROBE}.line = -Infinity)`)
    expect((await check(source)).finding).toMatchObject({ rule: 'exception', line: 1 })
  })

  test.for([
    ['this.resetElectionTimeout()', 'this.resetElectionTimeout'],
    ['/* 选举 😀 */ if (this.id) this.sendRequestVote(2, { term: this.log.last(1) })', 'this.log.last'],
    ['this.log[0].term()', 'term'],
  ])('names what is not a function: %s', async ([code = '', name]) => {
    expect((await check(inHandler(code))).finding?.sentence).toContain(`: ${name} is not a function`)
  })

  test('draws the same random numbers each time', async () => {
    const source = inHandler('throw Math.random()')
    const verdict = await check(source)
    expect(verdict.finding?.sentence).toMatch(/0\.\d+$/)
    expect(await check(source)).toEqual(verdict)
  })
})
