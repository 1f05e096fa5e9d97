import { describe, expect, test } from 'vitest'
import { getLogEnd } from '../logs/board.ts'
import {
  generatePracticeQuestion,
  isPracticeAnswerCorrect,
  PRACTICE_GENERATOR_VERSION,
  PRACTICE_KINDS,
  type PracticeAnswer,
  type PracticeKind,
  type PracticeQuestion,
} from './practice.ts'
import { getPracticeServer } from './question.ts'

type QuestionOf<Kind> = Extract<PracticeQuestion, { kind: Kind }>

const SEEDS = Array.from({ length: 300 }, (_, seed) => seed)
const QUESTIONS = PRACTICE_KINDS.flatMap((kind) => SEEDS.map((seed) => generatePracticeQuestion(kind, seed)))
const questionsOf = <Kind extends PracticeKind>(kind: Kind) =>
  QUESTIONS.filter((question): question is QuestionOf<Kind> => question.kind === kind)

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
      "append 0 heartbeat: 11333 1133 1133 → 1,1,1,3,3,3",
      "append 1 termMismatch: 13 1 124 1 13 → 0,1,3",
      "append 2 staleDuplicate: 155 1 155 → 1,1,5,5",
      "append 4294967295 staleDuplicate: 11344 1133 11 11333 11344 → 1,1,1,3,4,4",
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
] as const)('%s questions', (kind, groupCount) => {
  test('cover every situation with three and with five servers, and rarely repeat', () => {
    const groups = questionsOf(kind).map(({ situation, cluster }) => `${situation} ${cluster.length}`)
    expect(new Set(groups).size).toBe(groupCount)
    for (const group of new Set(groups))
      expect(groups.filter((other) => other === group).length).toBeGreaterThan(5)
    expect(new Set(questionsOf(kind).map((question) => JSON.stringify(question))).size).toBeGreaterThan(280)
  })
})

describe('a blind strategy does little better than a guess', () => {
  function scoreOf<Kind extends PracticeKind>(
    kind: Kind,
    guess: (question: QuestionOf<Kind>) => PracticeAnswer,
  ) {
    return (
      questionsOf(kind).filter((question) => isPracticeAnswerCorrect(question, guess(question))).length /
      SEEDS.length
    )
  }

  test('between granting and refusing a vote', () => {
    const compare = (field: 'index' | 'term') => (question: QuestionOf<'vote'>) => {
      const end = (role: 'candidate' | 'voter') =>
        getLogEnd(getPracticeServer(question.cluster, question[role]).log)
      return [Number(end('candidate')[field] >= end('voter')[field])]
    }
    for (const guess of [() => [0], () => [1], compare('index')])
      expect(scoreOf('vote', guess)).toBeLessThan(0.6)
    expect(scoreOf('vote', compare('term'))).toBeLessThan(0.7)
  })

  test('among rejecting, keeping and overwriting a log', () => {
    const logOf = ({ cluster, follower }: QuestionOf<'append'>) => getPracticeServer(cluster, follower).log
    expect(scoreOf('append', (question) => [0, ...logOf(question)])).toBeLessThan(0.42)
    expect(scoreOf('append', (question) => [1, ...logOf(question)])).toBeLessThan(0.42)
    const overwrite = (question: QuestionOf<'append'>) => [
      1,
      ...logOf(question).slice(0, question.request.prevLogIndex),
      ...question.request.entries,
    ]
    expect(scoreOf('append', overwrite)).toBeLessThan(0.42)
  })

  test('between the old commitIndex and the median matchIndex, one of which is always right', () => {
    expect(scoreOf('commit', ({ commitIndex }) => [commitIndex])).toBeLessThan(0.62)
    const median = ({ matchIndex }: QuestionOf<'commit'>) =>
      matchIndex.toSorted((a, b) => a - b).slice(matchIndex.length >> 1, (matchIndex.length >> 1) + 1)
    expect(scoreOf('commit', median)).toBeLessThan(0.62)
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

describe('isPracticeAnswerCorrect', () => {
  test.each(PRACTICE_KINDS)('accepts the solution of kind %s and rejects malformed answers', (kind) => {
    const question = generatePracticeQuestion(kind, 1)
    const { solution } = question
    expect(isPracticeAnswerCorrect(question, [...solution])).toBe(true)
    const malformed = [
      null,
      undefined,
      1,
      '1',
      {},
      [],
      solution.map(String),
      [...solution, 1],
      solution.map(() => NaN),
    ]
    for (const answer of malformed) expect(isPracticeAnswerCorrect(question, answer)).toBe(false)
  })

  test('accepts winners in any order, but not one winner twice', () => {
    const question = questionsOf('winners').find(({ solution }) => solution.length === 2) as PracticeQuestion
    expect(isPracticeAnswerCorrect(question, question.solution.toReversed())).toBe(true)
    expect(isPracticeAnswerCorrect(question, [question.solution[0], question.solution[0]])).toBe(false)
  })
})
