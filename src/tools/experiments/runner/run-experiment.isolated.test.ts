import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { type FakeWorker, stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import type { Experiment } from '../model/experiment.ts'
import type { Measurement } from '../model/metrics.ts'
import { measureSeries } from '../model/testing/measure.ts'
import { type TrialRequest, type TrialResponse, TrialWorkerSession } from '../worker/session.ts'
import { runExperiment } from './run-experiment.ts'

const experimentWith = (...sizes: number[]): Experiment => ({
  metric: 'time-without-leader',
  runs: 40,
  limit: millis(2000),
  randomizeLastIntervention: false,
  series: sizes.map((servers) => ({ label: `${servers}`, scenario: { ...DEFAULT_SCENARIO, servers } })),
})
const EXPERIMENT = experimentWith(3, 5, 7)
const measureDirectly = (experiment: Experiment) =>
  experiment.series.map((series) => measureSeries(experiment, series))

type Worker = FakeWorker<TrialRequest, TrialResponse>
let workers: Worker[]
const sessions = new WeakMap<Worker, TrialWorkerSession>()
const setWorkerCount = (count: number) => vi.stubGlobal('navigator', { hardwareConcurrency: count + 1 })

beforeEach(() => {
  vi.useFakeTimers()
  setWorkerCount(2)
  workers = stubWorkers()
})
afterEach(() => {
  vi.runAllTimers()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function respond(worker: Worker): boolean {
  const request = worker.isTerminated ? undefined : worker.requests.shift()
  if (request === undefined) return false
  const session = sessions.get(worker) ?? new TrialWorkerSession()
  sessions.set(worker, session)
  worker.respond(session.handle(request))
  return true
}

/** Answers all requests, with the first worker much slower than the others. Each round takes 20 ms. */
function respondToAll(): void {
  for (let round = 0; workers.some(({ requests, isTerminated }) => requests.length > 0 && !isTerminated);) {
    for (const worker of workers.slice(round++ % 4 === 0 ? 0 : 1)) respond(worker)
    vi.advanceTimersByTime(20)
  }
}

function start(experiment = EXPERIMENT) {
  const controller = new AbortController()
  const progress: { at: number; results: readonly (readonly Measurement[])[] }[] = []
  const done = runExperiment(experiment, {
    signal: controller.signal,
    onProgress: (results) => progress.push({ at: Date.now(), results }),
  })
  return { controller, progress, done }
}

test.for([1, 2, 5])('%i workers stream prefixes of the same results as a single thread', async (count) => {
  setWorkerCount(count)
  const { progress, done } = start()
  expect(workers).toHaveLength(count)
  respondToAll()
  const expected = measureDirectly(EXPERIMENT)
  expect(await done).toEqual(expected)
  expect(progress.length).toBeGreaterThan(0)
  for (const [i, { at, results }] of progress.entries()) {
    expect(results).toEqual(expected.map((series) => series.slice(0, results[0]?.length)))
    expect(at - (progress[i - 1]?.at ?? 0)).toBeGreaterThanOrEqual(100)
  }
})

test('a restart reuses the workers and ignores the results of the aborted experiment', async () => {
  const first = start()
  for (let i = 0; i < 3; i++) workers.forEach(respond)
  first.controller.abort()
  await expect(first.done).rejects.toMatchObject({ name: 'AbortError' })
  const other = experimentWith(1, 9)
  const second = start(other)
  for (let i = 0; i < 2; i++) workers.forEach(respond)
  respondToAll()
  expect(await second.done).toEqual(measureDirectly(other))
  expect(first.progress).toEqual([])
  expect(workers).toHaveLength(2)
  vi.runAllTimers()
  expect(workers.every(({ isTerminated }) => isTerminated)).toBe(true)
})

test.for([false, true])('workers stuck in a long run are terminated (restarted: %s)', async (isRestarted) => {
  const first = start()
  workers.forEach(respond)
  first.controller.abort()
  await expect(first.done).rejects.toMatchObject({ name: 'AbortError' })
  const early = isRestarted ? start() : null
  vi.advanceTimersByTime(200)
  expect(workers.slice(0, 2).map(({ isTerminated }) => isTerminated)).toEqual([true, true])
  const { done } = early ?? start()
  respondToAll()
  expect(await done).toEqual(measureDirectly(EXPERIMENT))
})

test("a failed worker's batches go to the others, and the experiment fails when none is left", async () => {
  const survived = start()
  workers.forEach(respond)
  workers[0]?.crash('planted')
  respondToAll()
  expect(await survived.done).toEqual(measureDirectly(EXPERIMENT))
  const failed = start()
  for (const worker of workers.slice(1)) worker.crash('planted')
  await expect(failed.done).rejects.toThrow('planted')
})

test('the experiment fails if the browser refuses to start a worker', async () => {
  stubWorkers(new Error('blocked'))
  await expect(start().done).rejects.toThrow(sourceText('workerNotStarted', { reason: 'blocked' }))
})

test('an interrupted experiment continues after the runs that every series already has', async () => {
  const expected = measureDirectly(EXPERIMENT)
  const earlier = expected.map((series, i) => series.slice(0, 10 + i))
  const done = runExperiment(EXPERIMENT, { signal: new AbortController().signal, onProgress() {}, earlier })
  respondToAll()
  const results = await done
  expect(results).toEqual(expected)
  for (const [i, series] of results.entries()) expect(series[9]).toBe(expected[i]?.[9])
})

test('an experiment that would take hours is refused during its first run', { tags: 'slow' }, async () => {
  const settings = { ...DEFAULT_SCENARIO.settings, heartbeatInterval: millis(1) }
  const series = [{ label: 'busy', scenario: { ...DEFAULT_SCENARIO, settings } }]
  setWorkerCount(1)
  const { done } = start({ ...EXPERIMENT, metric: 'elections', runs: 1000, limit: millis(600_000), series })
  const refusal = expect(done).rejects.toThrow(/would take too long.*“busy”.*number of runs/)
  const [worker] = workers as [Worker]
  respond(worker)
  respond(worker)
  await refusal
})
