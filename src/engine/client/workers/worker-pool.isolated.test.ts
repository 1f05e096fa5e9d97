import { beforeEach, expect, test } from 'vitest'
import { type FakeWorker, stubWorkers } from './testing/fake-worker.ts'
import { startWorkerPool, type WorkerPool, workerPoolSize } from './worker-pool.ts'
import { openWorkerPort } from './worker-port.ts'

type Job = { readonly first: number; readonly stride: number }

let workers: FakeWorker<Job, string>[]
let reports: string[]
let failed: string[]
beforeEach(() => {
  workers = stubWorkers()
  reports = []
  failed = []
})

const start = (size: number): WorkerPool<Job> =>
  startWorkerPool<Job, string>({
    startWorker: () => openWorkerPort(() => new Worker('fake')),
    size,
    job: (index, stride) => ({ first: index, stride }),
    onReport: (report, index) => reports.push(`${index} ${report}`),
    onFail: (message, index, left) => failed.push(`${index} ${message} ${left} left`),
  })
const worker = (index: number) => workers[index] as FakeWorker<Job, string>

test('sends each worker its job and tags reports with its index', () => {
  start(3)
  expect(workers.map(({ requests }) => requests)).toEqual([0, 1, 2].map((first) => [{ first, stride: 3 }]))
  worker(2).onmessage?.({ data: 'hello' })
  expect(reports).toEqual(['2 hello'])
})

test('posts a job to a single worker', () => {
  start(2).post(1, { first: 9, stride: 9 })
  expect(worker(0).requests).toHaveLength(1)
  expect(worker(1).requests).toEqual([
    { first: 1, stride: 2 },
    { first: 9, stride: 9 },
  ])
})

test('reports a crash once and keeps the other workers running', () => {
  const pool = start(2)
  worker(0).onmessage?.({ data: 'at work' })
  worker(0).crash('injected error')
  worker(0).crash('a second fault')
  expect(failed).toEqual(['0 A background worker stopped unexpectedly: injected error. 1 left'])
  expect(worker(0).isTerminated).toBe(true)
  pool.post(0, { first: 9, stride: 9 })
  expect(worker(0).requests).toHaveLength(1)
  worker(1).onmessage?.({ data: 'still here' })
  expect(reports).toEqual(['0 at work', '1 still here'])
})

test('reports a script that fails to load', () => {
  start(1)
  worker(0).onerror?.({})
  expect(failed).toEqual([
    '0 A background worker could not be started because part of this page did not load. 0 left',
  ])
})

test('reports workers that the browser refuses to start', () => {
  stubWorkers(new Error('workers are switched off here'))
  start(2)
  expect(failed).toEqual([
    '0 A background worker could not be started: workers are switched off here. 1 left',
    '1 A background worker could not be started: workers are switched off here. 0 left',
  ])
})

test('stop terminates all workers and ignores queued messages', () => {
  const pool = start(2)
  pool.stop()
  expect(workers.every(({ isTerminated }) => isTerminated)).toBe(true)
  worker(0).onmessage?.({ data: 'too late' })
  worker(1).onerror?.({ message: 'too late' })
  expect(reports).toEqual([])
  expect(failed).toEqual([])
})

test.for([
  [1, 1],
  [2, 1],
  [4, 3],
  [64, 8],
  [Number.NaN, 1],
])('%i cores give a pool of %i', ([cores, size]) => {
  expect(workerPoolSize(cores)).toBe(size)
})
