import { describe, expect, it } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { type Counterexample, createViolationKindFilter, reproduceViolation } from './counterexample.ts'
import {
  shrinkByRemovingInterventionPairs,
  shrinkByRemovingScriptChunks,
  shrinkByResettingSettings,
  shrinkByRoundingScriptTimes,
  shrinkByTryingOtherSeeds,
  shrinkClusterSize,
  shrinkCounterexample,
  shrinkCounterexampleStepwise,
} from './shrink.ts'

const at = (time: number, act: Intervention) => ({ at: millis(time), skip: 0, act })
const timeOut = (server: number): Intervention => ({ kind: 'TimeOut', server: serverId(server) })
const settings = { ...DEFAULT_SETTINGS, countMinority: true }
/** Two of three servers each win an election with only their own vote. */
const setup: SimulationConfig = {
  seed: 5,
  servers: 3,
  settings: { ...settings, duplicate: 200_000, maxEntries: 1 },
  initial: null,
  script: [
    at(3.217, { kind: 'Pause', server: serverId(3) }),
    at(7.001, timeOut(1)),
    at(7.5, timeOut(2)),
    at(8, { kind: 'Heal' }),
  ],
}

function counterexample(): Counterexample {
  const found = reproduceViolation(setup, createViolationKindFilter('ElectionSafety'), 200)
  if (found === null) throw new Error('nothing is wrong')
  return found
}

/** Runs a shrinking pass with `accepts` as the oracle, and returns the last accepted candidate. */
function run(
  pass: Generator<SimulationConfig, void, SimulationConfig | null>,
  accepts: (setup: SimulationConfig) => boolean,
  from: SimulationConfig,
): SimulationConfig {
  let best = from
  let next = pass.next()
  while (next.done !== true) {
    const accepted: SimulationConfig | null = accepts(next.value) ? next.value : null
    best = accepted ?? best
    next = pass.next(accepted)
  }
  return best
}

describe('shrinking', () => {
  it('produces a shorter script with the same violation and the baseline settings', () => {
    const small = shrinkCounterexample(counterexample(), { settings })
    expect(small.finding.kind).toBe('ElectionSafety')
    expect(small.setup.script.map(({ act }) => act.kind)).toEqual(['TimeOut', 'TimeOut'])
    expect(small.setup.settings).toEqual(settings)
    for (const item of small.setup.script) expect([item.at % 1000, item.skip]).toEqual([0, 0])
    expect(
      reproduceViolation(small.setup, createViolationKindFilter('ElectionSafety'), 200)?.finding,
    ).toEqual(small.finding)
  })

  it('respects the limit on runs', () => {
    const steps = shrinkCounterexampleStepwise(counterexample(), { settings, maxRuns: 7 })
    expect([...steps]).toHaveLength(7)
  })
})

describe('a shrinking pass', () => {
  const kinds = (config: SimulationConfig) => config.script.map(({ act }) => act.kind)

  it('removes all unnecessary interventions', () => {
    const needed = run(
      shrinkByRemovingScriptChunks(setup),
      (config) => kinds(config).includes('Pause'),
      setup,
    )
    expect(kinds(needed)).toEqual(['Pause'])
  })

  it('removes two interventions that depend on each other', () => {
    const together = (config: SimulationConfig) =>
      kinds(config).includes('Pause') === kinds(config).includes('Heal')
    const pairs = run(shrinkByRemovingInterventionPairs(setup), together, setup)
    expect(kinds(pairs)).not.toContain('Pause')
  })

  it('removes interventions that another seed makes unnecessary', () => {
    const lucky = run(
      shrinkByTryingOtherSeeds(setup),
      (config) => config.seed === 4 && kinds(config).includes('Pause'),
      setup,
    )
    expect([lucky.seed, kinds(lucky)]).toEqual([4, ['Pause']])
  })

  it('resets irrelevant settings', () => {
    const config = run(
      shrinkByResettingSettings(setup, settings),
      (other) => other.settings.maxEntries === 1,
      setup,
    )
    expect(config.settings).toEqual({ ...settings, maxEntries: 1 })
  })

  it('removes a server and renumbers the rest', () => {
    const script = [at(1, timeOut(1)), at(2, timeOut(2)), at(3, timeOut(3))]
    const fewer = run(shrinkClusterSize({ ...setup, script }), ({ servers }) => servers === 2, {
      ...setup,
      script,
    })
    expect(fewer.servers).toBe(2)
    const first = shrinkClusterSize({ ...setup, script }).next().value as SimulationConfig
    expect(first.script).toEqual([at(1, timeOut(1)), at(2, timeOut(2))])
    const passes = shrinkClusterSize({ ...setup, script })
    passes.next()
    const second = passes.next(null).value as SimulationConfig
    expect(second.script).toEqual([at(1, timeOut(1)), at(3, timeOut(2))])
  })

  it('rounds times without changing the order', () => {
    const round = run(shrinkByRoundingScriptTimes(setup), () => true, setup)
    const times = round.script.map((item) => item.at)
    expect(times).toEqual([...times].sort((a, b) => a - b))
    for (const time of times) expect(time % 1000).toBe(0)
  })
})
