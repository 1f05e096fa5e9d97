// @module-tag long/content

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import {
  APPEND_ANSWERS,
  acceptAndErase,
  REPLY_ANSWERS,
  SNAPSHOT_ANSWERS,
  VOTE_ANSWERS,
} from '#analysis/decisions/answers.ts'
import type { Decision } from '#analysis/decisions/decision.ts'
import { listRandomDecisions } from '#analysis/decisions/testing/random-decisions.ts'
import { generatePracticeQuestion, type PracticeKind } from '#analysis/practice/practice.ts'
import { logIndex, term } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { buildBoard, listOptions } from './board.ts'
import { findVerdict } from './verdict.ts'

const build = (decision: Decision, isRevealed: boolean) =>
  buildBoard(decision, { chosen: undefined, isRevealed, isPlain: false })

const MARKS: Record<string, string> = { committed: 'c', erased: 'x', probe: '?' }

/** Prints each entry's term with its look, in brackets if it is outlined, and then the verdict. */
function print(kind: PracticeKind, seed: number): string[] {
  const { logs, verdict } = build(generatePracticeQuestion(kind, seed).decision ?? expect.unreachable(), true)
  const rows = logs.map(({ name, notes = [], entries }) => {
    const cells = entries.map(({ term, look = 'stored', outline }) => {
      const cell = look === 'expected' ? '-' : `${term}${MARKS[look] ?? ''}`
      return outline ? `[${cell}]` : cell
    })
    return `${[name, ...notes.slice(0, 1)].join(', ')}: ${cells.join(' ')}`
  })
  return [...rows, ...(verdict?.checks ?? []).map(([, value]) => value)]
}

test('a vote compares the ends of the two logs', () => {
  expect(print('vote', 0)).toEqual(['S2, candidate: 1 1 2 2 [2]', 'S3, you: 1 1 [4]', '2 < 4'])
})

test('a conflict stays in the picture, above the log that results', () => {
  expect(print('append', 4)).toEqual([
    'S3, request: 2? [6] 6',
    'S4, you: 1 2 [2x]',
    'S4, afterward: 1 2 6 6',
    '2 = 2',
    '6 ≠ 2',
  ])
})

test('a failed consistency check and a conflict have different reasons (§5.3)', () => {
  const reasons = range(24)
    .flatMap((seed) => generatePracticeQuestion('append', seed).decision ?? [])
    .filter(({ message, server }) => message.term >= server.currentTerm)
    .map((decision) => {
      const action = decision.rightAnswer === APPEND_ANSWERS.reject ? 'reject' : 'accept'
      return `${action}: ${findVerdict(decision).reason.replace(/\d+/, 'N')}`
    })
  expect([...new Set(reasons)].sort()).toEqual([
    'accept: The previous entry matches, and entry N conflicts',
    'accept: The previous entry matches, and no entry conflicts',
    'reject: The previous entry does not match',
    'reject: The previous entry is missing',
  ])
})

test('a leader counts the confirmed copies of one entry, and compares its term', () => {
  expect(print('commit', 1)).toEqual([
    'S1, you: 1c 6c [7c] 7',
    'S2: 1 6 [7] -',
    'S3: 1 6 [7] 7',
    'S4: - - - -',
    'S5: 1 6 - -',
    '3 of 5',
    '7 = 7',
  ])
})

test('an audience gets buttons for the answers that a learner picks in the log', () => {
  const list = (kind: PracticeKind, seed: number, hasAudience: boolean) =>
    listOptions(generatePracticeQuestion(kind, seed).decision ?? expect.unreachable(), undefined, hasAudience)
  const { accept, reject } = APPEND_ANSWERS
  expect(list('append', 4, false)).toEqual([accept, reject])
  expect(list('append', 4, true)).toEqual([accept, acceptAndErase(3), reject])
  expect(list('commit', 1, false)).toHaveLength(1)
  expect(list('commit', 1, true).slice(-3)).toEqual([2, 3, 4])
})

const isTelling = (decision: Decision) =>
  JSON.stringify(build(decision, false)) !==
  JSON.stringify(build({ ...decision, rightAnswer: 99, after: decision.server, evaluations: [] }, false))

test.for([
  ['vote', 0, false],
  ['vote', 2, true],
  ['append', 1, false],
  ['append', 4, true],
  ['commit', 0, false],
  ['commit', 1, true],
] as const)(
  'whether the %s of question %i passes is %s, which an open board hides',
  ([kind, seed, isPassed]) => {
    const decision = generatePracticeQuestion(kind, seed).decision ?? expect.unreachable()
    expect(build(decision, true).verdict?.isPassed).toBe(isPassed)
    expect(isTelling(decision)).toBe(false)
  },
)

test('in random runs, the verdict agrees with the answer, and an open board does not depend on it', {
  tags: 'slow',
}, async () => {
  const decisions = await listRandomDecisions(byTestSize({ full: 40, long: 100 }))
  const isPassed = ({ kind, rightAnswer, server }: Decision) =>
    ({
      vote: rightAnswer === VOTE_ANSWERS.grant,
      append: rightAnswer !== APPEND_ANSWERS.reject,
      commit: rightAnswer > server.commitIndex,
      reply: rightAnswer === REPLY_ANSWERS.use,
      snapshot: rightAnswer === SNAPSHOT_ANSWERS.keep,
    })[kind]
  expect(
    decisions.find((decision) => build(decision, true).verdict?.isPassed !== isPassed(decision)),
  ).toBeUndefined()
  expect(decisions.find(isTelling)).toBeUndefined()
})

test.for([2, 3])('a vote says that the log of S%i is empty, and compares no lengths', (id) => {
  const vote = generatePracticeQuestion('vote', 0).decision ?? expect.unreachable()
  const empty = { index: logIndex(0), term: term(0) }
  const evaluations = vote.evaluations.map((evaluation) =>
    evaluation.rule === 'requestVote.upToDate'
      ? {
          ...evaluation,
          values: { ...evaluation.values, [id === vote.server.id ? 'own' : 'candidate']: empty },
        }
      : evaluation,
  )
  expect(findVerdict({ ...vote, evaluations }).checks).toEqual([[`S${id}’s log`, 'empty']])
})
