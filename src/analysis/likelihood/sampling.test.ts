import { describe, expect, it } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Micros, micros } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  buildScenarioViewState,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import {
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import {
  findProbabilityCurveJump,
  MAX_SAMPLES_PER_PROBABILITY_ESTIMATE,
  ProbabilityCurveEstimator,
  type ProbabilityCurvePoint,
} from './curve.ts'
import type { MonteCarloOutcomeKind } from './outcome.ts'
import { createMonteCarloSamplingPlan, MonteCarloSampler, type MonteCarloSamplingPlan } from './sampling.ts'

function fromLibrary(id: string) {
  const entry = SCENARIO_LIBRARY.find((example) => example.id === id)
  if (entry === undefined) throw new Error(`no scenario ${id}`)
  return entry.scenario
}

const write = (server: number, key: string, value: string) =>
  clientRequest(server, buildPutCommand(key, value))

/**
 * Figure 8 (d), staged with partitions. The library drops single messages instead, which are other messages in a
 * sampled future.
 */
const figure8: Scenario = {
  ...fromLibrary('figure-8-overwritten'),
  view: buildScenarioViewState(475),
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(70, partitionNetwork([1, 2], [3, 4, 5])),
    scriptItemAtMs(75, write(1, 'y', '2')),
    scriptItemAtMs(115, crashServer(1)),
    scriptItemAtMs(120, HEAL_NETWORK),
    scriptItemAtMs(125, expireElectionTimer(5)),
    scriptItemAtMs(164, isolateServer(5)),
    scriptItemAtMs(170, write(5, 'y', '3')),
    scriptItemAtMs(200, crashServer(5)),
    scriptItemAtMs(205, HEAL_NETWORK),
    scriptItemAtMs(210, restartServer(1)),
    scriptItemAtMs(215, expireElectionTimer(1)),
    scriptItemAtMs(260, expireElectionTimer(1)),
    scriptItemAtMs(292, partitionNetwork([1, 2, 3], [4, 5])),
    scriptItemAtMs(352, isolateServer(1)),
    scriptItemAtMs(353, write(1, 'z', '4')),
    scriptItemAtMs(380, crashServer(1)),
    scriptItemAtMs(382, HEAL_NETWORK),
    scriptItemAtMs(385, restartServer(5)),
    scriptItemAtMs(387, expireElectionTimer(5)),
    scriptItemAtMs(425, expireElectionTimer(5)),
    scriptItemAtMs(490, restartServer(1)),
    scriptItemAtMs(560, write(5, 'z', '5')),
  ],
}
const figure8Broken = { ...figure8, settings: { ...figure8.settings, commitOldTerms: true } }

interface SampledCurve {
  readonly plan: MonteCarloSamplingPlan
  readonly points: readonly ProbabilityCurvePoint[]
  readonly trialCount: number
}

function sampleCurve(setup: Scenario, outcome: MonteCarloOutcomeKind): SampledCurve {
  const plan = createMonteCarloSamplingPlan(setup, outcome, setup.view.at)
  const futures = new MonteCarloSampler(setup, outcome, plan.horizon)
  const curve = new ProbabilityCurveEstimator(plan)
  for (let batch = curve.next(); batch !== null; batch = curve.next())
    curve.addResult(futures.runBatch(batch))
  expect(curve.isDone).toBe(true)
  return { plan, points: curve.points(), trialCount: curve.trialCount }
}

describe('sampling futures', { timeout: 60_000 }, () => {
  it('finds the event after which Figure 8 with a broken commit rule always loses the entry', () => {
    const { plan, points } = sampleCurve(figure8Broken, 'violation')
    expect(plan.outcomePosition?.at).toBe(451_828)
    const turn = findProbabilityCurveJump(points)
    expect(turn).toMatchObject({ isAlmostCertain: true, before: { events: 75 }, after: { events: 76 } })
    expect(turn?.before.probability).toBeLessThan(0.95)
    expect(points[0]?.probability).toBeGreaterThan(0.8)
    expect(points[0]?.probability).toBeLessThan(1)
    expect(points.at(-1)).toMatchObject({
      events: 110,
      at: 451_828,
      probability: 1,
      hasOccurred: true,
      trialCount: 0,
    })
    for (const { trialCount, hasOccurred } of points)
      expect(trialCount).toBe(hasOccurred ? 0 : MAX_SAMPLES_PER_PROBABILITY_ESTIMATE)
  })

  it('finds no violation at any point in a correct cluster', () => {
    const { plan, points, trialCount } = sampleCurve(figure8, 'violation')
    expect(plan.outcomePosition).toBeNull()
    expect(points.map(({ hits }) => hits)).toEqual(points.map(() => 0))
    expect(trialCount).toBe(12 * MAX_SAMPLES_PER_PROBABILITY_ESTIMATE)
    expect(findProbabilityCurveJump(points)).toBeNull()
  })

  it('does not mistake sampling noise near 100% for a turning point', () => {
    const point = (events: number, hits: number): ProbabilityCurvePoint => ({
      events,
      at: micros(1000 * events),
      facts: [],
      trialCount: MAX_SAMPLES_PER_PROBABILITY_ESTIMATE,
      hits,
      probability: hits / MAX_SAMPLES_PER_PROBABILITY_ESTIMATE,
      hasOccurred: false,
    })
    expect(
      findProbabilityCurveJump([point(0, 291), point(10, 294), point(20, 296), point(30, 300)]),
    ).toBeNull()
    expect(findProbabilityCurveJump([point(0, 150), point(10, 295), point(20, 300)])).toMatchObject({
      after: { events: 10 },
    })
  })

  it('narrows the turning point of a stale read down to one event', () => {
    const { points, trialCount } = sampleCurve(fromLibrary('stale-read'), 'violation')
    const turn = findProbabilityCurveJump(points)
    expect(turn).toMatchObject({ isAlmostCertain: true, after: { events: 50, at: 363_188 } })
    expect(turn?.before.events).toBe(49)
    expect(turn?.before.probability).toBeLessThan(0.95)
    expect(points.length).toBeGreaterThan(12)
    expect(trialCount).toBe((points.length - 1) * MAX_SAMPLES_PER_PROBABILITY_ESTIMATE)
  })

  it('finds that two leaders are almost certain from just before a partition', () => {
    const { points } = sampleCurve(fromLibrary('minority-leader'), 'two leaders')
    expect(findProbabilityCurveJump(points)).toMatchObject({
      isAlmostCertain: true,
      before: { events: 41 },
      after: { events: 42 },
    })
  })

  it('finds a second without a leader when a majority is down', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(300, { kind: 'Crash', server: 1 }),
      scriptItemAt(301, { kind: 'Crash', server: 2 }),
    ]
    const setup = {
      ...figure8,
      ...createTestSimulationConfig({
        script: [...script, scriptItemAt(1400, { kind: 'Restart', server: 1 })],
      }),
    }
    const { plan, points } = sampleCurve(setup, 'no leader')
    expect(plan.outcomePosition?.at).toBeLessThan(1_400_000)
    expect(points[0]?.probability).toBe(1)
    const restarted = script.slice(0, 2)
    const { points: others } = sampleCurve({ ...setup, script: restarted }, 'no leader')
    for (const { probability } of others) expect(probability).toBeLessThan(0.02)
  })

  it('gives the same results regardless of batching', () => {
    const { horizon } = createMonteCarloSamplingPlan(figure8Broken, 'violation', 0 as Micros)
    const whole = new MonteCarloSampler(figure8Broken, 'violation', horizon)
    const parts = new MonteCarloSampler(figure8Broken, 'violation', horizon)
    const hits = (subject: MonteCarloSampler, events: number, first: number, count: number) =>
      subject.runBatch({ events, first, count }).hits
    const [later, sooner] = [hits(whole, 64, 0, 60), hits(whole, 19, 0, 60)]
    const inParts = [20, 0, 40].map((first) => [hits(parts, 19, first, 20), hits(parts, 64, first, 20)])
    expect(inParts.reduce((sum, [one = 0]) => sum + one, 0)).toBe(sooner)
    expect(inParts.reduce((sum, [, other = 0]) => sum + other, 0)).toBe(later)
  })

  it('does not count a duplicate command as a violation when sessions are off', () => {
    const lostReply = fromLibrary('lost-reply')
    // The command is applied twice in event 73, but the first non-linearizable reply comes in event 102.
    expect(
      createMonteCarloSamplingPlan(lostReply, 'violation', lostReply.view.at).outcomePosition?.events,
    ).toBe(103)
  })
})
