import { expect, test } from 'vitest'
import { micros } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { findGoalOutcome } from './attempt.ts'

// With this seed, S3 leads from 183 ms.
test.for([
  ['isolating the leader', false, isolateServer(3)],
  ['a partition around the leader', false, partitionNetwork([3], [1, 2, 4, 5])],
  ['a partition that leaves the leader out', false, partitionNetwork([1, 2, 4, 5])],
  ['a partition around a follower', true, partitionNetwork([1], [2, 3, 4, 5])],
] as const)('%s deposes an untouched leader: %s', ([, isReached, fault]) => {
  const script = [scriptItemAtMs(300, fault), scriptItemAtMs(900, HEAL_NETWORK)]
  const scenario = { ...DEFAULT_SCENARIO, seed: 31, script }
  const { kind } = findGoalOutcome(scenario, { untouchedLeaderDeposed: true }, { at: micros(0), skip: 0 })
  expect(kind === 'reached').toBe(isReached)
})
