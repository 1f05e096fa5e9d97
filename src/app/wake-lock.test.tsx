import { act, fireEvent, renderHook } from '@testing-library/react'
import { expect, onTestFinished, test } from 'vitest'
import { startPresenting, stopPresenting } from '#services/ui-state/ui-store.ts'
import { useWakeLockWhilePresenting } from './wake-lock.ts'

/** Renders the hook in a browser that grants locks while `isGranting`. */
function renderInBrowser() {
  const locks: { released: boolean }[] = []
  const browser = {
    isGranting: true,
    countHeld: () => locks.filter(({ released }) => !released).length,
    releaseAll: () => locks.map((lock) => Object.assign(lock, { released: true })),
  }
  const request = async () => {
    if (!browser.isGranting) throw new DOMException('Permission was denied', 'NotAllowedError')
    const lock = { released: false, release: async () => void Object.assign(lock, { released: true }) }
    locks.push(lock)
    return lock
  }
  Object.assign(navigator, { wakeLock: { request } })
  onTestFinished(renderHook(useWakeLockWhilePresenting).unmount)
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'wakeLock'))
  return browser
}

const settle = (action: () => unknown) => act(async () => void action())

test('the screen stays awake in present mode, also after the page was hidden, and not afterward', async () => {
  const { countHeld, releaseAll } = renderInBrowser()
  expect(countHeld()).toBe(0)
  await settle(startPresenting)
  expect(countHeld()).toBe(1)

  // The browser releases the locks of a hidden page.
  releaseAll()
  await settle(() => document.dispatchEvent(new Event('visibilitychange')))
  expect(countHeld()).toBe(1)

  await settle(stopPresenting)
  await settle(() => document.dispatchEvent(new Event('visibilitychange')))
  expect(countHeld()).toBe(0)
})

test.for(['keyDown', 'pointerDown', 'pointerUp'] as const)(
  'a refused or released lock is requested again on %s, and a held one is not',
  async (type) => {
    const browser = renderInBrowser()
    browser.isGranting = false
    await settle(startPresenting)
    browser.isGranting = true
    for (const prepare of [() => {}, () => {}, browser.releaseAll]) {
      prepare()
      await settle(() => fireEvent[type](document.body))
      expect(browser.countHeld()).toBe(1)
    }
    await settle(stopPresenting)
  },
)
