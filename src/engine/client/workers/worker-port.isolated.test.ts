import { expect, test, vi } from 'vitest'
import { stubWorkers } from './testing/fake-worker.ts'
import { openWorkerPort } from './worker-port.ts'

function open() {
  const workers = stubWorkers()
  const onLoadError = vi.fn()
  const handlers = { onmessage: vi.fn(), onerror: vi.fn() }
  const port = Object.assign(
    openWorkerPort(() => new Worker('fake'), onLoadError),
    handlers,
  )
  return { port, worker: workers[0], onLoadError, ...handlers }
}

test('a missing script is a load error', () => {
  const { worker, onLoadError, onerror } = open()
  worker?.failToLoad()
  expect(onLoadError).toHaveBeenCalledOnce()
  expect(onerror).toHaveBeenCalledWith({ message: '' })
})

test('an exception in the worker is not a load error', () => {
  const { worker, onLoadError, onerror } = open()
  worker?.crash('injected error')
  expect(onLoadError).not.toHaveBeenCalled()
  expect(onerror).toHaveBeenCalledWith({ message: 'injected error' })
})

test('no handler runs after terminate', () => {
  const { port, worker, onmessage, onerror } = open()
  worker?.respond('in time')
  port.terminate()
  worker?.respond('too late')
  worker?.crash('too late')
  expect(worker?.isTerminated).toBe(true)
  expect(onmessage.mock.calls).toEqual([[{ data: 'in time' }]])
  expect(onerror).not.toHaveBeenCalled()
})
