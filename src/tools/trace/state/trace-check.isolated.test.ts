import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { PAPER_NUMBERING } from '#core/base/display-format.ts'
import { TRACE } from '#engine/client/run/capabilities.ts'
import { type FakeWorker, stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import type { TraceCheckResult, TraceWorkerResponse } from '../worker/protocol.ts'
import { startTraceCheck, traceCheckStore, unloadTraceFile } from './trace-check.ts'

vi.stubGlobal('cancelAnimationFrame', () => undefined)

let workers: FakeWorker<unknown, TraceWorkerResponse>[]
beforeEach(() => {
  workers = stubWorkers()
})
afterEach(unloadTraceFile)

const currentCheck = () => traceCheckStore.getState().check
const request = { files: 'example', mapping: {} } as const
const result = { problems: [], warnings: [], eventCount: 7 } as unknown as TraceCheckResult

test('a check reports progress, then its result, and terminates its worker', () => {
  startTraceCheck('a.ndjson', request)
  workers[0]?.respond({ kind: 'progress', fractionRead: 0.5 })
  expect(currentCheck()).toEqual({ kind: 'running', name: 'a.ndjson', fractionRead: 0.5 })
  workers[0]?.respond({ kind: 'checked', result })
  expect(currentCheck()).toEqual({ kind: 'open', name: 'a.ndjson', request, playback: null, result })
  expect(workers[0]?.isTerminated).toBe(true)
})

test('a trace is playable during the check, then seeks to the first problem', () => {
  const metadata = {
    names: ['0', '1', '2'],
    files: [],
    numbering: PAPER_NUMBERING,
    eventCount: 9,
    latencyMicros: 3000,
    hasUnloggedEntries: false,
    hasClock: true,
  }
  startTraceCheck('a', request)
  workers[0]?.respond({ kind: 'parsed', metadata })
  const check = currentCheck()
  const run = check.kind === 'open' ? check.playback?.run : undefined
  expect(run?.capabilities).toBe(TRACE)
  expect(run?.state.getState()).toMatchObject({ playing: false, scenario: { servers: 3 } })
  expect(workers[0]?.transferred).toEqual([expect.any(MessagePort)])
  workers[0]?.respond({
    kind: 'checked',
    result: { problems: [{ eventCount: 7 }] } as unknown as TraceCheckResult,
  })
  expect(run?.player.seekTarget).toEqual({ kind: 'events', eventCount: 7 })
  expect(workers[0]?.isTerminated).toBe(false)
  unloadTraceFile()
  expect(workers[0]?.isTerminated).toBe(true)
})

test('responses to a canceled or superseded check are ignored', () => {
  startTraceCheck('a', request)
  unloadTraceFile()
  workers[0]?.respond({ kind: 'checked', result })
  expect(currentCheck()).toEqual({ kind: 'none' })
  startTraceCheck('b', request)
  startTraceCheck('c', request)
  workers[1]?.respond({ kind: 'checked', result })
  expect(currentCheck()).toEqual({ kind: 'running', name: 'c', fractionRead: 0 })
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, false])
})

test('a worker crash marks the check as failed', () => {
  startTraceCheck('a', request)
  workers[0]?.crash('a planted fault')
  expect(currentCheck()).toEqual({ kind: 'failed', name: 'a' })
  expect(workers[0]?.isTerminated).toBe(true)
})
