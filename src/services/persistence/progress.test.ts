import { beforeEach, expect, test, vi } from 'vitest'

const stored = new Map<string, string>()
const setItem = vi.fn((key: string, value: string) => void stored.set(key, value))
vi.stubGlobal('localStorage', { getItem: (key: string) => stored.get(key) ?? null, setItem })
beforeEach(() => stored.clear())

function openTab() {
  vi.resetModules()
  return import('./progress.ts')
}

test('stale tabs do not erase each other’s progress', async () => {
  const [first, second, third] = [await openTab(), await openTab(), await openTab()]
  first.finish('lesson')
  third.dismissWelcome()
  second.finish('puzzle')
  const { done, isWelcomed } = (await openTab()).progress.getState()
  expect([done.toSorted(), isWelcomed]).toEqual([['lesson', 'puzzle'], true])
})

test('progress that storage rejects is flagged, and saved with the next write', async () => {
  const { finish, progress } = await openTab()
  setItem.mockImplementationOnce(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  finish('a')
  expect(progress.getState().hasUnsaved).toBe(true)
  finish('b')
  expect((await openTab()).progress.getState().done).toEqual(['a', 'b'])
})
