import { describe, expect, test } from 'vitest'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { PROBE } from '../sandbox/instrument.ts'
import { checkLabProgram } from './check-program.ts'
import { SOLUTION_PROGRAM as SOLUTION } from './programs.ts'
import { writeProgramUpTo } from './testing/staged-program.ts'

const check = (source: string) => checkLabProgram(source, (runTest) => runTest())

/** Replaces a passage that occurs exactly once in the solution. */
function edit(from: string, to: string, source = SOLUTION): string {
  expect(source.split(from), from).toHaveLength(2)
  return source.replace(from, to)
}

const lineOf = (source: string, text: string) =>
  source.split('\n').findIndex((line) => line.includes(text)) + 1

const LEGAL_CHOICES = [
  ['the solution', () => SOLUTION],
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

test.for(LEGAL_CHOICES)('%s passes every stage', { tags: 'slow' }, async ([, write]) => {
  expect(await check(write())).toEqual({ passed: true, stage: 8, finding: null })
})

test('five lines pass the first stage', async () => {
  const source = `class Raft extends Server {
    onElectionTimeout() {
      this.currentTerm++
      for (const peer of this.peers) this.sendRequestVote(peer, { term: this.currentTerm })
    } }`
  expect(await check(source)).toMatchObject({ stage: 2, finding: { rule: 'TimeoutMakesCandidate', line: 2 } })
})

test.for(splitByTestSize([1, 2, 3, 4, 5, 6, 7], 7))(
  'stage %i needs nothing from the next, which needs something new',
  { tags: 'sized' },
  async (stage) => {
    expect(await check(writeProgramUpTo(stage))).toMatchObject({ passed: false, stage: stage + 1 })
  },
)

/** The stage, the rule, the edit that plants the bug, and a part of the line at fault. */
const BUGS = [
  [1, 'TimeoutRaisesTerm', 'this.currentTerm++', '', 'onElectionTimeout'],
  [1, 'TimeoutAsksForVotes', 'this.currentTerm,\n        candidateId', '0, candidateId', 'sendRequestVote'],
  [2, 'TimeoutResetsTimer', 'this.resetElectionTimer() // for the next election', '', 'onElectionTimeout'],
  [
    2,
    'RepliesToCandidate',
    'return { term: this.currentTerm, voteGranted }',
    'return // nothing',
    '// nothing',
  ],
  [2, 'VotesOncePerTerm', '&& isFree', '', 'this.votedFor = candidateId'],
  [2, 'ElectedByMajority', '2 * count >', '2 * count >=', "this.role = 'leader'"],
  [2, 'noLeader', 'new Set([this.id])', 'new Set()', 'onRequestVoteReply'],
  [3, 'VoteResetsTimer', 'this.resetElectionTimer() // for the candidate', '', 'this.votedFor = candidateId'],
  [3, 'LeaderResetsTimer', 'this.resetElectionTimer() // for the leader', '', 'success: true'],
  [3, 'RefusalKeepsTimer', 'const ownTerm', 'this.resetElectionTimer(); const ownTerm', 'const ownTerm'],
  [3, 'CandidateStepsDown', "this.role = 'follower' // of", '//', 'onAppendEntries('],
  [
    3,
    'leaderDeposed',
    'of this.peers) this.replicate',
    'of this.peers.slice(1)) this.replicate',
    '  onHeartbeatTimeout',
  ],
  [4, 'AnswersCommand', "'leader') return false", "'leader') return true", 'return true'],
  [4, 'AppliesNextEntry', 'this.apply(this.lastApplied,', 'this.apply(this.lastApplied - 1,', 'this.apply'],
  [
    4,
    'AppliesCommittedEntry',
    'lastApplied < this.commitIndex',
    'lastApplied < this.lastIndex',
    'this.apply',
  ],
  [4, 'AppliesLoggedCommand', '].command)', '])', 'this.apply'],
  [
    4,
    'MatchIndexIsAcknowledged',
    'request.prevLogIndex + request.entries.length',
    'this.lastIndex',
    '[peer] = index',
  ],
  [
    4,
    'CommitsOnMajority',
    'this.commit(index)',
    'this.commit([this.lastIndex, ...Object.values(this.matchIndex)].sort()[this.peers.length >> 1])',
    'this.commitIndex =',
  ],
  [4, 'notCommitted', 'copies = 1 +', 'copies =', 'onAppendEntriesReply'],
  [4, 'commitNotLearned', 'leaderCommit: this.commitIndex', 'leaderCommit: 0', 'onAppendEntries('],
  [
    5,
    'ConsistencyCheck',
    'this.log[prevLogIndex]?.term !== prevLogTerm',
    '!this.log[prevLogIndex]',
    'success: true',
  ],
  [
    5,
    'ConsistencyCheck',
    'if (this.log[prevLogIndex]?.',
    'if (entries.length && this.log[prevLogIndex]?.',
    'success: true',
  ],
  [1, 'TimeoutRaisesTerm', 'onElectionTimeout', 'onElectionTimeOut', 'onElectionTimeOut'],
  [
    2,
    'flood',
    "if (this.role !== 'candidate' ||",
    "for (let i = 0; i < 150; i++) this.sendRequestVote(peer, request)\nif (this.role !== 'candidate' ||",
    'i < 150',
  ],
  [5, 'notReplicated', 'this.nextIndex[peer]--', 'return', 'onAppendEntriesReply'],
  [5, 'notReplicated', 'slice(prevLogIndex + 1)', 'slice(prevLogIndex + 1, 100)', 'onAppendEntriesReply'],
  [6, 'VotesForUpToDateLog', '&& isUpToDate', '', 'this.votedFor = candidateId'],
  ...[
    '100 * lastLogTerm + lastLogIndex >= 100 * ownTerm + this.lastIndex',
    '(isUpToDate || [lastLogTerm, lastLogIndex] > [ownTerm, this.lastIndex])',
  ].map(
    (isUpToDate) =>
      [6, 'VotesForUpToDateLog', '&& isUpToDate', `&& ${isUpToDate}`, 'this.votedFor = candidateId'] as const,
  ),
  [6, 'CommitsOwnTerm', 'if (this.log[index].term !== this.currentTerm) return', '', 'this.commitIndex ='],
  [7, 'SavesBeforeSending', 'this.persist() // the vote', '', 'this.votedFor = candidateId'],
  [7, 'SavesCountedEntries', 'this.persist() // the entries', '', 'this.log.push(entry)'],
  [8, 'ElectedByMajority', 'this.votes.add(peer)', 'this.votes.add({})', "this.role = 'leader'"],
  [
    8,
    'ElectedByMajority',
    "'candidate' || request.term !== this.currentTerm",
    "'candidate'",
    "this.role = 'leader'",
  ],
  [
    7,
    'VotesOncePerTerm',
    "// of this term's leader",
    '; this.votedFor = null',
    'this.votedFor = candidateId',
  ],
  [
    8,
    'MatchIndexIsAcknowledged',
    "'leader' || request.term !== this.currentTerm",
    "'leader'",
    '[peer] = index',
  ],
] as const

test.for(splitByTestSize(BUGS, 12))(
  'stage %i finds %s when “%s” becomes “%s”',
  { tags: 'sized' },
  async ([stage, rule, from, to, culprit]) => {
    const source = edit(from, to)
    expect(await check(source)).toMatchObject({ stage, finding: { rule, line: lineOf(source, culprit) } })
  },
)

test('a stall names the handler that is misspelled', async () => {
  const source = SOLUTION.replaceAll('onHeartbeatTimeout', 'onHeartBeatTimeout')
  expect((await check(source)).finding).toMatchObject({
    rule: 'leaderDeposed',
    line: lineOf(source, '  onHeartBeatTimeout'),
    sentence: expect.stringContaining('onHeartbeatTimeout'),
  })
})

test('a broken rule is reported instead of the exception that follows it', async () => {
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
  ] as const)('gets the error %s at its line: %s', async ([rule, code]) => {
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
