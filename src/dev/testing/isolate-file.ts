// Vitest runs this before each `*.isolated.test.ts` and `*.test.tsx` file. Those files share a worker, because
// loading jsdom and React again would take longer than most of their tests. Each file gets fresh copies of our modules,
// and whatever it leaves in the window is removed afterward.

import 'fake-indexeddb/auto'
import { cleanup, configure, getConfig } from '@testing-library/react'
import { IDBFactory } from 'fake-indexeddb'
import { afterAll, vi } from 'vitest'

/** The key of a global that holds a file's `cleanUpFile` until that has run and restored the globals. */
const PENDING_CLEANUP = Symbol.for('whitewater.pendingCleanup')

// If all of the previous file's tests were filtered out, Vitest has imported it without running its hooks.
Reflect.get(globalThis, PENDING_CLEANUP)?.()

// Generous, because a lazily loaded module is compiled by whichever test first shows it.
configure({ asyncUtilTimeout: 30_000 })

// jsdom blurs a hidden element in its next frame. Nothing can cancel that frame, and if its timer is cleared or faked,
// jsdom never starts another.
Reflect.get(globalThis, 'jsdom').window._requestFocusFixup = () => undefined

const { href } = location
const testingLibraryConfig = { ...getConfig() }
const undoChanges = [
  ...[globalThis, document, navigator, Element.prototype, URL].map(saveProperties),
  ...[window, document].map(trackListeners),
  // For the same reason, frames are canceled before the timers are.
  trackTimers('requestAnimationFrame', cancelAnimationFrame),
  trackTimers('setTimeout', clearTimeout),
  trackTimers('setInterval', clearInterval),
]
globalThis.indexedDB = new IDBFactory()
vi.resetModules()

Reflect.set(globalThis, PENDING_CLEANUP, cleanUpFile)
afterAll(async () => {
  cleanup()
  await vi.dynamicImportSettled()
  cleanUpFile()
})

function cleanUpFile(): void {
  vi.restoreAllMocks().useRealTimers().unstubAllGlobals().unstubAllEnvs()
  for (const undo of undoChanges) undo()
  configure(testingLibraryConfig)
  localStorage.clear()
  sessionStorage.clear()
  history.replaceState(null, '', href)
  // Testing Library's `screen` holds on to the body, so these elements are emptied rather than replaced.
  for (const element of [document.head, document.body]) element.replaceChildren()
  for (const element of [document.documentElement, document.body])
    for (const name of element.getAttributeNames()) element.removeAttribute(name)
}

/** Returns a function that restores the own properties that `target` has now. */
function saveProperties(target: object): () => void {
  const saved = Object.getOwnPropertyDescriptors(target)
  return () => {
    for (const key of Reflect.ownKeys(target))
      if (!Object.hasOwn(saved, key)) Reflect.deleteProperty(target, key)
    Object.defineProperties(target, saved)
  }
}

/** Returns a function that removes the listeners that are added to `target` from now on. */
function trackListeners(target: EventTarget): () => void {
  const add = target.addEventListener.bind(target)
  const added: Parameters<typeof add>[] = []
  replaceMethod(target, 'addEventListener', (...args: Parameters<typeof add>) => {
    added.push(args)
    add(...args)
  })
  return () => {
    for (const args of added) target.removeEventListener(...args)
  }
}

/** Returns a function that cancels the timers that are started from now on, such as that of a pending autosave. */
function trackTimers(
  name: 'setTimeout' | 'setInterval' | 'requestAnimationFrame',
  cancel: (id: number) => void,
): () => void {
  const start = window[name] as (...args: unknown[]) => number
  const timers: number[] = []
  replaceMethod(window, name, (...args: unknown[]) => {
    timers.push(start(...args))
    return timers.at(-1)
  })
  return () => timers.forEach(cancel)
}

/** Unlike a spy or a stub, the replacement survives a test that restores all of those. */
function replaceMethod(target: object, name: string, value: unknown): void {
  Object.defineProperty(target, name, { value, configurable: true, writable: true })
}
