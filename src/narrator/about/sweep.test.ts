// @module-tag slow
// @module-tag long/stages

import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { buildDemonstrationScenario } from '#content/algorithm/demonstrations/demonstrations.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { ABOUT_MESSAGES } from '#content/narration/facts/about-claims.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { type CheckedClaim, checkRun, isTrue } from '../testing/about/answers.ts'
import { openLink, QUESTIONS } from '../testing/about/questions.ts'
import { SITUATIONS } from '../testing/about/situations.ts'
import { createRandomRun } from '../testing/fault-runs.ts'
import { createEventfulRun } from '../testing/stages/stage-situations.ts'

const RUN_COUNT = byTestSize({ full: 12, long: 400 })

const examples = new Map<string, CheckedClaim>()

function findProblems(...args: Parameters<typeof checkRun>) {
  const result = checkRun(...args)
  for (const [id, example] of result.examples) examples.set(id, example)
  return result.problems
}

describe('every subject has a true answer at every rest', () => {
  test.for(SCENARIO_LIBRARY)('of $id', ({ scenario }) => {
    expect(findProblems(scenario, { maxRests: byTestSize({ full: 60, long: 1000 }) })).toEqual([])
  })

  test.for(BUGS)('with $name', (bug) => {
    expect(findProblems(buildDemonstrationScenario(bug), { maxRests: 15 })).toEqual([])
  })

  test.for([70, 292])('in which a doomed entry of a special kind was sent again, from seed %i', (seed) => {
    for (const setup of [createRandomRun(seed), createEventfulRun(seed)])
      expect(findProblems(setup, { maxRests: 30 })).toEqual([])
  })

  test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))('of the random runs %i', (seed) => {
    for (const setup of [createRandomRun(seed), createEventfulRun(seed)])
      expect.soft(findProblems(setup, { maxRests: 30 })).toEqual([])
  })

  test.for(QUESTIONS)('of the run in which someone asks: $question', async ({ link }) => {
    expect(findProblems(await openLink(link), { maxRests: 10 })).toEqual([])
  })

  test.for(Object.entries(SITUATIONS))('of %s', ([, setup]) => {
    expect(findProblems(setup)).toEqual([])
  })

  test('of Figure 8, once the futures are searched', () => {
    const { scenario } = SCENARIO_LIBRARY.find(({ id }) => id === 'figure-8') ?? expect.unreachable()
    expect(findProblems(scenario, { maxRests: 12, searches: true })).toEqual([])
  })
})

describe('the sweep above', () => {
  test('meets every sentence', () => {
    expect(Object.keys(ABOUT_MESSAGES).filter((id) => !examples.has(id))).toEqual([])
  })

  test('has oracles that reject a sentence when it is said at another moment or about something else', () => {
    expect([...examples.values()].filter((example) => !canBeRefuted(example)).map(({ id }) => id)).toEqual([])
  })
})

function canBeRefuted(example: CheckedClaim) {
  const { values, evidence } = example
  const others = [
    ...evidence.servers.map(({ id }) => ({ values: { ...values, server: id } })),
    ...[...examples.values()].map(({ evidence }) => ({ evidence })),
  ]
  return others.some((other) => {
    try {
      return !isTrue({ ...example, ...other })
    } catch {
      // The other run has no such server or message.
      return false
    }
  })
}
