import { expect, it } from 'vitest'
import { beginWork, setSettledListener, trackWork } from './pending-work.ts'

it('settles only when all overlapping work has finished or failed', async () => {
  const changes: boolean[] = []
  setSettledListener((isSettled) => changes.push(isSettled))
  const endWork = beginWork()
  expect(await trackWork(Promise.resolve(7))).toBe(7)
  await expect(trackWork(Promise.reject(new Error('offline')))).rejects.toThrow('offline')
  expect(changes).toEqual([false])
  endWork()
  expect(changes).toEqual([false, true])
})
