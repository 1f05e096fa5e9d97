import { describe, expect, test } from 'vitest'
import { APPEND_ANSWERS, acceptAndErase } from '../decisions/answers.ts'
import { type Decision, getRuleValues } from '../decisions/decision.ts'
import { getLogEnd } from '../logs/board.ts'
import {
  generatePracticeQuestion,
  PRACTICE_GENERATOR_VERSION,
  PRACTICE_KINDS,
  type PracticeKind,
  type PracticeQuestion,
} from './practice.ts'

const SEEDS = Array.from({ length: 300 }, (_, seed) => seed)
const questionsByKind: Partial<Record<PracticeKind, PracticeQuestion[]>> = {}

function questionsOf(kind: PracticeKind): PracticeQuestion[] {
  questionsByKind[kind] ??= SEEDS.map((seed) => generatePracticeQuestion(kind, seed))
  return questionsByKind[kind]
}

const summarizeQuestions = () =>
  PRACTICE_KINDS.flatMap((kind) =>
    [0, 1, 2, 0xffffffff].map((seed) => {
      const { situation, cluster, solution } = generatePracticeQuestion(kind, seed)
      return `${kind} ${seed} ${situation}: ${cluster.map(({ log }) => log.join('')).join(' ')} → ${solution}`
    }),
  )

test('a seed yields the same question until PRACTICE_GENERATOR_VERSION changes', () => {
  expect(PRACTICE_GENERATOR_VERSION).toBe(2)
  expect(summarizeQuestions()).toMatchInlineSnapshot(`
    [
      "vote 0 longerButOlder: 11 11222 114 112 11 → 0",
      "vote 1 alreadyVoted: 11 11 11 11 113 → 0",
      "vote 2 shorterButNewer: 1122 113 11 → 1",
      "vote 4294967295 repeatedRequest: 11 1166 116 → 1",
      "append 0 heartbeat: 11333 1133 1133 → 1",
      "append 1 termMismatch: 13 1 124 1 13 → 0",
      "append 2 staleDuplicate: 155 1 155 → 1",
      "append 4294967295 staleDuplicate: 11344 1133 11 11333 11344 → 1",
      "commit 0 olderTerm: 1144445 114444 1144445 114444 114444 → 2",
      "commit 1 withOlderEntries: 1677 167 1677 1 16 → 3",
      "commit 2 wholeLog: 1334 133 1334 1334 133 → 4",
      "commit 4294967295 wholeLog: 12244 122 12244 → 5",
      "winners 0 noShortcut: 1122 11222 113 113334 11 → 2,3,4",
      "winners 1 serverDown: 1 1 13 1 13 → 3,5",
      "winners 2 noShortcut: 112 112 11224 113 1122 → 3,4,5",
      "winners 4294967295 noShortcut: 112 113444 113 11 1122 → 2,3,5",
    ]
  `)
})

describe.each([
  ['vote', 8 * 2],
  ['append', 7 * 2],
  ['commit', 5 * 2],
  // `noShortcut` always has five servers.
  ['winners', 4 * 2 + 1],
] as const)('%s questions', { tags: 'slow' }, (kind, groupCount) => {
  test('cover every situation with three and with five servers, and rarely repeat', () => {
    const groups = questionsOf(kind).map(({ situation, cluster }) => `${situation} ${cluster.length}`)
    expect(new Set(groups).size).toBe(groupCount)
    for (const group of new Set(groups))
      expect(groups.filter((other) => other === group).length).toBeGreaterThan(5)
    expect(
      new Set(
        questionsOf(kind).map((question) => JSON.stringify([question.setup, question.decision?.message])),
      ).size,
    ).toBeGreaterThan(280)
  })
})

describe('a blind strategy does little better than a guess', { tags: 'slow' }, () => {
  const scoreOf = (kind: PracticeKind, guess: (question: PracticeQuestion) => readonly number[]) =>
    questionsOf(kind).filter((question) => `${guess(question)}` === `${question.solution}`).length /
    SEEDS.length
  const scoreDecisions = (kind: PracticeKind, guess: (decision: Decision) => number) =>
    scoreOf(kind, ({ decision }) => [guess(decision ?? expect.unreachable())])

  test('between granting and refusing a vote', () => {
    const compare =
      (field: 'index' | 'term') =>
      ({ cluster, decision }: PracticeQuestion) => {
        const end = (role: 'from' | 'to') => getLogEnd(cluster[(decision?.message[role] ?? 0) - 1]?.log ?? [])
        return [Number(end('from')[field] >= end('to')[field])]
      }
    for (const guess of [() => [0], () => [1], compare('index')])
      expect(scoreOf('vote', guess)).toBeLessThan(0.6)
    expect(scoreOf('vote', compare('term'))).toBeLessThan(0.7)
  })

  test('among rejecting, keeping and overwriting a log', () => {
    expect(scoreDecisions('append', () => APPEND_ANSWERS.reject)).toBeLessThan(0.42)
    // Four of the nine situations erase nothing, and one of those appends.
    expect(scoreDecisions('append', () => APPEND_ANSWERS.accept)).toBeLessThan(0.5)
    const overwrite = ({ server, message }: Decision) =>
      message.kind === 'AppendEntries' && server.log.length > message.prevLogIndex
        ? acceptAndErase(message.prevLogIndex + 1)
        : APPEND_ANSWERS.accept
    expect(scoreDecisions('append', overwrite)).toBeLessThan(0.42)
  })

  test('between the old commitIndex and the median matchIndex, one of which is always right', () => {
    expect(scoreDecisions('commit', ({ server }) => server.commitIndex)).toBeLessThan(0.62)
    const median = (decision: Decision) => getRuleValues(decision, 'leader.commit').index
    expect(scoreDecisions('commit', median)).toBeLessThan(0.62)
  })

  const RULES: Readonly<Record<string, (value: number, all: readonly number[]) => boolean>> = {
    'any value': () => true,
    'the highest': (value, all) => value === Math.max(...all),
    'all but the lowest': (value, all) => value > Math.min(...all),
    'at least the median': (value, all) => all.filter((other) => other <= value).length * 2 > all.length,
  }

  test.each(Object.entries(RULES))('when it picks winners by last term or by length: %s', (_, isPicked) => {
    for (const field of ['term', 'index'] as const) {
      const guess = ({ cluster }: PracticeQuestion) => {
        const all = cluster.filter(({ up }) => up).map(({ log }) => getLogEnd(log)[field])
        return cluster.flatMap(({ log, up }, s) =>
          up && isPicked(getLogEnd(log)[field], all) ? [s + 1] : [],
        )
      }
      expect(scoreOf('winners', guess), field).toBeLessThan(0.3)
    }
  })

  test('when it picks the longest and the latest logs, or rules out the shortest and the oldest', () => {
    const guess =
      (extreme: typeof Math.max, isPicked: boolean) =>
      ({ cluster }: PracticeQuestion) => {
        const ends = cluster.flatMap(({ log, up }, s) => (up ? [{ id: s + 1, ...getLogEnd(log) }] : []))
        const [term, index] = [
          extreme(...ends.map((end) => end.term)),
          extreme(...ends.map((end) => end.index)),
        ]
        return ends
          .filter((end) => (end.term === term || end.index === index) === isPicked)
          .map(({ id }) => id)
      }
    expect(scoreOf('winners', guess(Math.max, true))).toBeLessThan(0.3)
    expect(scoreOf('winners', guess(Math.min, false))).toBeLessThan(0.3)
  })
})
