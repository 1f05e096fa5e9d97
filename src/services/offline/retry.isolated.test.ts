import { expect, onTestFinished, test, vi } from 'vitest'
import { retryWithBackoff } from './retry.ts'

test('waits longer after each failure, but not once the connection returns', async () => {
  vi.useFakeTimers({ now: 0 })
  onTestFinished(() => void vi.useRealTimers())
  const seconds: number[] = []
  const retrying = retryWithBackoff(async () => seconds.push(Date.now() / 1000) === 9)
  await vi.advanceTimersByTimeAsync(190_000)
  dispatchEvent(new Event('online'))
  await retrying
  expect(seconds).toEqual([0, 2, 6, 14, 30, 62, 122, 182, 190])
})
