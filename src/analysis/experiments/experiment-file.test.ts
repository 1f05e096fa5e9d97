import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'
import { InvalidExperimentError, parseExperimentFile } from './experiment-file.ts'

const VALID = { scenario: 'fresh', metric: 'elections', vary: [{ label: 'a' }] }
const parse = (change: object) =>
  parseExperimentFile(JSON.stringify({ ...VALID, ...change }), (id) =>
    id === 'fresh' ? DEFAULT_SCENARIO : undefined,
  )

test('a series changes the size and settings of an inline scenario', () => {
  const scenario = { whitewater: 1, seed: 9, settings: { preVote: true } }
  const { series, runs } = parse({
    scenario,
    vary: [{ label: 'lossy', servers: 3, settings: { loss: 50_000 } }],
  })
  expect(runs).toBe(1000)
  expect(series).toMatchObject([
    { label: 'lossy', scenario: { seed: 9, servers: 3, settings: { preVote: true, loss: 50_000 } } },
  ])
})

const lateCrash = { whitewater: 1, seed: 1, script: [{ at: 20_000_000, act: { kind: 'Crash', server: 1 } }] }

test.for([
  [{ metric: 'toString' }, '"metric" must be one of'],
  [{ seeds: 5 }, 'unknown field "seeds"'],
  [{ runs: 0 }, '"runs" must be a whole number'],
  [{ runs: 100_000, limitMs: 600_000 }, 'Lower "runs" or "limitMs"'],
  [{ vary: [] }, '"vary" must list'],
  [{ vary: [{}] }, 'Series 1 needs a "label"'],
  [{ vary: [{ label: 'a', servers: 10 }] }, 'Series 1 is not valid'],
  [{ vary: [{ label: 'a', settings: { lose: 1 } }] }, 'lose'],
  [{ scenario: 'nothing' }, 'no built-in scenario named "nothing"'],
  [{ scenario: { seed: 1 } }, 'The scenario is not valid'],
  [{ scenario: lateCrash }, 'earlier than the last intervention'],
  [{ metric: 'commit-latency' }, 'sends no commands'],
] as const)('%j is rejected', ([change, message]) => {
  expect(() => parse(change)).toThrow(InvalidExperimentError)
  expect(() => parse(change)).toThrow(message)
})
