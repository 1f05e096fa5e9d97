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
  first.markCourseItemDone('lesson')
  third.dismissWelcomePrompt()
  second.markCourseItemDone('puzzle')
  const { done, isWelcomed } = (await openTab()).courseProgressStore.getState()
  expect([done.toSorted(), isWelcomed]).toEqual([['lesson', 'puzzle'], true])
})

test('progress that storage rejects is flagged, and saved with the next write', async () => {
  const { markCourseItemDone, courseProgressStore } = await openTab()
  setItem.mockImplementationOnce(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  markCourseItemDone('a')
  expect(courseProgressStore.getState().hasUnsaved).toBe(true)
  markCourseItemDone('b')
  expect((await openTab()).courseProgressStore.getState().done).toEqual(['a', 'b'])
})
