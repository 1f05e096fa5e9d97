import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import type { ProgramJob, ProgramJobReport } from '../worker/protocol.ts'
import { checkProgramInWorker } from './program-workers.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const start = (signal = new AbortController().signal) => ({
  workers: stubWorkers<ProgramJob, ProgramJobReport>(),
  result: checkProgramInWorker('code', { lastStage: 8, signal }),
})

test('ends a worker that hangs, and repeats its test to find the line', async () => {
  const { workers, result } = start()
  const test = { stage: 3, index: 1 }
  workers[0]?.respond({ kind: 'testStarted', test })
  await vi.advanceTimersByTimeAsync(20_000)
  expect(workers[1]?.requests).toEqual([{ kind: 'trace', source: 'code', test }])
  for (const line of [4, 9]) workers[1]?.respond({ kind: 'line', line })
  await vi.advanceTimersByTimeAsync(5000)
  expect((await result).verdict).toMatchObject({ stage: 3, finding: { rule: 'tooSlow', line: 9 } })
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true])
})

test('does not blame the program for a slow or failed download', async () => {
  const { workers, result } = start()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(workers).toMatchObject([{ isTerminated: false }])
  workers[0]?.failToLoad()
  await expect(result).rejects.toThrow()
})

test('ends the worker of an aborted check', async () => {
  const controller = new AbortController()
  const { workers, result } = start(controller.signal)
  controller.abort()
  await expect(result).rejects.toThrow()
  expect(workers).toMatchObject([{ isTerminated: true }])
})
