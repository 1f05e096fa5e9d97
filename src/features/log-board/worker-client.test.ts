import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import { LogAnalysisWorkerClient } from './worker-client.ts'

const boardOf = (entries: number): LogBoardState => [
  { log: Array(entries).fill(1), currentTerm: null, votedFor: null, up: true },
]
const jobOf = (entries: number) => ({ kind: 'analysis', board: boardOf(entries) }) as const

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function createClient() {
  const workers = stubWorkers()
  const reported: unknown[] = []
  const client = new LogAnalysisWorkerClient({
    onResponse: (_, request) => reported.push(request),
    onFail: () => undefined,
  })
  return { client, workers, reported }
}

test('only the latest request is queued while the worker is busy', () => {
  const { client, workers, reported } = createClient()
  for (const entries of [1, 2, 3]) client.request(jobOf(entries))
  expect(workers[0]?.requests).toEqual([jobOf(1)])
  workers[0]?.respond({ kind: 'analysis' })
  workers[0]?.respond({ kind: 'analysis' })
  expect(reported).toEqual([jobOf(1), jobOf(3)])
  vi.advanceTimersByTime(10_000)
  expect(workers).toHaveLength(1)
})

test('a slow request is abandoned only when a newer one arrives', () => {
  const { client, workers, reported } = createClient()
  client.request(jobOf(1))
  vi.advanceTimersByTime(10_000)
  expect(workers).toHaveLength(1)
  client.request(jobOf(2))
  vi.advanceTimersByTime(1)
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false])
  workers[0]?.respond({ kind: 'analysis' })
  expect(reported).toEqual([])
  workers[1]?.respond({ kind: 'analysis' })
  expect(reported).toEqual([jobOf(2)])
})
