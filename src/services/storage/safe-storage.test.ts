import { expect, test } from 'vitest'
import { createSafeStorage } from './safe-storage.ts'

/** Returns two tabs' views of one storage. Writes fail while `quota.isFull` is set. */
function openTabs() {
  const quota = { isFull: false }
  // As in Web Storage, the items are the only own properties.
  const storage: Storage = Object.create({
    getItem: (key: string) => storage[key] ?? null,
    removeItem: (key: string) => delete storage[key],
    setItem(key: string, value: string) {
      if (quota.isFull) throw new DOMException('full', 'QuotaExceededError')
      storage[key] = value
    },
  })
  return { quota, tab: createSafeStorage(() => storage), otherTab: createSafeStorage(() => storage) }
}

test('a tab sees what another has changed or removed since its own write', () => {
  const { tab, otherTab } = openTabs()
  tab.set('a', 'mine')
  expect(tab.get('a')).toBe('mine')
  otherTab.set('a', 'theirs')
  expect(tab.get('a')).toBe('theirs')
  otherTab.remove('a')
  expect([tab.get('a'), tab.keys()]).toEqual([null, []])
})

test('while storage is full, the latest value hides the stored one', () => {
  const { quota, tab, otherTab } = openTabs()
  tab.set('a', '1')
  quota.isFull = true
  expect([tab.set('a', '2'), tab.set('a', '3')]).toEqual([false, false])
  expect([tab.get('a'), tab.hasUnsaved(), tab.keys()]).toEqual(['3', true, ['a']])
  expect(otherTab.get('a')).toBe('1')
})

test('a successful write discards the value in memory, of that key only', () => {
  const { quota, tab } = openTabs()
  quota.isFull = true
  for (const key of ['a', 'b']) tab.set(key, 'unsaved')
  quota.isFull = false
  expect(tab.set('a', 'saved')).toBe(true)
  expect([tab.get('a'), tab.get('b')]).toEqual(['saved', 'unsaved'])
})

test('removing a key discards both the stored value and the one in memory', () => {
  const { quota, tab } = openTabs()
  tab.set('a', 'saved')
  quota.isFull = true
  tab.set('a', 'unsaved')
  tab.remove('a')
  expect([tab.get('a'), tab.keys()]).toEqual([null, []])
})

test('while storage is blocked, values are kept in memory', () => {
  const tab = createSafeStorage(() => {
    throw new DOMException('blocked', 'SecurityError')
  })
  expect(tab.set('a', 'unsaved')).toBe(false)
  expect([tab.get('a'), tab.keys()]).toEqual(['unsaved', ['a']])
  tab.remove('a')
  expect([tab.get('a'), tab.keys()]).toEqual([null, []])
})
