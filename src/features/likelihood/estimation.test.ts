import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { assert } from '#core/base/assert.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { type FakeWorker, stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import { type TrialRequest, type TrialResponse, TrialWorkerSession } from '../experiments/worker/session.ts'
import {
  clearProbabilityEstimate,
  getProbabilityEstimateStore,
  requestProbabilityAtPosition,
  setOutcomeToEstimate,
  startProbabilityEstimate,
  stopProbabilityEstimate,
  wilsonConfidenceInterval,
} from './estimation.ts'

const run = new Run()

const scenario = SCENARIO_LIBRARY.find(({ id }) => id === 'minority-leader')?.scenario as Scenario

/** Reports a probability of 25% before event 23, and 100% from then on. */
const stubSession = {
  handle(job: TrialRequest): TrialResponse {
    const at = (events: number) => (events * 10_000) as Micros
    const happened = { events: 50, at: at(50), facts: [] }
    const positions = [0, 10, 20, 30, 40].map((events) => ({ events, at: at(events) }))
    if (job.kind === 'load')
      return { kind: 'plan', plan: { positions, outcomePosition: happened, horizon: at(150) } }
    assert(job.kind === 'sample', 'an estimate only loads and samples')
    const { events, count } = job.batch
    return {
      kind: 'result',
      result: { batch: job.batch, at: at(events), facts: [], hits: events < 23 ? count / 4 : count },
    }
  },
}

let session: { handle(job: TrialRequest): TrialResponse } | undefined
type FakeLikelihoodWorker = FakeWorker<TrialRequest, TrialResponse>
let ports: FakeLikelihoodWorker[]
beforeEach(() => {
  session = stubSession
  vi.useFakeTimers()
  vi.stubGlobal('navigator', { hardwareConcurrency: 3 })
  ports = stubWorkers()
  run.state.setState({ scenario })
  getProbabilityEstimateStore(run).setState({ outcome: 'two leaders' })
})
afterEach(() => {
  clearProbabilityEstimate(run)
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const sessions = new WeakMap<FakeLikelihoodWorker, Pick<TrialWorkerSession, 'handle'>>()

/** Answers a worker's oldest job. Returns false if it has none. */
function respondToNextJob(port: FakeLikelihoodWorker): boolean {
  const job = port.requests.shift()
  if (job === undefined) return false
  const workerSession = sessions.get(port) ?? session ?? new TrialWorkerSession()
  sessions.set(port, workerSession)
  port.respond(workerSession.handle(job))
  return true
}

/** Has every live worker answer one job. Returns false if none had a job. */
const round = () => ports.filter(({ isTerminated }) => !isTerminated).filter(respondToNextJob).length > 0
const runToCompletion = () => {
  while (round());
  vi.runAllTimers()
}
const state = () => getProbabilityEstimateStore(run).getState()

test('the worker pool runs trials until every point has enough', () => {
  session = undefined
  startProbabilityEstimate(run)
  expect(ports).toHaveLength(2)
  expect(run.state.getState().showsProbabilityCurve).toBe(true)
  expect(state().phase).toBe('running')
  runToCompletion()
  const { phase, points, trialCount, turningPoint, horizon } = state()
  expect(phase).toBe('done')
  expect(horizon).toBe(2_000_000)
  for (const point of points) expect(point.trialCount).toBe(point.hasOccurred ? 0 : 300)
  expect(trialCount).toBe(300 * points.filter(({ hasOccurred }) => !hasOccurred).length)
  expect(turningPoint).toMatchObject({ isAlmostCertain: true, after: { events: 42 } })
  expect(turningPoint?.after.facts).not.toEqual([])
})

test('the results do not depend on worker speed', () => {
  startProbabilityEstimate(run)
  runToCompletion()
  const { points, turningPoint } = state()
  expect(turningPoint).toMatchObject({
    before: { events: 22, probability: 0.25 },
    after: { events: 23, probability: 1 },
  })
  startProbabilityEstimate(run)
  const [quick, slow] = ports.slice(2) as [FakeLikelihoodWorker, FakeLikelihoodWorker]
  for (let i = 0; respondToNextJob(quick) || respondToNextJob(slow); i++)
    if (i % 7 === 0) respondToNextJob(slow)
  vi.runAllTimers()
  expect(state().phase).toBe('done')
  expect(state().points).toEqual(points)
})

test('stopping keeps the partial results', () => {
  startProbabilityEstimate(run)
  for (let i = 0; i < 10; i++) round()
  stopProbabilityEstimate(run)
  expect(ports.map(({ isTerminated }) => isTerminated)).toEqual([true, true])
  expect(state().phase).toBe('stopped')
  expect(state().points.length).toBeGreaterThan(2)
  expect(state().trialCount).toBeGreaterThan(100)
  startProbabilityEstimate(run)
  stopProbabilityEstimate(run)
  expect(state().phase).toBe('none')
  expect(run.state.getState().showsProbabilityCurve).toBe(false)
})

test('editing the script discards the results, but renaming the scenario does not', () => {
  startProbabilityEstimate(run)
  runToCompletion()
  run.state.setState({ scenario: { ...scenario, name: 'Another name' } })
  expect(state().phase).toBe('done')
  run.state.setState({ scenario: { ...scenario, script: scenario.script.slice(1) } })
  expect(state()).toMatchObject({ phase: 'outdated', points: [], trialCount: 0 })
  expect(run.state.getState().showsProbabilityCurve).toBe(false)
  expect(ports.every(({ isTerminated }) => isTerminated)).toBe(true)
})

test('a requested position is sampled unless the outcome has already occurred', () => {
  startProbabilityEstimate(run)
  runToCompletion()
  const { points } = state()
  expect(points.some(({ events }) => events === 33)).toBe(false)
  requestProbabilityAtPosition(run, { events: 33, at: scenario.view.at })
  runToCompletion()
  expect(state().points.find(({ events }) => events === 33)?.trialCount).toBe(300)
  expect(points.at(-1)).toMatchObject({ events: 50, hasOccurred: true })
  requestProbabilityAtPosition(run, { events: 51, at: scenario.view.at })
  expect(round()).toBe(false)
})

test("a crashed worker's batch is reassigned, and the estimate fails when no worker is left", () => {
  startProbabilityEstimate(run)
  for (let i = 0; i < 5; i++) round()
  ports[0]?.crash('planted')
  runToCompletion()
  expect(state().phase).toBe('done')
  for (const point of state().points) expect(point.trialCount).toBe(point.hasOccurred ? 0 : 300)
  startProbabilityEstimate(run)
  for (const port of ports.slice(2)) port.crash('planted')
  expect(state().phase).toBe('failed')
  expect(state().failure).toContain('planted')
})

test('changing the outcome restarts the estimate', () => {
  startProbabilityEstimate(run)
  runToCompletion()
  setOutcomeToEstimate(run, 'violation')
  expect(state()).toMatchObject({ outcome: 'violation', phase: 'running', points: [] })
  expect(ports[2]?.requests[0]).toMatchObject({ kind: 'load', outcome: 'violation' })
  clearProbabilityEstimate(run)
  setOutcomeToEstimate(run, 'no leader')
  expect(state().phase).toBe('none')
})

test.for([
  [0, 300, 0, 0.0127],
  [300, 300, 0.9873, 1],
  [261, 300, 0.8271, 0.9034],
  [1, 2, 0.0945, 0.9055],
  [0, 0, 0, 1],
] as const)('the Wilson interval for %i of %i is %f to %f', ([hits, trialCount, low, high]) => {
  const interval = wilsonConfidenceInterval(hits, trialCount)
  expect(interval.low).toBeCloseTo(low, 3)
  expect(interval.high).toBeCloseTo(high, 3)
})
