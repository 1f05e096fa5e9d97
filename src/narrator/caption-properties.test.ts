// @module-tag long/captions

// Checks every sentence of a caption or an event row against the simulator's raw state. A sentence's claim ID selects
// its oracle in testing/oracles, which must arrive at the values that the sentence prints.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { DEMONSTRATION_RUNS } from '#content/algorithm/demonstrations/testing/demonstration-runs.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { SAMPLE_CLAIMS, SAMPLE_FACTS } from '#content/narration/facts/testing/claim-samples.ts'
import { millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import {
  anyBugFuzzPlans,
  bugFuzzPlans,
  crashFuzzPlans,
  oneWayCutAndBugFuzzPlans,
  oneWayCutFuzzPlans,
  runRandomEdits,
  safeFuzzPlans,
} from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { planRewrittenCommands } from '#core/check/testing/rewritten-commands.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { cut, ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { ClaimChecker } from './testing/claim-checker.ts'
import { ORACLES } from './testing/oracles/oracles.ts'
import { REPORT_ORACLES } from './testing/oracles/reports.ts'
import { RARE_CAPTION_SCENARIOS } from './testing/rare-caption-scenarios.ts'

const RANDOM_EVENTS = byTestSize({ full: 10_000, long: 500_000 })
/** The library's runs under load go on for thousands of events, with nothing new to say. */
const MAX_LIBRARY_EVENTS = 300
const CLAIMS = SAMPLE_CLAIMS.filter(({ id }) => id !== null)

test('every claim has an oracle, and every oracle has a claim', () => {
  const ids = [...new Set(CLAIMS.map(({ id }) => id))]
  expect([...Object.keys(ORACLES), ...Object.keys(REPORT_ORACLES)].sort()).toEqual(ids.sort())
})

test.for(Object.entries(RARE_CAPTION_SCENARIOS))('every sentence is true: %s', ([name, setup]) => {
  const checker = new ClaimChecker()
  checker.checkRun(name, setup, { time: (setup.script.at(-1)?.at ?? 0) + millis(60) })
  expect([...checker.failures.values()]).toEqual([])
})

test('scripted runs reach every sentence, and each is true', { tags: 'slow' }, () => {
  const checker = new ClaimChecker()
  for (const { id, scenario } of SCENARIO_LIBRARY)
    checker.checkRun(id, scenario, {
      time: (scenario.steps.at(-1)?.at ?? 0) + millis(100),
      eventCount: MAX_LIBRARY_EVENTS,
    })
  for (const [name, setup] of Object.entries(RARE_CAPTION_SCENARIOS))
    checker.checkRun(name, setup, { time: (setup.script.at(-1)?.at ?? 0) + millis(400) })
  for (const { id, scenario, until } of DEMONSTRATION_RUNS) checker.checkRun(id, scenario, { time: until })
  for (const fact of SAMPLE_FACTS) checker.checkReport(fact)
  expect.soft([...checker.failures.values()]).toEqual([])
  const unreached = new Set(
    CLAIMS.filter((claim) => !checker.hasReached(claim)).map(({ kind, message }) => `${kind}: ${message}`),
  )
  expect([...unreached], 'add a scenario to rare-caption-scenarios.ts').toEqual([])
})

const diskFaultPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    moves: plan.moves.map((move) => (move.kind === 'Crash' ? { ...move, kind: 'RestartWithout' } : move)),
  }),
)
const lostTailPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    settings: { ...plan.settings, replyBeforeFsync: true },
    moves: plan.moves.map((move) => (move.kind === 'Pause' ? { ...move, kind: 'RestartWithoutTail' } : move)),
  }),
)
const learnerAndReadPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    servers: 3,
    settings: { ...DEFAULT_SETTINGS, followerReads: 'readIndex', clientRate: 40, maxEntries: 1 },
    moves: plan.moves.slice(0, 30).map((move, i) => (i % 8 === 0 ? { ...move, kind: 'AddLearner' } : move)),
  }),
)
const plans = fc.oneof(
  safeFuzzPlans,
  diskFaultPlans,
  lostTailPlans,
  crashFuzzPlans,
  learnerAndReadPlans,
  bugFuzzPlans,
  anyBugFuzzPlans,
)

/** Returns the number of events checked. */
async function checkRandomRun(checker: ClaimChecker, seed: number, source = plans): Promise<number> {
  const [plan] = await fc.sample(source, { seed, numRuns: 1 })
  const { setup, world } = runFuzzPlan(plan as FuzzPlan, { mayBreak: true })
  return checker.checkRun(`seed ${seed}`, setup, { eventCount: world.eventCount })
}

test(`every sentence is true in ${RANDOM_EVENTS} events of random runs`, { tags: 'slow' }, async () => {
  const checker = new ClaimChecker()
  for (let seed = (FUZZ_SEED - 1) * RANDOM_EVENTS + 1, eventCount = 0; eventCount < RANDOM_EVENTS; seed++)
    eventCount += await checkRandomRun(checker, seed)
  expect([...checker.failures.values()]).toEqual([])
})

test.each([
  [148, 'a leader adds a voter and commits that change on a minority within one event'],
  [480, 'a follower commits a wrong entry that precedes a right one'],
  [484, 'the copy of a command is delayed, and not the original'],
])('every sentence is true in the random run with seed %i, in which %s', { tags: 'slow' }, async (seed) => {
  const checker = new ClaimChecker()
  await checkRandomRun(checker, seed)
  expect([...checker.failures.values()]).toEqual([])
})

test('a leader whose snapshot has passed its commitIndex can be shown', () => {
  const setup = shortRun({ settings: { applyUncommitted: true, snapshotAt: 1 } }, ELECT_S1, [
    40,
    cut(1, 2),
    cut(1, 3),
    put(),
  ])
  const checker = new ClaimChecker()
  checker.checkRun('snapshot past commitIndex', setup, { eventCount: 30 })
  expect([...checker.failures.values()]).toEqual([])
})

const ONE_WAY_RUNS = byTestSize({ full: 30, long: 600 })

test(`every sentence is true in ${ONE_WAY_RUNS} runs with one-way cuts and bugs`, {
  tags: 'slow',
}, async () => {
  const checker = new ClaimChecker()
  for (let seed = (FUZZ_SEED - 1) * ONE_WAY_RUNS + 1; seed <= FUZZ_SEED * ONE_WAY_RUNS; seed++)
    await checkRandomRun(checker, seed, seed % 4 === 0 ? oneWayCutFuzzPlans : oneWayCutAndBugFuzzPlans)
  expect([...checker.failures.values()]).toEqual([])
})

const EDITED_RUNS = byTestSize({ full: 50, long: 3000 })

test(`every sentence is true in ${EDITED_RUNS} runs with random edits`, { tags: 'slow' }, async () => {
  const checker = new ClaimChecker()
  for (let seed = (FUZZ_SEED - 1) * EDITED_RUNS + 1; seed <= FUZZ_SEED * EDITED_RUNS; seed++) {
    const { setup, world } = await runRandomEdits(seed)
    checker.checkRun(`edits with seed ${seed}`, setup, { eventCount: world.eventCount })
  }
  expect([...checker.failures.values()]).toEqual([])
})

const REWRITTEN_RUNS = byTestSize({ full: 30, long: 600 })

test(`every sentence is true in ${REWRITTEN_RUNS} runs in which edits change only commands`, {
  tags: 'slow',
}, async () => {
  const checker = new ClaimChecker()
  for (let seed = (FUZZ_SEED - 1) * REWRITTEN_RUNS + 1; seed <= FUZZ_SEED * REWRITTEN_RUNS; seed++) {
    const { setup, eventCount } = await planRewrittenCommands(seed)
    checker.checkRun(`rewritten commands with seed ${seed}`, setup, { eventCount })
  }
  expect([...checker.failures.values()]).toEqual([])
})

test.each([
  [919, 'a session opens and ends within one event'],
  [963, 'a pipelining leader gets a rejection from past the end of its log'],
  [1043, 'commitIndex is raised while a read is held'],
  [1066, 'a reply without news precedes the correction of nextIndex'],
  [1192, 'the term of a snapshot reply is lowered'],
  [1879, 'a retry finds that the entries are gone'],
  [2247, 'a leader commits another entry than it first appended at that index'],
  [2276, 'an acknowledgment outlives the entry that it was for'],
  [2396, 'the only voter elects a server that is not one'],
  [2445, 'a deleted entry is appended again at once'],
])('every sentence is true with the edits of seed %i, in which %s', { tags: 'slow' }, async (seed) => {
  const checker = new ClaimChecker()
  const { setup, world } = await runRandomEdits(seed)
  checker.checkRun(`edits with seed ${seed}`, setup, { eventCount: world.eventCount })
  expect([...checker.failures.values()]).toEqual([])
})
