// @module-tag long/ask

// Directs each action at random moments of random runs, and has an oracle check each plan or refusal.

import { expect, test } from 'vitest'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { type CheckedAction, directRandomRun } from './testing/random-directing.ts'

/** Ninety seeds try every kind of run with every number of servers. */
const RUNS = byTestSize({ quick: 4, full: 90, long: 2700 })

/** What only faults, bugs or unusual settings can cause. */
const MISHAPS = ['unmatchedVictory', 'tooFewVotes', 'noTieFound', 'isDeposed', 'isNotStored', 'commitsAnyway']

function listProblems({ source, label, falseStatements, isForecastToWin }: CheckedAction): string[] {
  const problems = falseStatements.map((statement) => `it is false that ${statement}`)
  if (isForecastToWin && !['victory', 'unmatchedVictory', 'isLeader'].includes(label))
    problems.push('Ask says that it would win')
  if (source === 'plain' && MISHAPS.includes(label)) problems.push('the cluster is healthy')
  return problems
}

const listFailures = async (seed: number): Promise<string[]> =>
  (await directRandomRun(seed)).flatMap((checked) =>
    listProblems(checked).map(
      (problem) =>
        `${JSON.stringify(checked.action)} at ${checked.fork.at} µs gives ${checked.label}, but ${problem}`,
    ),
  )

test.for([
  ['a timer is turned back on a slow clock, with lease reads', 2458],
  ['the leader compacts an uncommitted write', 2678],
] as const)('each action has its outcome if %s', { tags: 'slow' }, async ([, seed]) =>
  expect(await listFailures(seed)).toEqual([]),
)

test.for(Array.from({ length: RUNS }, (_, i) => (FUZZ_SEED - 1) * RUNS + i + 1))(
  'each action has its outcome, or gives a true reason, in the random run with seed %i',
  { tags: 'sized' },
  async (seed) => expect(await listFailures(seed)).toEqual([]),
)

test('a defeat is not blamed on members that the candidate learns of only later', async () => {
  expect(await listFailures(425)).toEqual([])
})
