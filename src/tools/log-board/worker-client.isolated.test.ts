import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import { LogAnalysisWorkerClient } from './worker-client.ts'

const boardOf = (entries: number): LogBoardState => [
  { log: Array(entries).fill(1), currentTerm: null, votedFor: null, up: true },
]

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function createClient() {
  const workers = stubWorkers()
  const reported: unknown[] = []
  const client = new LogAnalysisWorkerClient({
    onResponse: ({ board }) => reported.push(board),
    onFail: () => undefined,
  })
  return { client, workers, reported }
}

test('only the latest request is queued while the worker is busy', () => {
  const { client, workers, reported } = createClient()
  for (const entries of [1, 2, 3]) client.request(boardOf(entries))
  expect(workers[0]?.requests).toEqual([boardOf(1)])
  workers[0]?.respond({})
  workers[0]?.respond({})
  expect(reported).toEqual([boardOf(1), boardOf(3)])
  vi.advanceTimersByTime(10_000)
  expect(workers).toHaveLength(1)
})

test('a slow request is abandoned only when a newer one arrives', () => {
  const { client, workers, reported } = createClient()
  client.request(boardOf(1))
  vi.advanceTimersByTime(10_000)
  expect(workers).toHaveLength(1)
  client.request(boardOf(2))
  vi.advanceTimersByTime(1)
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false])
  workers[0]?.respond({})
  expect(reported).toEqual([])
  workers[1]?.respond({})
  expect(reported).toEqual([boardOf(2)])
})
