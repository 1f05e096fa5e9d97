import * as fc from 'fast-check'
import { beforeAll, describe, expect, test } from 'vitest'
import { logIndex, micros, type ServerId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { lastTerm, termAt } from '#core/raft/model/log.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'
import { DECISION_KINDS } from '#core/scenario/step.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { generatePracticeQuestion } from '../practice/practice.ts'
import { APPEND_ANSWERS, acceptAndErase, REPLY_ANSWERS, SNAPSHOT_ANSWERS, VOTE_ANSWERS } from './answers.ts'
import { type Decision, findBug, isDecidedByBug } from './decision.ts'
import { findNextDecision } from './next-decision.ts'
import { listRandomDecisions } from './testing/random-decisions.ts'

const RUNS = byTestSize({ full: 300 })

/** Figures 2 and 13, written without the core. Returns the answer and the name of the case. */
function answerByPaper({ kind, server, message }: Decision): readonly [answer: number, situation: string] {
  const { currentTerm, log, commitIndex } = server
  const termOf = (index: number) => (index > log.length ? null : termAt(log, logIndex(index)))
  const isOld = message.term < currentTerm
  switch (message.kind) {
    case 'RequestVote': {
      if (isOld) return [VOTE_ANSWERS.refuse, 'old term']
      const votedFor = message.term > currentTerm ? null : server.votedFor
      if (votedFor !== null && votedFor !== message.from) return [VOTE_ANSWERS.refuse, 'voted']
      const lead = message.lastLogTerm - lastTerm(log) || message.lastLogIndex - log.length
      return lead < 0 ? [VOTE_ANSWERS.refuse, 'behind'] : [VOTE_ANSWERS.grant, 'grant']
    }
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message
      if (isOld || (prevLogIndex >= log.lastCompactedIndex && termOf(prevLogIndex) !== prevLogTerm))
        return [kind === 'commit' ? commitIndex : APPEND_ANSWERS.reject, isOld ? 'old term' : 'mismatch']
      if (kind === 'commit')
        return [Math.max(commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length)), 'follower']
      const conflict = entries.find(
        ({ index, term }) => index > log.lastCompactedIndex && (termOf(index) ?? term) !== term,
      )
      return conflict ? [acceptAndErase(conflict.index), 'erase'] : [APPEND_ANSWERS.accept, 'accept']
    }
    case 'InstallSnapshot':
      return termOf(message.lastIncludedIndex) === message.lastIncludedTerm
        ? [SNAPSHOT_ANSWERS.keep, 'keep']
        : [SNAPSHOT_ANSWERS.discard, 'discard']
    case 'RequestVoteReply':
    case 'AppendEntriesReply': {
      if (message.term > currentTerm) return [REPLY_ANSWERS.stepDown, 'higher term']
      if (message.requestTerm < currentTerm)
        return [kind === 'commit' ? commitIndex : REPLY_ANSWERS.ignore, 'old term']
      if (kind === 'reply' || message.kind === 'RequestVoteReply') return [REPLY_ANSWERS.use, 'use']
      const { voters } = currentConfiguration(server)
      const matchIndex = (id: ServerId) =>
        id === message.from
          ? message.lastNewEntryIndex
          : (server.peers.find((peer) => peer.id === id)?.matchIndex ?? log.length)
      for (let n = log.length; n > commitIndex; n--)
        if (
          2 * voters.filter((id) => matchIndex(id) >= n).length > voters.length &&
          termOf(n) === currentTerm
        )
          return [n, 'leader advances']
      return [commitIndex, 'leader waits']
    }
    default:
      throw new Error(`${message.kind} calls for no decision`)
  }
}

test.for([
  ['vote', 0, 'behind', 'compareLengthOnly'],
  ['vote', 1, 'voted', 'voteTwice'],
  ['vote', 2, 'grant', 'compareLengthOnly'],
  ['append', 0, 'accept'],
  ['append', 1, 'mismatch'],
  ['append', 4, 'erase'],
  ['commit', 0, 'leader waits'],
  ['commit', 1, 'leader advances'],
] as const)('the %s of practice question %i has the paper’s answer: %s', ([kind, seed, situation, bug]) => {
  const decision = generatePracticeQuestion(kind, seed).decision ?? expect.unreachable()
  expect([decision.rightAnswer, situation]).toEqual(answerByPaper(decision))
  expect([isDecidedByBug(decision), findBug(decision, decision.rightAnswer)]).toEqual([false, null])
  if (bug !== undefined) expect(findBug(decision, 1 - decision.rightAnswer)).toBe(bug)
})

describe('in random runs', () => {
  let decisions: Decision[]
  beforeAll(async () => {
    decisions = await listRandomDecisions(RUNS)
  })

  test('the right answer is the one that the paper gives', { tags: 'slow' }, () => {
    expect(decisions.find((decision) => decision.rightAnswer !== answerByPaper(decision)[0])).toBeUndefined()
    const listSituations = (kind: string) =>
      [...new Set(decisions.flatMap((one) => (one.kind === kind ? answerByPaper(one)[1] : [])))].sort()
    expect(DECISION_KINDS.map(listSituations)).toEqual([
      ['behind', 'grant', 'old term', 'voted'],
      ['accept', 'erase', 'mismatch', 'old term'],
      ['follower', 'leader advances', 'leader waits', 'mismatch', 'old term'],
      ['higher term', 'old term', 'use'],
      ['discard', 'keep'],
    ])
  })

  test('no bug is blamed', { tags: 'slow' }, () => {
    expect(decisions.find(isDecidedByBug)).toBeUndefined()
    expect(decisions.find((decision) => findBug(decision, decision.rightAnswer) !== null)).toBeUndefined()
  })

  test('a vote that is wrongly granted is traced to the rule that forbids it, and a wrong refusal to none', {
    tags: 'slow',
  }, () => {
    const expected: Record<string, unknown[]> = {
      'old term': ['voteInOldTerm', null],
      voted: ['voteTwice', null],
      behind: ['compareLengthOnly', 'voteWithoutComparing'],
      grant: ['compareLengthOnly', null],
    }
    for (const decision of decisions.filter(({ kind }) => kind === 'vote'))
      expect(expected[answerByPaper(decision)[1]]).toContain(findBug(decision, 1 - decision.rightAnswer))
  })
})

/** A log's buffer is shared with its copies, and can hold entries that they have appended. */
const withOwnEntries = ({ log, ...server }: Server) => ({
  ...server,
  entries: log.buffer.slice(0, log.length - log.lastCompactedIndex),
})

test('a step stops where the server is as the decision found it, and finds the same decision from there', {
  tags: 'slow',
}, async () => {
  let found = 0
  for (const plan of await fc.sample(safeFuzzPlans, { seed: 2, numRuns: RUNS / 5 })) {
    const { setup, world: end } = runFuzzPlan(plan)
    for (const decision of DECISION_KINDS) {
      const query = { server: 1 as ServerId, decision, sender: null }
      const next = findNextDecision(setup, { at: micros(Math.floor(end.now / 2)), skip: null }, query)
      if (next === null) continue
      found++
      const world = new World(setup)
      advanceWorldTo(world, next.before.at, next.before.skip ?? undefined)
      expect(withOwnEntries(world.hosts[0]?.server as Server)).toEqual(withOwnEntries(next.server))
      expect(world.network.inFlight.all().map(({ id }) => id)).toContainEqual(next.messageId)
      advanceWorldTo(world, next.until.at, next.until.skip ?? undefined)
      expect(world.network.inFlight.all().map(({ id }) => id)).not.toContainEqual(next.messageId)
      expect(findNextDecision(setup, next.before, { ...query, sender: next.message.from })).toEqual(next)
    }
  }
  expect(found).toBeGreaterThan(10)
})
