import { expect, test } from 'vitest'
import { findSearchableBug, settingsWithBugs } from '#analysis/search/bugs.ts'
import { CounterexampleSearch } from '#analysis/search/search.ts'
import { buildCounterexampleScenario } from './counterexample-scenario.ts'
import { isTitleTrue } from './testing/title-oracles.ts'

test.for([
  ['vote-without-comparing', 'LeaderCompleteness', 'A leader lacks a committed entry'],
  ['truncate-always', 'IndexOrder', 'A commit index is past the log'],
  ['apply-uncommitted', 'IndexOrder', 'Applied before committed'],
  ['forget-vote', 'OneVote', 'A vote is forgotten'],
  ['vote-twice', 'OneVote', 'Two votes in one term'],
  ['no-sessions', 'ExactlyOnce', 'A command applied twice'],
] as const)('with %s, a violation of %s is titled “%s”', ([name, kind, title]) => {
  const settings = settingsWithBugs([findSearchableBug(name) ?? expect.unreachable()])
  const { found } = new CounterexampleSearch({ settings, wanted: [kind], seed: 1 }).step(200)
  const { scenario } = buildCounterexampleScenario(found ?? expect.unreachable(), '')
  expect([scenario.name, isTitleTrue(scenario)]).toEqual([title, true])
})
